package io.doudou.wellknown;

import io.doudou.api.Api;
import io.doudou.api.Experimental;

/** {@code google.protobuf.Empty} as a field or in a stream. */
@Api
@Experimental
public record Empty() {}
