package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;

/** A row with each kind of value that has a year. */
@Shared
@Table
public record Moment(
        @Id int id,
        @Nullable LocalDate date,
        @Nullable LocalDateTime local,
        @Nullable OffsetDateTime instant) {}
