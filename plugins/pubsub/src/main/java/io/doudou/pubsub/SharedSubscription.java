package io.doudou.pubsub;

import com.google.api.core.ApiService;
import com.google.api.gax.batching.FlowControlSettings;
import com.google.api.gax.core.FixedExecutorProvider;
import com.google.cloud.pubsub.v1.MessageReceiver;
import com.google.cloud.pubsub.v1.Subscriber;
import com.google.cloud.pubsub.v1.SubscriberShutdownSettings;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.Reception;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * Receives the messages of a Pub/Sub subscription, and recreates it when it is gone. A subscription
 * without a queue is deleted on close. Thread-safe.
 */
final class SharedSubscription implements Subscription {

    private static final Logger LOG = System.getLogger(SharedSubscription.class.getName());

    /** Closing waits for this much silence, because Pub/Sub does not say how much is left. */
    private static final Duration QUIET_PERIOD = Duration.ofMillis(250);

    /** The silence is counted in steps, so that a pause of this process does not use it up. */
    private static final int QUIET_STEPS = 10;

    /** Pub/Sub does not confirm a stream: one counts as accepted when it has lasted so long. */
    private static final Duration ACCEPTED_AFTER = Duration.ofSeconds(2);

    /** The least time that a stream gets to connect. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(10);

    /** How often to check whether a stream is connected. */
    private static final Duration POLL_INTERVAL = Duration.ofMillis(100);

    /** How long stopping a stream, which returns its messages, may take. */
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(2);

    /** How long a message may be buffered and processed before Pub/Sub redelivers it. */
    private static final Duration PROCESSING_MAX = Duration.ofDays(1);

    private static final int WAITING_MAX = 1000;
    private static final long WAITING_BYTES_MAX =
            Math.min(16 << 20, MessageBudget.ofMemory().aheadMax());

    private final ResourceNames names;
    private final SubscriptionOptions options;
    private final Deliveries deliveries;
    private final SubscriptionPosition position;
    private final Dispatcher dispatcher;
    private final Owner owner;
    private final Worker receiving;
    private final Reception reception;

    private final AtomicBoolean isClosing = new AtomicBoolean();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile boolean hasConnected;
    private volatile boolean isSubscribed;

    /**
     * The names of a subscription and its topic.
     *
     * @param topic the topic as the program names it
     * @param topicName the topic in Pub/Sub
     * @param name the subscription in Pub/Sub
     */
    record ResourceNames(String topic, String topicName, String name) {}

    /** The resources that the subscriptions of one broker share. */
    record Owner(
            Connections connections,
            Requests requests,
            Workers workers,
            Duration lease,
            Ticker ticker,
            Consumer<SharedSubscription> forget) {}

    SharedSubscription(
            ResourceNames names,
            SubscriptionOptions options,
            SubscriptionPosition position,
            Deliveries deliveries,
            Owner owner) {
        this.position = position;
        this.isSubscribed = position.isStored();
        this.names = names;
        this.options = options;
        this.deliveries = deliveries;
        this.dispatcher = deliveries.dispatcher();
        this.owner = owner;
        this.receiving = owner.workers().create("pubsub-" + names.topic(), this::receive);
        this.reception = new Reception(names.topic(), receiving, owner.ticker());
    }

    /** Whether it receives from the subscription with this full name. */
    boolean consumes(String name) {
        return names.name().equals(name);
    }

    /**
     * Starts receiving.
     *
     * @param outage why Pub/Sub does not have the subscription yet, if so
     */
    void begin(Optional<ServiceException> outage) {
        outage.ifPresent(reception::failed);
        receiving.start();
    }

    @Override
    public boolean hasPosition() {
        return position.isStored();
    }

    /** Receives until the connection or the subscription is lost. */
    private void receive() throws InterruptedException {
        try {
            if (!isSubscribed) {
                position.store();
                isSubscribed = true;
            }
        } catch (ServiceException | IllegalArgumentException failure) {
            reception.failedAndPause(failure);
            return;
        }
        reception.failedAndPause(stream());
    }

