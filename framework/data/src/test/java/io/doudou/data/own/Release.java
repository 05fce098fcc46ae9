package io.doudou.data.own;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.service.ValueType;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.time.Duration;
import java.time.YearMonth;

/** Converters of other types than numbers and texts, and a value type that refuses values. */
@Table
public record Release(
        @Id long id,
        @Convert(converter = AsNumber.class) Rank stage,
        @Convert(converter = Negated.class) Rank urgency,
        @Convert(converter = AsText.class) Rank edition,
        @Convert(converter = InWords.class) Duration support,
        @Convert(converter = AsBytes.class) String secret,
        YearMonth since,
        Seats seats) {

    static Release of(int number) {
        var rank = new Rank(number);
        return new Release(
                number,
                rank,
                rank,
                rank,
                Duration.ofSeconds(number),
                "s" + number,
                YearMonth.of(2026, number),
                new Seats(number));
    }

    public record Rank(int number) implements Comparable<Rank> {
        @Override
        public int compareTo(Rank other) {
            return Integer.compare(number, other.number);
        }
    }

    @ValueType
    public record Seats(int count) {
        public Seats {
            if (count < 0) {
                throw new IllegalArgumentException("must not be negative");
            }
        }
    }

    public static final class AsNumber implements AttributeConverter<Rank, Integer> {
        public AsNumber() {}

        @Override
        public Integer convertToDatabaseColumn(Rank value) {
            return value.number();
        }

        @Override
        public Rank convertToEntityAttribute(Integer stored) {
            return new Rank(stored);
        }
    }

    public static final class Negated implements AttributeConverter<Rank, Integer> {
        public Negated() {}

        @Override
        public Integer convertToDatabaseColumn(Rank value) {
            return -value.number();
        }

        @Override
        public Rank convertToEntityAttribute(Integer stored) {
            return new Rank(-stored);
        }
    }

    public static final class AsText implements AttributeConverter<Rank, String> {
        public AsText() {}

        @Override
        public String convertToDatabaseColumn(Rank value) {
            return "v" + value.number();
        }

        @Override
        public Rank convertToEntityAttribute(String stored) {
            return new Rank(Integer.parseInt(stored.substring(1)));
        }
    }

    public static final class InWords implements AttributeConverter<Duration, String> {
        public InWords() {}

        @Override
        public String convertToDatabaseColumn(Duration value) {
            return value.toString();
        }

        @Override
        public Duration convertToEntityAttribute(String stored) {
            return Duration.parse(stored);
        }
    }

    public static final class AsBytes implements AttributeConverter<String, byte[]> {
        public AsBytes() {}

        @Override
        public byte[] convertToDatabaseColumn(String value) {
            return value.getBytes(UTF_8);
        }

        @Override
        public String convertToEntityAttribute(byte[] stored) {
            return new String(stored, UTF_8);
        }
    }
}
