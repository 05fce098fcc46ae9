package io.doudou.data;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A row that has nothing but a generated key. */
@Shared
@Table
public record Ticket(@Id @GeneratedValue long id) {}
