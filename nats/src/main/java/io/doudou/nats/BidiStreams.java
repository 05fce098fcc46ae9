package io.doudou.nats;

import io.doudou.broker.MessageBudget;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.option.Durations;
import io.doudou.task.Worker;
import io.doudou.time.Ticker;
import io.doudou.transport.Said;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The bidirectional streams of one transport. They share a wildcard subscription, in which each has
 * a subject. Both sides send heartbeats: the server reports at once when one has no receiver, and a
 * side that is silent for too long counts as gone. Thread-safe.
 */
final class BidiStreams implements AutoCloseable {

    private static final Logger LOG = System.getLogger(BidiStreams.class.getName());

    private static final Duration HEARTBEAT = Duration.ofSeconds(3);

    /** How long the other side may be silent; long enough for a busy machine. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(20);

    private final ServerConnection link;
    private final String base;
    private final Ticker ticker;
    private final MessageBudget budget = MessageBudget.ofMemory();
    private final Map<String, BidiStream> streams = new ConcurrentHashMap<>();
    private final AtomicLong names = new AtomicLong();
    private final Worker heartbeats;
    private final Runnable whenBroken = this::broken;

    // Guarded by "this", on which the heartbeat task waits.
    private boolean isListening;

    /**
     * @param base the unique prefix of all subjects on this side
     */
    BidiStreams(ServerConnection link, String base, Ticker ticker) {
        this.link = link;
        this.base = base + ".";
        this.ticker = ticker;
        this.heartbeats = link.workers().create("nats-heartbeats", this::heartbeat);
        link.whenBroken(whenBroken);
    }

    Ticker ticker() {
        return ticker;
    }

    /** Limits the memory of buffered messages for all streams together. */
    MessageBudget budget() {
        return budget;
    }

    /**
     * Begins one side of a stream.
     *
     * @param description names the stream at the beginning of error messages
     * @param whenLost run when the other side has left or vanished
     */
    BidiStream begin(String description, Runnable whenLost) {
        var name = Long.toString(names.incrementAndGet());
        var stream = new BidiStream(this, link, base + name, description, whenLost);
        listen();
        streams.put(stream.subject(), stream);
        wake();
        return stream;
    }

    /** Subscribes. The server handles this before anything that is sent later on the connection. */
    private void listen() {
        link.connection();
        synchronized (this) {
            if (!isListening) {
                isListening = true;
                // No limit here, because each stream limits its buffered messages.
                link.listen(SubjectSubscription.Terms.all(base + "*"), this::arrived);
                heartbeats.start();
            }
        }
    }

    private synchronized void wake() {
        notifyAll();
    }

    void forget(BidiStream stream) {
        streams.remove(stream.subject());
    }

    private void arrived(io.nats.client.Message received) {
        var stream = streams.get(received.getSubject());
        if (received.isStatusMessage()) {
            if (stream != null) {
                stream.talk().broken(new Unknown("the other side of the stream is gone"));
            }
        } else if (stream != null) {
            receive(stream, received);
        } else if (received.getReplyTo() != null) {
            send(received.getReplyTo(), new Said.Left());
        }
    }

    private static void receive(BidiStream stream, io.nats.client.Message received) {
        try {
            stream.talk().heard(FrameEncoding.read(received));
        } catch (IllegalArgumentException invalid) {
            stream.talk().nonsense("sent an invalid frame: " + invalid.getMessage());
        }
    }

    private void send(String to, Said frame) {
        try {
            link.publishNow(FrameEncoding.write(to, base, frame));
        } catch (ServiceException | IllegalStateException unreachable) {
            LOG.log(
                    Level.DEBUG,
                    "the other side of a stream could not be told that it has ended",
                    unreachable);
        }
    }

    /** Sends heartbeats and checks those of the other sides; waits while there are no streams. */
    private void heartbeat() throws InterruptedException {
        awaitStreams();
        ticker.sleep(HEARTBEAT);
        streams.values().forEach(this::heartbeat);
    }

    private synchronized void awaitStreams() throws InterruptedException {
        while (streams.isEmpty()) {
            wait();
        }
    }

    private void heartbeat(BidiStream stream) {
        if (!stream.hasPeer()) {
            return;
        }
        if (stream.talk().silence().compareTo(SILENCE_MAX) > 0) {
            var message = "the other side has sent nothing for " + Durations.format(SILENCE_MAX);
            stream.talk().broken(new Unknown(message));
        } else {
            try {
                stream.say(new Said.Alive());
            } catch (ServiceException unreachable) {
                stream.talk().broken(unreachable);
            }
        }
    }

    /** Ends all streams, because frames in transit are lost with the connection. */
    private void broken() {
        var failure = new Unknown("the connection to NATS broke off");
        streams.values().forEach(stream -> stream.talk().broken(failure));
    }

    /** Ends all streams with an error on both sides. Further calls do nothing. */
    @Override
    public void close() {
        link.forgetBroken(whenBroken);
        heartbeats.close();
        for (var stream : streams.values()) {
            stream.talk().abandoned(new Unknown("the transport was closed"));
        }
        streams.clear();
    }
}
