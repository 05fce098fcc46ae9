package io.doudou.contract;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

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
    REMOVED,
    /** Who may call the method: anyone, logged-in, nobody, or {@code roles:} and their names. */
    ACCESS,
    /** The gateway routes the method. */
    PUBLIC,
    /** Clients may repeat a call, although its verb does not say so. */
    IDEMPOTENT,
    /** A call takes effect once. */
    ONCE,
    /** The day from which the method may be gone. */
    SUNSET,
    /** The value or topic is being replaced. */
    DEPRECATED,
    /** Unknown alternatives are read; with a value, as that constant, which is then sent on. */
    FALLBACK,
    /** Writers leave null out. Readers refuse it, unless the attribute is {@code writing}. */
    OMITS_NULL,
    /** The value came after its request was released, so a node may lack it. */
    ADDED,
    /** The Java method of a topic, after which its generated receiver is named. */
    METHOD,
    /** The table whose record has these rows as a list of children. */
    OWNER,
    /** The database deletes these children with their owner. */
    CASCADES;

    /** Whether a file of format 1 can have it. */
    boolean isInFirstFormat() {
        return compareTo(REMOVED) <= 0;
    }

    /** A copy with only the chosen attributes. */
    public static Map<Attribute, String> only(
            Map<Attribute, String> all, Predicate<Attribute> isKept) {
        var kept = new HashMap<>(all);
        kept.keySet().removeIf(isKept.negate());
        return kept;
    }

    /** Describes its change: {@code changed its default from 20 to 50}. */
    public String change(Map<Attribute, String> before, Map<Attribute, String> after) {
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
