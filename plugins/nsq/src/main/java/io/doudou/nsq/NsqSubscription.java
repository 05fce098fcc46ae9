package io.doudou.nsq;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Incidents;
import io.doudou.broker.Receiver;
import io.doudou.broker.Reception;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.task.Worker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/** A subscription: one channel on every nsqd. Thread-safe. */
final class NsqSubscription implements Subscription {

    private static final Logger LOG = System.getLogger(NsqBroker.class.getName());
    private static final Duration ROUND = Duration.ofMillis(500);
    private static final Duration STUCK_PAUSE = Duration.ofSeconds(5);
    private static final Duration DRAIN_PAUSE = Duration.ofMillis(20);

    private final Context context;
    private final String topic;
    private final SubscriptionOptions options;
    private final boolean isPlain;
    private final Inbox inbox;
    private final Membership membership;
    private final NsqDeadLetters store;
    private final Dispatcher dispatcher;
    private final Worker upkeep;
    private final Worker delivery;
    private final Reception reception;
    private final Consumer<NsqSubscription> atEnd;
    private final AtomicBoolean isClosing = new AtomicBoolean();

    NsqSubscription(
            Context context, Plan plan, Receiver receiver, Consumer<NsqSubscription> atEnd) {
        this.context = context;
        this.topic = plan.topic();
        this.options = plan.options();
        this.isPlain = plan.isPlain();
        this.atEnd = atEnd;
        this.inbox = new Inbox(options);
        var channel = Names.channel(options, context.dispatchContext().random());
        this.membership =
                new Membership(
                        context, topic, channel, options.queue(), plan.knownChannels(), inbox::add);
        this.store = new NsqDeadLetters(context, Names.deadLetters(topic, options));
        this.dispatcher =
                new Dispatcher(context.dispatchContext(), topic, receiver, options, store);
        this.upkeep = context.workers().create("nsq-" + topic, this::keepUp);
        this.delivery = context.workers().create("nsq-delivery-" + topic, this::deliverNext);
        this.reception = new Reception(topic, upkeep, context.ticker());
    }

    /** What a subscription is to receive, and the channels that its process has seen. */
    record Plan(
            String topic,
            SubscriptionOptions options,
            boolean isPlain,
            Set<String> knownChannels) {}

    /** An outage is left to the background; what only an operator can fix is thrown. */
    void start() {
        try {
            membership.join();
        } catch (Unreachable failure) {
            if (Incidents.isUnmet(failure)) {
                throw failure;
            }
            reception.failed(failure);
        }
        inbox.regulate(membership.readers());
        upkeep.start();
        delivery.start();
    }

    private void keepUp() throws InterruptedException {
        context.ticker().sleep(ROUND);
        try {
            membership.join();
            reception.recovered();
        } catch (Unreachable failure) {
            if (!isClosing.get()) {
                reception.failed(failure);
            }
        } catch (Cancelled stopped) {
            return;
        }
        inbox.regulate(membership.readers());
    }

    /** The server sends the messages of a broken connection again. */
    private void deliverNext() throws InterruptedException {
        var held = inbox.poll(Duration.ofMinutes(1));
        if (held == null || !held.reader().isOpen()) {
            return;
        }
        var message = MessageEncoding.read(held.arrival(), isPlain);
        if (message.isEmpty()) {
            setAside(held);
            return;
        }
        context.notices().ofKey(topic, message.get());
        dispatcher.submit(message.get(), result -> settle(held, result));
    }

    private void settle(ChannelReader.Held held, Dispatcher.Result result) {
        switch (result) {
            case DONE -> held.finish();
            case RETURNED -> held.giveBack(Duration.ZERO);
            case STUCK -> held.giveBack(STUCK_PAUSE);
        }
        if (result != Dispatcher.Result.DONE) {
            dispatcher.resume();
        }
    }

    private void setAside(ChannelReader.Held held) {
        try {
            store.add(held.arrival().body());
            held.finish();
            LOG.log(
                    Level.WARNING,
                    "a message of {0} is too large for a receiver, and is now in the topic {1}",
                    topic,
                    store.topic());
        } catch (ServiceException | IllegalArgumentException failure) {
            held.giveBack(STUCK_PAUSE);
            LOG.log(
                    Level.WARNING,
                    "a message of {0} is too large for a receiver, and cannot be set aside: {1}",
                    topic,
                    failure.getMessage());
        }
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public boolean hasPosition() {
        return membership.hasPosition();
    }

    @Override
    public SubscriptionStatus status() {
        return dispatcher.status();
    }

    @Override
    public OptionalLong backlog() {
        return OptionalLong.of(membership.backlog());
    }

    @Override
    public Optional<DeadLetters> deadLetters() {
        return Optional.of(dispatcher.deadLetters());
    }

    @Override
    public void close() {
        if (!isClosing.compareAndSet(false, true)) {
            return;
        }
        dispatcher.end();
        if (dispatcher.isReceiver()) {
            dispatcher.close();
            Thread.ofVirtual().name("doudou-nsq-close").start(() -> end(options.drain()));
        } else {
            var mustDrain = options.queue().isEmpty() && !membership.readers().isEmpty();
            end(mustDrain ? drain() : options.drain());
        }
    }

    /**
     * Without a queue, the waiting messages are processed first. It asks twice, because the server
     * counts a message nowhere while it moves from the topic to the channel.
     *
     * @return what is left of the time for that
     */
    private Duration drain() {
        var ticker = context.ticker();
        long end = ticker.nanos() + options.drain().toNanos();
        try {
            for (int empty = 0; empty < 2 && ticker.nanos() - end < 0; ticker.sleep(DRAIN_PAUSE)) {
                empty = membership.backlog() == 0 ? empty + 1 : 0;
            }
        } catch (ServiceException away) {
            // No further message comes.
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return Duration.ofNanos(Math.max(0, end - ticker.nanos()));
    }

    private void end(Duration grace) {
        try {
            stop(upkeep);
            membership.readers().forEach(ChannelReader::stop);
            dispatcher.close(grace);
            // The results of running deliveries must reach the server before the readers close.
            stop(delivery);
            dispatcher.awaitIdle();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            dispatcher.close(Duration.ZERO);
            delivery.close();
            membership.close();
            inbox.clear();
            store.clearNeeds();
            atEnd.accept(this);
        }
    }

    private static void stop(Worker worker) throws InterruptedException {
        worker.close();
        var _ = worker.join(STUCK_PAUSE);
    }
}
