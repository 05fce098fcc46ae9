package io.doudou.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.ShutdownSignalException;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.Message;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/** Stores the dead letters of a queue in another RabbitMQ queue. Thread-safe. */
final class DeadLetterQueue implements DeadLetterStore {

    /** Each scan counts as a delivery, and RabbitMQ 4 would drop a dead letter after 20. */
    private static final Map<String, Object> ARGUMENTS =
            Map.of("x-queue-type", "quorum", "x-delivery-limit", Integer.MAX_VALUE);

    private final RabbitmqBroker broker;
    private final SourceQueue source;
    private final String name;

    /** A scan hides the dead letters that it holds from other scans. */
    private final ReentrantLock scanLock = new ReentrantLock();

    /** Null until the queue is known to be there. */
    private volatile @Nullable Route route;

    DeadLetterQueue(RabbitmqBroker broker, SourceQueue source) {
        this.broker = broker;
        this.source = source;
        this.name = source.storeName();
    }

    /** For subscriptions without a queue, which may be short-lived, the first letter creates it. */
    @Override
    public void prepare() {
        if (!source.wasFound()) {
            // A store without its queue would mean to other members that the queue was lost.
            throw new Unreachable(this + " waits for the queue " + source.name());
        }
        translated(() -> {
            if (!source.isPrivate() || !tryExchanges(() -> {})) {
                route = create();
            }
        });
    }

    private Route create() throws IOException {
        var exchanges = broker.deadLetterExchanges();
        if (!broker.mayCreate()) {
            broker.resources().requireStore(name);
            exchanges.find(broker.resources());
            return directRoute();
        }
        broker.topology().createQueue(name, ARGUMENTS);
        return tryExchanges(() -> exchanges.bind(name, source))
                ? exchanges.toStores()
                : directRoute();
    }

    private Route directRoute() {
        // The server checks the permission even for a message that no queue gets.
        var probe = new Publication(Route.toQueue(""), false, new BasicProperties(), new byte[0]);
        broker.send(name, probe);
        return Route.toQueue(name);
    }

    private boolean tryExchanges(Topology.Step then) throws IOException {
        return broker.topology()
                .ifPermitted(
                        "subscribers of dead-letter topics get no copies",
                        () -> {
                            broker.deadLetterExchanges().create();
                            then.run();
                        });
    }

    @Override
    public void add(Message deadLetter) {
        add(MessageEncoding.write(deadLetter, broker.ticker().now()), deadLetter.body());
    }

    /** Stores a message of another program that exceeds the limits of a {@link Message}. */
    void addOversized(BasicProperties original, byte[] body) {
        var properties = MessageEncoding.forRepublishing(original);
        add(properties, body);
        broker.sendCopy(DeadLetter.topic(source.topic()), properties, body);
    }

    /** Stores a message as a dead letter of its own topic, which is not that of the source. */
    void addMisrouted(String topic, String reason, BasicProperties original, byte[] body) {
        var properties = MessageEncoding.forRepublishing(original);
        var headers = new HashMap<>(properties.getHeaders());
        headers.put(DeadLetter.TOPIC, topic);
        headers.put(DeadLetter.QUEUE, source.name());
        headers.put(DeadLetter.REASON, reason);
        headers.put(DeadLetter.ATTEMPTS, "0");
        headers.put(DeadLetter.TIME, broker.ticker().now().toString());
        add(properties.builder().headers(headers).build(), body);
    }

    private void add(BasicProperties properties, byte[] body) {
        var headers = new HashMap<>(MessageEncoding.headers(properties));
        headers.put(DeadLetterExchanges.STORE, name);
        var addressed = properties.builder().headers(headers).build();
        translated(() -> {
            var known = route;
            var to = known == null ? create() : known;
            try {
                broker.send(name, new Publication(to, true, addressed, body));
                route = to;
            } catch (ServiceException maybeDeleted) {
                route = null;
                throw maybeDeleted;
            }
        });
    }

    @Override
    public long count() {
        try {
            return broker.topology().length(name).orElse(0);
        } catch (IOException failure) {
            throw lastingOrNot(broker.receiving().explained(failure));
        }
    }

    @Override
    public void scan(Visitor visitor) {
        try {
            scanLock.lockInterruptibly();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for " + name, stopped);
        }
        try {
            var count = count();
            if (count > 0) {
                Topology.Request scan =
                        channel ->
                                new QueueScan(channel, name, source, broker.ticker())
                                        .run(count, ofOwnTopic(visitor));
                translated(() -> broker.topology().request(scan));
            }
        } finally {
            scanLock.unlock();
        }
    }

    /** The topics of an exact queue share its store, and none may replay those of another. */
    private Visitor ofOwnTopic(Visitor visitor) {
        return letter -> {
            var topic = letter.header(DeadLetter.TOPIC).orElse(source.topic());
            return !source.isExact() || topic.equals(source.topic())
                    ? visitor.visit(letter)
                    : Step.KEEP;
        };
    }

    @Override
    public String toString() {
        return "the dead-letter queue " + name;
    }

    private void translated(Topology.Step step) {
        try {
            step.run();
        } catch (IOException | ShutdownSignalException failure) {
            throw lastingOrNot(broker.receiving().explained(failure));
        } catch (ServiceException failure) {
            throw lastingOrNot(failure);
        }
    }

    private RuntimeException lastingOrNot(ServiceException failure) {
        if (ServerConnection.replyCode(failure) != AMQP.ACCESS_REFUSED) {
            return failure;
        }
        return new IllegalStateException(
                this + " cannot be used: " + failure.getMessage(), failure);
    }
}
