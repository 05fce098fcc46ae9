package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.UUID;

/** A row whose columns can hold more than its components, when another program writes them. */
@Shared
@Table
public record Gauge(
        @Id int id,
        boolean active,
        int level,
        @Nullable Float weight,
        @Nullable BigDecimal price,
        @Nullable LocalTime took,
        @Nullable LocalDate born,
        @Nullable Instant seen,
        @Nullable String note,
        @Nullable Character grade,
        @Nullable UUID token,
        Book.@Nullable Genre genre,
        @Nullable List<BigDecimal> amounts) {}
