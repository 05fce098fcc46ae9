package io.doudou.rabbitmq;

import io.doudou.broker.BinaryHeaders;
import io.doudou.codec.JsonWriter;

import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Writes the tables and lists of AMQP headers as JSON. Stateless. */
final class FieldJson {

    /** Deeper values would be refused by readers of JSON. */
    private static final int DEPTH_MAX = 32;

    private FieldJson() {}

    /**
     * The value for the header of a message.
     *
     * @throws IllegalArgumentException when the field is nested too deeply
     */
    static String text(Object field) {
        return BinaryHeaders.text(
                JsonWriter.write((out, value) -> out.any(plain(value, 0)), field));
    }

    private static @Nullable Object plain(@Nullable Object field, int depth) {
        if (depth > DEPTH_MAX) {
            throw new IllegalArgumentException("a header has more than " + DEPTH_MAX + " levels");
        }
        return switch (field) {
            case null -> null;
            case Map<?, ?> table -> {
                var members = new TreeMap<String, @Nullable Object>();
                table.forEach((name, value) ->
                        members.put(String.valueOf(name), plain(value, depth + 1)));
                yield members;
            }
            case List<?> list -> {
                var elements = new ArrayList<@Nullable Object>();
                list.forEach(value -> elements.add(plain(value, depth + 1)));
                yield elements;
            }
            case Boolean flag -> flag;
            case Number number when Double.isFinite(number.doubleValue()) ->
                    new BigDecimal(number.toString());
            case byte[] bytes -> BinaryHeaders.text(bytes);
            case Date time -> time.toInstant().toString();
            default -> field.toString();
        };
    }
}
