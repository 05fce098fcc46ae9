package io.doudou.rabbitmq;

import com.rabbitmq.client.AMQP;
import com.rabbitmq.client.Channel;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Unreachable;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;

/** The RabbitMQ queue that a subscription consumes, and its bindings. Thread-safe. */
final class SourceQueue {

    /**
     * How often a message may come back before it is a <a
     * href="https://www.rabbitmq.com/docs/quorum-queues#poison-message-handling">dead letter</a>:
     * it probably crashes its receivers. RabbitMQ 4 has the same limit by default.
     */
    static final int DELIVERY_LIMIT = 20;

    /** How long a subscription without a queue may be disconnected and miss nothing. */
    private static final Duration ABSENCE_MAX = Duration.ofMinutes(5);

    private final RabbitmqBroker broker;
    private final Topology topology;
    private final String topic;
    private final SubscriptionOptions options;
    private final String name;

    /** The bindings that the user was permitted to make. */
    private volatile List<Route> bound = List.of();

    private volatile Presence presence = Presence.UNKNOWN;
    private volatile boolean hasPosition;

    /** What this subscription knows of its queue on the server. */
    private enum Presence {
        UNKNOWN,
        /** {@code subscribe} has returned without reaching the server. */
        DEFERRED,
        FOUND,
        /** It is missing, and any gap is reported. */
        MISSING
    }

    /**
     * @throws IllegalArgumentException when RabbitMQ cannot follow the options
     */
    SourceQueue(RabbitmqBroker broker, String topic, SubscriptionOptions options) {
        this.broker = broker;
        this.topology = broker.topology();
        this.topic = topic;
        this.options = options;
        var random = broker.dispatchContext().random();
        var unique = new UUID(random.nextLong(), random.nextLong()).toString();
        var exchange = topology.exchange();
        this.name =
                options.isExactName()
                        ? Names.exact(options.queue().orElseThrow())
                        : options.queue()
                                .map(queue -> Names.queue(exchange, topic, queue))
                                .orElseGet(() -> Names.ownQueue(exchange, topic, unique));
        checkOptions();
    }

    private void checkOptions() {
        if (isPrivate() && !broker.mayCreate()) {
            throw new IllegalArgumentException(
                    "cannot subscribe to %s without a queue: RabbitMQ would have to create one for this subscription, and GDD_BROKER_CREATE is false; name a queue, and have it created"
                            .formatted(topic));
        }
        if (options.start().isPresent() && !options.isExactName()) {
            throw new IllegalArgumentException(
                    "cannot read %s from %s: RabbitMQ keeps messages only in the queues that exist; remove the start from the options"
                            .formatted(topic, options.start().get()));
        }
        for (var route : broker.routes().of(topic)) {
            if (route.isToQueue() && !route.key().equals(name)) {
                throw new IllegalArgumentException(
                        "GDD_RABBITMQ_ROUTES sends %s to the queue %s only: subscribe with that name as the exact queue"
                                .formatted(topic, route.key()));
            }
        }
        if (storeName().equals(name)) {
            throw new IllegalArgumentException(
                    "the queue " + name + " cannot store its own dead letters; name another one");
        }
    }

    String name() {
        return name;
    }

    String topic() {
        return topic;
    }

    /** Whether it belongs to one subscription, and ends with it. */
    boolean isPrivate() {
        return options.queue().isEmpty();
    }

    /** Whether the user has named it, so that other topics may be bound to it too. */
    boolean isExact() {
        return options.isExactName();
    }

    /** The topic of a message that came by this route, if it is known to be another one. */
    Optional<String> otherTopic(Route sent) {
        if (!isExact()) {
            return Optional.empty();
        }
        var copies = broker.deadLetterExchanges().toSubscribers(topic);
        if (sent.exchange().equals(copies.exchange()) && !sent.equals(copies)) {
            return Optional.of(Names.topic(sent.key()));
        }
        return broker.routes().otherTopic(topic, sent);
    }

