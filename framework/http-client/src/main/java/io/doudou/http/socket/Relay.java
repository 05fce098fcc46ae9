package io.doudou.http.socket;

import io.doudou.call.HeaderList;
import io.doudou.http.loop.SwitchedConnection;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.wire.HeaderLines;

import org.jspecify.annotations.Nullable;

/**
 * A request that a gateway passes on, in addition to its {@link io.doudou.http.Outgoing}: its body
 * is sent, and its response returned, unchanged. It owns the connection of the response until it is
 * closed. Thread-safe.
 */
public final class Relay implements AutoCloseable {

    /** A response up to this size is read whole, so that a retry is possible until its end. */
    public static final int WHOLE_BYTES_MAX = 32 << 10;

    private final byte[] whole;
    private final @Nullable RelayedBody stream;
    private final @Nullable String host;
    private final RelayedProtocol protocol;
    private final MemoryBudget budget;

    // Guarded by this.
    private @Nullable ResponseStream response;
    private @Nullable SwitchedConnection switched;
    private boolean isClosed;

    /**
     * @param whole the body, unless it is a stream
     * @param host the {@code Host} header; null: the address of the node
     * @param budget counts the bytes that wait for a slow client
     */
    public Relay(
            byte[] whole,
            @Nullable RelayedBody stream,
            @Nullable String host,
            RelayedProtocol protocol,
            MemoryBudget budget) {
        this.whole = whole;
        this.stream = stream;
        this.host = host;
        this.protocol = protocol;
        this.budget = budget;
    }

    public RelayedProtocol protocol() {
        return protocol;
    }

    /** Whether the body can be sent from its beginning. */
    public boolean isRepeatable() {
        return stream == null || stream.isRepeatable();
    }

    /** The trailers of a streamed response that was read to its end. */
    public synchronized HeaderList trailers() {
        return response == null ? NodeResponse.NO_TRAILERS : response.trailers();
    }

    /** Whether the node has switched protocols; its response then has the status 200. */
    public synchronized boolean isSwitched() {
        return switched != null;
    }

    /** The connection that has switched protocols, which belongs to the caller now. */
    public synchronized @Nullable SwitchedConnection takeSwitched() {
        var taken = switched;
        switched = null;
        return taken;
    }

    /** Cancels a response that still arrives. Idempotent. */
    @Override
    public synchronized void close() {
        isClosed = true;
        if (response != null) {
            response.close();
        }
        if (switched != null) {
            switched.close();
        }
        if (stream != null) {
            stream.forget();
        }
    }

    byte[] whole() {
        return whole;
    }

    @Nullable RelayedBody stream() {
        return stream;
    }

    @Nullable String host() {
        return host;
    }

    MemoryBudget budget() {
        return budget;
    }

    /** Whether a response with these headers is passed on while it arrives. */
    boolean isStreamed(String method, int status, HeaderList headers) {
        if (method.equals("HEAD") || status == 204 || status == 304) {
            return false;
        }
        var length = headers.get(HeaderNames.CONTENT_LENGTH);
        return length == null
                ? !protocol.endsWith(headers)
                : HeaderLines.parseLength(length) > WHOLE_BYTES_MAX;
    }

    /** The response has begun, so that a streamed body will not be sent again. */
    synchronized void streaming(ResponseStream body) {
        response = body;
        if (stream != null) {
            stream.settle();
        }
        if (isClosed) {
            body.close();
        }
    }

    synchronized void switched(SwitchedConnection connection) {
        switched = connection;
        if (isClosed) {
            connection.close();
        }
    }
}
