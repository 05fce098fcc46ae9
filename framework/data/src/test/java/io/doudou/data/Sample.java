package io.doudou.data;

import jakarta.persistence.Column;
import jakarta.persistence.Id;
import jakarta.persistence.Lob;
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
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/** Every type that a component can have. */
@Shared
@Table
public record Sample(
        @Id UUID id,
        boolean yes,
        byte tiny,
        short small,
        int medium,
        long large,
        float rough,
        double fine,
        char letter,
        @Lob String text,
        BigDecimal money,
        @Column(precision = 30, scale = 10) BigDecimal precise,
        BigInteger huge,
        Instant instant,
        LocalDate date,
        LocalTime time,
        LocalDateTime dateTime,
        OffsetDateTime offset,
        ZonedDateTime zoned,
        Duration duration,
        Book.Genre genre,
        List<Book.Publisher> list,
        Set<Integer> set,
        Map<String, BigDecimal> map,
        Book.Publisher document,
        OptionalLong maybeLong,
        OptionalDouble maybeDouble,
        @Nullable Integer noInt,
        @Nullable Instant noInstant,
        @Nullable UUID noUuid,
        @Nullable List<String> noList,
        @Nullable Boolean noBoolean) {}
