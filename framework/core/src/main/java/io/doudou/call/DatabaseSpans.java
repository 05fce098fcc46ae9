package io.doudou.call;

import io.doudou.api.Internal;

import java.util.function.Supplier;

/** A span recorder that tells databases apart. */
@Internal
public interface DatabaseSpans extends SpanRecorder {

    /**
     * The recorder of one database.
     *
     * @param database its address without credentials, the same on all nodes
     */
    SpanRecorder of(String database);

    /** Takes a connection, and records the wait for it if that is long or in vain. */
    default <C> C connect(Supplier<C> pool) {
        return pool.get();
    }
}
