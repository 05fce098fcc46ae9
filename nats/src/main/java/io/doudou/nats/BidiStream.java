package io.doudou.nats;

import io.doudou.transport.Said;
import io.doudou.transport.Talk;

/** One side of a bidirectional stream over NATS. Each side receives frames on its own subject. */
final class BidiStream implements Talk.Line {

    private final BidiStreams streams;
    private final ServerConnection link;
    private final String subject;
    private final Runnable whenLost;
    private final Talk talk;

    /** The subject of the other side; empty until it is known. */
    private volatile String peer = "";

    /**
     * Creates a side that does not know the subject of the other one yet.
     *
     * @param description names the stream at the beginning of error messages
     * @param whenLost run when the other side has left or vanished
     */
    BidiStream(
            BidiStreams streams,
            ServerConnection link,
            String subject,
            String description,
            Runnable whenLost) {
        this.streams = streams;
        this.link = link;
        this.subject = subject;
        this.whenLost = whenLost;
        this.talk = new Talk(description, this, streams.budget(), streams.ticker());
    }

    void setPeer(String to) {
        peer = to;
    }

    boolean hasPeer() {
        return !peer.isEmpty();
    }

    /** The subject on which this side receives. */
    String subject() {
        return subject;
    }

    Talk talk() {
        return talk;
    }

    /** Sends a frame without waiting for a connection: the stream ends with the present one. */
    @Override
    public void say(Said frame) {
        var encoded = FrameEncoding.write(peer, subject, frame);
        if (frame instanceof Said.Item) {
            link.requireSize(encoded);
        }
        link.publishNow(encoded);
    }

    @Override
    public void lost() {
        whenLost.run();
    }

    @Override
    public void closed() {
        streams.forget(this);
    }
}
