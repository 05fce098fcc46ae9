package io.doudou.http.items;

import io.doudou.call.CallScope;
import io.doudou.http.wire.PieceInput;
import io.doudou.protocol.Value;
import io.doudou.protocol.ValuesAsJson;
import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Encodes a source as an HTTP body, one item per chunk. Closing it closes the source. Read by one
 * thread; any thread may close it.
 */
public final class ItemStream extends PieceInput implements ValueInput {

    /** How many items may be produced ahead of those being sent. */
    private static final int AHEAD_MAX = 64;

    private final Source<Value> items;
    private final ItemFormat format;
    private final Function<Value, byte[]> encoder;
    private final CallScope scope;
    private final Function<Throwable, byte[]> problems;
    private boolean ended;

    /**
     * Creates a stream that fails when its source does. The source is read in the current call
     * scope, but without its deadline, because streams may be long-lived.
     *
     * @param items the JSON of each
     */
    public ItemStream(Source<byte[]> items, ItemFormat format) {
        this(
                ValuesAsJson.values(items).ahead(AHEAD_MAX),
                format,
                item -> format.item(item.json()),
                withoutDeadline(CallScope.current()),
                failure -> new byte[0]);
    }

    private ItemStream(
            Source<Value> items,
            ItemFormat format,
            Function<Value, byte[]> encoder,
            CallScope scope,
            Function<Throwable, byte[]> problems) {
        this.items = items;
        this.format = format;
        this.encoder = encoder;
        this.scope = scope;
        this.problems = problems;
    }

    /**
     * Returns a stream that reports a failure in its last item, if the format allows.
     *
     * @param documents makes a problem document of a failure
     */
    public ItemStream withProblems(Function<Throwable, byte[]> documents) {
        return new ItemStream(items, format, encoder, scope, documents);
    }

    /**
     * Returns a stream with another item encoding.
     *
     * @param other converts an item to its bytes in the body
     */
    public ItemStream withEncoder(Function<Value, byte[]> other) {
        return new ItemStream(items, format, other, scope, problems);
    }

    /** Returns a stream that reads its items through a wrapper of the source. */
    public ItemStream withSource(UnaryOperator<Source<Value>> wrapper) {
        return new ItemStream(wrapper.apply(items), format, encoder, scope, problems);
    }

    /** Returns a stream that also reports its failure to a callback. */
    public ItemStream onFailure(Consumer<Throwable> failures) {
        return withProblems(failure -> {
            failures.accept(failure);
            return problems.apply(failure);
        });
    }

    private static CallScope withoutDeadline(CallScope scope) {
        return new CallScope(
                scope.requestId(),
                OptionalLong.empty(),
                scope.traceParent(),
                scope.traceState(),
                scope.metadata());
    }

    /**
     * @throws IOException when the source failed, with what it threw as the cause, and the format
     *     has no way to say so
     */
    @Override
    protected byte @Nullable [] next() throws IOException {
        if (ended) {
            return null;
        }
        try {
            var item = take();
            return item == null ? format.end() : encoder.apply(item);
        } catch (RuntimeException | Error failure) {
            return failed(failure);
        }
    }

    @Override
    public boolean hasValues() {
        return format == ItemFormat.TELLING_LINES && unread() == 0;
    }

    /** After a failure, the value is the last line, which reports it. */
    @Override
    public @Nullable Value nextValue() throws IOException {
        try {
            return ended ? null : take();
        } catch (RuntimeException | Error failure) {
            return Value.json(failed(failure));
        }
    }

    private @Nullable Value take() {
        @Nullable Value item = scope.call(items::next);
        ended = item == null;
        return item;
    }

    private byte[] failed(Throwable failure) throws IOException {
        ended = true;
        var problem = problems.apply(failure);
        var last = format.fault(problem);
        if (problem.length > 0 && last.length > 0) {
            return last;
        }
        if (Thread.currentThread().isInterrupted()) {
            throw (IOException)
                    new InterruptedIOException("interrupted between two items").initCause(failure);
        }
        throw new IOException("the stream of items failed: " + failure.getMessage(), failure);
    }

    @Override
    public void close() {
        items.close();
    }
}
