package io.doudou.nats;

import io.doudou.fault.ServiceException;
import io.doudou.time.Ticker;
import io.doudou.transport.Said;
import io.doudou.transport.relay.BidiStream;
import io.doudou.transport.relay.BidiStreams;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Sends and receives the frames of one transport's bidirectional streams. The id of a stream is its
 * subject, and all share a wildcard subscription. Thread-safe.
 */
final class StreamSubjects implements AutoCloseable {

    private static final Logger LOG = System.getLogger(StreamSubjects.class.getName());

    private final ServerConnection link;
    private final String base;
    private final BidiStreams streams;

    // Guarded by "this".
    private boolean isListening;

    /**
     * @param base the unique prefix of all subjects on this side
     */
    StreamSubjects(ServerConnection link, String base, Ticker ticker) {
        this.link = link;
        this.base = base + ".";
        this.streams = new BidiStreams("nats", this.base, link.workers(), ticker);
        link.whenBroken(() -> streams.failAll("the connection to NATS was lost"));
    }

    /** Begins one side of a stream, as {@link BidiStreams#begin} does. */
    BidiStream begin(String description) {
        listen();
        return streams.begin(description);
    }

    /** Subscribes. The server handles this before anything that is sent later on the connection. */
    private synchronized void listen() {
        if (!isListening) {
            isListening = true;
            // No limit here, because each stream limits its buffered messages.
            link.listen(SubjectSubscription.Interest.all(base + "*"), this::arrived);
        }
    }

    private void arrived(io.nats.client.Message received) {
        var id = received.getSubject();
        if (received.isStatusMessage()) {
            streams.fail(id, "the other side of the stream is gone");
        } else if (!streams.deliver(id, () -> FrameEncoding.read(received))
                && received.getReplyTo() != null) {
            reportEnded(received.getReplyTo());
        }
    }

    private void reportEnded(String peer) {
        try {
            send(peer, base, new Said.Left());
        } catch (ServiceException | IllegalStateException unreachable) {
            LOG.log(
                    Level.DEBUG,
                    "the other side of a stream could not be told that it has ended",
                    unreachable);
        }
    }

    /** Connects a stream to the subject of the other side. */
    void connect(BidiStream stream, String peer) {
        stream.connect(frame -> send(peer, stream.id(), frame));
    }

    /** Sends a frame without waiting for a connection: a stream ends with the present one. */
    private void send(String to, String from, Said frame) {
        var encoded = FrameEncoding.write(to, from, frame);
        if (frame instanceof Said.Item) {
            link.requireSize(encoded);
        }
        link.publishNow(encoded);
    }

    @Override
    public void close() {
        streams.close();
    }
}
