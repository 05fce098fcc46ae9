package io.doudou.http.topic;

import io.doudou.broker.DeadLetter;
import io.doudou.broker.Delivery;
import io.doudou.broker.Message;
import io.doudou.broker.MessageBudget;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.option.Durations;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Buffers messages for queues that have lost their last member, as when the only node of a service
 * restarts. The registry no longer lists such a queue, so its messages would be lost. They wait in
 * order in the publisher's memory, and become dead letters if no member appears in time.
 * Thread-safe.
 */
public final class Backlogs implements AutoCloseable {

    /** How long a backlog waits for a member to take its next message. */
    static final Duration GRACE_PERIOD = Duration.ofMinutes(1);

    private static final Duration PAUSE = Duration.ofMillis(100);

    /** The most topics whose queues are remembered; the least recently used are evicted. */
    private static final int TOPICS_MAX = 1000;

    private static final Logger LOG = System.getLogger(Backlogs.class.getName());

    /** Sends the messages. */
    public interface Sender {

        /**
         * Sends a message to one member of a queue.
         *
         * @return false when there is no member
         * @throws ServiceException when there are members, and none takes it
         */
        boolean send(Queue queue, Message message);

        /**
         * Publishes a message.
         *
         * @return false when there are no subscribers
         * @throws ServiceException when a subscriber did not take it
         */
        boolean publish(String topic, Message message);
    }

    public record Queue(String topic, String name) {
        @Override
        public String toString() {
            return "the queue " + name + " of " + topic;
        }
    }

    private final Sender sender;
    private final Ticker ticker;
    private final Workers workers;
    private final MessageBudget budget = MessageBudget.ofMemory();

    // Guarded by this.
    private final LinkedHashMap<String, Set<String>> known = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Queue, Backlog> backlogs = new HashMap<>();
    private final MissedMessages missed;

    public Backlogs(Sender sender, Ticker ticker) {
        this.sender = sender;
        this.ticker = ticker;
        this.workers = new Workers(ticker);
        this.missed = new MissedMessages(ticker);
    }

    /**
     * The status of the threads that send the waiting messages, and of the queues that miss them.
     */
    public List<WorkerStatus> workers() {
        var all = new ArrayList<>(workers.statuses());
        synchronized (this) {
            all.addAll(missed.statuses());
        }
        return all;
    }

    /**
     * Keeps a message for each queue that had members when something was last published to the
     * topic and has none now, and for each for which earlier messages wait.
     *
     * @param present the queues of the topic that have members
     * @return the queues that get the message from here
     */
    public synchronized Set<String> keep(String topic, Set<String> present, Message message) {
        missed.published(topic, present);
        var before = known.getOrDefault(topic, Set.of());
        if (backlogs.isEmpty() && before.equals(present)) {
            return Set.of();
        }
        var all = new HashSet<>(before);
        all.addAll(present);
        remember(topic, all);
        var kept = new HashSet<String>();
        for (var name : all) {
            var queue = new Queue(topic, name);
            if (!present.contains(name) || backlogs.containsKey(queue)) {
                keep(queue, message);
                kept.add(name);
            }
        }
        return Collections.unmodifiableSet(kept);
    }

    private void remember(String topic, Set<String> queues) {
        known.put(topic, queues);
        if (known.size() > TOPICS_MAX) {
            known.pollFirstEntry();
        }
    }

    /**
     * Keeps a message for a queue that has just lost its last member.
     *
     * @throws Unreachable when too many wait already
     */
    public synchronized void keep(Queue queue, Message message) {
        var backlog = backlogs.get(queue);
        if (!budget.tryTake(message, backlog == null)) {
            throw new Unreachable(
                    queue + " has no members, and too many messages wait for one already");
        }
        if (backlog == null) {
            backlog = new Backlog(queue);
            backlog.worker.start();
            backlogs.put(queue, backlog);
        }
        backlog.waiting.addLast(message);
    }

    /** The waiting messages of one queue, and the worker that sends them. */
    private final class Backlog {
        private final Queue queue;
        private final Worker worker;

        /** Never empty while the backlog is listed; guarded by the backlogs. */
        private final Deque<Message> waiting = new ArrayDeque<>();

        private long endNanos = ticker.nanos() + GRACE_PERIOD.toNanos();

        Backlog(Queue queue) {
            this.queue = queue;
            this.worker = workers.create("http-backlog", this::sendFirst).atEnd(this::giveUp);
        }

        private void sendFirst() throws InterruptedException {
            if (isLate()) {
                worker.close();
            } else if (!isSent(first())) {
                ticker.sleep(PAUSE);
            } else if (isLastRemoved()) {
                worker.close();
            }
        }

        private boolean isLate() {
            return ticker.nanos() - endNanos >= 0;
        }

        private Message first() {
            synchronized (Backlogs.this) {
                return waiting.getFirst();
            }
        }

        private boolean isSent(Message message) {
            try {
                return sender.send(queue, message);
            } catch (ServiceException notTaken) {
                return false;
            }
        }

        /** Removes the message that was sent; true when it was the last one. */
        private boolean isLastRemoved() {
            endNanos = ticker.nanos() + GRACE_PERIOD.toNanos();
            synchronized (Backlogs.this) {
                budget.giveBack(waiting.removeFirst());
                return waiting.isEmpty() && backlogs.remove(queue, this);
            }
        }

        private void giveUp() {
            var lost = ended();
            if (lost.isEmpty()) {
                return;
            }
            var reason =
                    isLate()
                            ? queue + " has taken no message for " + Durations.format(GRACE_PERIOD)
                            : queue + " has no member, and its publisher stops";
            var published = publishAsDead(lost, reason);
            LOG.log(
                    Level.WARNING,
                    reason
                            + ": of the messages that waited, "
                            + published
                            + " are dead letters and "
                            + (lost.size() - published)
                            + " are lost");
        }

        /** The messages that are still unsent. */
        private List<Message> ended() {
            synchronized (Backlogs.this) {
                if (!backlogs.remove(queue, this)) {
                    return List.of();
                }
                known.getOrDefault(queue.topic(), new HashSet<>()).remove(queue.name());
                waiting.forEach(budget::giveBack);
                missed.givenUp(queue, waiting.size());
                return List.copyOf(waiting);
            }
        }

        /** Publishes the messages as dead letters; returns how many reached a subscriber. */
        private int publishAsDead(List<Message> messages, String reason) {
            if (DeadLetter.isTopic(queue.topic())) {
                return 0;
            }
            int count = 0;
            try {
                for (var message : messages) {
                    var last = new Delivery(queue.topic(), message, 0);
                    var deadLetter = DeadLetter.of(last, Optional.of(queue.name()), reason);
                    if (!sender.publish(DeadLetter.topic(queue.topic()), deadLetter)) {
                        return count;
                    }
                    count++;
                }
            } catch (ServiceException notTaken) {
                LOG.log(Level.WARNING, "dead letters of " + queue + " are lost", notTaken);
            }
            return count;
        }
    }

    /**
     * Publishes all waiting messages as dead letters. A dead letter without subscribers is lost,
     * which is logged.
     */
    @Override
    public void close() {
        try {
            for (var open = open(); !open.isEmpty(); open = open()) {
                open.forEach(Worker::close);
                for (var worker : open) {
                    worker.join();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized List<Worker> open() {
        return backlogs.values().stream().map(backlog -> backlog.worker).toList();
    }
}
