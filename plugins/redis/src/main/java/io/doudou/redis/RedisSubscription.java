package io.doudou.redis;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.Receiver;
import io.doudou.broker.Reception;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.ServiceException;
import io.doudou.redis.stream.Member;
import io.doudou.redis.stream.TopicStream;
import io.doudou.redis.wire.Command;
import io.doudou.redis.wire.Connection;
import io.doudou.redis.wire.Refusal;
import io.doudou.redis.wire.Reply;
import io.doudou.task.Worker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/*
 * A subscription is a background task that reads a batch of messages, delivers them, and
 * acknowledges them together. Messages that were read and not acknowledged are pending in the
 * server. They are read again when the connection breaks, another member takes them over when
 * the process dies, and a subscription that closes hands them over. So no message is lost, but
 * one may be delivered twice.
 */
/** A subscription: one member of a consumer group of a Redis stream. */
final class RedisSubscription implements Subscription {

    private static final Logger LOG = System.getLogger(RedisSubscription.class.getName());

    /** How long the server waits for a message before it sends an empty response. */
    private static final Duration BLOCK_TIMEOUT = Duration.ofSeconds(1);

    /** The pause before a message whose dead letter was refused is delivered again. */
    private static final Duration STUCK_PAUSE = Duration.ofSeconds(1);

    /** Longer than other members take to look for entries that were handed over. */
    private static final Duration HANDOVER_PAUSE = Duration.ofSeconds(3);

    /** How long closing waits after the receiver has been interrupted. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(2);

    /** How often to wake a task that waits for messages, until it has ended. */
    private static final Duration WAKE_INTERVAL = Duration.ofMillis(20);

    private static final long NO_ID = -1;

    private final RedisBroker broker;
    private final TopicStream stream;
    private final String topic;
    private final SubscriptionOptions options;
    private final Member member;
    private final Dispatcher dispatcher;
    private final HeldEntries held = new HeldEntries(MessageBudget.ofMemory());
    private final EntryDelivery delivery;
    private final GroupReader reader;
    private final GroupPosition position;
    private final RedisDeadLetters store;
    private final Worker worker;
    private final Reception reception;
    private final AtomicBoolean hasUnreadable = new AtomicBoolean();
    private final AtomicBoolean closing = new AtomicBoolean();
    private volatile @Nullable Connection open;
    private volatile long connectionId = NO_ID;

    /** Whether it has joined and read nothing yet. Confined to the worker once that has started. */
    private boolean isFresh;

