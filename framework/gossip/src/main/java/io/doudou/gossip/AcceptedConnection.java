package io.doudou.gossip;

import io.doudou.gossip.wire.Refusal;
import io.doudou.gossip.wire.StreamMessage;
import io.doudou.gossip.wire.StreamReader;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.SelectionKey;
import java.util.Optional;

/**
 * An inbound TCP connection: it reads one message, writes at most one response, and closes.
 *
 * <p>Peers write at once, so the first byte has a short timeout. The whole message must arrive
 * within the stream timeout, however slowly it trickles in.
 */
final class AcceptedConnection implements Connection {

    /** How long the first byte may take: members write it as soon as the connection is open. */
    static final long FIRST_BYTE_NANOS = 2_000_000_000L;

    /** How long the other side may take to close after the response. */
    private static final long DRAIN_NANOS = 1_000_000_000L;

    private enum Phase {
        SILENT,
        READING,
        WRITING,
        DRAINING
    }

    private final Connections connections;
    private final InetSocketAddress from;
    private final Pipe pipe;
    private final StreamReader reader;
    private final long messageDeadlineNanos;
    private long deadlineNanos;
    private int heldBytes;
    private Phase phase = Phase.SILENT;

    AcceptedConnection(
            Connections connections,
            InetSocketAddress from,
            Pipe pipe,
            StreamReader reader,
            long nowNanos) {
        this.connections = connections;
        this.from = from;
        this.pipe = pipe;
        this.reader = reader;
        this.messageDeadlineNanos = nowNanos + connections.timeoutNanos();
        this.deadlineNanos = Math.min(messageDeadlineNanos, nowNanos + FIRST_BYTE_NANOS);
    }

    InetSocketAddress from() {
        return from;
    }

    @Override
    public void ready(long nowNanos) throws IOException {
        switch (phase) {
            case SILENT, READING -> read(nowNanos);
            case WRITING -> write(nowNanos);
            case DRAINING -> drain();
        }
    }

    private void read(long nowNanos) throws IOException {
        var count = pipe.read();
        if (count > 0) {
            phase = Phase.READING;
            deadlineNanos = messageDeadlineNanos;
            heldBytes += count;
        }
        switch (count < 0 ? reader.end() : reader.offer(pipe.incoming())) {
            case StreamReader.NeedsMore more -> {}
            case StreamReader.Complete complete -> complete(complete.message(), nowNanos);
            case StreamReader.Refused refused -> refuse(refused.why(), nowNanos);
        }
    }

    private void complete(StreamMessage message, long nowNanos) throws IOException {
        heldBytes = 0;
        respond(connections.received(from, message), nowNanos);
    }

    private void refuse(Refusal why, long nowNanos) throws IOException {
        if (phase == Phase.SILENT) {
            // Port scanners open a connection and close it again; that is not worth a log line.
            connections.drop(this, Drop.STREAM_BROKEN);
            return;
        }
        heldBytes = 0;
        connections.refused(from, why);
        respond(why.reply().map(reply -> (StreamMessage) reply), nowNanos);
    }

    private void respond(Optional<StreamMessage> message, long nowNanos) throws IOException {
        if (message.isEmpty()) {
            connections.end(this);
            return;
        }
        phase = Phase.WRITING;
        deadlineNanos = nowNanos + connections.timeoutNanos();
        pipe.queue(connections.codec().sealReply(message.get()));
        write(nowNanos);
    }

    private void write(long nowNanos) throws IOException {
        if (!pipe.flush()) {
            pipe.interestOps(SelectionKey.OP_WRITE);
            return;
        }
        // Closing now would reset the connection, and so lose the response, if unread bytes have
        // arrived.
        phase = Phase.DRAINING;
        deadlineNanos = nowNanos + DRAIN_NANOS;
        pipe.endOutput();
        pipe.interestOps(SelectionKey.OP_READ);
    }

    private void drain() throws IOException {
        if (pipe.read() < 0) {
            connections.end(this);
        }
    }

    @Override
    public long deadlineNanos() {
        return deadlineNanos;
    }

    @Override
    public void expire() {
        switch (phase) {
            case SILENT -> connections.drop(this, Drop.STREAM_SILENT);
            case READING, WRITING -> connections.drop(this, Drop.STREAM_SLOW);
            case DRAINING -> connections.end(this);
        }
    }

    @Override
    public void onFailure(IOException why) {
        if (phase == Phase.DRAINING) {
            connections.end(this);
        } else {
            connections.drop(this, Drop.STREAM_BROKEN);
        }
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
