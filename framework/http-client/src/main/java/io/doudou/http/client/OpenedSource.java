package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A stream that was returned before its response had begun. The retries of its opening, which the
 * call would have made, happen when its first value is read. Read by one thread, closed by any.
 */
final class OpenedSource<T> implements Source<T> {

    /** Bound while a stream is opened whose caller needs no headers; set if they are late. */
    private static final ScopedValue<AtomicBoolean> HAS_LATE_HEADERS = ScopedValue.newInstance();

    /** Decides on a retry. */
    interface Retries {
        /** Whether to open the stream again after so many retries; waits for the backoff if so. */
        boolean await(int retries, ServiceException failure);
    }

    private final Supplier<Source<T>> call;
    private final Retries retries;
    private final CallScope scope = CallScope.current();
    private volatile Source<T> current;
    private volatile boolean closed;

    // Reader thread only.
    private boolean mayRetry = true;

    private OpenedSource(Source<T> first, Supplier<Source<T>> call, Retries retries) {
        this.current = first;
        this.call = call;
        this.retries = retries;
    }

    /** Makes a call that may return before the response headers have come. */
    static <T> Source<T> open(Supplier<Source<T>> call, Retries retries) {
        var isLate = new AtomicBoolean();
        var first = ScopedValue.where(HAS_LATE_HEADERS, isLate).call(call::get);
        return isLate.get() ? new OpenedSource<>(first, call, retries) : first;
    }

    /** Whether this thread is within {@link #open}. */
    static boolean isOpening() {
        return HAS_LATE_HEADERS.isBound();
    }

    static void noteLateHeaders() {
        HAS_LATE_HEADERS.get().set(true);
    }

    @Override
    public @Nullable T next() {
        if (!mayRetry) {
            return current.next();
        }
        mayRetry = false;
        for (int count = 0; ; count++) {
            try {
                return current.next();
            } catch (ServiceException failure) {
                if (closed || !retries.await(count, failure)) {
                    throw failure;
                }
                reopen();
            }
        }
    }

    /** If that fails too, later reads repeat the failure of the earlier attempt. */
    private void reopen() {
        var failed = current;
        current =
                scope.call(() ->
                        ScopedValue.where(HAS_LATE_HEADERS, new AtomicBoolean()).call(call::get));
        failed.close();
        if (closed) {
            current.close();
        }
    }

    @Override
    public void close() {
        closed = true;
        current.close();
    }
}
