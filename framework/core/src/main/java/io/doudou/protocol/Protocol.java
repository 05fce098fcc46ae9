package io.doudou.protocol;

import io.doudou.api.Spi;
import io.doudou.fault.Fault;
import io.doudou.transport.Transport;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.OptionalLong;

/**
 * An RPC protocol, such as gRPC, that an application serves on its port besides HTTP with JSON.
 *
 * <p>Calls look the same in every protocol: a {@link Procedure} gets an argument and has an {@link
 * Outcome}. A protocol translates between that and the bytes of requests:
 *
 * <pre>{@code
 * public Reply answer(Incoming request) throws Exception {
 *     var call = JsonParts.ofObject(request.content());
 *     var procedure = application.procedure(JsonParts.text(call.get("method")));
 *     var outcome = procedure.call(request.call(Value.json(call.get("params"))));
 *     return Reply.of("application/json", document(call.get("id"), outcome));
 * }
 * }</pre>
 */
@Spi
public interface Protocol {

    /** Creates the server side for an application. Called once, before its port is open. */
    Server serve(Served application);

    /**
     * Creates the client for a node whose metadata {@code protocol} names this protocol. Empty if
     * the protocol has no client, or not for this kind of connection.
     */
    default Optional<Client> client(Remote node) {
        return Optional.empty();
    }

    /** The client side of a protocol, for one node. Thread-safe. */
    interface Client {

        /**
         * Makes one attempt of a call. Further attempts may follow, at this node or another one.
         *
         * @throws io.doudou.fault.ServiceException whose type says whether the call may be retried
         */
        Outcome call(NodeCall call);

        /**
         * Whether it handles only streaming calls, at the paths of their routes. All other calls to
         * the node then use HTTP.
         */
        default boolean isForStreams() {
            return false;
        }

        /**
         * Whether its servers may send the headers of a stream only with the first value. Then
         * {@link NodeCall#post} may return a response that has not {@linkplain
         * HttpResponse#hasBegun begun}.
         */
        default boolean acceptsLateHeaders() {
            return false;
        }

        /** The fault of a call that got an HTTP error, as from a proxy; by default that error. */
        default Fault ofHttpError(Fault error) {
            return error;
        }

        /** The kind of connections to the node. */
        default Connections connections() {
            return new Connections(false, Integer.MAX_VALUE);
        }
    }

    /**
     * The kind of connections to a node.
     *
     * @param isHttp2 whether they use HTTP/2 from the first byte; else HTTP/1.1
     * @param callsMax the number of calls after which a connection is replaced
     */
    record Connections(boolean isHttp2, int callsMax) {}

    /** The server side of a protocol. Thread-safe. */
    interface Server {

        /**
         * Decides whether a request belongs to this protocol, and how its body is read; returns
         * null if it does not. Called on an event loop for each request, before its path is
         * matched, so it must be quick and must not block.
         */
        @Nullable Admission admit(Head head);

        /**
         * Handles a request that {@link #admit} accepted. Runs on its own thread, may block, and is
         * interrupted when the caller disconnects or its deadline passes.
         *
         * @throws Exception which {@link #refused} converts for the caller
         */
        Reply answer(Incoming request) throws Exception;

        /**
         * The response to a request that the server itself refused, because it is too large or
         * takes too long, or because {@link #answer} failed. By default a problem document with its
         * status.
         */
        default Reply refused(Head head, Outcome.Failed refusal) {
            return Reply.problem(refusal);
        }

        /**
         * The caller's timeout in nanoseconds, streams included; empty if it sent none. The
         * server's own limits always apply.
         */
        default OptionalLong leftNanos(Head head) {
            return OptionalLong.empty();
        }

        /**
         * Whether requests use the paths of the HTTP routes, so that callers must include the root
         * path.
         */
        default boolean isByPath() {
            return false;
        }

        /**
         * Whether callers reconnect after {@code Connection: close}, as HTTP clients do. If so, old
         * connections are closed, so that new nodes get calls.
         */
        default boolean isReconnecting() {
            return true;
        }

        /**
         * The handler of calls that arrive over a transport; empty when this protocol needs HTTP.
         *
         * @param transport its name in settings, {@code nats}
         */
        default Optional<Transport.Answerer> over(String transport) {
            return Optional.empty();
        }
    }

    /**
     * How a request of a protocol is handled.
     *
     * @param body how its body is read
     * @param procedure the called procedure, if the request line or headers name it; warnings about
     *     slow handlers mention it
     */
    record Admission(Body body, Optional<Procedure> procedure) {

        /** The body is read completely, within its limit, before the request is handled. */
        public static final Admission WHOLE = new Admission(Body.WHOLE, Optional.empty());

        /** Reads the body whole or as a stream, as the procedure requires. */
        public static Admission of(Procedure procedure) {
            return new Admission(
                    procedure.takesStream() ? Body.STREAM : Body.WHOLE, Optional.of(procedure));
        }

        /** How a body is read. */
        public enum Body {
            /** The body is in memory when {@link Server#answer} is called. */
            WHOLE,
            /** {@link Server#answer} reads it while it arrives, for as long as it takes. */
            STREAM
        }
    }
}
