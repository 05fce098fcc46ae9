package io.doudou.call;

import java.lang.ScopedValue.CallableOp;
import java.util.Iterator;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Consumer;
import java.util.stream.BaseStream;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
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
    @SuppressWarnings("unchecked") // The JDK's classes are hidden, so R is at most their interface.
    static <R> R keeping(CallScope scope, R result) {
        if (result == null || !result.getClass().getModule().equals(Stream.class.getModule())) {
            return result;
        }
        return (R) keepingOfJdk(scope, result);
    }

    private static Object keepingOfJdk(CallScope scope, Object result) {
        return switch (result) {
            case Stream<?> stream -> scoped(stream, scope);
            case IntStream stream -> scoped(stream.boxed(), scope).mapToInt(it -> it);
            case LongStream stream -> scoped(stream.boxed(), scope).mapToLong(it -> it);
            case DoubleStream stream -> scoped(stream.boxed(), scope).mapToDouble(it -> it);
            case Optional<?> optional when optional.orElse(null) instanceof BaseStream<?, ?> ->
                    optional.map(it -> keeping(scope, it));
            case Iterator<?> values when isOfStream(values) -> scoped(values, scope);
            default -> result;
        };
    }

    /** That of a collection computes nothing, and may remove. */
    private static boolean isOfStream(Iterator<?> values) {
        return values.getClass().getNestHost().equals(Spliterators.class);
    }

    private static Iterator<?> scoped(Iterator<?> values, CallScope scope) {
        var rest = Spliterators.<Object>spliteratorUnknownSize(values, ORDERED);
        var stream = StreamSupport.stream(new ScopedSpliterator<>(rest, scope), false);
        return switch (values) {
            case PrimitiveIterator.OfInt _ -> stream.mapToInt(it -> (int) it).iterator();
            case PrimitiveIterator.OfLong _ -> stream.mapToLong(it -> (long) it).iterator();
            case PrimitiveIterator.OfDouble _ -> stream.mapToDouble(it -> (double) it).iterator();
            default -> stream.iterator();
        };
    }

    private static <T> Stream<T> scoped(Stream<T> stream, CallScope scope) {
        return StreamSupport.stream(
                        () -> new ScopedSpliterator<T>(scope.call(stream::spliterator), scope),
                        ORDERED,
                        stream.isParallel())
                .onClose(() -> close(stream, scope));
    }

    private static void close(Stream<?> stream, CallScope creator) {
        forCreator(
                creator,
                () -> {
                    stream.close();
                    return true;
                });
    }

    @Override
    public boolean tryAdvance(Consumer<? super T> action) {
        var reader = CallScope.current();
        return forCreator(creator, () -> values.tryAdvance(in(reader, action)));
    }

    /**
     * Unlike a loop of {@link #tryAdvance}, this does not buffer the values of a {@code flatMap}.
     */
    @Override
    public void forEachRemaining(Consumer<? super T> action) {
        var reader = CallScope.current();
        forCreator(
                creator,
                () -> {
                    values.forEachRemaining(in(reader, action));
                    return true;
                });
    }

    /** The creator's caller lets no reader write that may not by itself. */
    private static boolean forCreator(
            CallScope creator, CallableOp<Boolean, RuntimeException> step) {
        var scope = CallState.of(creator).in(CallScope.current());
        return DetachedTasks.continuing(() -> scope.call(step));
    }

    private Consumer<T> in(CallScope reader, Consumer<? super T> action) {
        return value ->
                reader.call(() -> {
                    action.accept(value);
                    return this;
                });
    }
}
