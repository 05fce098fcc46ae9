package io.doudou.http.broker;

import io.doudou.broker.Broker;
import io.doudou.broker.DeadLetterStore;
import io.doudou.broker.DeadLetters;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.http.client.Clients;
import io.doudou.http.topic.Backlogs.Queue;
import io.doudou.http.topic.Form;
import io.doudou.http.topic.Subscriber;
import io.doudou.http.topic.SubscriberEndpoint;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/**
 * A broker without a server of its own: subscriptions are listed in the registry, and a publisher
 * posts each message to every subscription and to one member of every queue. Publishing ends when
 * all have responded, which they do when their receivers are done. If a member of a queue dies
 * before it responds, another member gets the message. Dead letters stay in the memory of the
 * subscriber, unless an outbox keeps them. Thread-safe.
 */
public final class HttpBroker implements Broker {

    private static final Logger LOG = System.getLogger(HttpBroker.class.getName());

    private final Registry registry;
    private final Supplier<String> address;
    private final Dispatcher.Context dispatchContext;
    private final Publishing publishing;
    private final Map<String, SubscriberEndpoint> endpoints = new ConcurrentHashMap<>();

    /** Shared by the members of a queue in this process, and kept for the next one. */
    private final Map<Queue, DeadLetterStore> deadLetters = new ConcurrentHashMap<>();

    private volatile boolean closed;

    /**
     * A broker without subscriptions.
     *
     * @param clients connect to subscribers; closed by their owner
     * @param address returns the base URL of the server that has {@link Deliveries}; called for
     *     each subscription
     */
    public HttpBroker(
            Registry registry,
            Clients clients,
            Supplier<String> address,
            RandomGenerator random,
            Ticker ticker) {
        this.registry = registry;
        this.address = address;
        this.publishing = new Publishing(registry, clients, random, ticker);
        this.dispatchContext = new Dispatcher.Context(publishing::publish, ticker, random);
    }

    @Override
    public void publish(String topic, Message message) {
        requireOpen();
        Broker.requireTopic(topic);
        publishing.publish(topic, message.sentIn(CallScope.current()));
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        requireOpen();
        Broker.requireTopic(topic);
        // The id is the credential of a delivery, so it must be impossible to predict.
        var id = "broker-" + UUID.randomUUID();
        var announcements = announcements(topic, options, id);
        var endpoint = open(id, topic, receiver, options, announcements);
        try {
            announcements.forEach(registry::register);
        } catch (RuntimeException refused) {
            end(id);
            throw refused;
        }
        return new Subscription() {
            @Override
            public String topic() {
                return topic;
            }

            @Override
            public SubscriptionStatus status() {
                return endpoint.status();
            }

            @Override
            public OptionalLong backlog() {
                return OptionalLong.of(endpoint.backlog());
            }

            @Override
            public Optional<DeadLetters> deadLetters() {
                return Optional.of(endpoint.deadLetters());
            }

            @Override
            public void close() {
                end(id);
            }
        };
    }

    private synchronized SubscriberEndpoint open(
            String id,
            String topic,
            Receiver receiver,
            SubscriptionOptions options,
            List<Service> announcements) {
        var queue = new Queue(topic, options.queue().orElse(""));
        var store = deadLetters.computeIfAbsent(queue, _ -> DeadLetterStore.inMemory());
        var endpoint =
                new SubscriberEndpoint(
                        dispatchContext, topic, receiver, options, store, announcements);
        endpoints.put(id, endpoint);
        return endpoint;
    }

    private List<Service> announcements(String topic, SubscriptionOptions options, String id) {
        var base = URI.create(address.get());
        var metadata = new HashMap<>(Map.of("broker", "http", "topic", topic));
        metadata.put("secure", Boolean.toString("https".equals(base.getScheme())));
        if (options.concurrency() > 1) {
            metadata.put(Subscriber.CONCURRENCY, Integer.toString(options.concurrency()));
        }
        var node = new Node(id, base.getRawAuthority(), metadata);
        var version = options.queue().orElse(Form.BROADCAST);
        return Form.of(topic).stream()
                .map(form -> form.service(topic))
                .map(name -> new Service(name, version, Map.of(), List.of(), List.of(node)))
                .toList();
    }

    /** The topic, if a registration is that of a subscription without a queue. */
    public static Optional<String> broadcastTopic(Service registered) {
        return registered.nodes().stream()
                .filter(_ -> registered.version().equals(Form.BROADCAST))
                .flatMap(node -> Optional.ofNullable(node.metadata().get("topic")).stream())
                .findFirst();
    }

    private void end(String id) {
        var endpoint = endpoints.remove(id);
        if (endpoint == null) {
            return;
        }
        try {
            endpoint.announcements().forEach(registry::deregister);
        } catch (ServiceException unreachable) {
            LOG.log(Level.WARNING, "cannot deregister the subscription " + id, unreachable);
        } catch (IllegalStateException closed) {
            // A closed registry has already removed its registrations.
            LOG.log(Level.DEBUG, "cannot deregister " + id, closed);
        } finally {
            endpoint.close();
            dropUnusedStore(endpoint.queue());
        }
    }

    private synchronized void dropUnusedStore(Queue queue) {
        if (endpoints.values().stream().map(SubscriberEndpoint::queue).noneMatch(queue::equals)) {
            deadLetters.computeIfPresent(queue, (_, store) -> store.count() == 0 ? null : store);
        }
    }

    /** The subscription of this process that a post is addressed to. */
    Optional<SubscriberEndpoint> endpoint(String id, String topic) {
        return Optional.ofNullable(endpoints.get(id)).filter(each -> each.topic().equals(topic));
    }

    /** The subscriptions of this process to {@code topic}, by id. */
    Set<String> localSubscriptions(String topic) {
        return endpoints.entrySet().stream()
                .filter(endpoint -> endpoint.getValue().topic().equals(topic))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
    }

    /** The subscriptions to {@code topic} in the registry, by id. */
    Set<String> registeredSubscriptions(String topic) {
        return publishing.subscribers(topic).stream()
                .map(Subscriber::id)
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<DirectDelivery> direct() {
        return Optional.of(publishing.direct());
    }

    @Override
    public List<WorkerStatus> workers() {
        return publishing.workers();
    }

    @Override
    public void close() {
        closed = true;
        var ending =
                endpoints.keySet().stream()
                        .map(id -> Thread.ofVirtual().start(() -> end(id)))
                        .toList();
        try {
            for (var thread : ending) {
                thread.join();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        publishing.close();
        warnOfDeadLetters();
    }

    private synchronized void warnOfDeadLetters() {
        deadLetters.forEach((queue, store) -> {
            if (store.count() > 0) {
                LOG.log(
                        Level.WARNING,
                        "{0}: closed, and {1} dead letters are lost; an outbox would keep"
                                + " them",
                        queue.topic(),
                        Long.toString(store.count()));
            }
        });
        deadLetters.clear();
    }

    private void requireOpen() {
        if (closed) {
            throw new IllegalStateException("the broker is closed");
        }
    }
}
