package io.doudou.redis.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.Malformed;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A reply of the server. The methods convert it to the expected type, and throw when it has another
 * one.
 */
public sealed interface Reply {

    /** An error reply; the first word of the text is the error code. */
    record Failure(String text) implements Reply {}

    /** An integer. */
    record IntegerReply(long value) implements Reply {}

    /** Text or bytes. */
    record Bulk(byte[] value) implements Reply {}

    /** An array. */
    record ArrayReply(List<Reply> values) implements Reply {}

    /** A nil reply: a missing key or element, or a blocking command that timed out. */
    record NilReply() implements Reply {}

    /** Whether this is a nil reply. */
    default boolean isNil() {
        return this instanceof NilReply;
    }

    /**
     * The bytes; text is UTF-8.
     *
     * @throws Malformed when it is something else
     */
    default byte[] bytes() {
        return switch (this) {
            case Bulk bulk -> bulk.value();
            case IntegerReply integer -> Long.toString(integer.value()).getBytes(UTF_8);
            case Failure _, ArrayReply _, NilReply _ -> throw unexpected("text");
        };
    }

    /** The bytes read as UTF-8. */
    default String text() {
        return new String(bytes(), UTF_8);
    }

    /**
     * The number.
     *
     * @throws Malformed when it is something else
     */
    default long number() {
        if (this instanceof IntegerReply integer) {
            return integer.value();
        }
        throw unexpected("a number");
    }

    /**
     * The elements; none for a nil reply.
     *
     * @throws Malformed when it is something else
     */
    default List<Reply> list() {
        return switch (this) {
            case ArrayReply array -> array.values();
            case NilReply _ -> List.of();
            case Bulk _, IntegerReply _, Failure _ -> throw unexpected("a list");
        };
    }

    /** Reads a list of alternating names and values. */
    default Map<String, Reply> map() {
        var list = list();
        var map = new HashMap<String, Reply>();
        for (int i = 0; i + 1 < list.size(); i += 2) {
            map.put(list.get(i).text(), list.get(i + 1));
        }
        return map;
    }

    private Malformed unexpected(String wanted) {
        return new Malformed("redis replied " + this + " where " + wanted + " was expected");
    }
}
