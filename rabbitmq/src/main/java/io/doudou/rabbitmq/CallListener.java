package io.doudou.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.DefaultConsumer;
import com.rabbitmq.client.Envelope;
import com.rabbitmq.client.ShutdownSignalException;

import io.doudou.broker.Message;
import io.doudou.fault.ServiceException;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.transport.Transport;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Receives the calls and streams that arrive in one queue, and runs each on a virtual thread. The
 * queue <a href="https://www.rabbitmq.com/docs/queues#properties">belongs to the connection</a>, so
 * the server deletes it when this process dies. Thread-safe.
 */
final class CallListener implements Transport.Arrivals {

    private static final Logger LOG = System.getLogger(CallListener.class.getName());

    /** Concurrent calls; further ones are refused, and callers can try another node. */
    private static final int CALLS_MAX = 10_000;

    /** Concurrent bidirectional streams; further ones are refused. */
    private static final int STREAMS_MAX = 1_000;

    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    /** How often to check for calls that have timed out. */
    private static final Duration DEADLINE_CHECK_INTERVAL = Duration.ofMillis(500);

    private final ServerConnection server;
    private final TransportConnection connection;
    private final BidiStreams streams;
    private final Topology topology;
    private final String address;
    private final Transport.Answerer answerer;
    private final Ticker ticker;
    private final Consumer<String> whenClosed;
    private final Worker deadlineChecker;
    private final Worker restoring;

    // The deadlines of running calls. Guarded by "this", on which draining waits.
    private final Map<Thread, Long> running = new HashMap<>();
    private final Set<Thread> streaming = new HashSet<>();
    private @Nullable Channel channel;
    private String consumerTag = "";
    private CountDownLatch cancelled = new CountDownLatch(1);
    private boolean left;

    CallListener(
            ServerConnection server,
            TransportConnection connection,
            BidiStreams streams,
            Topology topology,
            String address,
            Transport.Answerer answerer,
            Workers workers,
            Ticker ticker,
            Consumer<String> whenClosed) {
        this.server = server;
        this.connection = connection;
        this.streams = streams;
        this.topology = topology;
        this.address = address;
        this.answerer = answerer;
        this.ticker = ticker;
        this.whenClosed = whenClosed;
        this.deadlineChecker = workers.create("rabbitmq-time-limits", this::checkDeadlines);
        this.restoring = workers.create("rabbitmq-calls", this::restore);
    }

    /**
     * Creates the queue, and begins to receive.
     *
     * @throws IllegalArgumentException when another process owns the queue
     */
    void begin() {
        try {
            receive();
        } catch (IOException | ShutdownSignalException refused) {
            if (ServerConnection.replyCode(refused) == AMQP.RESOURCE_LOCKED) {
                throw new IllegalArgumentException(
                        "another listener uses the address " + address, refused);
            }
            throw server.explained(refused);
        }
        deadlineChecker.start();
        restoring.start();
    }

    private void receive() throws IOException {
        var opened = server.channel();
        var ended = new CountDownLatch(1);
        opened.addShutdownListener(
                _ -> {
                    ended.countDown();
                    wake();
                });
        opened.queueDeclare(address, false, true, true, null);
        topology.bindToCalls(address);
        synchronized (this) {
            channel = opened;
            cancelled = ended;
        }
        var tag =
                opened.basicConsume(
                        address,
                        true,
                        new DefaultConsumer(opened) {
                            @Override
                            public void handleDelivery(
                                    String from,
                                    Envelope envelope,
                                    BasicProperties properties,
                                    byte[] body) {
                                arrived(properties, body);
                            }

                            @Override
                            public void handleCancelOk(String from) {
                                ended.countDown();
                            }
                        });
        synchronized (this) {
            consumerTag = tag;
        }
    }

    private synchronized void wake() {
        notifyAll();
    }

    /** Waits until the connection breaks, then creates the queue again. */
    private void restore() throws InterruptedException {
        synchronized (this) {
            while (left || (channel != null && channel.isOpen())) {
                wait();
            }
        }
        try {
            // Responses need the other channel.
            connection.await(RETRY_PAUSE);
            receive();
            restoring.recovered();
        } catch (IOException | ShutdownSignalException | ServiceException unreachable) {
            restoring.hindered(String.valueOf(server.explained(unreachable).getMessage()));
            ticker.sleep(RETRY_PAUSE);
        }
    }

    @Override
    public String address() {
        return address;
    }

    private void arrived(BasicProperties properties, byte[] body) {
        if (properties.getReplyTo() == null) {
            // An event whose topic is the same as the address.
            return;
        }
        Message message;
        try {
            message = MessageEncoding.read("", properties, body);
        } catch (IllegalArgumentException tooLarge) {
            respond(properties, TransportMessages.FAILED, tooLarge.toString());
            return;
        }
        if (TransportMessages.OPEN.equals(properties.getType())) {
            open(properties, message);
            return;
        }
        var thread =
                Thread.ofVirtual()
                        .name("doudou-call-" + address)
                        .unstarted(() -> run(properties, message));
        synchronized (this) {
            if (running.size() < CALLS_MAX) {
                running.put(thread, ticker.nanos() + timeout(properties).toNanos());
                thread.start();
                notifyAll();
                return;
            }
        }
        respond(properties, TransportMessages.REFUSED, "too many calls at once");
    }

