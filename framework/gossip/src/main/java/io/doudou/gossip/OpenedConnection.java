package io.doudou.gossip;

import io.doudou.gossip.wire.Refusal;
import io.doudou.gossip.wire.StreamMessage;
import io.doudou.gossip.wire.StreamReader;
import io.doudou.gossip.wire.UserMessage;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;

/**
 * A connection to another member: it writes one message, and reads the response if there is one.
 */
final class OpenedConnection implements Connection {

    private enum Phase {
        CONNECTING,
        WRITING,
        READING
    }

    /** Receives the result of a connection: exactly one of its methods is called, once. */
    interface ConnectionCallback {
        /**
         * The response; null for a user message, which has none and was delivered as far as this
         * side knows.
         */
        void onResponse(@Nullable StreamMessage response);

        void failed(StreamFailure why);
    }

    private final Connections connections;
    private final InetSocketAddress to;
    private final Pipe pipe;
    private final StreamReader reader;
    private final boolean expectsResponse;
    private final long deadlineNanos;
    private final ConnectionCallback callback;
    private int heldBytes;
    private Phase phase = Phase.CONNECTING;

    OpenedConnection(
            Connections connections,
            InetSocketAddress to,
            Pipe pipe,
            StreamMessage message,
            long deadlineNanos,
            ConnectionCallback callback) {
        this.connections = connections;
        this.to = to;
        this.pipe = pipe;
        this.reader = connections.codec().replyReader();
        this.expectsResponse = !(message instanceof UserMessage);
        this.deadlineNanos = deadlineNanos;
        this.callback = callback;
        pipe.queue(connections.codec().sealRequest(message));
    }

    @Override
    public void ready(long nowNanos) throws IOException {
        switch (phase) {
            case CONNECTING -> connect();
            case WRITING -> write();
            case READING -> read();
        }
    }

    private void connect() throws IOException {
        if (pipe.finishConnect()) {
            phase = Phase.WRITING;
            write();
        }
    }

    private void write() throws IOException {
        if (!pipe.flush()) {
            pipe.interestOps(SelectionKey.OP_WRITE);
        } else if (expectsResponse) {
            phase = Phase.READING;
            pipe.interestOps(SelectionKey.OP_READ);
        } else {
            connections.end(this);
            callback.onResponse(null);
        }
    }

    private void read() throws IOException {
        var count = pipe.read();
        heldBytes += Math.max(0, count);
        switch (count < 0 ? reader.end() : reader.offer(pipe.incoming())) {
            case StreamReader.NeedsMore more -> {}
            case StreamReader.Complete complete -> {
                connections.end(this);
                callback.onResponse(complete.message());
            }
            case StreamReader.Refused refused -> refuse(refused.why());
        }
    }

    private void refuse(Refusal why) {
        if (heldBytes == 0) {
            fail(StreamFailure.CLOSED);
        } else {
            connections.refused(to, why);
            fail(StreamFailure.MALFORMED);
        }
    }

    private void fail(StreamFailure why) {
        connections.end(this);
        callback.failed(why);
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public void expire() {
        fail(StreamFailure.TIMED_OUT);
    }

    @Override
    public void onFailure(IOException why) {
        if (phase != Phase.CONNECTING) {
            fail(StreamFailure.CLOSED);
        } else {
            fail(failure(why));
        }
    }

    /** The reason for a failed connection. */
    static StreamFailure failure(IOException why) {
        var isRefused =
                why instanceof ConnectException
                        && String.valueOf(why.getMessage()).contains("refused");
        return isRefused ? StreamFailure.REFUSED : StreamFailure.UNREACHABLE;
    }

    @Override
    public int heldBytes() {
        return heldBytes;
    }

    @Override
    public void close() {
        pipe.close();
    }
}
