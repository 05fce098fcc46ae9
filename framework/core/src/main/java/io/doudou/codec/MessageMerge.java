package io.doudou.codec;

import io.doudou.api.Internal;

/**
 * Completes a record that was read from JSON or a query, whose {@link UnknownFields} may contain
 * fields that this program knows: an older node has sent them on. Left there, they would be hidden
 * from the handler, and still reach the next service.
 *
 * @param <T> the record
 */
@Internal
public interface MessageMerge<T> {

    /**
     * Whether the record has a component for one of these fields.
     *
     * @throws IllegalArgumentException when they are not valid protobuf
     */
    boolean knowsAnyOf(UnknownFields fields);

    /**
     * Moves such fields to their components, also in nested records.
     *
     * @throws IllegalArgumentException when their values are not valid
     */
    T merged(T record);

    /** Warns that a JSON member was dropped, which has no field number to be kept by. */
    void warnOfUnknownMember();
}
