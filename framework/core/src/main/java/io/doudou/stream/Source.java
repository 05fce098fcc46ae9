package io.doudou.stream;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;

import java.util.Iterator;
import java.util.function.Function;

/**
 * A stream of values: the result of a method that streams, or the values that a caller sends to it.
 * Reading blocks, and provides back-pressure: the producer waits for a slow reader. One thread
 * reads; any thread may close. The reader must close it, because until then it may hold a
 * connection.
 *
 * <pre>{@code
 * try (var orders = shop.watchOrders(query)) {
 *     for (var order : orders) {
 *         print(order);
 *     }
 * }
 * }</pre>
 *
 * @param <T> the type of the values, never null
 */
@Api
public interface Source<T> extends Iterable<T>, AutoCloseable {

    /**
     * Waits for the next value; returns null at the end, and on every later call.
     *
     * @throws io.doudou.fault.ServiceException when the call has failed before the end, with the
     *     fault of the other side or of the connection; later calls throw it again
     * @throws IllegalStateException after {@link #close}
     */
    @Nullable T next();

    /**
     * Stops reading: the thread on the other side is interrupted. May be called before the end as
     * well as after it; a second call does nothing.
     */
    @Override
    void close();

    /** The remaining values. Call this only once; the loop does not close the source. */
    @Override
    default Iterator<T> iterator() {
        return new SourceIterator<>(this);
    }

    /**
     * A source of existing values, or of values that are created while it is read. Closing it does
     * not close the iterable.
     */
    static <T> Source<T> of(Iterable<? extends T> values) {
        return new IteratorSource<>(values.iterator());
    }

    /**
     * A source of the values that {@code producer} puts into its sink. The producer runs on a
     * virtual thread of its own from the first read on, in the call scope of its creator, waits in
     * {@link Sink#put} until the reader asks for the value, and is interrupted when the source is
     * closed. The reader gets the producer's exception, a checked one in an {@link
     * IllegalStateException}.
     */
    static <T> Source<T> from(Producer<T> producer) {
        return new ProducedSource<>(producer);
    }

    /** Returns a source that converts each value when it is read, in the current call scope. */
    default <R> Source<R> map(Function<? super T, ? extends R> change) {
        return new MappedSource<>(this, change, CreatorScope.current());
    }

    /**
     * Lets a concurrent producer prefetch up to {@code count} values. For readers that forward
     * values, and would otherwise wait for each one. Call this before reading the first value.
     */
    default Source<T> ahead(int count) {
        return this;
    }

    /** Produces the values of a source. */
    @FunctionalInterface
    interface Producer<T> {

        /** Puts all values, and returns at the end. */
        void produce(Sink<T> sink) throws Exception;
    }

    /** Receives the values of a producer. Any thread may use it until the producer returns. */
    interface Sink<T> {

        /**
         * Emits a value; returns when the reader has taken it, or when there is space to prefetch
         * {@link #ahead}.
         *
         * @throws InterruptedException when the reader has closed the source
         */
        void put(T value) throws InterruptedException;
    }
}
