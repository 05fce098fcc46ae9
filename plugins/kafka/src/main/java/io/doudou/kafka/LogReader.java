package io.doudou.kafka;

import io.doudou.broker.Reception;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.task.Worker;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.Optional;

/**
 * The reading task of a subscription, which fills its backlog. It polls continuously, also while
 * the backlog is full, or Kafka would reassign its partitions: see "Detecting Consumer Failures" in
 * the manual of {@code KafkaConsumer}. Thread-safe.
 */
final class LogReader {

    /** How often the offsets of processed messages are committed. */
    static final Duration COMMIT_INTERVAL = Duration.ofMillis(100);

    /** How often to check whether an operator has changed the topic. */
    private static final Duration TOPIC_CHECK_INTERVAL = Duration.ofSeconds(1);

    private static final Duration POLL_TIMEOUT = Duration.ofSeconds(1);

    private final Cluster cluster;
    private final String topic;
    private final SubscriptionOptions options;
    private final Instant subscribed;
    private final ReadRights rights;
    private final Backlog backlog;
    private final Position position;
    private final Worker worker;
    private final Reception reception;
    private volatile boolean isBegun;
    private volatile boolean isClosing;
    private volatile boolean isFull;
    private volatile @Nullable Consumer<byte[], byte[]> consumer;

    // Confined to the task.
    private boolean hasPaused;
    private long topicCheckedNanos;
    private long busyNanos;

    /**
     * Creates a task.
     *
     * @param end runs when the task has ended
     */
    LogReader(
            Cluster cluster,
            String topic,
            SubscriptionOptions options,
            Backlog backlog,
            Position position,
            Worker.Task end) {
        this.cluster = cluster;
        this.topic = topic;
        this.options = options;
        this.subscribed = cluster.ticker().now();
        this.rights = new ReadRights(cluster, topic, position.group());
        this.backlog = backlog;
        this.position = position;
        // The library blocks in a selector, where a virtual thread would hold up others.
        this.worker =
                cluster.workers()
                        .create("kafka-subscription-" + topic, this::run)
                        .onPlatformThread()
                        .atEnd(() -> {
                            rights.withdraw();
                            end.run();
                        });
        this.reception = new Reception(topic, worker, cluster.ticker());
    }

    /** Fixes where reading begins, before the start; the task tries again if that fails. */
    void begin() {
        try {
            position.begin(options.start());
        } catch (ServiceException failure) {
            throw rights.named(failure);
        }
        isBegun = true;
        rights.withdraw();
    }

    /** What was published since {@code subscribe} must arrive, though the servers were away. */
    private void beginLate() {
        position.begin(Optional.of(options.start().orElse(subscribed)));
        isBegun = true;
    }

    void warn(ServiceException unreachable) {
        reception.failed(unreachable);
    }

    Worker worker() {
        return worker;
    }

    /** Reads with one consumer until that fails or the subscription ends. */
    private void run() throws InterruptedException {
        try {
            if (!isBegun) {
                beginLate();
            }
            rights.requireTopic();
            try (var opened = position.newConsumer()) {
                consumer = opened;
                try {
                    read(opened);
                } finally {
                    consumer = null;
                    position.leave(opened);
                }
            }
        } catch (InterruptException stopped) {
            throw new InterruptedException("interrupted while reading from Kafka");
        } catch (ServiceException unreachable) {
            failed(unreachable);
        } catch (KafkaException failure) {
            failed(cluster.requests().explained(failure, position.rights()));
        }
        if (isClosing || backlog.isStopped()) {
            worker.close();
        }
    }

    private void failed(ServiceException unreachable) throws InterruptedException {
        if (!isClosing) {
            reception.failedAndPause(rights.named(unreachable));
        }
    }

    private void read(Consumer<byte[], byte[]> client) {
        position.join(client);
        while (!backlog.isStopped() && !(isClosing && position.isFinished(client))) {
            try {
                backlog.takeRewinds().forEach(client::seek);
                pauseOrResume(client);
                var records = client.poll(pollTimeout());
                busyNanos = records.nextOffsets().isEmpty() ? busyNanos : cluster.ticker().nanos();
                backlog.add(records);
            } catch (WakeupException woken) {
                // Woken up to resume reading, to admit a record, or to close.
            } catch (OffsetOutOfRangeException lost) {
                skipLost(client, lost);
            }
            checkTopic(client);
            position.polled(client);
        }
    }

    /** The offsets of a deleted topic say nothing about the new one, which is read as a whole. */
    private void skipLost(Consumer<byte[], byte[]> client, OffsetOutOfRangeException lost) {
        var _ = cluster.topics().findAgain(topic);
        position.checkTopic(client);
        if (position.isRestarting()) {
            lost.partitions().forEach(each -> client.seek(each, 0));
        } else {
            new LostOffsets(cluster, topic, options.queue(), backlog).skip(client, lost);
        }
    }

    /** Short while there may be offsets to commit. */
    private Duration pollTimeout() {
        var now = cluster.ticker().nanos();
        if (!backlog.isEmpty()) {
            busyNanos = now;
        }
        return now - busyNanos < POLL_TIMEOUT.toNanos() ? COMMIT_INTERVAL : POLL_TIMEOUT;
    }

    private void pauseOrResume(Consumer<byte[], byte[]> client) {
        isFull = isFull ? !backlog.isLow() : backlog.isFull();
        var held = backlog.retryHeld();
        // Repeated, because a rebalance may have assigned further partitions.
        var paused = isFull || position.isRestarting() ? client.assignment() : held;
        if (hasPaused || !paused.isEmpty()) {
            var resumed = new HashSet<>(client.paused());
            resumed.removeAll(paused);
            client.resume(resumed);
            client.pause(paused);
        }
        hasPaused = !paused.isEmpty();
    }

    private void checkTopic(Consumer<byte[], byte[]> client) {
        if (cluster.ticker().nanos() - topicCheckedNanos < TOPIC_CHECK_INTERVAL.toNanos()) {
            return;
        }
        try {
            position.checkTopic(client);
            if (rights.areConfirmedBy(client)) {
                reception.recovered();
            }
        } catch (ServiceException unreachable) {
            reception.failed(unreachable);
        }
        topicCheckedNanos = cluster.ticker().nanos();
    }

    /** Tells the task that a delivery has ended, which may leave it something to do. */
    void delivered() {
        if (isClosing || backlog.isGated() || (isFull && backlog.isLow())) {
            wake();
        }
    }

    /** Has the task end when its position is finished, or the backlog is stopped. */
    void finish() {
        isClosing = true;
        wake();
    }

    private void wake() {
        var present = consumer;
        if (present != null) {
            present.wakeup();
        }
    }
}
