package io.doudou.http.socket;

import io.doudou.call.HeaderList;
import io.doudou.http.ItemBody;
import io.doudou.http.Multipart;
import io.doudou.http.Outgoing;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.HeaderSyntax;
import io.doudou.http.wire.HeadWriter;
import io.doudou.http.wire.ScopeHeaders;

import org.jspecify.annotations.Nullable;

/**
 * An {@link Outgoing} request with what depends on the node and on the moment of sending: its full
 * target, the time that is left, and the headers that follow from them. Immutable, and created on
 * the calling thread, so that an event loop never runs the user's code.
 */
final class SentRequest {

    private static final byte[] NOTHING = new byte[0];

    private final Outgoing request;
    private final byte[] body;
    private final NodeConnections node;
    private final long bodyBytes;
    private final long timeoutNanos;
    private final HeaderList headers;
    private final @Nullable Relay relay;

    /**
     * A request to a node.
     *
     * @param body the result of {@link #encodeBody}
     * @param limit the node is told how much of it is left, unless values are streamed
     * @throws IllegalArgumentException when a header field cannot be sent
     */
    SentRequest(
            Outgoing request, byte[] body, NodeConnections node, TimeLimit limit, long nowNanos) {
        this(request, body, null, node, limit, nowNanos);
    }

    /**
     * @param relay has the body of a request that a gateway passes on; null for others
     */
    SentRequest(
            Outgoing request,
            byte[] body,
            @Nullable Relay relay,
            NodeConnections node,
            TimeLimit limit,
            long nowNanos) {
        this.relay = relay;
        this.request = request;
        this.body = body;
        this.node = node;
        this.bodyBytes =
                switch (request.content()) {
                    case Outgoing.Nothing _ -> relayedOrNoBytes();
                    case Outgoing.Whole _ -> body.length;
                    case Multipart upload -> upload.size();
                    case ItemBody _ -> HeadWriter.CHUNKED;
                };
        this.timeoutNanos = limit.leftNanos(nowNanos);
        this.headers = headers(limit);
    }

    private long relayedOrNoBytes() {
        var stream = relayedStream();
        if (stream != null) {
            return stream.size();
        }
        return body.length > 0 || mayHaveBody() ? body.length : HeadWriter.NONE;
    }

    /** Null unless a gateway passes the request on. */
    @Nullable Relay relay() {
        return relay;
    }

    /** Null unless a gateway passes the body on while it arrives. */
    @Nullable RelayedBody relayedStream() {
        return relay == null ? null : relay.stream();
    }

    /** Whether the node may switch protocols. */
    boolean isUpgrade() {
        return relay != null && relay.protocol().isUpgrade();
    }

    /** The bytes to send together with the headers; none if the body follows in pieces. */
    static byte[] encodeBody(Outgoing request) {
        return request.content() instanceof Outgoing.Whole whole ? whole.bytes() : NOTHING;
    }

    private HeaderList headers(TimeLimit limit) {
        var all = request.headers().copy();
        if (!limit.isInRequest() && !isStreaming()) {
            all.set(ScopeHeaders.TIMEOUT, ScopeHeaders.timeout(timeoutNanos));
        }
        switch (request.content()) {
            case Outgoing.Nothing _ -> {}
            case Outgoing.Whole whole -> all.set(HeaderNames.CONTENT_TYPE, whole.type());
            case Multipart upload -> all.set(HeaderNames.CONTENT_TYPE, upload.type());
            case ItemBody items -> all.set(HeaderNames.CONTENT_TYPE, items.type());
        }
        var proxy = node.address().proxy();
        if (proxy != null
                && node.address().usesAbsoluteForm()
                && !proxy.authorization().isEmpty()) {
            all.set("Proxy-Authorization", proxy.authorization());
        }
        HeaderSyntax.check(all);
        return all;
    }

    /** The prefix of error messages: {@code GetUser of usersvc at http://10.0.0.5:6060}. */
    String label() {
        return request.name() + " of " + node.label();
    }

    /** How much of the time limit was left when the request got its connection. */
    long timeoutNanos() {
        return timeoutNanos;
    }

    boolean isIdempotent() {
        return request.idempotent();
    }

    Outgoing.Content content() {
        return request.content();
    }

    String method() {
        return request.method();
    }

    String target() {
        var target = request.target(node.address().root());
        if (!node.address().usesAbsoluteForm()) {
            return target;
        }
        // RFC 9112, 3.2.4: the last proxy asks the server as a whole when there is no path.
        return "http://" + authority() + (target.equals("*") ? "" : target);
    }

    NodeAddress address() {
        return node.address();
    }

    /** The value of the {@code Host} header. */
    String authority() {
        var host = relay == null ? null : relay.host();
        return host == null ? node.authority() : host;
    }

    /** All headers but those that the protocol writes itself. */
    HeaderList headers() {
        return headers;
    }

    /**
     * The body length; {@link HeadWriter#CHUNKED} if it is streamed, {@link HeadWriter#NONE} if
     * there is no body and the method expects none.
     */
    long bodyBytes() {
        return bodyBytes;
    }

    /** The bytes sent together with the headers; an upload follows later, in chunks. */
    byte[] body() {
        return body;
    }

    boolean isUpload() {
        return request.content() instanceof Multipart || isStreaming();
    }

    boolean isStreaming() {
        return request.content() instanceof ItemBody || relayedStream() != null;
    }

    private boolean mayHaveBody() {
        return switch (request.method()) {
            case "POST", "PUT", "PATCH" -> true;
            default -> false;
        };
    }
}
