package io.doudou.rabbitmq;

import com.rabbitmq.client.AMQP.BasicProperties;

import io.doudou.api.Api;
import io.doudou.broker.Message;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Durations;
import io.doudou.option.Settings;
import io.doudou.plugin.LateNodes;
import io.doudou.plugin.PluginOptions;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.transport.Conversation;
import io.doudou.transport.Transport;
import io.doudou.transport.relay.BidiStreams;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.random.RandomGenerator;

/**
 * A transport over RabbitMQ: an address is a queue, and each process has a reply queue. Nodes
 * connect only to the servers, not to each other. Thread-safe.
 *
 * <p>A call to a missing queue fails with {@link Unreachable} and can be retried. After an outage
 * it waits briefly for the queue, because nodes may reconnect later than callers. Listeners are
 * restored with the connection; bidirectional streams end with it.
 */
@Api
public final class RabbitmqTransport implements Transport {

    private final ServerConnection server;
    private final TransportConnection connection;
    private final LateNodes lateNodes;
    private final BidiStreams streams;
    private final Topology topology;
    private final Duration connectTimeout;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final Workers workers;
    private final AtomicLong calls = new AtomicLong();

    /** The prefix of call ids: go-micro servers need ids that are unique across processes. */
    private final String callIdPrefix;

    private final Map<String, PendingCall> waiting = new ConcurrentHashMap<>();
    private final Map<String, CallListener> listening = new ConcurrentHashMap<>();
    private volatile boolean closed;

    /** A call without a response yet. */
    private record PendingCall(String address, CompletableFuture<Response> response) {}

    private record Response(BasicProperties properties, Message message) {}

    /**
     * Creates the transport, which connects in the background.
     *
     * @param settings the options of {@link RabbitmqOptions}
     * @param random for unique addresses; must be thread-safe
     */
    public RabbitmqTransport(Settings settings, Ticker ticker, RandomGenerator random) {
        var fallbackOption = PluginOptions.TRANSPORT_ADDRESS;
        this.server = new ServerConnection(settings, fallbackOption, "transport", ticker);
        this.topology = new Topology(server, settings);
        this.connectTimeout = settings.get(RabbitmqOptions.CONNECT_TIMEOUT);
        this.ticker = ticker;
        this.random = random;
        this.callIdPrefix = Long.toHexString(random.nextLong()) + ".";
        this.workers = new Workers(ticker);
        this.streams = new BidiStreams("rabbitmq", "", workers, ticker);
        this.connection =
                new TransportConnection(
                        server, randomAddress(), new InboxListener(), workers, ticker);
        this.lateNodes =
                new LateNodes(() -> connection.isRestoredWithin(LateNodes.RETURN_MAX), ticker);
    }

    private String randomAddress() {
        return "doudou." + new UUID(random.nextLong(), random.nextLong());
    }

    /**
     * {@inheritDoc}
     *
     * <p>An address is the name of a queue, which must not exist.
     */
    @Override
    public Arrivals listen(String address, Answerer answerer) {
        requireOpen();
        var name = address.isEmpty() ? randomAddress() : address;
        connection.await(connectTimeout);
        var listener =
                new CallListener(
                        server,
                        connection,
                        streams,
                        topology,
                        name,
                        answerer,
                        workers,
                        ticker,
                        listening::remove);
        if (listening.putIfAbsent(name, listener) != null) {
            throw new IllegalArgumentException("another listener uses the address " + name);
        }
        try {
            listener.begin();
        } catch (RuntimeException failure) {
            listening.remove(name, listener);
            throw failure;
        }
        return listener;
    }

    /**
     * {@inheritDoc}
     *
     * <p>Adds the header {@code Connection: close}, without which a go-micro server would wait a
     * minute for more calls with the same id.
     */
    @Override
    public Message call(String address, Message request, Duration limit) {
        return request(
                        TransportMessages.CALL,
                        address,
                        "",
                        request.with("Connection", "close"),
                        limit)
                .message();
    }

    private Response request(
            String type, String address, String stream, Message request, Duration limit) {
        return lateNodes.call(limit, left -> requestOnce(type, address, stream, request, left));
    }