    private static Duration timeout(BasicProperties properties) {
        try {
            return Duration.ofMillis(Long.parseLong(String.valueOf(properties.getExpiration())));
        } catch (NumberFormatException none) {
            return Duration.ofMinutes(1);
        }
    }

    private void run(BasicProperties call, Message request) {
        try {
            var response = answerer.answer(request);
            var id = String.valueOf(call.getCorrelationId());
            respond(
                    call,
                    TransportMessages.properties(TransportMessages.RESPONSE, id, "", "", response),
                    response.body());
        } catch (Throwable failure) {
            // Even an Error ends only this call. An interrupt means that its caller is gone.
            var level = failure instanceof InterruptedException ? Level.DEBUG : Level.ERROR;
            LOG.log(level, "a call at " + address + " failed", failure);
            respond(call, TransportMessages.FAILED, failure.toString());
        } finally {
            ended();
        }
    }

    private void open(BasicProperties call, Message opening) {
        var thread = new AtomicReference<Thread>();
        var stream =
                streams.begin(
                        "a bidirectional stream at " + address, () -> thread.get().interrupt());
        stream.setPeer(String.valueOf(call.getReplyTo()), String.valueOf(call.getMessageId()));
        thread.set(
                Thread.ofVirtual()
                        .name("doudou-talk-" + address)
                        .unstarted(() -> serveStream(stream, opening)));
        synchronized (this) {
            if (streaming.size() < STREAMS_MAX) {
                streaming.add(thread.get());
                var id = String.valueOf(call.getCorrelationId());
                var opened =
                        TransportMessages.properties(
                                TransportMessages.OPENED,
                                id,
                                stream.id(),
                                connection.inbox(),
                                Message.of(""));
                respond(call, opened, new byte[0]);
                thread.get().start();
                return;
            }
        }
        stream.closed();
        respond(
                call,
                TransportMessages.REFUSED,
                "it has " + STREAMS_MAX + " bidirectional streams already");
    }

    private void serveStream(BidiStream stream, Message opening) {
        try {
            stream.talk().answer(answerer, opening);
        } finally {
            ended();
        }
    }

    private void respond(BasicProperties call, String type, String reason) {
        var id = String.valueOf(call.getCorrelationId());
        respond(call, TransportMessages.errorProperties(type, id, reason), new byte[0]);
    }

    /**
     * Responds to the queue that the call names. Clients of go-micro name a <a
     * href="https://www.rabbitmq.com/docs/direct-reply-to">pseudo-queue</a>.
     */
    private void respond(BasicProperties call, BasicProperties response, byte[] body) {
        connection.send(new TransportConnection.Outgoing(call.getReplyTo(), response, body));
    }

    private synchronized void ended() {
        running.remove(Thread.currentThread());
        streaming.remove(Thread.currentThread());
        notifyAll();
    }

    /** Interrupts calls whose time limit has passed; waits while there are no calls. */
    private void checkDeadlines() throws InterruptedException {
        synchronized (this) {
            while (running.isEmpty()) {
                wait();
            }
        }
        ticker.sleep(DEADLINE_CHECK_INTERVAL);
        synchronized (this) {
            var now = ticker.nanos();
            running.forEach(
                    (thread, end) -> {
                        if (now - end >= 0) {
                            thread.interrupt();
                        }
                    });
        }
    }

    @Override
    public boolean drain(Duration grace) throws InterruptedException {
        var end = ticker.nanos() + grace.toNanos();
        unsubscribe();
        synchronized (this) {
            while (!running.isEmpty() || !streaming.isEmpty()) {
                var millis = TimeUnit.NANOSECONDS.toMillis(end - ticker.nanos());
                if (millis <= 0) {
                    return false;
                }
                wait(millis);
            }
        }
        return true;
    }

    @Override
    public void close() {
        try {
            unsubscribe();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        deadlineChecker.close();
        synchronized (this) {
            running.keySet().forEach(Thread::interrupt);
            streaming.forEach(Thread::interrupt);
        }
    }

    /** Deletes the queue, and returns when all calls that have arrived are running. */
    private void unsubscribe() throws InterruptedException {
        Channel last;
        CountDownLatch end;
        synchronized (this) {
            if (left) {
                return;
            }
            left = true;
            last = channel;
            end = cancelled;
        }
        restoring.close();
        try {
            if (last != null && last.isOpen()) {
                last.basicCancel(consumerTag);
                end.await(CANCEL_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
                last.queueDelete(address);
            }
        } catch (IOException | ShutdownSignalException unreachable) {
            LOG.log(Level.DEBUG, "the queue " + address + " ends with the connection", unreachable);
        } finally {
            if (last != null) {
                Topology.closeQuietly(last);
            }
            whenClosed.accept(address);
        }
    }
}
