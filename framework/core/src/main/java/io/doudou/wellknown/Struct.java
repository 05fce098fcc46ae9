package io.doudou.wellknown;

import io.doudou.api.Api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/** {@code google.protobuf.Struct}: any JSON object, with its members in order. Immutable. */
@Api
public record Struct(Map<String, Value> fields) implements Value {

    public Struct {
        fields = Collections.unmodifiableMap(new LinkedHashMap<>(fields));
    }

    /** Converts each key to a string, and each value as {@link Value#of} does. */
    public static Struct of(Map<?, ?> members) {
        var fields = new LinkedHashMap<String, Value>();
        members.forEach((name, each) -> fields.put(String.valueOf(name), Value.of(each)));
        return new Struct(fields);
    }
}
