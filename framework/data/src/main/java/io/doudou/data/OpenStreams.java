package io.doudou.data;

import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;

/**
 * The streams that hold connections of a pool. Streams that are not read could otherwise keep the
 * whole pool: those of responses until {@link StalledResponses} ends them, and others for good.
 * Thread-safe.
 */
final class OpenStreams {

    private final Deque<RowSource<?>> newestFirst = new ConcurrentLinkedDeque<>();

    void add(RowSource<?> stream) {
        newestFirst.addFirst(stream);
    }

    void remove(RowSource<?> stream) {
        newestFirst.remove(stream);
    }

    /** Ends the newest streams that were not read since a time, until this many remain. */
    void endUnread(long sinceNanos, int kept) {
        for (var stream : newestFirst) {
            if (newestFirst.size() > kept) {
                stream.endIfUnread(sinceNanos);
            }
        }
    }
}
