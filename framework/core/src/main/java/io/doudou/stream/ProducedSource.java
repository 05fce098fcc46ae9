package io.doudou.stream;

import io.doudou.call.CallScope;
import io.doudou.call.DetachedTasks;
import io.doudou.fault.Cancelled;
import io.doudou.work.Handover;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * A source whose values a virtual thread produces, on demand or with some prefetch.
 *
 * <p>Both sides park instead of waiting for a monitor, because a notified virtual thread continues
 * only after a detour through another thread of the JDK.
 */
final class ProducedSource<T> implements Source<T> {

    private final Producer<T> producer;

    private final CreatorScope creator = CreatorScope.current();

    private final Queue<Event<T>> made = new ConcurrentLinkedQueue<>();

    /** Values in {@link #made}. */
    private final AtomicInteger pendingCount = new AtomicInteger();

    /** The threads in {@link #awaitSpace}: a producer may pass its sink to others. */
    private final Queue<Thread> waiting = new ConcurrentLinkedQueue<>();

    private volatile int ahead;
    private volatile @Nullable Thread thread;
    private volatile @Nullable Thread reader;
    private volatile boolean closed;

    // Used by the reader only.
    private @Nullable End<T> end;

    ProducedSource(Producer<T> producer) {
        this.producer = producer;
    }

    @Override
    public Source<T> ahead(int count) {
        ahead = count;
        return this;
    }

    @Override
    public @Nullable T next() {
        begin();
        return switch (end != null ? end : take()) {
            case Value<T>(var value) -> value;
            case End<T> last -> {
                end = last;
                yield last.orThrow();
            }
        };
    }

    /**
     * Starts the thread. A source that is closed at the same moment may still start it: the thread
     * is interrupted then.
     */
    private void begin() {
        if (closed) {
            throw new IllegalStateException("the source is closed");
        }
        if (thread == null) {
            var scope = creator.forReader(CallScope.current());
            var work = Work.handOverCurrent(Handover.SCOPE);
            var run = DetachedTasks.onBehalfOfCurrent(() -> work.call(() -> scope.call(this::run)));
            var made = Thread.ofVirtual().name("doudou-source").unstarted(run);
            thread = made;
            made.start();
            if (closed) {
                made.interrupt();
            }
        }
    }

    /** Waits for the next value, and takes it. A closed source has ended. */
    private Event<T> take() {
        var next = made.poll();
        if (next == null) {
            next = awaitNext();
        }
        if (pendingCount.decrementAndGet() == ahead / 2) {
            wakeProducers();
        }
        return closed ? new End<>(null) : next;
    }

    private Event<T> awaitNext() {
        reader = Thread.currentThread();
        while (true) {
            var next = made.poll();
            if (next != null || closed) {
                return next == null ? new End<>(null) : next;
            }
            if (Thread.currentThread().isInterrupted()) {
                throw new Cancelled("interrupted while waiting for the next value");
            }
            LockSupport.park(this);
        }
    }

    /** The work of the producer's thread. */
    private boolean run() {
        try {
            producer.produce(this::put);
            return offer(new End<>(null));
        } catch (Throwable failure) {
            return offer(new End<>(failure));
        }
    }

    /** Adds a value; returns when the reader has taken it, or the prefetch buffer has space. */
    private void put(T value) throws InterruptedException {
        offer(new Value<>(value));
        if (pendingCount.get() > ahead) {
            awaitSpace();
        }
        if (closed) {
            throw new InterruptedException("the reader has closed the source");
        }
    }

    /** Waits until half of the buffer is free, so that both sides work in larger batches. */
    private void awaitSpace() throws InterruptedException {
        waiting.add(Thread.currentThread());
        try {
            while (pendingCount.get() > ahead / 2 && !closed) {
                if (Thread.interrupted()) {
                    throw new InterruptedException();
                }
                LockSupport.park(this);
            }
        } finally {
            waiting.remove(Thread.currentThread());
        }
    }

    private void wakeProducers() {
        for (var each : waiting) {
            LockSupport.unpark(each);
        }
    }

    private boolean offer(Event<T> event) {
        made.add(event);
        pendingCount.incrementAndGet();
        LockSupport.unpark(reader);
        return closed;
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(reader);
        var producing = thread;
        if (producing != null) {
            producing.interrupt();
        }
        wakeProducers();
    }

    /** A value or the end, from the producer to the reader. */
    private sealed interface Event<T> {}

    private record Value<T>(T value) implements Event<T> {}

    /** The end, with a failure or without. */
    private record End<T>(@Nullable Throwable failure) implements Event<T> {

        @Nullable T orThrow() {
            return switch (failure) {
                case null -> null;
                case RuntimeException known -> throw known;
                case Error error -> throw error;
                case Throwable other -> throw new IllegalStateException(other.toString(), other);
            };
        }
    }
}
