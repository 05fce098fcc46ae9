package io.doudou.call;

import io.doudou.api.Internal;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;

/**
 * The span that the node records for its console, as part of a {@link CallScope}. Thread-safe.
 *
 * <p>It travels in a header of its own, because {@code traceparent} also tells other services
 * whether to sample, and names the last span that was exported.
 */
@Internal
public interface RecordedStep {

    /** The header of calls and messages that names the span of their sender. */
    String HEADER = "Doudou-Trace";

    /** The step of a scope, or null; an {@code Optional} would cost an allocation. */
    static @Nullable RecordedStep of(CallScope scope) {
        return CallState.of(scope).step();
    }

    /** Returns a copy of the scope with this step. */
    default CallScope in(CallScope scope) {
        return CallState.of(scope).with(this).in(scope);
    }

    /**
     * Makes this the step of a scope that the server has just made for one request, which saves
     * binding a second one. False if the scope has a step, or no place for one.
     */
    default boolean adopt(CallScope scope) {
        return CallState.of(scope).adopt(this);
    }

    /** Whether its work must run in a new scope. A waiting thread pays for each frame of one. */
    default boolean needsScope() {
        return true;
    }

    /** The value of {@link #HEADER} in a message that is published in this step. */
    String header();

    /**
     * Records a log line.
     *
     * @param severity as {@link System.Logger.Level#getSeverity}
     * @param message asked on this thread, if the line is kept
     */
    default void log(
            int severity, String logger, Supplier<String> message, @Nullable Throwable thrown) {}

    /** The step in which a message was published. */
    @Internal
    record Received(String header) implements RecordedStep {}
}
