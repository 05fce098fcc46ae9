package io.doudou.wellknown;

import io.doudou.api.Api;
import io.doudou.api.Experimental;

import java.util.List;

/** {@code google.protobuf.ListValue}: any JSON array. Immutable. */
@Api
@Experimental
public record ListValue(List<Value> values) implements Value {

    public ListValue {
        values = List.copyOf(values);
    }
}
