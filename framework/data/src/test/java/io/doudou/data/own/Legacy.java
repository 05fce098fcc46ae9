package io.doudou.data.own;

import io.doudou.data.own.Kind.Money;
import io.doudou.data.own.Kind.OrderId;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Embedded;
import jakarta.persistence.Enumerated;
import jakarta.persistence.EnumeratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.Positive;

import org.jspecify.annotations.Nullable;

import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Columns as Hibernate and other programs have left them. */
@Table
public record Legacy(
        @Id long id,
        @Enumerated Size size,
        Grade grade,
        @Convert(converter = Negated.class) @Positive int debt,
        @Convert(converter = Commas.class) List<String> words,
        @Column(columnDefinition = "text[]") List<@Nullable String> tags,
        @Column(columnDefinition = "bigint[]") Set<OrderId> orders,
        @Embedded Optional<Place> place,
        Money price,
        YearMonth since) {

    public enum Size {
        SMALL,
        LARGE
    }

    public enum Grade {
        GOOD(10),
        BEST(20);

        @EnumeratedValue private final int code;

        Grade(int code) {
            this.code = code;
        }
    }

    public record Place(String city, int storey, @Nullable String note) {}

    public static final class Negated implements AttributeConverter<Integer, Integer> {
        @Override
        public Integer convertToDatabaseColumn(Integer value) {
            return -value;
        }

        @Override
        public Integer convertToEntityAttribute(Integer value) {
            return -value;
        }
    }

    public static final class Commas implements AttributeConverter<List<String>, String> {
        @Override
        public String convertToDatabaseColumn(List<String> words) {
            return String.join(",", words);
        }

        @Override
        public List<String> convertToEntityAttribute(String text) {
            return List.of(text.split(","));
        }
    }
}
