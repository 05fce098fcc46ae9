package io.doudou.data;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row of numbers, which jOOQ could map by itself. */
@Shared
@Table
public record Score(@Id @GeneratedValue long id, int points) {}
