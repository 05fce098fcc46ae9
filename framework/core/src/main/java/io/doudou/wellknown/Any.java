package io.doudou.wellknown;

import io.doudou.api.Api;
import io.doudou.service.NoOtherMembers;
import io.doudou.service.OnWire;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * {@code google.protobuf.Any}: the bytes of a message with the name of its type. {@code AnyType}
 * converts records.
 *
 * @param typeUrl such as {@code type.googleapis.com/shop.v1.Order}; it is never fetched
 * @param value the message in protobuf; the array is not copied
 */
@Api
@NoOtherMembers
@SuppressWarnings("ArrayRecordComponent") // It is compared by its content.
public record Any(@OnWire(1) String typeUrl, @OnWire(2) byte[] value) {

    /** The full name of the message's type: {@code shop.v1.Order}. */
    public String typeName() {
        return typeUrl.substring(typeUrl.lastIndexOf('/') + 1);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Any any
                && typeUrl.equals(any.typeUrl)
                && Arrays.equals(value, any.value);
    }

    @Override
    public int hashCode() {
        return 31 * typeUrl.hashCode() + Arrays.hashCode(value);
    }

    @Override
    public String toString() {
        return "Any[" + typeUrl + ", " + value.length + " bytes]";
    }
}
