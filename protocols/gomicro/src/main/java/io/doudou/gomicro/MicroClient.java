package io.doudou.gomicro;

import io.doudou.call.HeaderList;
import io.doudou.codec.ProcedureShape;
import io.doudou.codec.layout.Layout;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unknown;
import io.doudou.protobuf.LayoutNegotiation;
import io.doudou.protobuf.MessageForm;
import io.doudou.protobuf.MicroError;
import io.doudou.protocol.CallMetadata;
import io.doudou.protocol.NodeCall;
import io.doudou.protocol.Outcome;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Remote;
import io.doudou.protocol.Value;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Calls a node that speaks go-micro's header protocol: a unary call is one {@code POST} to the root
 * path or one message of a transport, its endpoint is in a header, and the response is 200 even
 * when it is an error.
 */
final class MicroClient implements Protocol.Client {

    /** The metadata key under which go-micro nodes name their server implementation. */
    private static final String SERVER = "server";

    /**
     * Calls per connection. A go-micro server keeps about 2 KB per call until the connection
     * closes, so this limits it to 20 MB.
     */
    private static final int CALLS_MAX = 10_000;

    private final Remote node;
    private final MessageForm form;
    private final LayoutNegotiation layouts;

    /**
     * The next call id. A go-micro server takes a repeated id for a message of the call that just
     * ended, and never responds. Release 1.18 reads the id from {@code Micro-Id}. Over HTTP release
     * 5 reads it only from {@code Micro-Stream}, which unary calls therefore send too.
     */
    private final AtomicLong ids = new AtomicLong();

    MicroClient(Remote node) {
        this.node = node;
        var usual = node.codec().map(MessageForm::of).orElse(MessageForm.JSON);
        // An HTTP node here is not a Doudou node, because those are called by their routes.
        var isGoMicro = node.isHttp() || node.node().metadata().containsKey(SERVER);
        this.form = isGoMicro ? usual.ofOthers() : usual;
        this.layouts =
                new LayoutNegotiation(
                        call -> MicroHeaders.target(node.service(), call.procedure()));
    }

    @Override
    public Protocol.Connections connections() {
        return new Protocol.Connections(false, CALLS_MAX);
    }

    /**
     * Falls back to JSON when the call has no message descriptors, and for streams when the
     * encoding has an envelope, which cannot mark the end of a stream.
     */
    @Override
    public Outcome call(NodeCall call) {
        var isStream = call.isSending() || call.isReceiving();
        var wanted = isStream && hasEnvelope(form) ? MessageForm.JSON.ofOthers() : form;
        return wanted.readsOmittedAsZero()
                ? layouts.call(
                        call,
                        !isStream,
                        (layout, isJson) ->
                                attempt(call, isJson ? MessageForm.JSON : wanted, layout))
                : attempt(call, wanted, "");
    }

    private Outcome attempt(NodeCall call, MessageForm wanted, String layout) {
        var shape = wanted.isJson() ? null : call.shape().orElse(null);
        var format = shape == null ? MessageForm.JSON : wanted;
        var headers = headers(call, format);
        if (!layout.isEmpty()) {
            headers.set(Layout.HEADER, layout);
        }
        return call.isSending() || call.isReceiving()
                ? stream(call, headers, format, shape)
                : unary(call, headers, format, shape);
    }

    private Outcome unary(
            NodeCall call, HeaderList headers, MessageForm format, @Nullable ProcedureShape shape) {
        call.leftNanos().ifPresent(left -> headers.set(MicroHeaders.TIMEOUT, Long.toString(left)));
        var argument = call.argument();
        var message = shape == null ? argument.json() : format.message(shape.request(), argument);
        var sent = inEnvelope(format, call.procedure(), message);
        var response = send(call, headers, format.contentType(), sent);
        var error = response.headers().get(MicroHeaders.ERROR);
        if (error != null && !error.isEmpty()) {
            var microError = MicroError.parse(CallMetadata.decoded(error));
            return new Outcome.Failed(response.headers(), microError.fault(response.body()));
        }
        return new Outcome.Done(
                response.headers(),
                shape == null || MicroHeaders.isOwnJsonResponse(response.headers())
                        ? Value.json(response.body())
                        : value(call, response, format, shape.response()));
    }

