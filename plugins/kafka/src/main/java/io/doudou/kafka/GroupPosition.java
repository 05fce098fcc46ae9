package io.doudou.kafka;

import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/*
 * Offsets are committed after their messages have been processed, never before. A partition moves
 * to another member only when its running deliveries have ended, which keeps the order of a key.
 *
 * An operator may delete a topic, which is then created again. Kafka deletes the offsets with it,
 * but a member may commit one more before it notices, and that would hide the first messages of the
 * new topic. So each offset records the topic's id, and a member that sees the id change commits 0.
 * An id that it has never seen is that of another cluster, whose offsets were mirrored: they count.
 */
/** The position of a queue: the partitions and committed offsets of a consumer group's member. */
final class GroupPosition implements Position {

    private static final Logger LOG = System.getLogger(LogSubscription.class.getName());

    /** The least time that a group waits for a member in a rebalance: the library's default. */
    private static final Duration HAND_OVER_MIN = Duration.ofMinutes(5);

    /** Each wake-up has an event as its cause, so few follow each other. */
    private static final int WAKEUPS_MAX = 1000;

    private static final Pattern TOPIC_ID = Pattern.compile("[\\w-]{22}");

    private final Cluster cluster;
    private final String topic;
    private final SubscriptionOptions options;
    private final String group;
    private final Backlog backlog;
    private final CrashMarks marks;
    private final HandOver handOver;

    /** The offsets that the servers have confirmed, and those that were last sent to them. */
    private final Map<TopicPartition, OffsetAndMetadata> confirmed = new HashMap<>();

    private final Map<TopicPartition, OffsetAndMetadata> sent = new HashMap<>();
    private final Set<String> deletedIds = new HashSet<>();
    private Map<TopicPartition, Long> starts = Map.of();
    private Uuid topicId = Uuid.ZERO_UUID;
    private boolean isRestarting;
    private volatile boolean isFixed;
    private long committedNanos;

    /** Ends the deliveries of partitions. */
    interface HandOver {

        /** Returns when none of their records is being delivered, and none will be. */
        void endDeliveries(Collection<TopicPartition> partitions) throws InterruptedException;
    }

    GroupPosition(
            Cluster cluster,
            String topic,
            SubscriptionOptions options,
            Backlog backlog,
            CrashMarks marks,
            HandOver handOver) {
        var queue = options.queue().orElseThrow();
        this.cluster = cluster;
        this.topic = topic;
        this.options = options;
        this.group = options.isExactName() ? queue : cluster.topics().group(topic, queue);
        this.backlog = backlog;
        this.marks = marks;
        this.handOver = handOver;
    }

    @Override
    public String rights() {
        return cluster.offsets().rights(topic, group);
    }

    @Override
    public void begin(Optional<Instant> time) {
        var start = new GroupStart(cluster, topic, options, group).fix(time);
        starts = start.pending();
        topicId = cluster.topics().find(topic).id();
        isFixed = start.isStored();
    }

    @Override
    public boolean isFixed() {
        return isFixed;
    }

    @Override
    public Optional<String> group() {
        return Optional.of(group);
    }

    /** A group with an exact name has a member for each of its topics in this process. */
    @Override
    public Consumer<byte[], byte[]> newConsumer() {
        var twice = options.timeLimit().multipliedBy(2);
        var suffix = options.isExactName() ? "-" + cluster.topics().name(topic) : "";
        return cluster.clients()
                .member(group, suffix, twice.compareTo(HAND_OVER_MIN) > 0 ? twice : HAND_OVER_MIN);
    }

    @Override
    public void join(Consumer<byte[], byte[]> client) {
        client.subscribe(List.of(cluster.topics().name(topic)), new Rebalances(client));
    }

    @Override
    public void polled(Consumer<byte[], byte[]> client) {
        if (isRestarting && backlog.isEmpty()) {
            var partitions = backlog.next().keySet();
            drop(partitions);
            isRestarting = false;
            partitions.forEach(each -> assign(client, each, null));
        }
        marks.admitNext(() -> tryCommit(client, Set.of()));
        var now = cluster.ticker().nanos();
        if (now - committedNanos >= LogReader.COMMIT_INTERVAL.toNanos()) {
            committedNanos = now;
            commitLater(client);
        }
    }

    private void commitLater(Consumer<byte[], byte[]> client) {
        var offsets = offsets(Set.of());
        offsets.entrySet().removeAll(sent.entrySet());
        if (!offsets.isEmpty()) {
            sent.putAll(offsets);
            client.commitAsync(offsets, (_, failure) -> committed(offsets, failure));
        }
    }

    /** Commits and waits; false when that has failed, so that messages may be delivered again. */
    private boolean tryCommit(Consumer<byte[], byte[]> client, Collection<TopicPartition> leaving) {
        var offsets = offsets(leaving);
        offsets.entrySet()
                .removeIf(each ->
                        confirmed.entrySet().contains(each) && sent.entrySet().contains(each));
        try {
            sent.putAll(offsets);
            despiteWakeups(() -> {
                client.commitSync(offsets, Clients.TIMEOUT);
                return offsets;
            });
            committed(offsets, null);
            return true;
        } catch (KafkaException failure) {
            committed(offsets, failure);
            return false;
        }
    }

