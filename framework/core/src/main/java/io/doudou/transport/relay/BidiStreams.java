package io.doudou.transport.relay;

import io.doudou.broker.MessageBudget;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.option.Durations;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;
import io.doudou.transport.Said;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The bidirectional streams of one transport. Both sides send heartbeats: the server reports at
 * once when one has no receiver, and a side that is silent for too long counts as gone.
 * Thread-safe.
 */
public final class BidiStreams implements AutoCloseable {

    private static final Duration HEARTBEAT = Duration.ofSeconds(3);

    /** How long the other side may be silent; long enough for a busy machine. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(20);

    private final String idPrefix;
    private final Ticker ticker;
    private final MessageBudget budget = MessageBudget.ofMemory();
    private final Map<String, BidiStream> open = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final Worker heartbeats;

    /**
     * Creates an empty set.
     *
     * @param transport the prefix of the worker's name: {@code nats}
     * @param idPrefix precedes the number in the id of each stream
     */
    public BidiStreams(String transport, String idPrefix, Workers workers, Ticker ticker) {
        this.idPrefix = idPrefix;
        this.ticker = ticker;
        this.heartbeats = workers.create(transport + "-heartbeats", this::heartbeat);
    }

    /**
     * Begins one side of a stream.
     *
     * @param description names the stream at the beginning of error messages
     */
    public BidiStream begin(String description) {
        var id = idPrefix + ids.incrementAndGet();
        var stream = new BidiStream(id, description, budget, ticker, open::remove);
        open.put(id, stream);
        heartbeats.start();
        synchronized (this) {
            notifyAll();
        }
        return stream;
    }

    /**
     * Passes a frame to its stream; returns false when there is no such stream.
     *
     * @param decoder throws {@link IllegalArgumentException} for an invalid frame, which ends the
     *     stream
     */
    public boolean deliver(String id, Supplier<Said> decoder) {
        var stream = open.get(id);
        if (stream == null) {
            return false;
        }
        try {
            stream.talk().heard(decoder.get());
        } catch (IllegalArgumentException invalid) {
            stream.talk().nonsense("sent an invalid frame: " + invalid.getMessage());
        }
        return true;
    }

    /** Ends a stream, because one of its frames did not reach the other side. */
    public void fail(String id, String reason) {
        var stream = open.get(id);
        if (stream != null) {
            stream.talk().broken(new Unknown(reason));
        }
    }

    /** Ends all streams, because frames in transit are lost with the connection. */
    public void failAll(String reason) {
        open.keySet().forEach(id -> fail(id, reason));
    }

    /** Ends all streams with an error on both sides. Further calls do nothing. */
    @Override
    public void close() {
        heartbeats.close();
        for (var stream : open.values()) {
            stream.talk().abandoned(new Unknown("the transport was closed"));
        }
        open.clear();
    }

    /** Sends heartbeats and checks those of the other sides; waits while there are no streams. */
    private void heartbeat() throws InterruptedException {
        synchronized (this) {
            while (open.isEmpty()) {
                wait();
            }
        }
        ticker.sleep(HEARTBEAT);
        open.values().stream().filter(BidiStream::isConnected).forEach(BidiStreams::heartbeat);
    }

    private static void heartbeat(BidiStream stream) {
        if (stream.talk().silence().compareTo(Breakpoints.outlast(SILENCE_MAX)) > 0) {
            var message = "the other side has sent nothing for " + Durations.format(SILENCE_MAX);
            stream.talk().broken(new Unknown(message));
            return;
        }
        try {
            stream.say(new Said.Alive());
        } catch (ServiceException unreachable) {
            stream.talk().broken(unreachable);
        }
    }
}
