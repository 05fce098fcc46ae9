package io.doudou.rabbitmq;

import io.doudou.fault.Unreachable;
import io.doudou.transport.Said;
import io.doudou.transport.Talk;

/** One side of a bidirectional stream over RabbitMQ. */
final class BidiStream implements Talk.Line {

    private final BidiStreams streams;
    private final String id;
    private final Runnable whenLost;
    private final Talk talk;

    // The reply queue of the other side; empty until it is known.
    private volatile String peerInbox = "";
    private volatile String peerId = "";

    /**
     * Creates a side that does not know the other one yet.
     *
     * @param description names the stream at the beginning of error messages
     * @param whenLost runs when the other side has left or vanished
     */
    BidiStream(BidiStreams streams, String id, String description, Runnable whenLost) {
        this.streams = streams;
        this.id = id;
        this.whenLost = whenLost;
        this.talk = new Talk(description, this, streams.budget(), streams.ticker());
    }

    void setPeer(String inbox, String stream) {
        peerId = stream;
        peerInbox = inbox;
    }

    boolean hasPeer() {
        return !peerInbox.isEmpty();
    }

    String id() {
        return id;
    }

    Talk talk() {
        return talk;
    }

    @Override
    public void say(Said frame) {
        if (!hasPeer()) {
            throw new Unreachable("the other side of the stream is not known yet");
        }
        streams.send(peerInbox, peerId, id, frame);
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
