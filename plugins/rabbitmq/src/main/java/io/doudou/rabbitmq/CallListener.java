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
import io.doudou.transport.relay.BidiStreams;
import io.doudou.transport.relay.RunningCalls;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Receives the calls and streams that arrive in one queue. The queue <a
 * href="https://www.rabbitmq.com/docs/queues#properties">belongs to the connection</a>, so the
 * server deletes it when this process dies. Thread-safe.
 */
final class CallListener implements Transport.Arrivals {

    private static final Logger LOG = System.getLogger(CallListener.class.getName());

    private static final Duration CANCEL_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(250);

    private final ServerConnection server;
    private final TransportConnection connection;
    private final BidiStreams streams;
    private final Topology topology;
    private final String address;
    private final RunningCalls running;
    private final Ticker ticker;
    private final Consumer<String> whenClosed;
    private final Worker restoring;

    // Guarded by "this", on which restoring waits.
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
        this.running = new RunningCalls("rabbitmq", address, answerer, workers, ticker);
        this.ticker = ticker;
        this.whenClosed = whenClosed;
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
        running.start();
        restoring.start();
    }

    private void receive() throws IOException {
        var opened = server.channel();
        var ended = new CountDownLatch(1);
        opened.addShutdownListener(_ -> {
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
        var responder = new QueueResponder(properties);
        Message message;
        try {
            message = MessageEncoding.read(properties, body);
        } catch (IllegalArgumentException tooLarge) {
            responder.fail(tooLarge.toString());
            return;
        }
        if (TransportMessages.OPEN.equals(properties.getType())) {
            var stream = streams.begin("a bidirectional stream at " + address);
            connection.connectStream(stream, properties);
            running.serve(stream, message, responder);
        } else {
            running.call(() -> message, timeout(properties), responder);
        }
    }

    private static Duration timeout(BasicProperties properties) {
        try {
            return Duration.ofMillis(Long.parseLong(String.valueOf(properties.getExpiration())));
        } catch (NumberFormatException none) {
            return RunningCalls.FALLBACK_TIMEOUT;
        }
    }

    @Override
    public boolean drain(Duration grace) throws InterruptedException {
        var end = ticker.nanos() + grace.toNanos();
        unsubscribe();
        return running.awaitEnd(end);
    }

    @Override
    public void close() {
        try {
            unsubscribe();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        running.close();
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

    /**
     * Responds to the queue that a request names. Clients of go-micro name a <a
     * href="https://www.rabbitmq.com/docs/direct-reply-to">pseudo-queue</a>.
     */
    private final class QueueResponder implements RunningCalls.Responder {

        private final String queue;
        private final String id;

        QueueResponder(BasicProperties request) {
            this.queue = request.getReplyTo();
            this.id = String.valueOf(request.getCorrelationId());
        }

        @Override
        public void respond(Message response) {
            var properties =
                    TransportMessages.properties(TransportMessages.RESPONSE, id, "", "", response);
            connection.send(new TransportConnection.Outgoing(queue, properties, response.body()));
        }

        @Override
        public void fail(String reason) {
            send(TransportMessages.errorProperties(TransportMessages.FAILED, id, reason));
        }

        @Override
        public void accept(String streamId) {
            var inbox = connection.inbox();
            send(
                    TransportMessages.properties(
                            TransportMessages.OPENED, id, streamId, inbox, Message.of("")));
        }

        @Override
        public void refuse(String reason) {
            send(TransportMessages.errorProperties(TransportMessages.REFUSED, id, reason));
        }

        private void send(BasicProperties properties) {
            connection.send(new TransportConnection.Outgoing(queue, properties, new byte[0]));
        }
    }
}
