package io.doudou.pubsub;

import io.doudou.api.Api;
import io.doudou.api.Experimental;
import io.doudou.broker.Broker;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.Subscriptions;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A broker on Google Cloud Pub/Sub: a queue is a subscription that its members share, and messages
 * with the same key keep their order. Those without a key keep the order of their publisher.
 * Thread-safe.
 */
@Api
public final class PubsubBroker implements Broker {

    private final Names names;
    private final Connections connections;
    private final Requests requests;
    private final Batches batches;
    private final Duration lease;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final Workers workers;
    private final Dispatcher.Context dispatchContext;
    private final String publisher;
    private final boolean mayCreate;
    private final Incidents incidents;
    private final Subscriptions<SharedSubscription> subscriptions =
            new Subscriptions<>(SharedSubscription::closeAndWait);

    /**
     * Creates a broker that connects on first use.
     *
     * @param settings the {@link PubsubOptions}
     * @param random adds jitter and generates names; must be thread-safe
     * @throws IllegalArgumentException when the project or the login is missing
     */
    public PubsubBroker(Settings settings, Ticker ticker, RandomGenerator random) {
        var login = Login.of(settings);
        this.names = new Names(login.project(), settings.get(PubsubOptions.PREFIX));
        this.connections = Connections.of(settings, login.credentials());
        this.mayCreate = settings.get(PluginOptions.BROKER_CREATE);
        this.incidents = new Incidents("Pub/Sub", ticker);
        this.requests =
                new Requests(
                        connections,
                        settings.get(PubsubOptions.TIMEOUT),
                        mayCreate,
                        incidents,
                        ticker);
        this.batches = new Batches(requests, ticker);
        this.lease = settings.get(PubsubOptions.LEASE);
        this.ticker = ticker;
        this.random = random;
        this.workers = new Workers(ticker);
        this.dispatchContext = new Dispatcher.Context(this::sendCopy, ticker, random);
        this.publisher = "%016x".formatted(random.nextLong());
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
        return Optional.of("pubsub");
    }

    @Experimental
    @Override
    public Optional<Incidents> incidents() {
        return Optional.of(incidents);
    }

    @Override
    public void publish(String topic, Message message) {
        subscriptions.requireOpen(topic);
        var sent = message.sentIn(CallScope.current());
        batches.publish(names.topic(topic), MessageEncoding.write(sent, publisher));
    }

    /** Publishes the copy of a dead letter. A topic that is missing has no subscribers. */
    private void sendCopy(String topic, Message message) {
        var copy = List.of(MessageEncoding.write(message, publisher));
        try {
            requests.publishToExisting(names.topic(topic), copy, requests.timeLimit());
        } catch (Requests.Refused refused) {
            if (!refused.isMissing()) {
                throw refused.explained();
            }
        }
    }

    /**
     * {@inheritDoc}
     *
     * <p>If Pub/Sub is down, the subscription starts when it is back.
     *
     * @throws io.doudou.fault.Unreachable when the login is refused or permissions or the
     *     operator's subscription are missing
     * @throws IllegalArgumentException when an exact queue belongs to another topic
     */
    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        subscriptions.requireOpen(topic);
        var own =
                new SharedSubscription.ResourceNames(
                        topic, names.topic(topic), name(topic, options));
        requireOneTopic(own.name(), topic);
        var owner =
                new SharedSubscription.Owner(
                        connections, requests, workers, lease, ticker, this::forget);
        var letters = names.deadLetters(topic, options);
        var position =
                new SubscriptionPosition(own, options, owner, incidents, letters.subscription());
        var outage = tryStore(position);
        var store =
                new DeadLetterTopic(
                        requests,
                        letters,
                        names.oversized(topic, options),
                        position::isStored,
                        ticker);
        var deliveries = new Deliveries(dispatchContext, topic, receiver, options, store);
        var subscription = new SharedSubscription(own, options, position, deliveries, owner);
        subscription.begin(outage);
        subscriptions.add(subscription);
        return subscription;
    }

    private String name(String topic, Terms options) {
        var queue = options.queue();
        if (queue.isPresent()) {
            return options.isExactName()
                    ? names.exact(queue.get())
                    : names.queue(topic, queue.get());
        }
        if (!mayCreate) {
            throw new IllegalArgumentException(
                    "cannot subscribe to %s without a queue: Pub/Sub would have to create a subscription, and GDD_BROKER_CREATE is false; name a queue, and have it created"
                            .formatted(topic));
        }
        return names.alone(topic, random.nextLong());
    }

    /** Returns the outage that keeps Pub/Sub from storing the position, if there is one. */
    private static Optional<ServiceException> tryStore(SubscriptionPosition position) {
        try {
            position.store();
            return Optional.empty();
        } catch (ServiceException failure) {
            if (Requests.isRefusal(failure)) {
                throw failure;
            }
            position.defer();
            return Optional.of(failure);
        }
    }

    /** Pub/Sub may be down, or may not tell this user the topic of a subscription. */
    private void requireOneTopic(String name, String topic) {
        for (var other : subscriptions.open()) {
            if (other.consumes(name) && !other.topic().equals(topic)) {
                throw Requests.otherTopic(name, other.topic(), topic);
            }
        }
    }

    private void forget(SharedSubscription ended) {
        subscriptions.remove(ended);
    }

    @Override
    public void close() {
        subscriptions.close();
        workers.close();
        requests.close();
    }
}