    /** The name of the queue for its dead letters. */
    String storeName() {
        if (options.deadLetterName().isPresent()) {
            return Names.exact(options.deadLetterName().get());
        }
        return options.isExactName()
                ? Names.storeOfExact(name)
                : Names.store(topology.exchange(), topic, options.queue().orElse(""));
    }

    /** Whether the server has had it, with its bindings. */
    boolean hasPosition() {
        return hasPosition;
    }

    /** Whether the server has had it, with or without its bindings. */
    boolean wasFound() {
        return presence == Presence.FOUND || hasPosition;
    }

    /** Records that messages may be published before the server is asked for it. */
    void defer() {
        if (presence == Presence.UNKNOWN) {
            presence = Presence.DEFERRED;
        }
    }

    /**
     * Creates and binds it, or finds that of the operator: from now on the server keeps messages
     * for the subscription.
     */
    void create() throws IOException {
        var isMissing = isMissing();
        var routes = broker.routes().of(topic);
        if (broker.mayCreate()) {
            var isOurs = isExact() ? isMissing && createPlain() : createQuorum();
            presence = Presence.FOUND;
            bindAll(isOurs);
        } else if (isMissing) {
            throw broker.resources().missing(this, routes);
        } else {
            presence = Presence.FOUND;
            broker.resources().found(this, routes);
        }
        hasPosition = true;
    }

    /** Looks it up, and reports a gap if the server should have had it. */
    private boolean isMissing() throws IOException {
        var loss = loss();
        var isMissing = (isPrivate() && presence == Presence.UNKNOWN) || topology.lacksQueue(name);
        if (isMissing) {
            presence = Presence.MISSING;
            loss.ifPresent(cause ->
                    broker.reports().gap(topic, options.queue(), OptionalLong.empty(), cause));
        }
        return isMissing;
    }

    /** Why messages are lost if the queue is missing; empty if it would be a new one. */
    private Optional<String> loss() throws IOException {
        var gone =
                "RabbitMQ no longer had the queue %s: it was deleted, or had no member for longer than its x-expires"
                        .formatted(name);
        return switch (presence) {
            case UNKNOWN -> hasLeftItsStore() ? Optional.of(gone) : Optional.empty();
            case DEFERRED ->
                    wasNeverPublishedTo()
                            ? Optional.empty()
                            : Optional.of(
                                    "RabbitMQ was unreachable when the subscription began, and did"
                                            + " not have its queue");
            case FOUND -> Optional.of(gone);
            case MISSING -> Optional.empty();
        };
    }

    /**
     * Each publisher creates the shared exchange first, so a new server without it has lost
     * nothing.
     */
    private boolean wasNeverPublishedTo() throws IOException {
        return broker.mayCreate()
                && broker.routes().of(topic).stream()
                        .allMatch(it -> it.exchange().equals(topology.exchange()))
                && topology.lacksExchange();
    }

    /** The store of dead letters is created after its queue, and never expires. */
    private boolean hasLeftItsStore() throws IOException {
        if (isPrivate() || options.deadLetterName().isPresent() || !broker.mayCreate()) {
            return false;
        }
        return topology.hasQueue(storeName());
    }

    private void bindAll(boolean isOurs) throws IOException {
        var routes = new ArrayList<Route>();
        for (var route : broker.routes().of(topic)) {
            if (!route.isToQueue() && bind(route, isOurs)) {
                routes.add(route);
            }
        }
        if (DeadLetter.isTopic(topic) && !broker.routes().isNamed(topic)) {
            var copies = broker.deadLetterExchanges().toSubscribers(topic);
            if (bind(copies, false)) {
                routes.add(copies);
            }
        }
        bound = List.copyOf(routes);
    }

