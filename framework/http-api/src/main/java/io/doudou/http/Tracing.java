package io.doudou.http;

import io.doudou.api.Spi;
import io.doudou.broker.Delivery;
import io.doudou.call.SpanRecorder;

import java.util.Optional;

/**
 * Records the spans of distributed traces. An implementation, as in the module {@code telemetry},
 * is found through {@link java.util.ServiceLoader} or given to the application in code. Without
 * one, the trace of a call is passed on unchanged.
 *
 * <p>Thread-safe. Is called by the thread that does the work, and neither blocks nor throws.
 */
@Spi
public interface Tracing {

    /** Starts a span as a child of the trace in the current {@link io.doudou.call.CallScope}. */
    Span begin(Work work);

    /**
     * The recorder for spans of resources, such as database statements. Empty by default: they are
     * not recorded.
     */
    default Optional<SpanRecorder> resources() {
        return Optional.empty();
    }

    /** The work that a span records. */
    sealed interface Work permits Served, Asked, Published, Delivered {}

    /**
     * An incoming request, until the end of its response.
     *
     * @param root the path in front of all routes
     * @param route without a name and a path when there is none for the request
     */
    record Served(String root, Route route, Request request) implements Work {}

    /** An attempt of a call at one node, until the end of the response. */
    record Asked(Attempt attempt) implements Work {}

    /**
     * The publication of a message.
     *
     * @param broker its name in settings, {@code nats}
     */
    record Published(String broker, String topic) implements Work {}

    /**
     * One delivery of a message to its receiver.
     *
     * @param broker its name in settings, {@code nats}
     * @param queue of the receiver, when it is in one
     */
    record Delivered(String broker, Delivery delivery, Optional<String> queue) implements Work {}

    /** One piece of work, from its beginning to its end. Thread-safe. */
    interface Span extends AutoCloseable {

        /**
         * Runs the work, or a part of it, on this thread. Its call scope names this span as the
         * parent of all calls and messages that are sent meanwhile.
         */
        <R, X extends Throwable> R call(ScopedValue.CallableOp<? extends R, X> work) throws X;

        /** Records the status when the response begins. */
        void answered(int status);

        /** Records that the response is the stored one of an earlier call with the same key. */
        default void replayed() {}

        /** Records a failure; only the first one counts. */
        void failed(Throwable failure);

        /** Ends the span. A second call does nothing. */
        @Override
        void close();
    }
}
