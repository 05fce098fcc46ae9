package io.doudou.codec;

import io.doudou.api.Api;

/**
 * An enum of a {@code .proto} file, which also holds the numbers that a newer peer has added. The
 * {@code protoc} plugin generates it as a sealed interface with the constants, which permits a Java
 * enum {@code Known} and a record {@code Unrecognized}.
 */
@Api
public interface OpenEnum {

    /** The number in protobuf. */
    int number();

    /** The name of the constant; for an unrecognized one, its number in decimal digits. */
    String name();
}