    /** Receives on one stream; returns why that has ended. */
    private RuntimeException stream() throws InterruptedException {
        var streamFailure = new StreamFailure();
        var channel = owner.connections().open();
        try (var callbacks = executor();
                var system = executor()) {
            var subscriber = subscriber(channel, streamFailure, callbacks, system);
            subscriber.addListener(onFailure(streamFailure), Runnable::run);
            subscriber.startAsync();
            watch(channel, streamFailure);
            try {
                awaitFailure(channel, streamFailure);
                // Report it now, because stopping the stream waits for a busy receiver.
                reception.failed(streamFailure.reason());
                return streamFailure.reason();
            } finally {
                streamFailure.fail(new Unreachable("the subscription is closed"));
                isSubscribed = false;
                stop(subscriber);
                callbacks.shutdown();
                system.shutdownNow();
                // The leases are gone, so messages that wait for a retry must not go on.
                if (!isClosing.get()) {
                    dispatcher.recall();
                }
            }
        } finally {
            channel.shutdownNow();
        }
    }

    /** Polls, because a subscription whose topic was deleted silently receives nothing. */
    private void awaitFailure(ManagedChannel channel, StreamFailure streamFailure)
            throws InterruptedException {
        if (!isAccepted(channel, streamFailure)) {
            return;
        }
        reception.recovered();
        owner.requests().reports().clear(names.name());
        while (!streamFailure.happensWithin(owner.lease())) {
            if (owner.requests().isDetached(names.name())) {
                var deleted =
                        new Unreachable("the topic of " + names.name() + " was deleted in Pub/Sub");
                if (options.isExactName() || !owner.requests().mayCreate()) {
                    // It is not ours to replace, and may still hold messages.
                    reception.failed(deleted);
                } else {
                    streamFailure.fail(deleted);
                }
            }
        }
    }

    private static boolean isAccepted(ManagedChannel channel, StreamFailure streamFailure)
            throws InterruptedException {
        while (channel.getState(false) != ConnectivityState.READY) {
            if (streamFailure.happensWithin(POLL_INTERVAL)) {
                return false;
            }
        }
        return !streamFailure.happensWithin(ACCEPTED_AFTER);
    }

    private static ScheduledExecutorService executor() {
        return Executors.newSingleThreadScheduledExecutor(Thread.ofVirtual().factory());
    }

    private Subscriber subscriber(
            ManagedChannel channel,
            StreamFailure streamFailure,
            ScheduledExecutorService callbacks,
            ScheduledExecutorService system) {
        var isFirst = new AtomicBoolean(true);
        MessageReceiver receiver =
                (message, reply) -> {
                    if (isFirst.get() && isFirst.getAndSet(false)) {
                        position.checkAge(MessageEncoding.time(message));
                    }
                    deliveries.submit(
                            new Deliveries.Arrival(
                                    message, reply, () -> !streamFailure.hasHappened()));
                };
        return Subscriber.newBuilder(names.name(), receiver)
                .setChannelProvider(Connections.provider(channel))
                .setCredentialsProvider(owner.connections().credentials())
                .setExecutorProvider(FixedExecutorProvider.create(callbacks))
                .setSystemExecutorProvider(FixedExecutorProvider.create(system))
                // The library requires this minimum to be below the maximum.
                .setMinDurationPerAckExtensionDuration(owner.lease().minusSeconds(1))
                .setMaxDurationPerAckExtensionDuration(owner.lease())
                .setMaxAckExtensionPeriodDuration(PROCESSING_MAX)
                .setFlowControlSettings(
                        FlowControlSettings.newBuilder()
                                .setMaxOutstandingElementCount(
                                        (long)
                                                Math.max(
                                                        options.concurrency(),
                                                        Math.min(
                                                                options.waitingMax(), WAITING_MAX)))
                                .setMaxOutstandingRequestBytes(WAITING_BYTES_MAX)
                                .build())
                .setSubscriberShutdownSettings(
                        SubscriberShutdownSettings.newBuilder()
                                .setMode(SubscriberShutdownSettings.ShutdownMode.NACK_IMMEDIATELY)
                                .setTimeout(STOP_TIMEOUT)
                                .build())
                .build();
    }

    private ApiService.Listener onFailure(StreamFailure streamFailure) {
        return new ApiService.Listener() {
            @Override
            public void failed(ApiService.State from, Throwable failure) {
                streamFailure.fail(owner.requests().explained(names.name(), failure));
            }
        };
    }

