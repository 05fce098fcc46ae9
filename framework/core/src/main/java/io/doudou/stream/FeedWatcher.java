package io.doudou.stream;

import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * One stream of a {@link Feed}, with its buffer. One thread reads; any thread may offer or close.
 */
final class FeedWatcher<T> implements Source<T> {
    private final CallScope scope = CallScope.current();
    private final Predicate<? super T> wanted;
    private final int buffer;
    private final Consumer<FeedWatcher<T>> onEnd;

    // Guarded by this.
    private final Deque<T> first = new ArrayDeque<>(0);
    private final Deque<T> values = new ArrayDeque<>(0);
    private @Nullable RuntimeException failure;
    private boolean isClosed;

    FeedWatcher(Predicate<? super T> wanted, int buffer, Consumer<FeedWatcher<T>> onEnd) {
        this.wanted = wanted;
        this.buffer = buffer;
        this.onEnd = onEnd;
    }

    synchronized void beginWith(List<? extends T> given) {
        first.addAll(given);
    }

    void offer(T value) {
        if (wants(value) && !add(value)) {
            fail(
                    new Fault(
                            503,
                            "feed.missed",
                            "The stream fell behind and missed values; open it again."));
        }
    }

    /** For a value of a tenant, if the watcher has none: silence would hide the mistake. */
    void refuse(T value) {
        if (wants(value)) {
            fail(
                    new Fault(
                            403,
                            "tenant.missing",
                            "This operation requires a login that belongs to a tenant."));
        }
    }

    /** A failing condition ends its own stream, and no other. */
    private boolean wants(T value) {
        try {
            return scope.call(() -> wanted.test(value));
        } catch (RuntimeException thrown) {
            fail(thrown);
            return false;
        }
    }

    private synchronized boolean add(T value) {
        if (failure != null || values.size() == buffer) {
            return false;
        }
        values.add(value);
        notifyAll();
        return true;
    }

    private void fail(RuntimeException reason) {
        synchronized (this) {
            failure = failure == null ? reason : failure;
            notifyAll();
        }
        onEnd.accept(this);
    }

    @Override
    public synchronized @Nullable T next() {
        if (isClosed) {
            throw new IllegalStateException("the source is closed");
        }
        try {
            while (first.isEmpty() && values.isEmpty() && failure == null && !isClosed) {
                wait();
            }
        } catch (InterruptedException interrupt) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for the next value", interrupt);
        }
        var next = first.isEmpty() ? values.poll() : first.poll();
        if (next == null && failure != null && !isClosed) {
            throw failure;
        }
        return next;
    }

    @Override
    public void close() {
        synchronized (this) {
            isClosed = true;
            first.clear();
            values.clear();
            notifyAll();
        }
        onEnd.accept(this);
    }
}
