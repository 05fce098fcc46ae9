package io.doudou.wellknown;

import io.doudou.api.Api;

/** {@code google.protobuf.Empty} as a field or in a stream. */
@Api
public record Empty() {}
