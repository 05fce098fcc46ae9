package io.doudou.rabbitmq;

import com.rabbitmq.client.AMQP.BasicProperties;

import io.doudou.broker.MessageBudget;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.transport.Said;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * The bidirectional streams of one transport. Both sides send heartbeats: the server <a
 * href="https://www.rabbitmq.com/docs/publishers#unroutable">returns</a> them when the other side
 * is gone, and a side that is silent for too long counts as gone. Thread-safe.
 */
final class BidiStreams implements AutoCloseable {

    private static final Duration HEARTBEAT = Duration.ofSeconds(3);

    /** How long the other side may be silent; long enough for a busy machine. */
    private static final Duration SILENCE_MAX = Duration.ofSeconds(20);

    private final Supplier<TransportConnection> connection;
    private final Ticker ticker;
    private final MessageBudget budget = MessageBudget.ofMemory();
    private final Map<String, BidiStream> open = new ConcurrentHashMap<>();
    private final AtomicLong ids = new AtomicLong();
    private final Worker heartbeats;

    BidiStreams(Supplier<TransportConnection> connection, Workers workers, Ticker ticker) {
        this.connection = connection;
        this.ticker = ticker;
        this.heartbeats = workers.create("rabbitmq-heartbeats", this::heartbeat);
    }

    Ticker ticker() {
        return ticker;
    }

    /** Limits the memory of buffered messages for all streams together. */
    MessageBudget budget() {
        return budget;
    }

    BidiStream begin(String description, Runnable whenLost) {
        var stream = new BidiStream(this, "" + ids.incrementAndGet(), description, whenLost);
        open.put(stream.id(), stream);
        heartbeats.start();
        synchronized (this) {
            notifyAll();
        }
        return stream;
    }

    void forget(BidiStream stream) {
        open.remove(stream.id());
    }

    /**
     * Sends a frame.
     *
     * @throws ServiceException when there is no connection
     */
    void send(String inbox, String id, String ownId, Said frame) {
        var sender = connection.get();
        sender.await(Duration.ZERO);
        var message = TransportMessages.message(frame);
        var properties =
                TransportMessages.properties(
                        TransportMessages.type(frame), id, ownId, sender.inbox(), message);
        sender.send(new TransportConnection.Outgoing(inbox, properties, message.body()));
    }

    void arrived(BasicProperties properties, byte[] body) {
        var stream = open.get(String.valueOf(properties.getCorrelationId()));
        if (stream == null) {
            return;
        }
        try {
            stream.talk().heard(TransportMessages.frame(properties, body));
        } catch (IllegalArgumentException invalid) {
            stream.talk().nonsense("sent an invalid frame: " + invalid.getMessage());
        }
    }

    /** A frame did not arrive. */
    void lost(BasicProperties properties, String reason) {
        var stream = open.get(String.valueOf(properties.getMessageId()));
        if (stream != null) {
            stream.talk().broken(new Unknown(reason));
        }
    }

    private void heartbeat() throws InterruptedException {
        synchronized (this) {
            while (open.isEmpty()) {
                wait();
            }
        }
        ticker.sleep(HEARTBEAT);
        open.values().stream().filter(BidiStream::hasPeer).forEach(BidiStreams::heartbeat);
    }

    private static void heartbeat(BidiStream stream) {
        if (stream.talk().silence().compareTo(SILENCE_MAX) > 0) {
            var message = "the other side has sent nothing for " + SILENCE_MAX.toSeconds() + " s";
            stream.talk().broken(new Unknown(message));
            return;
        }
        try {
            stream.say(new Said.Alive());
        } catch (ServiceException unreachable) {
            stream.talk().broken(unreachable);
        }
    }

    /** Ends all streams, because frames are lost with the connection. */
    void broken() {
        var failure = new Unknown("the connection to RabbitMQ broke off");
        open.values().forEach(each -> each.talk().broken(failure));
    }

    /** Ends all streams with an error on both sides. */
    @Override
    public void close() {
        heartbeats.close();
        open.values()
                .forEach(each -> each.talk().abandoned(new Unknown("the transport was closed")));
        open.clear();
    }
}
