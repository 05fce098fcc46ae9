package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.broker.Broker;
import io.doudou.broker.Incidents;
import io.doudou.broker.Listeners;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionPlan;
import io.doudou.call.Attribution;
import io.doudou.figure.Metric;
import io.doudou.health.warm.Training;
import io.doudou.http.Surface.Subscribed;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.process.Resources;
import io.doudou.release.StricterRule;
import io.doudou.task.WorkerStatus;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The subscriptions of an application. Thread-safe once they are configured. */
final class Subscriptions implements Feature {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    private final Settings settings;
    private final Connections connections;
    private final Resources resources;
    private final Supplier<Broker> tracedBroker;
    private final List<Listeners> listeners = new ArrayList<>();
    private final List<Subscribed> open = new CopyOnWriteArrayList<>();
    private List<Listeners.Listener> planned = List.of();
    private volatile Optional<Instant> started = Optional.empty();

    // Guarded by this.
    private final IdentityHashMap<Listeners.Listener, Subscribed> byListener =
            new IdentityHashMap<>();
    private Predicate<String> isLeft = _ -> false;

    Subscriptions(
            Settings settings,
            Connections connections,
            Resources resources,
            Supplier<Broker> tracedBroker) {
        this.settings = settings;
        this.resources = resources;
        this.connections = connections;
        this.tracedBroker = tracedBroker;
    }

    void add(Listeners more) {
        listeners.add(more);
    }

    /** The subscriptions with their real names, once they are configured. */
    List<Listeners.Listener> planned() {
        return planned;
    }

    boolean isEmpty() {
        return listeners.isEmpty();
    }

    @Override
    public void configure(ServerPlan plan) {
        // A service without events loads none of their classes.
        if (!listeners.isEmpty()) {
            planned =
                    SubscriptionPlan.of(
                            listeners,
                            resources.onceStore(),
                            TracedBroker::markRepeat,
                            StricterRule.COMPETING_RECEIVERS.binds(settings),
                            settings);
        }
        if (!isEmpty() && connections.chosenBroker().onPort().isPresent()) {
            plan.receiveEvents();
            planned.forEach(this::refuseHistory);
        }
    }

    /** The broker in memory has no earlier events either, but nor has its program. */
    private void refuseHistory(Listeners.Listener listener) {
        if (listener.terms().start().isEmpty()) {
            return;
        }
        var problem =
                "the subscription of %s has from() or fromBeginning(), but the broker http keeps no earlier events; remove it, or choose a broker that does, such as redis or kafka"
                        .formatted(listener.topic());
        if (StricterRule.HISTORY_OVER_HTTP.binds(settings)) {
            throw new IllegalArgumentException(problem);
        }
        LOG.log(Level.WARNING, "{0}", problem);
    }

    /**
     * Before the node is ready, because a new queue would miss the events of the first requests. A
     * broker that is away holds nothing up: its plugin later begins at this time, or reports a gap.
     */
    @Override
    public synchronized void start(ServerPlan plan) {
        if (planned.isEmpty() || Training.isRunning()) {
            return;
        }
        started = Optional.of(plan.network().ticker().now());
        for (var listener : planned) {
            if (listener.terms().queue().isEmpty() || !isLeft.test(queueName(listener))) {
                subscribe(listener);
            }
        }
    }

    private void subscribe(Listeners.Listener listener) {
        var broker = tracedBroker.get();
        var queue = listener.terms().queue();
        var receiver = withTenant(wrapped(listener.receiver()));
        var subscription = broker.subscribe(listener.topic(), receiver, listener.terms());
        var subscribed =
                new Subscribed(subscription, queue, queue.isEmpty() && broker.keepsMessages());
        open.add(subscribed);
        byListener.put(listener, subscribed);
    }

    /** The queues whose events other nodes can take; the broker in memory has none. */
    List<String> sharedQueues() {
        return sharingListeners().stream().map(Subscriptions::queueName).distinct().toList();
    }

    private List<Listeners.Listener> sharingListeners() {
        var isLocal =
                !connections.isShared()
                        && settings.get(ApplicationOptions.BROKER).equals(Plugins.MEMORY);
        return planned.stream().filter(it -> !isLocal && it.terms().queue().isPresent()).toList();
    }

    private static String queueName(Listeners.Listener listener) {
        return listener.terms().queue().orElse("") + " of " + listener.topic();
    }

    /** Leaves those of the {@link #sharedQueues} that pass the test, and joins the others again. */
    synchronized void leaveToOthers(Predicate<String> queues) {
        isLeft = sharedQueues().stream().filter(queues).toList()::contains;
        if (started.isEmpty()) {
            return;
        }
        for (var listener : sharingListeners()) {
            var subscribed = byListener.get(listener);
            if (subscribed == null && !isLeft.test(queueName(listener))) {
                subscribe(listener);
            } else if (subscribed != null && isLeft.test(queueName(listener))) {
                byListener.remove(listener);
                open.remove(subscribed);
                subscribed.subscription().close();
            }
        }
    }

