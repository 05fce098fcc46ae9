package io.doudou.wellknown;

import io.doudou.api.Api;
import io.doudou.service.OnWire;

/** {@code google.protobuf.NullValue}: the {@code null} of JSON. */
@Api
public enum NullValue implements Value {
    @OnWire(0)
    NULL_VALUE
}
