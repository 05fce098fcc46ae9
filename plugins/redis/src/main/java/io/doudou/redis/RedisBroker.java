package io.doudou.redis;

import io.doudou.api.Api;
import io.doudou.api.Experimental;
import io.doudou.broker.Broker;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Handover;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.StoredQueue;
import io.doudou.broker.Subscription;
import io.doudou.broker.Subscriptions;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.option.ListedNames;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.redis.option.RedisOptions;
import io.doudou.redis.stream.NewMessage;
import io.doudou.redis.stream.TopicStream;
import io.doudou.redis.wire.Redis;
import io.doudou.redis.wire.Refusal;
import io.doudou.redis.wire.Server;
import io.doudou.release.StricterRule;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * A message broker on Redis streams. A topic is a stream and a queue is a consumer group, so a
 * queue keeps its messages while it has no members. Thread-safe.
 */
@Api
public final class RedisBroker implements Broker {

    /** How long a publisher waits while a consumer group is full. */
    static final Duration PUBLISH_WAIT = Duration.ofSeconds(5);

    private static final Backoff BACKOFF = Backoff.ofMillis(2, 100);

    private final Redis redis;
    private final Ticker ticker;
    private final Map<String, String> foreignKeys;
    private final ListedNames spelling;
    private final int keptMax;
    private final boolean isRequired;
    private final boolean mayCreate;
    private final Incidents incidents;
    private final OperatorReports reports;
    private final Duration takeover;
    private final Workers workers;
    private final SubscriptionUpkeep upkeep;
    private final AbandonedQueues abandoned;
    private final EvictionCheck eviction;
    private final Publishing publishing;
    private final Publishing toGroups;
    private final Dispatcher.Context dispatchContext;
    private final Subscriptions<RedisSubscription> subscriptions = new Subscriptions<>();

    /**
     * Creates a broker that connects at first use.
     *
     * @param settings the options of {@link RedisOptions}
     * @param random adds jitter and generates names; must be thread-safe
     */
    public RedisBroker(Settings settings, Ticker ticker, RandomGenerator random) {
        this.redis = new Redis(Server.of(settings, PluginOptions.BROKER_ADDRESS), ticker);
        this.ticker = ticker;
        this.foreignKeys = foreignKeys(settings.get(RedisOptions.STREAMS));
        this.spelling = new ListedNames(RedisOptions.STREAMS, foreignKeys.keySet());
        this.publishing = new Publishing(TopicStream::publish, ticker);

        this.keptMax = settings.get(RedisOptions.KEPT);
        this.isRequired = settings.get(RedisOptions.REQUIRED);
        this.mayCreate = settings.get(PluginOptions.BROKER_CREATE);
        this.incidents = new Incidents("Redis", ticker);
        this.reports = new OperatorReports(incidents);
        this.takeover = settings.get(RedisOptions.TAKEOVER);
        this.workers = new Workers(ticker);
        var replicated =
                new ReplicatedWrites(
                        redis, StricterRule.REPLICATED_EVENTS.binds(settings), ticker, workers);
        this.toGroups = new Publishing(replicated::publish, ticker);
        this.dispatchContext = new Dispatcher.Context(this::sendCopy, ticker, random);
        this.upkeep = new SubscriptionUpkeep(subscriptions.open(), takeover, ticker, workers);
        this.abandoned = new AbandonedQueues(redis, this::stream, takeover, ticker, workers);
        this.eviction = new EvictionCheck(redis, takeover, ticker, workers);
        warnOfSharedTopics(settings);
    }

    /**
     * Another key separates the nodes of two environments, which would still share their queues.
     */
    private static void warnOfSharedTopics(Settings settings) {
        if (!settings.get(RedisOptions.KEY).equals(Settings.none().get(RedisOptions.KEY))
                && !settings.has(RedisOptions.DATABASE)) {
            System.getLogger(RedisBroker.class.getName())
                    .log(
                            System.Logger.Level.WARNING,
                            "GDD_REDIS_KEY does not separate topics, so another environment on this"
                                + " server takes a share of the events: give each its own"
                                + " GDD_REDIS_DATABASE; set it to 0 if the names of its topics are"
                                + " its own");
        }
    }

    private static Map<String, String> foreignKeys(String pairs) {
        var keys = new HashMap<String, String>();
        for (var pair : pairs.split(",", -1)) {
            var parts = pair.split("=", 2);
            if (parts.length == 2) {
                keys.put(parts[0].strip(), parts[1].strip());
            }
        }
        return Map.copyOf(keys);
    }

    Redis redis() {
        return redis;
    }

    Ticker ticker() {
        return ticker;
    }

    /** The context that the dispatchers of all subscriptions share. */
    Dispatcher.Context dispatchContext() {
        return dispatchContext;
    }

    /** The background tasks of this broker and its subscriptions. */
    Workers background() {
        return workers;
    }

    /** Whether streams and groups may be created. */
    boolean mayCreate() {
        return mayCreate;
    }

