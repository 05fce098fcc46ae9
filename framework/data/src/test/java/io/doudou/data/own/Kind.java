package io.doudou.data.own;

import io.doudou.service.ConvertedBy;
import io.doudou.service.JsonText;
import io.doudou.service.ValueConverter;
import io.doudou.service.ValueType;

import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.Size;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Instant;
import java.time.Period;
import java.time.ZoneId;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.function.Function;

/** The kinds of own types, each beside the plain type that it stands for. */
@SuppressWarnings("ImmutableEnumChecker") // The values are records and classes of the JDK.
public enum Kind {
    NUMBER(
            OrderId.class,
            "@Positive long",
            it -> new OrderId((Long) it),
            7L,
            9_007_199_254_740_993L,
            "0"),
    SMALL(Level.class, "short", it -> new Level((Short) it), (short) 1, (short) 300, "x"),
    TEXT(
            Email.class,
            "@Size(max = 300) String",
            it -> new Email((String) it),
            "a/b'\"@é",
            "b@" + "c".repeat(260),
            "nobody"),
    DECIMAL(
            Money.class,
            "@JsonText BigDecimal",
            it -> new Money((BigDecimal) it),
            new BigDecimal("4.50"),
            new BigDecimal("12.00"),
            "-1"),
    FLAG(Consent.class, "boolean", it -> new Consent((Boolean) it), false, true, "maybe"),
    RANDOM(
            Ticket.class,
            "UUID",
            it -> new Ticket((UUID) it),
            new UUID(1, 2),
            new UUID(3, 4),
            "1-1-1-1-1"),
    TIME(
            Due.class,
            "Instant",
            it -> new Due((Instant) it),
            Instant.parse("2026-11-22T09:30:00.000001Z"),
            Instant.parse("2027-01-01T00:00:00Z"),
            "soon"),
    NESTED(
            Home.class,
            "String",
            it -> new Home(ZoneId.of((String) it)),
            "Asia/Tokyo",
            "Europe/Vienna",
            "Mars/Base"),
    CONVERTED(Sku.class, "Integer", it -> new Sku((Integer) it), 1, 2, "13"),
    OF_LIBRARY(Period.class, "String", it -> Period.parse((String) it), "P1D", "P2Y3M", "a day"),
    CURRENCY(
            Currency.class,
            "String",
            it -> Currency.getInstance((String) it),
            "EUR",
            "USD",
            "Euro"),
    LOCALE(
            Locale.class,
            "String",
            it -> Locale.forLanguageTag((String) it),
            "de-AT",
            "zh-Hant",
            "de--"),
    ADDRESS(
            URI.class,
            "URI",
            it -> it,
            URI.create("https://a.example/x?y=1"),
            URI.create("mailto:b@c"),
            "a b");

    final Class<?> type;
    final String plainType;
    final Function<Object, Object> wrap;

    /** Plain values, in ascending order. */
    final List<Object> values;

    /** The text of a value that the type refuses. */
    final String invalid;

    Kind(
            Class<?> type,
            String plainType,
            Function<Object, Object> wrap,
            Object low,
            Object high,
            String invalid) {
        this.type = type;
        this.plainType = plainType;
        this.wrap = wrap;
        this.values = List.of(low, high);
        this.invalid = invalid;
    }

    /** As a part of Java names. */
    String label() {
        return "K" + name().toLowerCase(Locale.ROOT).replace("_", "");
    }

    @ValueType
    public record OrderId(@Positive long value) {}

    @ValueType
    public record Level(short number) {}

    @ValueType
    public record Email(@Size(max = 300) String text) {
        public Email {
            if (!text.contains("@")) {
                throw new IllegalArgumentException("must have an @");
            }
        }
    }

    @ValueType
    public record Money(@JsonText BigDecimal amount) {
        public Money {
            if (amount.signum() < 0) {
                throw new IllegalStateException("a secret");
            }
        }
    }

    @ValueType
    public record Consent(boolean isGiven) {}

    @ValueType
    public record Ticket(UUID value) {}

    @ValueType
    public record Due(Instant at) {}

    @ValueType
    public record Home(ZoneId zone) {}

    @ConvertedBy(Skus.class)
    public record Sku(List<Integer> parts) {
        Sku(int number) {
            this(List.of(number));
        }
    }

    public static final class Skus implements ValueConverter<Sku, Integer> {
        @Override
        public Integer toValue(Sku sku) {
            return sku.parts().getFirst();
        }

        @Override
        public Sku fromValue(Integer number) {
            if (number == 13) {
                throw new IllegalArgumentException("must not be 13");
            }
            return new Sku(number);
        }
    }

    public static final class Periods implements ValueConverter<Period, String> {
        @Override
        public String toValue(Period period) {
            return period.toString();
        }

        @Override
        public Period fromValue(String text) {
            return Period.parse(text);
        }
    }
}
