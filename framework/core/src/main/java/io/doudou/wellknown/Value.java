package io.doudou.wellknown;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Map;

/** {@code google.protobuf.Value}: any JSON value. Immutable. */
@Api
public sealed interface Value
        permits NullValue, Value.OfNumber, Value.OfString, Value.OfBoolean, Struct, ListValue {

    /**
     * Converts null, a string, a boolean, a number (to the nearest {@code double}), or a map or
     * collection of such values.
     *
     * @throws IllegalArgumentException for anything else
     */
    static Value of(@Nullable Object plain) {
        return switch (plain) {
            case null -> NullValue.NULL_VALUE;
            case Value value -> value;
            case String text -> new OfString(text);
            case Boolean truth -> new OfBoolean(truth);
            case Number number -> new OfNumber(number.doubleValue());
            case Map<?, ?> members -> Struct.of(members);
            case Collection<?> elements -> new ListValue(elements.stream().map(Value::of).toList());
            default ->
                    throw new IllegalArgumentException(
                            plain.getClass().getName()
                                    + " is no JSON value: use maps, lists, strings, numbers and"
                                    + " booleans");
        };
    }

    /** A finite number. */
    record OfNumber(double value) implements Value {

        public OfNumber {
            if (!Double.isFinite(value)) {
                throw new IllegalArgumentException("JSON has no number " + value);
            }
        }
    }

    /** A string. */
    record OfString(String value) implements Value {}

    /** True or false. */
    record OfBoolean(boolean value) implements Value {}
}
