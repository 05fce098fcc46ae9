package io.doudou.nsq;

import io.doudou.broker.Need;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

/**
 * A connection that reads one channel of one nsqd. The server leaves it each message until that is
 * finished or returned. Thread-safe.
 */
final class ChannelReader implements AutoCloseable {

    private final Connection connection;
    private final Duration timeout;
    private final Worker touching;
    private final Set<String> held = ConcurrentHashMap.newKeySet();
    private volatile boolean isClosing;

    /** A message that a reader holds. */
    record Held(ChannelReader reader, Wire.Arrival arrival) {

        /** Removes it from the channel. */
        void finish() {
            reader.release(arrival.id(), "FIN " + arrival.id());
        }

        /** Leaves it to any reader, after a pause. */
        void giveBack(Duration pause) {
            reader.release(arrival.id(), "REQ " + arrival.id() + " " + pause.toMillis());
        }

        int bytes() {
            return arrival.body().length;
        }
    }

    private ChannelReader(Connection connection, Dialer dialer, Ticker ticker) {
        this.connection = connection;
        this.timeout = dialer.timeout();
        var pause = dialer.takeover().dividedBy(3);
        this.touching =
                new Workers(ticker)
                        .create(
                                "nsq-touch",
                                () -> {
                                    ticker.sleep(pause);
                                    held.forEach(id -> connection.send("TOUCH " + id));
                                });
    }

    /**
     * Subscribes, which creates the topic and the channel. No message comes before {@link #allow}.
     *
     * @param listener must not block
     */
    static ChannelReader open(
            Nsqd server, String topic, String channel, Ticker ticker, Consumer<Held> listener) {
        try {
            var reader = new ChannelReader(server.connect(), server.dialer(), ticker);
            reader.subscribe(topic, channel, listener);
            return reader;
        } catch (IOException failure) {
            throw server.failure(failure, right(topic));
        } catch (TimeoutException late) {
            throw new Unreachable(server + " does not respond", late);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while subscribing to " + topic, stopped);
        }
    }

    static Need right(String topic) {
        return Need.right("subscribe", "the topic " + topic);
    }

    private void subscribe(String topic, String channel, Consumer<Held> listener)
            throws IOException, InterruptedException, TimeoutException {
        try {
            connection
                    .start(arrival -> take(arrival, listener))
                    .request(Wire.command("SUB " + topic + " " + channel), timeout);
        } catch (IOException | InterruptedException | TimeoutException failure) {
            connection.close();
            throw failure;
        }
        touching.start();
    }

    /** The server sends a message again that was held for too long; it is still being processed. */
    private void take(Wire.Arrival arrival, Consumer<Held> listener) {
        if (held.add(arrival.id())) {
            var message = new Held(this, arrival);
            if (isClosing) {
                message.giveBack(Duration.ZERO);
            } else {
                listener.accept(message);
            }
        }
    }

    private void release(String id, String command) {
        if (held.remove(id)) {
            connection.send(command);
        }
    }

    /** Lets the server send until this many are held. */
    void allow(int count) {
        if (!isClosing) {
            connection.send("RDY " + Math.min(count, connection.readyMax()));
        }
    }

    int heldCount() {
        return held.size();
    }

    /** How many more the server would let it hold. */
    int room() {
        return connection.readyMax() - held.size();
    }

    boolean isOpen() {
        return connection.isOpen();
    }

    /** Asks for no further messages. */
    void stop() {
        isClosing = true;
        connection.send("RDY 0");
    }

    /** Gives back all that it holds. The response to CLS shows that the server has done so. */
    @Override
    public void close() {
        stop();
        touching.close();
        held.forEach(id -> release(id, "REQ " + id + " 0"));
        try {
            connection.request(Wire.command("CLS"), timeout);
            connection.finish(timeout);
        } catch (IOException | TimeoutException broken) {
            // The server takes its messages back by itself.
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            connection.close();
        }
    }
}
