package io.doudou.logging;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The structured fields of a log line, which become members of JSON lines. A program passes them as
 * parameters: {@code LOG.log(INFO, "sold", Map.entry("order", 7))}.
 */
final class LogFields {

    private LogFields() {}

    /**
     * Copies the fields from a line's parameters, which may change before it is written. Empty
     * unless all parameters are fields.
     */
    static Map<String, Object> of(Object @Nullable [] parameters) {
        if (parameters == null || parameters.length == 0 || !(parameters[0] instanceof Map.Entry)) {
            return Map.of();
        }
        var fields = new LinkedHashMap<String, Object>();
        for (var parameter : parameters) {
            if (!(parameter instanceof Map.Entry<?, ?> field)) {
                return Map.of();
            }
            fields.put(LogText.of(field.getKey()), value(field.getValue()));
        }
        return Collections.unmodifiableMap(fields);
    }

    /** Keeps numbers and booleans; converts all other values to strings. */
    private static Object value(@Nullable Object value) {
        return switch (value) {
            case Boolean flag -> flag;
            case Integer number -> number;
            case Long number -> number;
            case Double number when Double.isFinite(number) -> number;
            case null, default -> LogText.of(value);
        };
    }

    /** Appends the fields to the message: {@code sold order=7}. */
    static String appendTo(String message, Map<String, Object> fields) {
        if (fields.isEmpty()) {
            return message;
        }
        var text = new StringBuilder(message);
        fields.forEach((name, value) -> text.append(' ').append(name).append('=').append(value));
        return text.toString();
    }
}
