package io.doudou.stream.progress;

import io.doudou.stream.Source;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The sources that the writer of a download has opened. A client that leaves ends the writer in the
 * middle of its loop, so they are closed with it.
 */
public final class WriterSources {
    private static final ScopedValue<Set<Source<?>>> OPEN = ScopedValue.newInstance();

    private WriterSources() {}

    /** Runs a writer, and then closes the sources that it has left open. */
    public static <T, X extends Throwable> T around(ScopedValue.CallableOp<T, X> writer) throws X {
        var open = ConcurrentHashMap.<Source<?>>newKeySet();
        try {
            return ScopedValue.where(OPEN, open).call(writer);
        } finally {
            open.forEach(Source::close);
        }
    }

    /** Notes a source if this thread is a writer's; the result must run when it has ended. */
    public static Runnable add(Source<?> source) {
        if (!OPEN.isBound()) {
            return () -> {};
        }
        var open = OPEN.get();
        open.add(source);
        return () -> open.remove(source);
    }
}
