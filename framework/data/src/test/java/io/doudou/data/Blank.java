package io.doudou.data;

import jakarta.persistence.Id;
import jakarta.persistence.Table;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.UUID;

/** A column of every type, each of which may be null. */
@Shared
@Table
public record Blank(
        @Id int id,
        @Nullable Boolean yes,
        @Nullable Byte tiny,
        @Nullable Short small,
        @Nullable Integer medium,
        @Nullable Long large,
        @Nullable Double fine,
        @Nullable Character letter,
        @Nullable String text,
        byte @Nullable [] bytes,
        @Nullable BigDecimal money,
        @Nullable BigInteger huge,
        @Nullable Instant instant,
        @Nullable LocalDate date,
        @Nullable LocalTime time,
        @Nullable LocalDateTime dateTime,
        @Nullable OffsetDateTime offset,
        @Nullable ZonedDateTime zoned,
        @Nullable Duration duration,
        @Nullable UUID uuid,
        Book.@Nullable Genre genre,
        @Nullable List<String> list) {}
