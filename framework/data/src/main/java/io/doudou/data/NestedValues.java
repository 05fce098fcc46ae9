package io.doudou.data;

import org.jooq.Converter;
import org.jooq.DataType;
import org.jooq.Field;
import org.jooq.JSON;
import org.jooq.Record;
import org.jooq.TableField;
import org.jooq.exception.DataTypeException;
import org.jooq.exception.MappingException;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Converts the values of a column inside jOOQ's {@code row} and {@code multiset}. jOOQ parses these
 * itself, without {@link ColumnBinding}.
 */
final class NestedValues {

    private static final int DOUBLE_DIGITS = 15;

    private NestedValues() {}

    @SuppressWarnings("unchecked") // jOOQ passes a document whole only to a converter from JSON.
    static <T> Converter<Object, T> converter(
            DataType<?> base, ColumnType<T> type, Class<T> javaType) {
        if (type instanceof JsonType<T> json) {
            return (Converter<Object, T>)
                    (Converter<?, T>)
                            Converter.ofNullable(
                                    JSON.class,
                                    javaType,
                                    document -> read(json, document),
                                    value -> JSON.json(json.literal(value, Dialect.H2)));
        }
        return Converter.ofNullable(
                Object.class,
                javaType,
                value -> javaType.cast(parsed(value, base)),
                Object.class::cast);
    }

    /**
     * A copy of a multiset's row with the values that its columns have elsewhere.
     *
     * @throws MappingException if the database has rounded one
     */
    static Record exact(Record row, Dialect dialect) {
        var copy = row.into(row.fields());
        var values = new @Nullable Object[row.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = exact(row.get(i), Objects.requireNonNull(row.field(i)), dialect);
        }
        copy.fromArray(values);
        return copy;
    }

    @SuppressWarnings("unchecked") // The converter was checked.
    private static @Nullable Object exact(@Nullable Object value, Field<?> field, Dialect dialect) {
        if (value instanceof Record row) {
            return exact(row, dialect);
        }
        // jOOQ 3.21.7 takes the lists and maps of its JSON parser for those of the column, and a
        // program may have that version.
        if ((value instanceof List || value instanceof Map)
                && isPlainJson(value)
                && field.getConverter().fromType() == JSON.class) {
            var document = DSL.val(value, SQLDataType.JSON).getValue();
            return ((Converter<JSON, ?>) field.getConverter()).from(document);
        }
        if (dialect == Dialect.MYSQL
                && field instanceof TableField
                && PlainValues.of(field, value) instanceof BigDecimal number
                && number.precision() - Math.min(0, number.scale()) > DOUBLE_DIGITS) {
            throw new MappingException(
                    "MySQL rounds the column %s to %s digits in a multiset: collect a join with Groups.by"
                            .formatted(field.getName(), DOUBLE_DIGITS));
        }
        return value;
    }

    private static boolean isPlainJson(@Nullable Object value) {
        return switch (value) {
            case List<?> list -> list.stream().allMatch(NestedValues::isPlainJson);
            case Map<?, ?> map ->
                    map.keySet().stream().allMatch(String.class::isInstance)
                            && map.values().stream().allMatch(NestedValues::isPlainJson);
            case String _, Number _, Boolean _ -> true;
            case null -> true;
            default -> false;
        };
    }

    private static <T> T read(JsonType<T> type, JSON document) {
        try {
            return type.read(document.data().getBytes(StandardCharsets.UTF_8));
        } catch (SQLException unreadable) {
            throw new DataTypeException(unreadable.getMessage(), unreadable);
        }
    }

    /** PostgreSQL sends the values of a row as texts. */
    private static Object parsed(Object value, DataType<?> base) {
        var parsed = value instanceof String ? DSL.val(value, base).getValue() : value;
        if (parsed == null) {
            throw new DataTypeException(
                    "a nested row has %s, which jOOQ cannot read as %s: select the column by itself"
                            .formatted(value, base.getType().getSimpleName()));
        }
        return parsed;
    }
}