    RedisSubscription(
            RedisBroker broker,
            TopicStream stream,
            String topic,
            Receiver receiver,
            SubscriptionOptions options) {
        this.broker = broker;
        this.stream = stream;
        this.topic = topic;
        this.options = options;
        var ticker = broker.ticker();
        var random = broker.dispatchContext().random();
        var name = new UUID(random.nextLong(), random.nextLong()).toString();
        this.member = TopicStream.member(options, name);
        this.store =
                new RedisDeadLetters(
                        broker.redis(),
                        stream.deadLettersKey(member, options),
                        broker.mayCreate() ? Optional.empty() : Optional.of(broker.reports()));
        this.dispatcher = new Dispatcher(broker.dispatchContext(), topic, receiver, options, store);
        this.delivery = new EntryDelivery(stream, member, options, held, dispatcher, store, ticker);
        this.position = new GroupPosition(broker, stream, topic, member, options);
        this.reader = new GroupReader(stream, member, options, held, delivery, position, ticker);
        this.worker =
                broker.background()
                        .create("redis-subscription-" + topic, this::work)
                        .atEnd(this::end);
        this.reception = new Reception(topic, worker, ticker);
        dispatcher.whenUnreadable(_ -> {
            hasUnreadable.set(true);
            return Dispatcher.Unreadable.RETURN;
        });
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public boolean hasPosition() {
        return position.isStored();
    }

    @Override
    public SubscriptionStatus status() {
        return dispatcher.status();
    }

    @Override
    public OptionalLong backlog() {
        return stream.backlog(member);
    }

    @Override
    public Optional<DeadLetters> deadLetters() {
        return Optional.of(dispatcher.deadLetters());
    }

    /** Joins the group: from now on the server keeps messages for this subscription. */
    void join() {
        position.join();
        isFresh = true;
    }

    void start() {
        worker.start();
    }

    /** Leaves joining to the background, without skipping what is published from this time on. */
    void defer(Instant subscribed, Exception failure) {
        position.beginAt(subscribed);
        reception.failed(failure);
    }

    /**
     * Tells the server that this member is alive and which messages it holds, also as it drains.
     */
    void heartbeat() {
        var unfinished = held.unfinished();
        if (!closing.get()) {
            stream.heartbeat(member, options.waitingMax(), unfinished);
        } else if (!unfinished.isEmpty()) {
            stream.keep(member, unfinished);
        }
        delivery.acknowledge();
    }

    void sweep(Duration absence) {
        stream.sweep(member, absence);
    }

    @Override
    public void close() {
        if (!closing.compareAndSet(false, true)) {
            return;
        }
        broker.reports().clear(member);
        broker.reports().clear(store.key());
        dispatcher.end();
        if (dispatcher.isReceiver()) {
            dispatcher.close();
            return;
        }
        if (options.queue().isPresent()) {
            dispatcher.close();
        }
        try {
            awaitEnd();
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            dispatcher.close(Duration.ZERO);
        }
    }

    /** Without a queue, pending messages are processed first, within the drain time. */
    private void awaitEnd() throws InterruptedException {
        var ticker = broker.ticker();
        long end = ticker.nanos() + options.drain().toNanos();
        for (wake(); !worker.join(WAKE_INTERVAL); wake()) {
            if (ticker.nanos() - end >= 0) {
                dispatcher.close(Duration.ZERO);
                if (!worker.join(CLOSE_TIMEOUT)) {
                    worker.close();
                }
                return;
            }
        }
    }

    /** Where the command CLIENT is blocked, the read ends after {@link #BLOCK_TIMEOUT}. */
    private void wake() {
        var connection = open;
        if (connection == null || connectionId == NO_ID) {
            return;
        }
        try {
            broker.redis()
                    .serverOf(connection)
                    .executeUnchecked(Command.of("CLIENT", "UNBLOCK").add(connectionId));
        } catch (ServiceException | Refusal failure) {
            connection.close();
        }
    }

    /** Receives messages on one connection, until that breaks or the subscription ends. */
    private void work() throws InterruptedException {
        try (var connection = broker.redis().open(stream.stream())) {
            open = connection;
            serve(connection);
        } catch (Refusal | ServiceException | IOException failure) {
            connectionId = NO_ID;
            if (!closing.get()) {
                if (failure instanceof Refusal refusal) {
                    broker.reports().refused(member, stream.stream(), refusal);
                }
                reception.failedAndPause(failure);
            }
        }
        if (closing.get()) {
            dispatcher.awaitIdle();
            worker.close();
        }
    }

    private void serve(Connection connection) throws IOException, InterruptedException {
        var id = connection.execute(List.of(Command.of("CLIENT", "ID"))).getFirst();
        connectionId = id instanceof Reply.IntegerReply ? id.number() : NO_ID;
        if (!isFresh) {
            reader.rejoin();
        }
        isFresh = false;
        while (!closing.get()) {
            reader.step(connection, reception.isAway() ? Duration.ZERO : BLOCK_TIMEOUT);
            reception.recovered();
            broker.reports().clear(member);
            if (held.hasReturned() && !closing.get()) {
                afterReturn();
            }
        }
        var hasMore = options.queue().isEmpty();
        while (hasMore && !held.hasReturned()) {
            hasMore = reader.step(connection, Duration.ZERO);
        }
    }

    /** Later entries go with one that is left to newer members, which keeps their order. */
    private void afterReturn() throws InterruptedException {
        delivery.rewind();
        var isLeft = hasUnreadable.getAndSet(false);
        if (isLeft) {
            held.dropWaiting();
            delivery.acknowledge();
            var _ = stream.pending(member).handOver();
        }
        broker.ticker().sleep(isLeft ? HANDOVER_PAUSE : STUCK_PAUSE);
    }

    private void end() {
        try {
            leave();
        } finally {
            broker.reports().clear(member);
            broker.forget(this);
        }
    }

    private void leave() {
        held.rewind();
        held.dropWaiting();
        try {
            delivery.acknowledge();
            stream.leave(member);
        } catch (ServiceException | Refusal | IllegalStateException failure) {
            LOG.log(
                    Level.INFO,
                    "a subscription of {0} could not leave its group, and is removed later: {1}",
                    topic,
                    failure.getMessage());
        }
    }
}
