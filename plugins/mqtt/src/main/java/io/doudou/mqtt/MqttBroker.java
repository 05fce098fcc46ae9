package io.doudou.mqtt;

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
import io.doudou.fault.Cancelled;
import io.doudou.option.Settings;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.eclipse.paho.mqttv5.common.MqttMessage;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;

/** A broker on an MQTT 5 server. A queue is a shared subscription. Thread-safe. */
@Api
public final class MqttBroker implements Broker {

    /** The receive maximum, which the library also applies to outgoing messages. */
    private static final int WAITING_MAX = 1000;

    private final Settings settings;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final MessageBudget budget;
    private final Workers workers;
    private final MqttConnection publishing;
    private final AbsentMembers absentMembers;
    private final Dispatcher.Context dispatchContext;
    private final Incidents incidents;
    private final MissingRights missingRights;
    private final Subscriptions<SessionSubscription> subscriptions = new Subscriptions<>();

    /** Guarded by this: the last attempt to connect. */
    private CompletableFuture<Void> connecting = CompletableFuture.allOf();

    /** Whether the publishing connection has been open before. */
    private volatile boolean wasOpen;

    /**
     * Creates a broker that connects on first use.
     *
     * @param settings the {@link MqttOptions}
     * @param random adds jitter and generates names; must be thread-safe
     */
    public MqttBroker(Settings settings, Ticker ticker, RandomGenerator random) {
        this(settings, ticker, random, MessageBudget.ofMemory());
    }

    MqttBroker(Settings settings, Ticker ticker, RandomGenerator random, MessageBudget budget) {
        this.settings = settings;
        this.ticker = ticker;
        this.random = random;
        this.budget = budget;
        this.workers = new Workers(ticker);
        this.incidents = new Incidents("MQTT", ticker);
        this.missingRights = new MissingRights(incidents);
        var id = newId();
        this.absentMembers = new AbsentMembers(id, ticker);
        // No session: retrying is up to the caller, so the library has nothing to resend.
        this.publishing =
                new MqttConnection(
                        settings, id, Duration.ZERO, "", WAITING_MAX, absentMembers, ticker);
        this.dispatchContext = new Dispatcher.Context(this::send, ticker, random);
    }

    String newId() {
        return "doudou-%016x".formatted(random.nextLong());
    }

    @Experimental
    @Override
    public Optional<String> systemName() {
        return Optional.of("mqtt");
    }

    @Experimental
    @Override
    public Handover publishToQueues(String topic, Message message) {
        requireValidTopic(topic);
        // MQTT allows a server to report a topic without subscribers, but does not require it.
        return sendEvent(topic, message) ? Handover.UNCONFIRMED : Handover.NO_QUEUE;
    }

    @Override
    public void publish(String topic, Message message) {
        requireValidTopic(topic);
        sendEvent(topic, message);
    }

    private boolean sendEvent(String topic, Message message) {
        var call = CallScope.current();
        try {
            var hasSubscriber = send(topic, MessageEncoding.write(message.sentIn(call)), call);
            missingRights.clear(topic);
            return hasSubscriber;
        } catch (NotAuthorized refused) {
            missingRights.failed(topic, refused);
            throw refused;
        }
    }

    private void requireValidTopic(String topic) {
        subscriptions.requireOpen(topic);
        if (topic.chars().anyMatch(c -> c == '+' || c == '#' || c == 0)) {
            throw new IllegalArgumentException(
                    "an MQTT topic must not contain +, # or NUL, but is \"%s\": wildcards are not supported; let the devices publish to one topic, with their name in the message"
                            .formatted(topic));
        }
        MessageEncoding.requireText("the topic", topic);
    }

    /** Publishes a control message, dead letter or requeued message; false without subscribers. */
    boolean send(String topic, Message message) {
        return send(topic, MessageEncoding.write(message));
    }

    boolean send(String topic, MqttMessage encoded) {
        return send(topic, encoded, CallScope.NONE);
    }

    private boolean send(String topic, MqttMessage encoded, CallScope call) {
        awaitConnection(call);
        absentMembers.await(publishing);
        return publishing.publish(topic, encoded, call);
    }

    private void awaitConnection(CallScope call) {
        var timeoutMillis = call.remaining(ticker).map(Duration::toMillis).orElse(Long.MAX_VALUE);
        try {
            connecting().get(timeoutMillis, TimeUnit.MILLISECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException(failed);
        } catch (TimeoutException late) {
            throw publishing.timedOut("connect", timeoutMillis);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while connecting to MQTT", stopped);
        }
    }

    /** All publishers share one connection attempt, whose timeout is independent of theirs. */
    private synchronized CompletableFuture<Void> connecting() {
        if (publishing.isOpen() && connecting.isDone()) {
            return CompletableFuture.allOf();
        }
        if (connecting.isDone()) {
            var threads = Thread.ofVirtual().name("doudou-mqtt-connecting");
            connecting = CompletableFuture.runAsync(this::connect, threads::start);
        }
        return connecting;
    }

    private void connect() {
        publishing.open();
        if (wasOpen) {
            absentMembers.begin(publishing);
        }
        wasOpen = true;
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        requireValidTopic(topic);
        options.deadLetterName().ifPresent(this::requireValidTopic);
        if (options.start().isPresent()) {
            throw new IllegalArgumentException(
                    "a subscription of %s cannot start at an earlier message, because MQTT keeps no history"
                            .formatted(topic));
        }
        var subscription = new SessionSubscription(this, topic, receiver, options);
        subscription.begin();
        subscriptions.add(subscription);
        return subscription;
    }

    @Experimental
    @Override
    public Optional<Incidents> incidents() {
        return Optional.of(incidents);
    }

    MissingRights missingRights() {
        return missingRights;
    }

    MessageBudget budget() {
        return budget;
    }

    Settings settings() {
        return settings;
    }

    Dispatcher.Context dispatchContext() {
        return dispatchContext;
    }

    Workers background() {
        return workers;
    }

    void forget(SessionSubscription ended) {
        subscriptions.remove(ended);
    }

    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Override
    public void close() {
        subscriptions.close();
        workers.close();
        // An attempt that still runs would leave its connection open.
        var _ = lastAttempt().whenComplete((_, _) -> publishing.close());
    }

    private synchronized CompletableFuture<Void> lastAttempt() {
        return connecting;
    }
}
