package io.doudou.kafka;

import io.doudou.broker.Dispatcher.Result;
import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.kafka.PartitionBacklog.Item;
import io.doudou.time.Ticker;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.ToLongFunction;

/**
 * The buffer between the reading task of a subscription and its delivering tasks: decides which
 * record is delivered next, and tracks the processed offsets. A record leaves it only when it is
 * processed or its partition is given up, so one that is handed back keeps its place. Thread-safe.
 */
final class Backlog {

    /** Reading pauses at this many messages, unless the concurrency needs more. */
    private static final int MESSAGES_MAX = 1000;

    /** Reading pauses at this many bytes; one more batch may still arrive. */
    private static final long BYTES_MAX = 4 << 20;

    private final int messagesMax;
    private final int concurrency;
    private final MessageBudget budget;
    private final Ticker ticker;

    /** Wakes as many delivering tasks as there is work for; a monitor would wake all. */
    private final Semaphore work = new Semaphore(0);

    // Guarded by this.
    private final Map<TopicPartition, PartitionBacklog> partitions = new HashMap<>();
    private final Map<TopicPartition, Hold> holds = new HashMap<>();
    private final Set<TopicPartition> toRewind = new HashSet<>();
    private final Deque<Item> ready = new ArrayDeque<>();
    private int messages;
    private long bytes;
    private int running;
    private int sleeping;
    private boolean isFrozen;
    private boolean isGated;
    private @Nullable Item admitted;
    private boolean isStopped;

    /**
     * Creates an empty backlog.
     *
     * @param budget the memory limit that all subscriptions share
     */
    Backlog(SubscriptionOptions options, MessageBudget budget, Ticker ticker) {
        this.concurrency = options.concurrency();
        this.messagesMax = Math.max(Math.min(options.waitingMax(), MESSAGES_MAX), 2 * concurrency);
        this.budget = budget;
        this.ticker = ticker;
    }

    /** Accepts the records of a partition from now on, unless it does already. */
    synchronized void assign(TopicPartition name, long next) {
        partitions.putIfAbsent(name, new PartitionBacklog(name, next, concurrency > 1));
    }

    /** Notes that reading has moved, because the records at its offset are gone. */
    synchronized void continueAt(TopicPartition name, long next) {
        var partition = partitions.get(name);
        if (partition != null) {
            partition.readUpTo(next);
        }
    }

    /** Forgets partitions, and their records. */
    synchronized void drop(Collection<TopicPartition> names) {
        for (var name : names) {
            var partition = partitions.remove(name);
            if (partition != null) {
                count(-partition.size(), -partition.bytes());
                ready.removeIf(item -> item.partition.equals(partition));
                admitted =
                        admitted != null && admitted.partition.equals(partition) ? null : admitted;
            }
            holds.remove(name);
            toRewind.remove(name);
        }
    }

    /** Adds a whole batch at once, to avoid lock contention for each message. */
    synchronized void add(ConsumerRecords<byte[], byte[]> records) {
        records.nextOffsets()
                .forEach((name, next) -> {
                    var partition = partitions.get(name);
                    if (partition != null && !toRewind.contains(name)) {
                        add(partition, records.records(name));
                        partition.readUpTo(next.offset());
                    }
                });
        wakeTasks();
    }

    private void add(PartitionBacklog partition, List<ConsumerRecord<byte[], byte[]>> records) {
        var before = partition.bytes();
        for (var record : records) {
            offer(partition.add(record));
        }
        count(records.size(), partition.bytes() - before);
    }

    private void count(int moreMessages, long moreBytes) {
        messages += moreMessages;
        bytes += moreBytes;
        budget.count(moreBytes);
    }

    /** Queues the first record of a lane, if there is one. */
    private void offer(@Nullable Item item) {
        if (item != null) {
            var hold = holds.isEmpty() ? null : holds.get(item.partition.name());
            (hold == null || hold.item.equals(item) ? ready : hold.parked).add(item);
        }
    }

    private void wakeTasks() {
        wake(isStopped ? sleeping : Math.min(sleeping, ready.size()));
    }

    private void wake(int tasks) {
        sleeping -= tasks;
        work.release(tasks);
    }

    /** Waits for the next record; null when none follows. Call {@link #done} for it. */
    @Nullable Item take() throws InterruptedException {
        while (true) {
            synchronized (this) {
                var item = isStopped ? null : poll();
                if (item != null || isStopped) {
                    return item;
                }
                sleeping++;
            }
            work.acquire();
        }
    }

    private @Nullable Item poll() {
        if (isFrozen || (isGated && (admitted == null || !ready.contains(admitted)))) {
            return null;
        }
        var item = isGated ? admitted : ready.peek();
        if (item != null) {
            ready.remove(item);
            item.partition.begin(item);
            running++;
        }
        return item;
    }

    /** Records the result of a delivery, which began at this time. */
    synchronized void done(Item item, Result result, long beginNanos) {
        var partition = item.partition;
        partition.end();
        running--;
        admitted = item.equals(admitted) ? null : admitted;
        if (partition.equals(partitions.get(partition.name()))) {
            var size = partition.size();
            var before = partition.bytes();
            switch (result) {
                case DONE -> remove(item);
                case RETURNED -> offer(item);
                case STUCK -> hold(item, beginNanos);
            }
            count(partition.size() - size, partition.bytes() - before);
        }
        notifyAll();
    }

