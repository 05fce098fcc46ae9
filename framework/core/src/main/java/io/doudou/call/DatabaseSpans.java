package io.doudou.call;

import io.doudou.api.Internal;

/** A span recorder that tells databases apart. */
@Internal
public interface DatabaseSpans extends SpanRecorder {

    /**
     * The recorder of one database.
     *
     * @param database its address without credentials, the same on all nodes
     */
    SpanRecorder of(String database);
}
