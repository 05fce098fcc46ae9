package io.doudou.nsq;

import io.doudou.broker.Broker;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Handover;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.MessageJson;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.Subscriptions;
import io.doudou.broker.Terms;
import io.doudou.call.CallScope;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** A message broker on NSQ. A queue is a channel, on every nsqd. Keeps no order. Thread-safe. */
public final class NsqBroker implements Broker {

    private final Context context;
    private final Duration timeout;
    private final Set<String> plainTopics;

    private final ChannelCopies copies = new ChannelCopies();
    private final Set<String> knownChannels = ConcurrentHashMap.newKeySet();
    private final Subscriptions<NsqSubscription> subscriptions = new Subscriptions<>();

    /**
     * Creates a broker that connects at first use.
     *
     * @param settings the options of {@link NsqOptions}
     * @param random adds jitter and generates names; must be thread-safe
     */
    public NsqBroker(Settings settings, Ticker ticker, RandomGenerator random) {
        var dialer = new Dialer(settings);
        var incidents = new Incidents("NSQ", ticker);
        var workers = new Workers(ticker);
        var servers =
                new Servers(
                        settings,
                        address -> new Nsqd(address, dialer, incidents, settings, ticker),
                        ticker,
                        random,
                        workers);
        var dispatchContext = new Dispatcher.Context(this::sendCopy, ticker, random);
        var orphans = new Orphans(servers);
        this.context =
                new Context(
                        servers,
                        incidents,
                        new Notices(),
                        workers,
                        dispatchContext,
                        settings.get(PluginOptions.BROKER_CREATE));
        this.timeout = dialer.timeout();
        this.plainTopics = Set.copyOf(PluginOptions.list(settings.get(NsqOptions.PLAIN_TOPICS)));
        var sweeping =
                workers.create(
                        "nsq-orphans",
                        () -> {
                            ticker.sleep(Orphans.INTERVAL);
                            orphans.sweep();
                        });
        context.notices().ofOrder();
        sweeping.start();
    }

    @Override
    public void publish(String topic, Message message) {
        var body = encode(topic, message);
        if (context.mayCreate()) {
            send(topic, body, _ -> true);
        } else if (send(topic, body, server -> server.has(topic, _ -> true))) {
            context.incidents().met(Context.topic(topic));
        } else {
            throw context.incidents().unmet(Context.topic(topic), null);
        }
    }

    @Override
    public Handover publishToQueues(String topic, Message message) {
        Predicate<Nsqd> hasQueue =
                server -> {
                    var hasChannels = server.has(topic, TopicStats::hasLastingChannels);
                    context.notices().ofMemory(server);
                    return hasChannels;
                };
        return send(topic, encode(topic, message), hasQueue) ? Handover.QUEUED : Handover.NO_QUEUE;
    }

    /** A topic without channels would keep the copies for ever. */
    private void sendCopy(String topic, Message letter) {
        if (Names.isValid(topic)) {
            send(
                    topic,
                    MessageJson.write(letter),
                    server -> server.has(topic, TopicStats::hasChannels));
        }
    }

    private byte[] encode(String topic, Message message) {
        subscriptions.requireOpen(topic);
        context.notices().ofKey(Names.exact("topic", topic), message);
        return MessageEncoding.write(
                topic, message.sentIn(CallScope.current()), plainTopics.contains(topic));
    }

    /** Publishes to the first suitable server; false if there is none. */
    private boolean send(String topic, byte[] body, Predicate<Nsqd> isSuitable) {
        return context.servers()
                .offer(server -> {
                    if (context.mayCreate() && context.servers().maySwitch()) {
                        copies.prepare(server, topic, context.servers());
                    }
                    var suits = isSuitable.test(server);
                    if (suits) {
                        server.publish(
                                topic,
                                body,
                                CallScope.current().remaining(context.ticker(), timeout));
                    }
                    return suits;
                });
    }

    @Override
    public Subscription subscribe(String topic, Receiver receiver, Terms options) {
        subscriptions.requireOpen(topic);
        requirePossible(Names.exact("topic", topic), options);
        var plan =
                new NsqSubscription.Plan(
                        topic, options, plainTopics.contains(topic), knownChannels);
        var subscription = new NsqSubscription(context, plan, receiver, subscriptions::remove);
        subscriptions.add(subscription);
        try {
            subscription.start();
        } catch (RuntimeException failure) {
            subscription.close();
            throw failure;
        }
        return subscription;
    }

    private void requirePossible(String topic, Terms options) {
        if (options.start().isPresent()) {
            throw new IllegalArgumentException(
                    "the subscription of %s has from() or fromBeginning(), but NSQ keeps no earlier events; remove it, or choose a broker that does, such as kafka"
                            .formatted(topic));
        }
        if (!context.mayCreate() && options.queue().isEmpty()) {
            throw new IllegalArgumentException(
                    "cannot subscribe to %s without a queue: NSQ would have to create a channel for this subscription, and GDD_BROKER_CREATE is false; name a queue, and have it created"
                            .formatted(topic));
        }
    }

    @Override
    public boolean keepsMessages() {
        return true;
    }

    @Override
    public Optional<String> systemName() {
        return Optional.of("nsq");
    }

    @Override
    public Optional<Incidents> incidents() {
        return Optional.of(context.incidents());
    }

    @Override
    public List<WorkerStatus> workers() {
        return context.workers().statuses();
    }

    @Override
    public void close() {
        subscriptions.close();
        context.workers().close();
        context.servers().close();
    }
}
