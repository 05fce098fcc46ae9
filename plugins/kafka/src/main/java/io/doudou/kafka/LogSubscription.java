package io.doudou.kafka;

import io.doudou.broker.DeadLetters;
import io.doudou.broker.Dispatcher;
import io.doudou.broker.Dispatcher.Result;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.SubscriptionStatus;
import io.doudou.fault.Cancelled;
import io.doudou.fault.ServiceException;
import io.doudou.kafka.PartitionBacklog.Item;
import io.doudou.task.Worker;

import org.apache.kafka.common.TopicPartition;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

/**
 * A subscription: one task reads the partitions of a topic into a backlog, and as many as its
 * concurrency deliver from there. Thread-safe.
 */
final class LogSubscription implements Subscription {

    /** How long closing may take after the receiver has been interrupted. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(5);

    /** How long a member that leaves waits for a receiver that it has interrupted. */
    private static final Duration INTERRUPT_TIMEOUT = Duration.ofSeconds(1);

    /** A delivery may begin just after a recall, and is then recalled after this time. */
    private static final Duration RECALL_INTERVAL = Duration.ofMillis(50);

    private final Cluster cluster;
    private final String topic;
    private final SubscriptionOptions options;
    private final Consumer<LogSubscription> ended;
    private final Backlog backlog;
    private final CrashMarks marks;
    private final Position position;
    private final LogReader reader;
    private final DeadLetterTopic store;
    private final Dispatcher dispatcher;
    private final List<Worker> delivering = new ArrayList<>();
    private final AtomicBoolean isClosed = new AtomicBoolean();

    /**
     * Creates a subscription, and fixes where it begins if the servers are up.
     *
     * @param ended is told when it has ended
     * @throws ServiceException when the login is refused or rights or topics are missing
     */
    LogSubscription(
            Cluster cluster,
            String topic,
            Receiver receiver,
            SubscriptionOptions options,
            Consumer<LogSubscription> ended) {
        this.cluster = cluster;
        this.topic = topic;
        this.options = options;
        this.ended = ended;
        this.backlog = new Backlog(options, MessageBudget.ofMemory(), cluster.ticker());
        this.marks = new CrashMarks(backlog, cluster.suspectTurn(), cluster.ticker());
        this.store = new DeadLetterTopic(cluster, topic, options, backlog::record);
        this.position =
                options.queue().isEmpty()
                        ? new OwnPosition(cluster, topic, options, backlog)
                        : new GroupPosition(
                                cluster, topic, options, backlog, marks, this::endDeliveries);
        this.reader = new LogReader(cluster, topic, options, backlog, position, this::end);
        begin();
        var dispatchContext =
                new Dispatcher.Context(store::copy, cluster.ticker(), cluster.random());
        this.dispatcher =
                new Dispatcher(
                        dispatchContext, topic, new RecordReceiver(receiver), options, store);
    }

    private void begin() {
        try {
            cluster.topics().requireUnlessCreated(List.of(topic, store.deadTopic()));
            reader.begin();
        } catch (ServiceException failure) {
            if (Requests.isRefusal(failure) || failure instanceof Cancelled) {
                throw failure;
            }
            reader.warn(failure);
            store.failNextCheck(failure);
        }
    }

    void start() {
        for (int i = 0; i < options.concurrency(); i++) {
            var number = i;
            delivering.add(
                    cluster.workers().create("kafka-delivery-" + topic, () -> deliverNext(number)));
        }
        delivering.forEach(Worker::start);
        reader.worker().start();
        store.start();
    }

    /** One run of a delivering task. */
    private void deliverNext(int task) throws InterruptedException {
        var item = backlog.take();
        if (item == null) {
            delivering.get(task).close();
            return;
        }
        var beginNanos = cluster.ticker().nanos();
        var result = Result.RETURNED;
        try {
            result = deliver(item);
        } finally {
            if (result == Result.RETURNED && isClosed.get()) {
                backlog.stop();
            }
            backlog.done(item, result, beginNanos);
            reader.delivered();
        }
    }

    private Result deliver(Item item) {
        var message = MessageEncoding.read(item.record);
        var crashes = marks.crashes(item);
        if (crashes < CrashMarks.CRASHES_MAX) {
            return dispatcher.deliver(message);
        }
        return dispatcher.bury(
                message, crashes, crashes + " processes crashed while they handled it");
    }

    /** Attempts that are running finish; messages that wait for a retry are handed back. */
    private void endDeliveries(Collection<TopicPartition> partitions) throws InterruptedException {
        if (isClosed.get()) {
            var _ = backlog.awaitIdle(partitions, options.drain().plus(INTERRUPT_TIMEOUT));
            return;
        }
        while (!backlog.awaitIdle(partitions, RECALL_INTERVAL)) {
            dispatcher.recall();
        }
    }

    @Override
    public String topic() {
        return topic;
    }

    @Override
    public boolean hasPosition() {
        return position.isFixed();
    }

    @Override
    public SubscriptionStatus status() {
        var status = dispatcher.status();
        return backlog.oldestHold().map(hold -> held(status, hold)).orElse(status);
    }

    private SubscriptionStatus held(SubscriptionStatus status, Hold hold) {
        var record = hold.item.record;
        var reason =
                "%s is held at partition %s, offset %s, until that record is handled or its dead letter can be stored: %s"
                        .formatted(
                                record.topic(),
                                record.partition(),
                                record.offset(),
                                store.lastRefusal());
        return new SubscriptionStatus(
                status.failedAttempts(),
                status.deadLetters(),
                Optional.of(hold.since),
                Optional.of(reason));
    }

    @Override
    public OptionalLong backlog() {
        return OptionalLong.of(position.lag());
    }

    @Override
    public Optional<DeadLetters> deadLetters() {
        return Optional.of(dispatcher.deadLetters());
    }

    @Override
    public void close() {
        if (!isClosed.compareAndSet(false, true)) {
            return;
        }
        dispatcher.end();
        store.close();
        var isReceiver = dispatcher.isReceiver();
        if (isReceiver || options.queue().isPresent()) {
            backlog.stop();
            reader.finish();
            dispatcher.close();
        } else {
            reader.finish();
        }
        if (!isReceiver) {
            awaitEnd();
        }
    }

    private void awaitEnd() {
        try {
            if (!reader.worker().join(options.drain())) {
                abandon();
                if (!reader.worker().join(CLOSE_TIMEOUT)) {
                    reader.worker().close();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            abandon();
        }
    }

    private void abandon() {
        backlog.stop();
        dispatcher.close(Duration.ZERO);
        reader.finish();
    }

    private void end() {
        backlog.stop();
        backlog.drop(backlog.next().keySet());
        ended.accept(this);
    }
}
