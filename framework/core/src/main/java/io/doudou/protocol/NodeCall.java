package io.doudou.protocol;

import io.doudou.api.Spi;
import io.doudou.broker.Message;
import io.doudou.call.HeaderList;
import io.doudou.codec.ProcedureShape;
import io.doudou.stream.Source;
import io.doudou.transport.Conversation;

import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * One attempt of a call at one node: the procedure, its arguments, and the ways to reach the node.
 * Confined to the calling thread.
 *
 * <p>A failure to reach the node is a {@link io.doudou.fault.ServiceException}. A response that
 * does not belong to the protocol, such as the error page of a proxy, ends the attempt before the
 * protocol sees it.
 */
@Spi
public interface NodeCall {

    /** The prefix of error messages: {@code Hello of greeter at http://10.0.0.5:6060}. */
    String label();

    /** Interface and method: {@code Greeter.Hello}. */
    String procedure();

    /** The messages of the procedure; empty if unknown, so that only JSON can be used. */
    Optional<ProcedureShape> shape();

    /** The package in the service's {@code .proto} file, which may be ""; empty without a file. */
    default Optional<String> protoPackage() {
        return Optional.empty();
    }

    /** The headers to send, such as those of the trace, in a new list. */
    HeaderList headers();

    /** The caller's metadata entries that may be sent as separate headers. */
    Map<String, String> metadata();

    /** The argument, unless the call sends a stream. */
    Value argument();

    /**
     * Path and query of the route that is called, with the root path of the node; for protocols
     * {@linkplain Protocol.Client#isForStreams for streams}.
     */
    default String target() {
        throw new UnsupportedOperationException("this call has no path");
    }

    /** The JSON body of a request to that route; empty when it has none, or a stream. */
    default Optional<byte[]> body() {
        return Optional.empty();
    }

    /** Whether it sends {@link #values}. */
    boolean isSending();

    /** The JSON of each value to send. Called once. */
    Source<byte[]> values();

    /** Whether the response is a stream of values. */
    boolean isReceiving();

    /** The remaining timeout in nanoseconds; empty for a stream without one. */
    OptionalLong leftNanos();

    /** Sends an HTTP POST, without prefixing the node's root path, and waits for the response. */
    HttpResponse post(String path, HeaderList headers, String contentType, byte[] content);

    /**
     * Sends an HTTP POST with {@link #values} as the body, each as soon as it is available.
     *
     * @param form encodes the JSON of a value as a message
     */
    HttpResponse post(
            String path, HeaderList headers, String contentType, UnaryOperator<byte[]> form);

    /** Like that {@code post}, for a form that encodes values without their JSON. */
    default HttpResponse postValues(
            String path, HeaderList headers, String contentType, Function<Value, byte[]> form) {
        return post(path, headers, contentType, json -> form.apply(Value.json(json)));
    }

    /** Opens a connection to the node's HTTP port that only this call uses. */
    Link connect();

    /** Sends a message over the node's transport, and waits for the response. */
    Message send(Message message);

    /** Opens a bidirectional stream over the node's transport. */
    Conversation open(Message opening);
}
