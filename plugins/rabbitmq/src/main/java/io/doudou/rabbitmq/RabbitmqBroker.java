package io.doudou.rabbitmq;

import com.rabbitmq.client.AMQP.BasicProperties;

import io.doudou.api.Api;
import io.doudou.api.Experimental;
import io.doudou.broker.Broker;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Handover;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.Subscriptions;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A broker on RabbitMQ, compatible with go-micro's plugin: by default all topics are routing keys
 * of one exchange. Each queue, and each subscription without one, is a quorum queue on the server,
 * which keeps messages until they are acknowledged; another one keeps its dead letters.
 * Thread-safe.
 *
 * <p>Publishing uses one connection and subscribing another, because a server that is short of
 * memory or disk <a href="https://www.rabbitmq.com/docs/alarms">stops reading</a> from those that
 * publish.
 */
@Api
public final class RabbitmqBroker implements Broker {

    private static final Logger LOG = System.getLogger(RabbitmqBroker.class.getName());

    /** How long a publisher waits while the server is down or blocks publishers. */
    private static final Duration PUBLISH_WAIT = Duration.ofSeconds(5);

    private final ServerConnection sending;
    private final ServerConnection receiving;
    private final Settings settings;
    private final Topology topology;
    private final Routes routes;
    private final DeadLetterExchanges deadLetterExchanges;
    private final Publishing publishing;
    private final boolean mayCreate;
    private final Incidents incidents;
    private final MissingRights missingRights;
    private final OperatorResources resources;
    private final Ticker ticker;
    private final Workers workers;
    private final MessageBudget budget = MessageBudget.ofMemory();
    private final Dispatcher.Context dispatchContext;
    private final Subscriptions<QueueSubscription> subscriptions = new Subscriptions<>();

    /**
     * Creates a broker that connects on first use.
     *
     * @param settings the {@link RabbitmqOptions}
     * @param random adds jitter and generates names; must be thread-safe
     */
    public RabbitmqBroker(Settings settings, Ticker ticker, RandomGenerator random) {
        var fallbackOption = PluginOptions.BROKER_ADDRESS;
        this.ticker = ticker;
        this.workers = new Workers(ticker);
        this.dispatchContext = new Dispatcher.Context(this::sendCopy, ticker, random);
        this.sending = new ServerConnection(settings, fallbackOption, "publisher", ticker);
        this.receiving = new ServerConnection(settings, fallbackOption, "subscriber", ticker);
        this.topology = new Topology(receiving, settings);
        this.settings = settings;
        this.routes = new Routes(topology.exchange(), settings.get(RabbitmqOptions.ROUTES));
        this.deadLetterExchanges = new DeadLetterExchanges(topology);
        this.mayCreate = settings.get(PluginOptions.BROKER_CREATE);
        this.incidents = new Incidents("RabbitMQ", ticker);
        this.missingRights = new MissingRights(incidents);
        this.resources = new OperatorResources(topology, incidents);
        this.publishing = publishing(new Topology(sending, settings));
    }

    private Publishing publishing(Topology own) {
        Publishing.ExchangeSetup setup =
                mayCreate
                        ? _ -> own.createExchange()
                        : new OperatorResources(own, incidents)::requireExchange;
        return new Publishing(sending, own, setup, workers, ticker);
    }

    /** Whether exchanges, queues and bindings may be created. */
    boolean mayCreate() {
        return mayCreate;
    }

    OperatorResources resources() {
        return resources;
    }

    MissingRights missingRights() {
        return missingRights;
    }

    Incidents reports() {
        return incidents;
    }

    ServerConnection receiving() {
        return receiving;
    }

    Topology topology() {
        return topology;
    }

    Routes routes() {
        return routes;
    }

    DeadLetterExchanges deadLetterExchanges() {
        return deadLetterExchanges;
    }

    Settings settings() {
        return settings;
    }

    Ticker ticker() {
        return ticker;
    }

    /** The resources that the dispatchers of all subscriptions share. */
    Dispatcher.Context dispatchContext() {
        return dispatchContext;
    }

    /** Limits the memory of messages that wait for the receivers of this broker. */
    MessageBudget budget() {
        return budget;
    }

    /** The background work of this broker and its subscriptions. */
    Workers background() {
        return workers;
    }

    @Experimental
    @Override
    public Optional<Incidents> incidents() {
        return Optional.of(incidents);
    }

    @Override
    public boolean keepsMessages() {
        return true;
    }

    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Experimental
    @Override
    public Optional<String> systemName() {
        return Optional.of("rabbitmq");
    }

