package io.doudou.data;

import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;

/** A row whose columns hold less than its components can. */
@Shared
@Table
public record Payment(
        @Id @GeneratedValue long id,
        BigDecimal amount,
        double rate,
        Instant at,
        OffsetDateTime sent,
        @Nullable ZonedDateTime booked,
        LocalDateTime due,
        LocalTime cutoff) {}