    private Response requestOnce(
            String type, String address, String stream, Message request, Duration limit) {
        requireOpen();
        var began = ticker.nanos();
        connection.await(limit.compareTo(connectTimeout) < 0 ? limit : connectTimeout);
        var left = limit.minusNanos(ticker.nanos() - began);
        var id = callIdPrefix + calls.incrementAndGet();
        var response = new CompletableFuture<Response>();
        var properties =
                TransportMessages.properties(type, id, stream, connection.inbox(), request);
        waiting.put(id, new PendingCall(address, response));
        try {
            connection.send(
                    new TransportConnection.Outgoing(
                            address, TransportMessages.withTtl(left, properties), request.body()));
            return checked(address, response.get(left.toNanos(), TimeUnit.NANOSECONDS));
        } catch (TimeoutException late) {
            throw new Unknown(address + ": no response within " + Durations.format(limit), late);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof ServiceException known
                    ? known
                    : new Unknown(address + ": the call failed", failed);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled(address + ": interrupted", stopped);
        } finally {
            waiting.remove(id);
        }
    }

    private static Response checked(String address, Response response) {
        return switch (String.valueOf(response.properties.getType())) {
            case TransportMessages.REFUSED ->
                    throw new Unreachable(
                            address
                                    + " takes no calls: "
                                    + TransportMessages.reason(response.message));
            case TransportMessages.FAILED ->
                    throw new Unknown(
                            address
                                    + ": the call failed there: "
                                    + TransportMessages.reason(response.message));
            default -> response;
        };
    }

    @Override
    public Conversation open(String address, Message opening, Duration limit) {
        requireOpen();
        var stream = streams.begin("the bidirectional stream with " + address);
        try {
            var opened = request(TransportMessages.OPEN, address, stream.id(), opening, limit);
            connection.connectStream(stream, opened.properties());
            return stream.talk();
        } catch (RuntimeException unopened) {
            stream.closed();
            throw unopened;
        }
    }

    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        listening.values().forEach(CallListener::close);
        streams.close();
        fail(new Unknown("the transport was closed"));
        connection.close();
        workers.close();
        server.close();
    }

    private void fail(Unknown cause) {
        waiting.values().forEach(each -> each.response.completeExceptionally(cause));
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the transport is closed");
        }
    }

    /** Routes incoming messages to their calls and streams. */
    private final class InboxListener implements TransportConnection.Listener {

        @Override
        public void arrived(BasicProperties properties, byte[] body) {
            if (isFrame(properties)) {
                var id = String.valueOf(properties.getCorrelationId());
                streams.deliver(id, () -> TransportMessages.frame(properties, body));
                return;
            }
            var call = waiting.get(String.valueOf(properties.getCorrelationId()));
            if (call != null) {
                try {
                    var message = MessageEncoding.read(properties, body);
                    call.response.complete(new Response(properties, message));
                } catch (IllegalArgumentException tooLarge) {
                    call.response.completeExceptionally(
                            new Unknown(call.address + ": an invalid response", tooLarge));
                }
            }
        }

        private static boolean isFrame(BasicProperties properties) {
            return String.valueOf(properties.getType()).startsWith(TransportMessages.FRAME);
        }

        @Override
        public void returned(BasicProperties properties) {
            if (isFrame(properties)) {
                var id = String.valueOf(properties.getMessageId());
                streams.fail(id, "the other side of the stream is gone");
                return;
            }
            var call = waiting.get(String.valueOf(properties.getCorrelationId()));
            if (call != null && isRequest(properties)) {
                call.response.completeExceptionally(
                        new Unreachable("nothing is listening at " + call.address));
            }
        }

        /** Whether it is a call or opens a stream; responses have the ids of other processes. */
        private static boolean isRequest(BasicProperties properties) {
            return TransportMessages.CALL.equals(properties.getType())
                    || TransportMessages.OPEN.equals(properties.getType());
        }

        @Override
        public void unsent(BasicProperties properties, ServiceException cause) {
            if (isFrame(properties)) {
                var id = String.valueOf(properties.getMessageId());
                streams.fail(id, String.valueOf(cause.getMessage()));
                return;
            }
            var call = waiting.get(String.valueOf(properties.getCorrelationId()));
            if (call != null && isRequest(properties)) {
                call.response.completeExceptionally(cause);
            }
        }

        @Override
        public void broken() {
            var reason = "the connection to RabbitMQ was lost";
            fail(new Unknown(reason));
            streams.failAll(reason);
        }
    }
}
