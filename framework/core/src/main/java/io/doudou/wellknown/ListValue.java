package io.doudou.wellknown;

import io.doudou.api.Api;

import java.util.List;

/** {@code google.protobuf.ListValue}: any JSON array. Immutable. */
@Api
public record ListValue(List<Value> values) implements Value {

    public ListValue {
        values = List.copyOf(values);
    }
}