    private Map<TopicPartition, OffsetAndMetadata> offsets(Collection<TopicPartition> leaving) {
        var offsets = new HashMap<TopicPartition, OffsetAndMetadata>();
        backlog.processed()
                .forEach((partition, processed) ->
                        offsets.put(
                                partition,
                                isRestarting
                                        ? new OffsetAndMetadata(0, topicId.toString())
                                        : marks.offset(
                                                partition,
                                                processed,
                                                topicId,
                                                leaving.contains(partition))));
        return offsets;
    }

    private void committed(
            Map<TopicPartition, OffsetAndMetadata> offsets, @Nullable Exception failure) {
        if (failure == null) {
            confirmed.putAll(offsets);
            isFixed = true;
        } else {
            sent.keySet().removeAll(offsets.keySet());
            LOG.log(Level.DEBUG, "offsets of {0} were not stored, retrying: {1}", topic, failure);
        }
    }

    private static <T> T despiteWakeups(Supplier<T> request) {
        for (int i = 1; i < WAKEUPS_MAX; i++) {
            try {
                return request.get();
            } catch (WakeupException meantForPoll) {
                // The reading task looks for its cause before it polls again.
            }
        }
        return request.get();
    }

    @Override
    public void checkTopic(Consumer<byte[], byte[]> client) {
        follow(cluster.topics().current(topic).id());
    }

    private void follow(Uuid presentId) {
        if (!presentId.equals(topicId)) {
            deletedIds.add(topicId.toString());
            topicId = presentId;
            starts = Map.of();
            isRestarting = true;
            cluster.incidents().gap(topic, options.queue(), OptionalLong.empty(), RECREATED);
        }
    }

    @Override
    public boolean isRestarting() {
        return isRestarting;
    }

    @Override
    public boolean isFinished(Consumer<byte[], byte[]> client) {
        return true;
    }

    @Override
    public void leave(Consumer<byte[], byte[]> client) {
        giveUp(client, backlog.next().keySet(), true);
    }

    /**
     * Gives up partitions when their deliveries have ended.
     *
     * @param isOwner false when another member has them already
     */
    private void giveUp(
            Consumer<byte[], byte[]> client,
            Collection<TopicPartition> partitions,
            boolean isOwner) {
        if (partitions.stream().noneMatch(backlog.next()::containsKey)) {
            return;
        }
        backlog.setFrozen(true);
        try {
            handOver.endDeliveries(partitions);
            marks.unmarkIfEnded();
            if (isOwner && tryCheckTopic()) {
                var _ = tryCommit(client, partitions);
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } finally {
            drop(partitions);
            backlog.setFrozen(false);
        }
    }

    /** The next owner may never have seen the id of a topic that was just deleted. */
    private boolean tryCheckTopic() {
        try {
            follow(cluster.topics().findAgain(topic).id());
            return true;
        } catch (ServiceException unreachable) {
            LOG.log(
                    Level.DEBUG,
                    "the last offsets of {0} were not stored: {1}",
                    topic,
                    unreachable);
            return false;
        }
    }

    private void drop(Collection<TopicPartition> partitions) {
        backlog.drop(partitions);
        marks.dropped(partitions);
        confirmed.keySet().removeAll(partitions);
        sent.keySet().removeAll(partitions);
    }

    /** Begins to read a partition at its committed offset, if it has one that counts. */
    private void assign(
            Consumer<byte[], byte[]> client,
            TopicPartition partition,
            @Nullable OffsetAndMetadata stored) {
        var origin =
                stored == null || deletedIds.contains(idIn(stored))
                        ? new OffsetAndMetadata(
                                starts.getOrDefault(partition, 0L), topicId.toString())
                        : stored;
        if (TOPIC_ID.matcher(idIn(origin)).matches() && !idIn(origin).equals(topicId.toString())) {
            LOG.log(
                    Level.WARNING,
                    "the group %s continues %s at offset %s, which was committed for another topic of that name, as after a move from another cluster"
                            .formatted(group, partition, origin.offset()));
        }
        client.seek(partition, origin.offset());
        backlog.assign(partition, origin.offset());
        marks.assigned(partition, origin);
    }

    private static String idIn(OffsetAndMetadata stored) {
        return stored.metadata().split(" ", 2)[0];
    }

    @Override
    public long lag() {
        var next = new HashMap<TopicPartition, Long>();
        cluster.offsets()
                .committed(topic, group)
                .forEach((each, stored) -> next.put(each, stored.offset()));
        return cluster.offsets().lag(topic, next);
    }

    /** The library calls it on the reading task, within a poll. */
    private final class Rebalances implements ConsumerRebalanceListener {

        private final Consumer<byte[], byte[]> client;

        Rebalances(Consumer<byte[], byte[]> client) {
            this.client = client;
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> assigned) {
            if (assigned.isEmpty()) {
                // Other members have the partitions, and commit their start.
                isFixed = true;
            } else {
                var stored = despiteWakeups(() -> client.committed(Set.copyOf(assigned)));
                assigned.forEach(each -> assign(client, each, stored.get(each)));
                var _ = tryCommit(client, Set.of());
            }
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> revoked) {
            giveUp(client, revoked, true);
        }

        @Override
        public void onPartitionsLost(Collection<TopicPartition> lost) {
            giveUp(client, lost, false);
        }
    }
}
