package io.doudou.call.once;

import io.doudou.fault.Fault;
import io.doudou.fault.GrpcCode;

import java.util.UUID;
import java.util.concurrent.Callable;

/**
 * Stores the keys of calls and events that have taken effect, in the transaction of their writes.
 * Thread-safe.
 */
public interface OnceStore {

    /** The largest result that is stored with a key. */
    int RESULT_BYTES_MAX = 1 << 20;

    /**
     * Runs the work unless its key is stored. The key, the work's writes and its result commit in
     * one transaction. If the work throws, none is stored, and the exception is passed on.
     *
     * <p>While another thread or node runs the same key, this waits for its end, for a short time.
     *
     * @param work returns what a repeat gets; runs on this thread, and again if the database asks
     *     for another attempt of the transaction
     */
    Outcome run(OnceKey key, Callable<byte[]> work) throws Exception;

    /** Runs the work of a caller that has sent no key, in a transaction like {@link #run}'s. */
    default void runWithoutKey(String target, Callable<?> work) throws Exception {
        var none = new byte[0];
        var key = new OnceKey(OnceKey.Kind.CALL, target, "", UUID.randomUUID().toString(), none);
        Callable<byte[]> withoutResult =
                () -> {
                    work.call();
                    return none;
                };
        if (run(key, withoutResult) instanceof StillRunning) {
            throw new IllegalStateException("the commit of " + target + " was not confirmed");
        }
    }

    /**
     * The store for one handler, which may have terms of its own. Asked at startup.
     *
     * @param name the verb and path of a method, or a topic
     */
    default OnceStore forHandler(String name) {
        return this;
    }

    /**
     * Ends the startup, after all calls of {@link #forHandler}.
     *
     * @throws IllegalArgumentException if the store has terms for an unknown name
     */
    default void requireKnownHandlers() {}

    /** The refusal of a call that may be a repeat which has lost its tenant. */
    static Fault tenantUnclear() {
        return new Fault(
                422,
                "once.tenant-unclear",
                "This Idempotency-Key was used with a tenant that this call lacks.");
    }

    /** What became of the work. */
    sealed interface Outcome {}

    /** The work ran, and was committed. */
    record Done(byte[] result) implements Outcome {}

    /** The work ran earlier, with this result. */
    record Repeated(byte[] result) implements Outcome {}

    /** The key is stored with another fingerprint. The work did not run. */
    record OtherArguments() implements Outcome {}

    /** The first run of this key has not ended yet. The work did not run. */
    record StillRunning() implements Outcome {

        /** For a call. The usual gRPC code of a 409, ALREADY_EXISTS, would read as a success. */
        public Fault fault() {
            var detail = "The first call with this Idempotency-Key is still running; try again.";
            return GrpcCode.ABORTED.fault("once.running", detail);
        }
    }
}
