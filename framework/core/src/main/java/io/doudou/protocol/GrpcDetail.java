package io.doudou.protocol;

import io.doudou.api.Api;
import io.doudou.api.Experimental;

/**
 * One of the details of a gRPC status.
 *
 * @param type the full name of the message: {@code google.rpc.RetryInfo}
 * @param message its protobuf encoding, which is not copied
 */
@Api
@Experimental
public record GrpcDetail(String type, byte[] message) {}