    /** Watches the connection, because the library would reconnect with a growing back-off. */
    private void watch(ManagedChannel channel, StreamFailure streamFailure) {
        var state = channel.getState(false);
        if (state == ConnectivityState.READY) {
            hasConnected = true;
        }
        if (state == ConnectivityState.CONNECTING) {
            limitConnecting(channel, streamFailure);
        }
        if (state == ConnectivityState.TRANSIENT_FAILURE) {
            streamFailure.fail(
                    new Unreachable("Pub/Sub at " + owner.connections().address() + " is down"));
        } else if (state != ConnectivityState.SHUTDOWN) {
            channel.notifyWhenStateChanged(state, () -> watch(channel, streamFailure));
        }
    }

    private void limitConnecting(ManagedChannel channel, StreamFailure streamFailure) {
        var limit = Collections.max(List.of(CONNECT_TIMEOUT, owner.requests().timeLimit()));
        var changed = new CompletableFuture<Boolean>();
        channel.notifyWhenStateChanged(ConnectivityState.CONNECTING, () -> changed.complete(true));
        var _ =
                changed.orTimeout(limit.toNanos(), TimeUnit.NANOSECONDS)
                        .exceptionally(_ -> {
                            streamFailure.fail(
                                    new Unreachable(
                                            owner.requests().timeoutMessage(names.name(), limit)));
                            return false;
                        });
    }

    private static void stop(Subscriber subscriber) {
        try {
            subscriber
                    .stopAsync()
                    .awaitTerminated(2 * STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException | IllegalStateException failed) {
            LOG.log(Level.DEBUG, "a Pub/Sub stream did not stop cleanly", failed);
        }
    }

    @Override
    public SubscriptionStatus status() {
        return dispatcher.status();
    }

    @Override
    public Optional<DeadLetters> deadLetters() {
        return Optional.of(dispatcher.deadLetters());
    }

    @Override
    public String topic() {
        return names.topic();
    }

    @Override
    public void close() {
        if (!isClosing.compareAndSet(false, true)) {
            return;
        }
        var end = owner.ticker().nanos() + options.drain().toNanos();
        if (dispatcher.isReceiver()) {
            // The current message must still be acknowledged.
            dispatcher.close(options.drain());
            Thread.ofVirtual().start(() -> end(end));
            return;
        }
        if (options.queue().isEmpty()) {
            awaitQuiet(end);
        }
        end(end);
    }

    /** Closes this subscription and waits for its end, even if the receiver began the closing. */
    void closeAndWait() {
        close();
        try {
            var _ =
                    ended.await(
                            options.drain().plus(STOP_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitQuiet(long end) {
        try {
            for (int quiet = 0; quiet < QUIET_STEPS && end - owner.ticker().nanos() > 0; ) {
                owner.ticker().sleep(QUIET_PERIOD.dividedBy(QUIET_STEPS));
                var isConnecting = isSubscribed && !hasConnected;
                var isActive = deliveries.wasActive();
                quiet = isConnecting || isActive ? 0 : quiet + 1;
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void end(long end) {
        dispatcher.close(Duration.ofNanos(Math.max(0, end - owner.ticker().nanos())));
        try {
            deliveries.awaitReplies(STOP_TIMEOUT);
            receiving.close();
            receiving.join(STOP_TIMEOUT.multipliedBy(3));
            if (options.queue().isEmpty()) {
                CallScope.NONE.within(STOP_TIMEOUT, owner.ticker()).call(this::delete);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (ServiceException failure) {
            LOG.log(Level.DEBUG, "{0} expires later: {1}", names.name(), failure.getMessage());
        } finally {
            owner.requests().reports().clear(names.name());
            owner.forget().accept(this);
            ended.countDown();
        }
    }

    private boolean delete() {
        owner.requests().unsubscribe(names.name());
        return true;
    }

    /** The end of a stream, with the first reason for it. Thread-safe. */
    private static final class StreamFailure {

        private final CompletableFuture<RuntimeException> reason = new CompletableFuture<>();
        private final CountDownLatch happened = new CountDownLatch(1);

        void fail(RuntimeException cause) {
            reason.complete(cause);
            happened.countDown();
        }

        boolean hasHappened() {
            return reason.isDone();
        }

        boolean happensWithin(Duration time) throws InterruptedException {
            return happened.await(time.toNanos(), TimeUnit.NANOSECONDS);
        }

        RuntimeException reason() {
            return reason.join();
        }
    }
}