    @Experimental
    @Override
    public Handover publishToQueues(String topic, Message message) {
        subscriptions.requireOpen(topic);
        var properties = MessageEncoding.write(message.sentIn(CallScope.current()), ticker.now());
        var publication =
                new Publication(routes.toPublish(topic), true, properties, message.body());
        try {
            sendEvent(topic, publication);
            return Handover.QUEUED;
        } catch (ServiceException failure) {
            if (publication.isReturned()) {
                return Handover.NO_QUEUE;
            }
            throw failure;
        }
    }

    @Override
    public void publish(String topic, Message message) {
        subscriptions.requireOpen(topic);
        var route = routes.toPublish(topic);
        var properties = MessageEncoding.write(message.sentIn(CallScope.current()), ticker.now());
        sendEvent(topic, new Publication(route, route.isToQueue(), properties, message.body()));
    }

    private void sendEvent(String topic, Publication publication) {
        try {
            send(topic, publication);
            missingRights.clear(publication.route());
        } catch (Unreachable failure) {
            missingRights.failed(publication.route(), failure);
            throw failure;
        }
    }

    private void sendCopy(String deadTopic, Message deadLetter) {
        var properties = MessageEncoding.write(deadLetter, ticker.now());
        send(deadTopic, copy(deadTopic, properties, deadLetter.body()));
    }

    /** Tries once to send a stored dead letter to the subscribers of its dead-letter topic. */
    void sendCopy(String deadTopic, BasicProperties properties, byte[] body) {
        try {
            send(deadTopic, copy(deadTopic, properties, body));
        } catch (ServiceException | IllegalStateException | IllegalArgumentException failure) {
            LOG.log(Level.DEBUG, "subscribers of " + deadTopic + " get no copy", failure);
        }
    }

    private Publication copy(String deadTopic, BasicProperties properties, byte[] body) {
        if (routes.isNamed(deadTopic)) {
            return new Publication(routes.toPublish(deadTopic), false, properties, body);
        }
        var route = deadLetterExchanges.toSubscribers(deadTopic);
        if (!deadLetterExchanges.wereCreated()) {
            throw new IllegalStateException(
                    "the exchange %s is missing, or the user may not use it"
                            .formatted(route.exchange()));
        }
        return new Publication(route, false, properties, body);
    }

    /**
     * Publishes a message, also while this broker closes its subscriptions.
     *
     * @param subject begins the messages of failures
     */
    void send(String subject, Publication publication) {
        publishing.publish(
                subject, publication, CallScope.current().remaining(ticker, PUBLISH_WAIT));
    }

    /**
     * {@inheritDoc}
     *
     * <p>If the servers are down, the subscription starts when they are back.
     *
     * @throws Unreachable when the login is refused, or permissions or the operator's queue are
     *     missing
     * @throws IllegalArgumentException when the options name a start, a name is too long, or the
     *     exact queue has a subscription to another topic
     */
    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        subscriptions.requireOpen(topic);
        if (options.isExactName()) {
            requireOneTopic(options.queue().orElseThrow(), topic);
        }
        var queue = new SourceQueue(this, topic, options);
        var outage = tryCreate(queue);
        var subscription = new QueueSubscription(this, queue, receiver, options);
        outage.ifPresent(subscription::warn);
        subscriptions.add(subscription);
        subscription.start();
        return subscription;
    }

    private void requireOneTopic(String queue, String topic) {
        for (var other : subscriptions.open()) {
            if (other.consumes(queue) && !other.topic().equals(topic)) {
                throw new IllegalArgumentException(
                        "cannot subscribe to %s: the exact queue %s is consumed for %s, and RabbitMQ gives each message to any of its consumers; use one queue for each topic, or one topic whose method takes a sealed interface"
                                .formatted(topic, queue, other.topic()));
            }
        }
    }

    /** Returns the outage that keeps the queue from being created, if there is one. */
    private Optional<ServiceException> tryCreate(SourceQueue queue) {
        try {
            queue.create();
            return Optional.empty();
        } catch (IOException failure) {
            return deferred(queue, receiving.explained(failure));
        } catch (ServiceException failure) {
            return deferred(queue, failure);
        }
    }

    private static Optional<ServiceException> deferred(
            SourceQueue queue, ServiceException failure) {
        if (ServerConnection.isRefusal(failure) || Incidents.isUnmet(failure)) {
            throw failure;
        }
        queue.defer();
        return Optional.of(failure);
    }

    void forget(QueueSubscription subscription) {
        subscriptions.remove(subscription);
    }

    @Override
    public void close() {
        subscriptions.close();
        publishing.close();
        workers.close();
        sending.close();
        receiving.close();
    }
}
