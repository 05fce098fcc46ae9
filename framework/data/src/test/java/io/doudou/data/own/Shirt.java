package io.doudou.data.own;

import io.doudou.service.ValueType;

import jakarta.persistence.Column;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.EnumeratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

import java.math.BigDecimal;
import java.util.List;

/** Value types for queries, an enum with a text as its code, and an array with a size. */
@Table
public record Shirt(
        @Id Kind.OrderId id,
        Count count,
        BigDecimal price,
        @Enumerated(EnumType.STRING) Size size,
        @Column(columnDefinition = "varchar(3)[]") List<String> tags) {
    @ValueType
    public record Count(int value) {}

    public enum Size {
        SMALL("sm");

        @EnumeratedValue final String code;

        Size(String code) {
            this.code = code;
        }
    }
}
