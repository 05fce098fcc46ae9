package io.doudou.nats;

import io.doudou.broker.Dispatcher;
import io.doudou.broker.Handover;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.Subscription;
import io.doudou.broker.Terms;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.nats.client.JetStreamApiException;
import io.nats.client.api.PublishAck;
import io.nats.client.impl.NatsMessage;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Map;
import java.util.UUID;
import java.util.random.RandomGenerator;

/**
 * Publishes and subscribes over JetStream, which stores messages until they are acknowledged. Each
 * message has an id, so that a retry after a lost confirmation does not store it twice.
 */
final class JetStreamClient implements Carrier {

    private static final Logger LOG = System.getLogger(JetStreamClient.class.getName());

    static final String MESSAGE_ID = "Nats-Msg-Id";

    /** How long to wait for a confirmation before a message is published again. */
    private static final Duration CONFIRM_TIMEOUT = Duration.ofSeconds(2);

    private static final Duration BACKOFF = Duration.ofMillis(50);

    /** With less time left another attempt is pointless: it needs a pause and a confirmation. */
    private static final Duration RETRY_TIME_MIN = BACKOFF.multipliedBy(3);

    private final ServerConnection link;
    private final Requests requests;
    private final Streams streams;
    private final ConsumerCheck consumers;
    private final SharedConsumers shared;
    private final SubjectRules rules;
    private final NatsOptions.Form form;
    private final Ticker ticker;
    private final RandomGenerator random;
    private final MessageBudget budget;

    JetStreamClient(
            ServerConnection link,
            Settings settings,
            SubjectRules rules,
            Ticker ticker,
            RandomGenerator random,
            MessageBudget budget) {
        this.budget = budget;
        this.link = link;
        this.requests = new Requests(link, ticker);
        this.streams =
                new Streams(link, new JetStreamApi(link, requests, settings), settings, ticker);
        this.shared = new SharedConsumers(ticker);
        this.rules = rules;
        this.consumers = new ConsumerCheck(link, streams, ticker);
        this.form = settings.get(NatsOptions.FORM);
        this.ticker = ticker;
        this.random = random;
    }

    @Override
    public void publish(String topic, Message message, Duration timeout) {
        var outgoing = outgoing(topic, message);
        var end = ticker.nanos() + timeout.toNanos();
        var isUncertain = false;
        while (true) {
            try {
                store(topic, outgoing, Duration.ofNanos(Math.max(1, end - ticker.nanos())));
                return;
            } catch (Unreachable | Unknown failure) {
                isUncertain |= failure instanceof Unknown;
                if (Incidents.isUnmet(failure)
                        || end - ticker.nanos() <= RETRY_TIME_MIN.toNanos()) {
                    throw isUncertain ? uncertain(topic, failure) : failure;
                }
            }
            pause(topic);
        }
    }

    /**
     * Whether a queue would get a message now. Programs of go-micro subscribe without a consumer.
     */
    Handover expectedHandover(String topic) {
        return form == NatsOptions.Form.MICRO ? Handover.UNCONFIRMED : consumers.check(topic);
    }

    private NatsMessage outgoing(String topic, Message message) {
        var id = new UUID(random.nextLong(), random.nextLong()).toString();
        return MessageEncoding.encode(form, Subjects.of(topic), message, Map.of(MESSAGE_ID, id));
    }

    private void store(String topic, NatsMessage outgoing, Duration left) {
        // Restarted servers may have lost the stream, so connect first and check it then.
        link.connection(left);
        if (!streams.isSettled(topic)) {
            throw new Unreachable(
                    topic + ": NATS was restarted, and not all subscriptions are restored yet");
        }
        try {
            var limit = left.compareTo(CONFIRM_TIMEOUT) < 0 ? left : CONFIRM_TIMEOUT;
            var stored = new PublishAck(requests.send(outgoing, limit));
            assert !stored.getStream().isEmpty();
        } catch (Unreachable noResponders) {
            streams.forget(topic);
            throw noResponders;
        } catch (JetStreamApiException refused) {
            streams.forget(topic);
            throw new Unreachable(topic + ": not stored: " + refused.getMessage(), refused);
        } catch (IOException invalid) {
            throw new Unknown(topic + ": NATS sent an invalid confirmation", invalid);
        }
    }

