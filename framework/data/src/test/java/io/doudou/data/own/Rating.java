package io.doudou.data.own;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Convert;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** Columns whose converters change the order of their values. */
@Table
public record Rating(
        @Id long id,
        @Convert(converter = AsText.class) Integer points,
        @Convert(converter = Backwards.class) String author) {

    public static final class AsText implements AttributeConverter<Integer, String> {
        public AsText() {}

        @Override
        public String convertToDatabaseColumn(Integer number) {
            return number.toString();
        }

        @Override
        public Integer convertToEntityAttribute(String text) {
            return Integer.valueOf(text);
        }
    }

    public static final class Backwards implements AttributeConverter<String, String> {
        public Backwards() {}

        @Override
        public String convertToDatabaseColumn(String text) {
            return new StringBuilder(text).reverse().toString();
        }

        @Override
        public String convertToEntityAttribute(String text) {
            return convertToDatabaseColumn(text);
        }
    }
}