    private void remove(Item item) {
        offer(item.partition.remove(item));
        var hold = holds.isEmpty() ? null : holds.get(item.partition.name());
        if (hold != null && hold.item.equals(item)) {
            holds.remove(item.partition.name());
            ready.addAll(hold.parked);
            wakeTasks();
        }
    }

    private void hold(Item item, long beginNanos) {
        var partition = item.partition;
        var hold = holds.computeIfAbsent(partition.name(), _ -> new Hold(item, ticker.now()));
        if (hold.item.equals(item)) {
            hold.pause(ticker.nanos(), ticker.nanos() - beginNanos);
        } else {
            hold.parked.add(item);
        }
        partition.dropTail();
        toRewind.add(partition.name());
        ready.removeIf(each ->
                each.partition.equals(partition)
                        && !each.equals(hold.item)
                        && hold.parked.add(each));
        hold.parked.removeIf(each -> !partition.contains(each));
    }

    /** Returns the partitions that are held, and queues their records whose pause is over. */
    synchronized Set<TopicPartition> retryHeld() {
        if (holds.isEmpty()) {
            return Set.of();
        }
        for (var hold : holds.values()) {
            if (hold.tryEndPause(ticker.nanos())) {
                ready.add(hold.item);
                wakeTasks();
            }
        }
        return Set.copyOf(holds.keySet());
    }

    synchronized Optional<Hold> oldestHold() {
        return holds.values().stream().min(Comparator.comparing(hold -> hold.since));
    }

    /** The offsets at which partitions must be read again; their batches were ignored so far. */
    synchronized Map<TopicPartition, Long> takeRewinds() {
        if (toRewind.isEmpty()) {
            return Map.of();
        }
        var offsets = next();
        offsets.keySet().retainAll(toRewind);
        toRewind.clear();
        return offsets;
    }

    /**
     * While gated, records are delivered one at a time, when they are {@linkplain #admit admitted}.
     */
    synchronized void setGated(boolean gated) {
        isGated = gated;
        wakeTasks();
    }

    synchronized boolean isGated() {
        return isGated;
    }

    /** A record to admit, the oldest of its partition; empty while another one is delivered. */
    synchronized Optional<Item> candidate() {
        return running > 0 || admitted != null
                ? Optional.empty()
                : ready.stream().filter(item -> item.partition.isOldest(item)).findFirst();
    }

    synchronized void admit(Item item) {
        admitted = item;
        wake(Math.min(sleeping, 1));
    }

    /** Whether this record is admitted and its delivery has not ended. */
    synchronized boolean isAdmitted(Item item) {
        return item.equals(admitted) && (!isStopped || item.partition.isRunning());
    }

    /** While frozen, no delivery begins. */
    synchronized void setFrozen(boolean frozen) {
        isFrozen = frozen;
        wakeTasks();
    }

    /** Waits until no record of these partitions is being delivered; false after the limit. */
    synchronized boolean awaitIdle(Collection<TopicPartition> names, Duration limit)
            throws InterruptedException {
        var end = ticker.nanos() + limit.toNanos();
        while (names.stream().anyMatch(this::isRunning)) {
            var left = (end - ticker.nanos()) / 1_000_000;
            if (left <= 0) {
                return false;
            }
            wait(left);
        }
        return true;
    }

    synchronized boolean isRunning(TopicPartition name) {
        var partition = partitions.get(name);
        return partition != null && partition.isRunning();
    }

    /** The record of a message that is being delivered. */
    synchronized Optional<ConsumerRecord<byte[], byte[]>> record(Message message) {
        return partitions.values().stream()
                .filter(each -> each.name().partition() == message.partition())
                .findAny()
                .flatMap(each -> message.offset().map(Long::parseLong).flatMap(each::find));
    }

    /** The offsets before which all records are processed. */
    synchronized Map<TopicPartition, Long> processed() {
        return offsets(PartitionBacklog::processed);
    }

    /** The offsets at which reading continues. */
    synchronized Map<TopicPartition, Long> next() {
        return offsets(PartitionBacklog::next);
    }

    private Map<TopicPartition, Long> offsets(ToLongFunction<PartitionBacklog> offset) {
        var offsets = new HashMap<TopicPartition, Long>();
        partitions.forEach((name, partition) -> offsets.put(name, offset.applyAsLong(partition)));
        return offsets;
    }

    synchronized boolean isFull() {
        return !isBelow(messagesMax - 1, BYTES_MAX - 1);
    }

    /** Whether reading may go on after a pause. */
    synchronized boolean isLow() {
        return isBelow(messagesMax / 2, BYTES_MAX / 2);
    }

    /** Whether nothing is left to deliver, except in partitions that are held. */
    synchronized boolean isEmpty() {
        return running == 0 && isBelow(0, 0);
    }

    /** Held partitions do not count, or they would keep the others from being read. */
    private boolean isBelow(int messagesLimit, long bytesLimit) {
        var moving = messages;
        var movingBytes = bytes;
        for (var hold : holds.values()) {
            moving -= hold.item.partition.size();
            movingBytes -= hold.item.partition.bytes();
        }
        return moving <= messagesLimit && movingBytes <= bytesLimit && budget.hasRoom(moving == 0);
    }

    synchronized boolean isStopped() {
        return isStopped;
    }

    /** Lets no further delivery begin; running ones still count when they end. */
    synchronized void stop() {
        isStopped = true;
        wakeTasks();
    }
}