    private static ServiceException uncertain(String topic, ServiceException failure) {
        return failure instanceof Unknown
                ? failure
                : new Unknown("a message of " + topic + " may or may not be stored", failure);
    }

    private void pause(String topic) {
        try {
            ticker.sleep(BACKOFF.plusNanos(random.nextLong(BACKOFF.toNanos())));
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while publishing to " + topic, stopped);
        }
    }

    @Override
    public Subscription subscribe(Wish spec) {
        var consumer = new PullConsumer(streams, shared, spec.topic(), spec.terms(), random);
        var deadLetters = new NatsDeadLetters(link, requests, streams, spec.topic(), spec.terms());
        var crashes = new CrashCounts(link, requests, streams, ticker);
        requirePossible(spec);
        create(consumer, deadLetters, crashes);
        var pulled =
                new PulledMessages(
                        link, streams, consumer, spec.terms().concurrency(), budget, ticker);
        var subscription =
                new JetStreamSubscription(this, consumer, spec, pulled, deadLetters, crashes);
        shared.add(subscription);
        subscription.begin();
        return subscription;
    }

    private void requirePossible(Wish spec) {
        if (!streams.mayCreate() && spec.terms().queue().isEmpty()) {
            throw new IllegalArgumentException(
                    "a subscription to %s without a queue must create a consumer, but GDD_BROKER_CREATE is false: give it a queue"
                            .formatted(spec.topic()));
        }
    }

    /**
     * Creates the consumer. When the servers cannot be reached yet, the subscription begins once
     * they can.
     *
     * @throws Unreachable when the servers refuse
     */
    private void create(PullConsumer consumer, NatsDeadLetters deadLetters, CrashCounts crashes) {
        var now = ticker.now();
        try {
            if (!streams.mayCreate()) {
                requireResources(consumer, deadLetters, crashes);
            }
            consumer.create();
        } catch (Unreachable unreachable) {
            if (link.isConnected() || link.isRefused()) {
                throw unreachable;
            }
            consumer.delay(now);
            LOG.log(
                    Level.WARNING,
                    "no messages of {0} until NATS can be reached: {1}",
                    consumer.topic(),
                    unreachable.getMessage());
        }
    }

    /** Names all that is missing at once, so that an operator is asked only once. */
    private void requireResources(
            PullConsumer consumer, NatsDeadLetters deadLetters, CrashCounts crashes) {
        var needs = new ArrayList<>(consumer.missing());
        deadLetters.missing().ifPresent(needs::add);
        crashes.missing().ifPresent(needs::add);
        if (!needs.isEmpty()) {
            throw link.incidents().unmet(needs, null);
        }
    }

    /** Makes a dead letter of a message's own topic, so that no replay gives it to another. */
    Dispatcher.Result buryUnclaimed(String subject, Terms terms, Message message) {
        var store = new NatsDeadLetters(link, requests, streams, subject, terms);
        try (var dispatcher = new Dispatcher(dispatchContext(), subject, _ -> {}, terms, store)) {
            return dispatcher.bury(
                    message,
                    1,
                    "the consumer of the queue covers %s, but this program has no receiver for it"
                            .formatted(subject));
        }
    }

    SharedConsumers shared() {
        return shared;
    }

    SubjectRules rules() {
        return rules;
    }

    /** The context that the dispatchers of all subscriptions share. */
    Dispatcher.Context dispatchContext() {
        return new Dispatcher.Context(this::sendCopy, ticker, random);
    }

    /** Only on demand: an operator's stream may pass the copy of a dead letter to its wildcards. */
    private void sendCopy(String deadTopic, Message deadLetter) {
        if (streams.hasConsumer(deadTopic)) {
            publish(deadTopic, deadLetter, CONFIRM_TIMEOUT);
        }
    }

    Workers workers() {
        return link.workers();
    }

    Ticker ticker() {
        return ticker;
    }
}