    /**
     * Creates it without arguments, as most programs do, so that its other users can still declare
     * it. Returns whether it is known to be ours.
     */
    private boolean createPlain() throws IOException {
        try {
            return topology.createQueue(name, Map.of());
        } catch (IOException failure) {

            if (ServerConnection.replyCode(failure) != AMQP.ACCESS_REFUSED) {
                throw failure;
            }
            // No refusal, which would end the start: its owner may still create it.
            throw new Unreachable(
                    "RabbitMQ has no queue %s, and the user may not create it".formatted(name));
        }
    }

    /** Returns whether the user was permitted to declare it, and it has our arguments. */
    private boolean createQuorum() throws IOException {
        var exchanges = broker.deadLetterExchanges();
        var dead = exchanges.toSubscribers(DeadLetter.topic(topic));
        boolean isOurs;
        try {
            if (topology.createQueue(name, arguments(dead))) {
                return true;
            }
            isOurs = false;
        } catch (IOException refused) {
            if (ServerConnection.replyCode(refused) != AMQP.ACCESS_REFUSED) {
                throw refused;
            }
            // The user may write to the shared exchange only.
            isOurs =
                    topology.createQueue(
                            name, arguments(new Route(topology.exchange(), dead.key())));
        }
        topology.ifPermitted(
                "dead letters that the server makes in " + name + " are not stored",
                () -> exchanges.collectFromSharedExchange(topic));
        return isOurs;
    }

    /**
     * A replicated queue that <a
     * href="https://www.rabbitmq.com/docs/maxlength#overflow-behaviour">refuses</a> messages when
     * it is full, and keeps the server's dead letters until another queue has them.
     */
    private Map<String, Object> arguments(Route dead) {
        var settings = broker.settings();
        var unusedMax = isPrivate() ? ABSENCE_MAX : settings.get(RabbitmqOptions.QUEUE_UNUSED_MAX);
        var arguments = new HashMap<String, Object>();
        arguments.put("x-queue-type", "quorum");
        arguments.put("x-max-length", settings.get(RabbitmqOptions.QUEUE_MESSAGES_MAX));
        arguments.put("x-overflow", "reject-publish");
        arguments.put("x-expires", unusedMax.toMillis());
        arguments.put("x-delivery-limit", DELIVERY_LIMIT);
        arguments.put("x-dead-letter-exchange", dead.exchange());
        arguments.put("x-dead-letter-routing-key", dead.key());
        if (!isPrivate()) {
            arguments.put("x-dead-letter-strategy", "at-least-once");
        }
        return arguments;
    }

    /**
     * @param isNeeded false when the queue's owner may have bound it
     * @return whether the user was permitted to
     */
    private boolean bind(Route route, boolean isNeeded) throws IOException {
        Topology.Step binding =
                () -> {
                    createIfOwn(route.exchange());
                    topology.request(channel -> bind(channel, route));
                };
        if (isNeeded) {
            binding.run();
            return true;
        }
        return topology.ifPermitted(
                "the queue %s gets messages of %s only if it is bound already"
                        .formatted(name, route),
                binding);
    }

    /** The exchange of a named route is not created, because its type is up to its owner. */
    private void createIfOwn(String exchange) throws IOException {
        var dead = broker.deadLetterExchanges();
        if (exchange.equals(topology.exchange())) {
            topology.createExchange();
        } else if (exchange.equals(dead.toSubscribers(topic).exchange())) {
            dead.create();
        }
    }

    private void bind(Channel channel, Route route) throws IOException {
        channel.queueBind(name, route.exchange(), route.key());
    }

    /** Repeats its bindings, which is idempotent; closes the channel if an exchange is gone. */
    void rebind(Channel channel) throws IOException {
        for (var route : bound) {
            bind(channel, route);
        }
    }

    /** No message is routed to it any more. */
    void unbind() throws IOException {
        for (var route : bound) {
            topology.request(channel -> channel.queueUnbind(name, route.exchange(), route.key()));
        }
    }

    void delete() throws IOException {
        topology.request(channel -> channel.queueDelete(name));
    }
}
