package io.doudou.stream.progress;

import io.doudou.fault.Fault;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/**
 * Whether one response waits for its client to read on. The server says so, and a connection pool
 * looks, so neither knows the other. Thread-safe.
 *
 * <p>It belongs to the handler's thread and to all threads that it starts. A scoped value would not
 * reach a thread of the program that writes into a pipe.
 */
public final class ResponseProgress {

    private static final ThreadLocal<ResponseProgress> CURRENT = new InheritableThreadLocal<>();

    private volatile @Nullable Wait wait;

    /**
     * One wait for the client; after any progress, the next is another object.
     *
     * @param retry sends what the client has made room for since; does not block
     * @param end ends the response with a fault, and closes its body; does not block
     */
    public record Wait(Runnable retry, Consumer<Fault> end) {}

    /** The response that this thread works for; null in jobs, receivers and the like. */
    public static @Nullable ResponseProgress current() {
        return CURRENT.get();
    }

    /** From now on, this thread works for this response. */
    public void bind() {
        CURRENT.set(this);
    }

    /** Called by a thread that goes on with other work. */
    public static void unbind() {
        CURRENT.remove();
    }

    public void beginWait(Runnable retry, Consumer<Fault> end) {
        wait = new Wait(retry, end);
    }

    public void endWait() {
        wait = null;
    }

    /** Null while the response does not wait for its client. */
    public @Nullable Wait currentWait() {
        return wait;
    }
}
