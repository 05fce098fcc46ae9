package io.doudou.contract;

import java.util.Map;

/** A word at the end of a line of a contract: {@code optional}, or {@code default=20}. */
public enum Attribute {
    /** The HTTP method and path. */
    ROUTE,
    /** The name in gRPC and go-micro. */
    PROCEDURE,
    /** The header and value that select the service. */
    VERSION,
    /** The status of success. */
    STATUS,
    /** The member that names the subtype. */
    DISCRIMINATOR,
    /** The component that orders events; on a column, it is part of the primary key. */
    KEY,
    /** The record refuses requests with unknown members. */
    CLOSED,
    /** Readers accept its absence. */
    OPTIONAL,
    DEFAULT,
    /** The constraints, separated by commas. */
    LIMITS,
    /** Whatever else decides how it is written, such as a media type or the size of a column. */
    ENCODING,
    /** The number comes from a {@code .proto} file. */
    FIXED,
    /** The member is gone, and its number is never given to another. */
    REMOVED;

    /** Describes its change: {@code changed its default from 20 to 50}. */
    String change(Map<Attribute, String> before, Map<Attribute, String> after) {
        return "changed its %s from %s to %s"
                .formatted(Words.of(this), valueIn(before), valueIn(after));
    }

    private String valueIn(Map<Attribute, String> attributes) {
        var value = attributes.get(this);
        return value == null
                ? "none"
                : this == KEY && value.isEmpty() ? "primary" : Words.of(value);
    }
}
