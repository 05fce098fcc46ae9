package io.doudou.http.client;

import io.doudou.broker.Message;
import io.doudou.call.CallScope;
import io.doudou.call.HeaderList;
import io.doudou.codec.ProcedureShape;
import io.doudou.fault.Malformed;
import io.doudou.http.FieldList;
import io.doudou.http.Invocation;
import io.doudou.http.ItemBody;
import io.doudou.http.Outgoing;
import io.doudou.http.items.ItemLines;
import io.doudou.http.socket.LateResponse;
import io.doudou.http.socket.MessageTransport;
import io.doudou.http.socket.NodeConnections;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.NodeTransport;
import io.doudou.http.socket.Opening;
import io.doudou.http.socket.SocketLink;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.text.HeaderSyntax;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.text.MeantRoute;
import io.doudou.protocol.CallMetadata;
import io.doudou.protocol.HttpResponse;
import io.doudou.protocol.Link;
import io.doudou.protocol.NodeCall;
import io.doudou.protocol.Protocol;
import io.doudou.protocol.Value;
import io.doudou.stream.Source;
import io.doudou.time.Ticker;
import io.doudou.transport.Conversation;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Adapts a request to the call interface of protocol clients. */
record AttemptedCall(
        Outgoing request,
        Protocol.Client protocol,
        NodeTransport transport,
        TimeLimit limit,
        NodeResponse.Shape expected,
        Ticker ticker)
        implements NodeCall {

    /**
     * @throws Malformed when the request cannot be a call of a procedure
     */
    private Invocation invocation() {
        if (request.invocation().isEmpty()) {
            throw new Malformed(label() + ": files can only be sent over HTTP");
        }
        return request.invocation().get();
    }

    @Override
    public String label() {
        return request.name() + " of " + transport.label();
    }

    @Override
    public String procedure() {
        return invocation().procedure();
    }

    @Override
    public Optional<ProcedureShape> shape() {
        return invocation().shape();
    }

    @Override
    public Optional<String> protoPackage() {
        var shapes = invocation().shapes().get();
        return shapes.isFromProto() ? Optional.of(shapes.packageName()) : Optional.empty();
    }

    /** Validated, because a protocol may write the headers to a connection itself. */
    @Override
    public HeaderList headers() {
        var headers = request.headers().copy();
        // A protocol names the method itself, and would take this header for metadata.
        headers.remove(MeantRoute.HEADER);
        HeaderSyntax.check(headers);
        return headers;
    }

    @Override
    public Map<String, String> metadata() {
        var all = CallScope.current().metadata();
        if (all.isEmpty()) {
            return all;
        }
        var named = new LinkedHashMap<String, String>();
        all.forEach((name, value) -> {
            // Other entries are sent only in the header "baggage".
            if (CallMetadata.isMetadata(name) && HeaderSyntax.isToken(name)) {
                named.put(name, value);
            }
        });
        if (request.headers().get(IdempotencyKey.HEADER) != null) {
            // The key of this call is not to be replaced by that of the enclosing one.
            named.keySet().removeIf(IdempotencyKey.HEADER::equalsIgnoreCase);
        }
        return named;
    }

    @Override
    public Value argument() {
        return new Argument(invocation().arguments());
    }

    @Override
    public String target() {
        return request.target(connections().root());
    }

    @Override
    public Optional<byte[]> body() {
        return request.content() instanceof Outgoing.Whole whole
                ? Optional.of(whole.bytes())
                : Optional.empty();
    }

    @Override
    public boolean isSending() {
        return request.content() instanceof ItemBody;
    }

    @Override
    public Source<byte[]> values() {
        return new SentValues(new ItemLines(items().open(), Integer.MAX_VALUE));
    }

    private ItemBody items() {
        if (request.content() instanceof ItemBody items) {
            return items;
        }
        throw new IllegalStateException(label() + " sends no stream");
    }

    @Override
    public boolean isReceiving() {
        return expected == NodeResponse.Shape.ITEMS;
    }

    @Override
    public OptionalLong leftNanos() {
        var isStreaming = isReceiving() || isSending();
        return limit.ofCaller() || !isStreaming
                ? OptionalLong.of(limit.leftNanos(ticker.nanos()))
                : OptionalLong.empty();
    }

    @Override
    public HttpResponse post(
            String target, HeaderList headers, String contentType, byte[] content) {
        return post(target, headers, new Outgoing.Whole(contentType, content));
    }

    @Override
    public HttpResponse post(
            String target, HeaderList headers, String contentType, UnaryOperator<byte[]> form) {
        return post(target, headers, items().as(contentType, form));
    }

    @Override
    public HttpResponse postValues(
            String target, HeaderList headers, String contentType, Function<Value, byte[]> form) {
        return post(target, headers, items().asMessages(contentType, form));
    }

    private HttpResponse post(String target, HeaderList headers, Outgoing.Content content) {
        var posted =
                new Outgoing(
                        request.name(),
                        "POST",
                        target,
                        "",
                        FieldList.from(headers),
                        content,
                        request.idempotent(),
                        Optional.empty());
        return isReceiving()
                ? connections()
                        .open(posted, limit.inRequest(), opening(), PostedResponse::new, this::late)
                : new PostedResponse(
                        connections().send(posted, limit.inRequest(), NodeResponse.Shape.WHOLE));
    }

    private Opening opening() {
        if (!protocol.acceptsLateHeaders() || !OpenedSource.isOpening()) {
            return Opening.AWAITED;
        }
        if (protoPackage().isEmpty()) {
            return Opening.OF_INTERFACE;
        }
        return isSending() ? Opening.OF_FILE_SENDING : Opening.OF_FILE;
    }

    private HttpResponse late(LateResponse response) {
        OpenedSource.noteLateHeaders();
        return new LatePostedResponse(response, protocol);
    }

    private NodeConnections connections() {
        if (transport instanceof NodeConnections connections) {
            return connections;
        }
        throw new IllegalStateException(transport.label() + " is not reached over HTTP");
    }

    private MessageTransport messages() {
        if (transport instanceof MessageTransport messages) {
            return messages;
        }
        throw new IllegalStateException(transport.label() + " is reached over HTTP");
    }

    @Override
    public Link connect() {
        return SocketLink.open(label(), connections(), limit, ticker);
    }

    @Override
    public Message send(Message message) {
        return messages().send(label(), message, limit);
    }

    @Override
    public Conversation open(Message opening) {
        return messages().open(label(), opening, limit);
    }
}
