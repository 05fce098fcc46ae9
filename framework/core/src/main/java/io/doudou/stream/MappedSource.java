package io.doudou.stream;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/** A {@link Source} that applies a function to each value of another source. */
record MappedSource<S, T>(
        Source<S> source, Function<? super S, ? extends T> change, CreatorScope scope)
        implements Source<T> {

    @Override
    public @Nullable T next() {
        var value = source.next();
        return value == null ? null : scope.<T>get(() -> change.apply(value));
    }

    @Override
    public Source<T> ahead(int count) {
        return new MappedSource<>(source.ahead(count), change, scope);
    }

    @Override
    public void close() {
        source.close();
    }
}