    @Override
    public void report(ServerPlan plan) {
        warnOfMissingPositions(
                "; the node is ready all the same. If its queue is new, keep the node running"
                        + " until the broker is back");
        if (!settings.get(PluginOptions.BROKER_CREATE)
                && connections.broker().keepsMessages()
                && connections.broker().incidents().isEmpty()) {
            LOG.log(
                    Level.WARNING,
                    "{0} is false, but the plugin of this broker does not know that setting, and"
                            + " may create topics and queues",
                    PluginOptions.BROKER_CREATE.key());
        }
    }

    /** Only this process knows when a new queue should begin, until the broker has stored that. */
    private void warnOfMissingPositions(String consequence) {
        for (var each : open) {
            if (!each.subscription().hasPosition()) {
                LOG.log(Level.WARNING, "{0}{1}", noPosition(each), consequence);
            }
        }
    }

    private static String noPosition(Subscribed subscribed) {
        return "the subscription of %s has no position at the broker yet"
                .formatted(subscribed.subscription().topic());
    }

    /**
     * An event of {@link Tenant#ALL}, or of an outbox beside tenants, has the header in any case.
     */
    private Receiver withTenant(Receiver receiver) {
        var fallback = Attribution.tenantIn(settings.get(ApplicationOptions.EVENTS_TENANT));
        if (fallback.isEmpty()) {
            return receiver;
        }
        var isWarned = new AtomicBoolean();
        return delivery -> {
            if (delivery.message().header(Attribution.TENANT_HEADER).isPresent()) {
                receiver.receive(delivery);
            } else {
                if (!isWarned.getAndSet(true)) {
                    LOG.log(
                            Level.WARNING,
                            "an event of {0} has no tenant, and runs for {1} because of"
                                    + " GDD_EVENTS_TENANT; if it is a new one, give its publisher a"
                                    + " tenant",
                            delivery.topic(),
                            fallback.get().id());
                }
                fallback.get()
                        .call(() -> {
                            receiver.receive(delivery);
                            return true;
                        });
            }
        };
    }

    private Receiver wrapped(Receiver receiver) {
        return resources.receiverWrapper().map(it -> it.wrap(receiver)).orElse(receiver);
    }

    List<Subscribed> open() {
        return List.copyOf(open);
    }

    /** The subscriptions that make no progress, as health reports them. */
    @Override
    public List<WorkerStatus> workerStatuses() {
        var failing = new ArrayList<WorkerStatus>();
        for (var each : open) {
            var status = each.subscription().status();
            if (status.failingSince().isPresent()) {
                failing.add(workerStatus(each, status.failingSince(), status.failure()));
            } else if (!each.subscription().hasPosition()) {
                failing.add(workerStatus(each, started, Optional.of(noPosition(each))));
            }
        }
        return failing;
    }

    private static WorkerStatus workerStatus(
            Subscribed subscribed, Optional<Instant> since, Optional<String> failure) {
        var topic = subscribed.subscription().topic();
        var name = "receiver-" + topic + subscribed.queue().map("-"::concat).orElse("");
        return new WorkerStatus(name, true, 0, since, failure);
    }

    @Override
    public List<Metric> currentMetrics() {
        var gaps = connections.broker().incidents().map(Incidents::gaps).orElse(List.of());
        return new EventMetrics(open(), gaps).all();
    }

    /** Takes at most half of the time, so a hanging receiver leaves some for requests. */
    @Override
    public void stop(Duration grace) throws InterruptedException {
        warnOfMissingPositions(
                ", and ends now; if its queue is new, it misses the events from this node's start"
                        + " until another node subscribes");
        var max = grace.dividedBy(2);
        if (!end(max)) {
            LOG.log(
                    Level.WARNING,
                    "subscriptions have not ended after {0} ms, because a receiver is still"
                            + " running, or the broker or registry is slow; not waiting for them",
                    max.toMillis());
        }
    }

    /**
     * Ends all subscriptions in parallel, because each waits for its running deliveries.
     *
     * @param max how long to wait; a slower receiver keeps running
     * @return whether all have ended
     */
    private boolean end(Duration max) throws InterruptedException {
        var left = new CountDownLatch(open.size());
        for (var each : open) {
            Thread.ofVirtual().start(() -> end(each.subscription(), left));
        }
        open.clear();
        return left.await(max.toNanos(), TimeUnit.NANOSECONDS);
    }

    private static void end(Subscription subscription, CountDownLatch left) {
        try {
            subscription.close();
        } finally {
            left.countDown();
        }
    }
}