    OperatorReports reports() {
        return reports;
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

    @Experimental
    @Override
    public List<StoredQueue> abandonedQueues() {
        return abandoned.list();
    }

    @Experimental
    @Override
    public boolean hidesAbandonedQueues() {
        return false;
    }

    @Override
    public List<WorkerStatus> workers() {
        return workers.statuses();
    }

    @Experimental
    @Override
    public Optional<String> systemName() {
        return Optional.of("redis");
    }

    @Experimental
    @Override
    public Handover publishToQueues(String topic, Message message) {
        subscriptions.requireOpen(topic);
        if (!publishEvent(toGroups, topic, message)) {
            return Handover.NO_QUEUE;
        }
        // Other programs may read their streams without a group.
        return foreignKeys.containsKey(topic) ? Handover.UNCONFIRMED : Handover.QUEUED;
    }

    @Override
    public void publish(String topic, Message message) {
        subscriptions.requireOpen(topic);
        publishEvent(publishing, topic, message);
    }

    /** The stream of a dead-letter topic is optional: without one, it has no subscribers. */
    private void sendCopy(String topic, Message message) {
        publish(publishing, topic, stream(topic), message);
    }

    /** Returns false when the message needs a consumer group, and the topic has none. */
    private boolean publishEvent(Publishing batches, String topic, Message message) {
        var stream = stream(topic);
        String lacking;
        try {
            lacking = publish(batches, topic, stream, message.sentIn(CallScope.current()));
        } catch (Unreachable failure) {
            if (failure.getCause() instanceof Refusal refusal) {
                reports.refused(topic, stream.stream(), refusal);
            }
            throw failure;
        }
        if (lacking.equals(TopicStream.NO_STREAM)) {
            throw reports.missing(topic, OperatorReports.stream(stream.stream()));
        }
        reports.clear(topic);
        return lacking.isEmpty();
    }

    /**
     * Publishes a message; retries while a group is full, at most until the call's deadline.
     *
     * @return empty when it is stored, else {@link TopicStream#NO_GROUP} or {@link
     *     TopicStream#NO_STREAM}
     */
    private String publish(Publishing batches, String topic, TopicStream stream, Message message) {
        var entry = MessageEncoding.write(message, stream.isForeign());
        var timeout = CallScope.current().remaining(ticker, PUBLISH_WAIT);
        long end = ticker.nanos() + timeout.toNanos();
        var pause = BACKOFF.first();
        for (var fullGroup = put(batches, stream, entry, timeout); !fullGroup.isEmpty(); ) {
            if (fullGroup.equals(TopicStream.NO_GROUP) || fullGroup.equals(TopicStream.NO_STREAM)) {
                return fullGroup;
            }
            if (ticker.nanos() - end >= 0) {
                throw groupFull(topic, fullGroup);
            }
            pause(topic, pause);
            pause = BACKOFF.next(pause);
            fullGroup =
                    put(
                            batches,
                            stream,
                            entry,
                            Duration.ofNanos(Math.max(1, end - ticker.nanos())));
        }
        return "";
    }

    /** Returns the name of a full consumer group; empty when the message was stored. */
    private static String put(
            Publishing batches, TopicStream stream, NewMessage message, Duration timeout) {
        try {
            return batches.publish(stream, message, timeout);
        } catch (Refusal refusal) {
            throw new Unreachable(String.valueOf(refusal.getMessage()), refusal);
        }
    }

    private void pause(String topic, Duration pause) {
        try {
            ticker.sleep(pause);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while publishing to " + topic, stopped);
        }
    }

    private static Unreachable groupFull(String topic, String group) {
        return new Unreachable(
                "a subscriber of %s (%s) is too slow: its backlog is full, and"
                                .formatted(topic, group)
                        + " no subscriber got the message");
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        subscriptions.requireOpen(topic);
        if (!mayCreate && options.queue().isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot subscribe to %s without a queue: Redis would have to create a group for this subscription, and GDD_BROKER_CREATE is false; name a queue, and have it created"
                            .formatted(topic));
        }
        var subscription = new RedisSubscription(this, stream(topic), topic, receiver, options);
        try {
            join(subscription);
        } catch (RuntimeException failure) {
            subscription.close();
            throw failure;
        }
        subscriptions.add(subscription);
        subscription.start();
        upkeep.start();
        options.queue().ifPresent(queue -> abandoned.watch(topic, queue));
        return subscription;
    }

    private void join(RedisSubscription subscription) {
        var now = ticker.now();
        try {
            subscription.join();
        } catch (Refusal refusal) {
            throw new Unreachable(String.valueOf(refusal.getMessage()), refusal);
        } catch (ServiceException unreachable) {
            if (isRequired || unreachable instanceof Cancelled || Incidents.isUnmet(unreachable)) {
                throw unreachable;
            }
            subscription.defer(now, unreachable);
        }
    }

    private TopicStream stream(String topic) {
        spelling.use(topic);
        eviction.start();
        return new TopicStream(
                redis,
                topic,
                Optional.ofNullable(foreignKeys.get(topic)),
                keptMax,
                takeover,
                mayCreate);
    }

    void forget(RedisSubscription subscription) {
        subscriptions.remove(subscription);
    }

    @Override
    public void close() {
        subscriptions.close();
        workers.close();
        redis.close();
    }
}
