package io.doudou.data;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.persistence.UniqueConstraint;

/** A row with a unique constraint of two columns. */
@Shared
@Table(uniqueConstraints = @UniqueConstraint(columnNames = {"hall", "place"}))
public record Seat(@Id @GeneratedValue long id, int hall, int place) {}
