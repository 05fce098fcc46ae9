package io.doudou.data.own;

import io.doudou.service.ValueType;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;

/** Amounts in plain columns, and the same in wrapped and converted ones. */
@Table
public record Quote(
        @Id long id,
        long whole,
        Cents cents,
        BigDecimal amount,
        Euro euro,
        @Convert(converter = InCents.class) BigDecimal price,
        Duration took) {

    static Quote of(long id, long cents) {
        var amount = BigDecimal.valueOf(cents, 2);
        return new Quote(
                id,
                cents,
                new Cents(cents),
                amount,
                new Euro(amount),
                amount,
                Duration.ofNanos(cents));
    }

    @ValueType
    public record Cents(long value) {}

    @ValueType
    public record Euro(BigDecimal value) {
        public Euro {
            value = value.setScale(2, RoundingMode.HALF_UP);
        }
    }

    public static final class InCents implements AttributeConverter<BigDecimal, Long> {
        public InCents() {}

        @Override
        public Long convertToDatabaseColumn(BigDecimal amount) {
            return amount.movePointRight(2).longValueExact();
        }

        @Override
        public BigDecimal convertToEntityAttribute(Long cents) {
            return BigDecimal.valueOf(cents, 2);
        }
    }
}
