package io.doudou.data.own;

import io.doudou.service.ValueType;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Column;
import jakarta.persistence.Convert;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import jakarta.validation.constraints.DecimalMax;
import jakarta.validation.constraints.Digits;
import jakarta.validation.constraints.Email;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotBlank;
import jakarta.validation.constraints.Positive;
import jakarta.validation.constraints.PositiveOrZero;
import jakarta.validation.constraints.Size;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;

/** A table with each kind of constraint that a computed value can break. */
@Table
public record Offer(
        @Id long id,
        @Positive @Max(100) int units,
        @PositiveOrZero(message = "is sold out") @Nullable Long spare,
        int delta,
        @Positive @Digits(integer = 3, fraction = 2) @Column(precision = 12, scale = 2)
                BigDecimal price,
        @NotBlank @Size(max = 5) String name,
        @Email @Nullable String contact,
        @Email @Nullable String deputy,
        @Nullable Stars stars,
        @DecimalMax("5") @Convert(converter = Cents.class) @Nullable BigDecimal fee) {

    @ValueType
    public record Stars(@Min(1) @Max(5) int count) {}

    public static final class Cents implements AttributeConverter<BigDecimal, Long> {
        public Cents() {}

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
