package io.doudou.call;

import java.lang.ScopedValue.CallableOp;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Reads a lazy stream for the caller and tenant that have created it. Not thread-safe. */
final class ScopedSpliterator<T> extends Spliterators.AbstractSpliterator<T> {

    private final Spliterator<T> values;
    private final CallScope creator;

    private ScopedSpliterator(Spliterator<T> values, CallScope creator) {
        super(Long.MAX_VALUE, ORDERED);
        this.values = values;
        this.creator = creator;
    }

    /** Returns the result of work in a scope. If it is a stream of the JDK, it keeps that scope. */
    @SuppressWarnings("unchecked") // The JDK's classes are hidden, so R is at most Stream.
    static <R> R keeping(CallScope scope, R result) {
        return result instanceof Stream<?> stream
                        && stream.getClass().getModule().equals(Stream.class.getModule())
                ? (R) scoped(stream, scope)
                : result;
    }

    private static <T> Stream<T> scoped(Stream<T> stream, CallScope scope) {
        return StreamSupport.stream(
                        () -> new ScopedSpliterator<T>(scope.call(stream::spliterator), scope),
                        ORDERED,
                        stream.isParallel())
                .onClose(stream::close);
    }

    @Override
    public boolean tryAdvance(Consumer<? super T> action) {
        var reader = CallScope.current();
        return forCreator(reader, () -> values.tryAdvance(in(reader, action)));
    }

    /**
     * Unlike a loop of {@link #tryAdvance}, this does not buffer the values of a {@code flatMap}.
     */
    @Override
    public void forEachRemaining(Consumer<? super T> action) {
        var reader = CallScope.current();
        forCreator(
                reader,
                () -> {
                    values.forEachRemaining(in(reader, action));
                    return true;
                });
    }

    /** The creator's caller lets no reader write that may not by itself. */
    private boolean forCreator(CallScope reader, CallableOp<Boolean, RuntimeException> step) {
        return DetachedTasks.continuing(() -> CallState.of(creator).in(reader).call(step));
    }

    private Consumer<T> in(CallScope reader, Consumer<? super T> action) {
        return value ->
                reader.call(
                        () -> {
                            action.accept(value);
                            return this;
                        });
    }
}
