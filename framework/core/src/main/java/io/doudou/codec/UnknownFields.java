package io.doudou.codec;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;

/**
 * The last component of a record from a {@code .proto} file: the received fields that the file does
 * not have, and its groups and extensions. They are sent on with the record. Immutable.
 */
@Api
public final class UnknownFields {

    /** The unknown fields of a new record. */
    public static final UnknownFields NONE = new UnknownFields(new byte[0]);

    /** The JSON member and the query parameter that hold them in base64, if there are any. */
    public static final String MEMBER = "$unknownFields";

    private final byte[] bytes;

    private UnknownFields(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Takes ownership of the array. */
    static UnknownFields of(byte[] bytes) {
        return bytes.length == 0 ? NONE : new UnknownFields(bytes);
    }

    public boolean isEmpty() {
        return bytes.length == 0;
    }

    /** Returns the fields in protobuf's binary encoding, with their tags, as they arrived. */
    public byte[] toByteArray() {
        return bytes.clone();
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof UnknownFields fields && Arrays.equals(bytes, fields.bytes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    /** Shows only the size, because the content may be secret. */
    @Override
    public String toString() {
        return isEmpty() ? "none" : bytes.length + " bytes";
    }
}