    private static boolean hasEnvelope(MessageForm form) {
        return BsonEnvelope.isFor(form) || MessagePackEnvelope.isFor(form);
    }

    private static byte[] inEnvelope(MessageForm form, String procedure, byte[] message) {
        if (BsonEnvelope.isFor(form)) {
            return BsonEnvelope.request(procedure, message);
        }
        return MessagePackEnvelope.isFor(form)
                ? MessagePackEnvelope.request(procedure, message)
                : message;
    }

    private NodeMessages.Received send(
            NodeCall call, HeaderList headers, String type, byte[] message) {
        if (node.isHttp()) {
            headers.set(MicroHeaders.STREAM, String.valueOf(headers.get(MicroHeaders.ID)));
            var response = call.post("/", headers, type, message);
            return new NodeMessages.Received(response.headers(), response.content());
        }
        var response = call.send(MicroMessage.of(headers, type, message));
        return new NodeMessages.Received(MicroMessage.headers(response), response.body());
    }

    /** A node that lacks the encoding reports that only as a plain-text body. */
    private static Value value(
            NodeCall call,
            NodeMessages.Received response,
            MessageForm format,
            io.doudou.codec.MessageShape shape) {
        var type = response.headers().get("Content-Type");
        if (type != null && type.startsWith("text/plain")) {
            var text = new String(response.body(), StandardCharsets.UTF_8);
            throw new Malformed(call.label() + ": " + text);
        }
        var message =
                BsonEnvelope.of(format.contentType(), response.body())
                        .map(BsonEnvelope::message)
                        .or(() -> MessagePackEnvelope.unwrapResponse(format, response.body()))
                        .orElseGet(response::body);
        return format.unframedValue(shape, message);
    }

    /**
     * Uses a connection or a bidirectional stream of its own, which ends when the result is closed.
     */
    private Outcome stream(
            NodeCall call, HeaderList headers, MessageForm format, @Nullable ProcedureShape shape) {
        var id = Long.toString(ids.getAndIncrement());
        headers.set("Content-Type", format.contentType());
        headers.set(MicroHeaders.STREAM, id);
        headers.set(MicroHeaders.ID, id);
        var stream = new NodeStream(messages(call, headers, format), call, format, shape);
        try {
            stream.begin();
        } catch (IOException broken) {
            stream.close();
            throw new Unknown(call.label() + ": " + broken.getMessage(), broken);
        }
        return call.isReceiving()
                ? new Outcome.Streaming(HeaderList.of(), stream)
                : singleResponse(stream);
    }

    private NodeMessages messages(NodeCall call, HeaderList headers, MessageForm format) {
        if (node.isHttp()) {
            return new LinkMessages(call.label(), call.connect(), headers, node.messageBytesMax());
        }
        var opening = MicroMessage.of(headers, format.contentType(), new byte[0]);
        return new TransportMessages(call.label(), call.open(opening));
    }

    /** The single response to a client stream. */
    private static Outcome singleResponse(NodeStream stream) {
        try (stream) {
            var json = stream.next();
            return new Outcome.Done(
                    HeaderList.of(), Value.json(json == null ? CallForm.EMPTY_OBJECT : json));
        } catch (Fault refusal) {
            return new Outcome.Failed(HeaderList.of(), refusal);
        }
    }

    private HeaderList headers(NodeCall call, MessageForm format) {
        var headers = call.headers();
        headers.set("Accept", format.isJson() ? MicroHeaders.OWN_JSON : format.contentType());
        if (!format.isJson()) {
            // If the message is JSON, this makes a Doudou node read it in go-micro's mapping.
            headers.set("User-Agent", MicroHeaders.USER_AGENT);
        }
        headers.remove("Accept-Encoding");
        headers.add(MicroHeaders.SERVICE, node.service());
        headers.add(MicroHeaders.METHOD, call.procedure());
        headers.add(MicroHeaders.ENDPOINT, call.procedure());
        headers.add(MicroHeaders.ID, Long.toString(ids.getAndIncrement()));
        call.metadata().forEach((name, value) -> headers.set(name, CallMetadata.encoded(value)));
        return headers;
    }
}
