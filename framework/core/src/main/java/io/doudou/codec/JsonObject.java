package io.doudou.codec;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of one JSON object, in the order of the document. Read the value of a field
 * before you go to the next one.
 */
@Api
public abstract class JsonObject {

    /** For readers of another encoding. */
    protected JsonObject() {}

    /**
     * Advances to the next known field. By default, skips unknown ones and reports duplicates.
     *
     * @return the index of the field in its {@link JsonFields}, or -1 at the end of the object,
     *     where missing required fields are recorded as problems
     */
    public abstract int next();

    /** Makes this object collect its {@link #remainder}; call it before {@link #next}. */
    public void keepRemainder() {}

    /**
     * After the end: what the components could not hold. Empty in encodings other than JSON.
     *
     * @param values the value of each field, in their order
     */
    public Remainder remainder(@Nullable Object[] values) {
        return Remainder.NONE;
    }

    /** Makes this object collect its {@link #unknownFields}; call it before {@link #next}. */
    public void keepUnknownFields() {}

    /** After the end: the protobuf fields that none of the components holds. */
    public UnknownFields unknownFields() {
        return UnknownFields.NONE;
    }

    /** For readers of protobuf: wraps encoded fields, and takes ownership of the array. */
    protected static UnknownFields unknownFieldsOf(byte[] encoded) {
        return UnknownFields.of(encoded);
    }

    /**
     * After the end of an object that keeps unknown fields: whether its record must be passed to
     * {@link #merge}.
     */
    public boolean needsMerge() {
        return false;
    }

    /**
     * Returns the record with those of its unknown fields as components that only the sender did
     * not know.
     */
    public <T> T merge(MessageMerge<T> merge, T record) {
        return record;
    }

    /** After the end: whether this object and everything in it was valid. */
    public abstract boolean complete();

    /** Records an exception from the record's constructor as a problem of the object. */
    public abstract void rejected(IllegalArgumentException failure);
}
