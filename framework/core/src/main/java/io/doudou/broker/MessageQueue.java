package io.doudou.broker;

import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * The pending messages of one queue, or of one subscription without a queue, and the members that
 * consume them. One lock guards everything; publishers and members wait on it.
 */
final class MessageQueue {

    /** How often a blocked publisher checks whether other queues have released memory. */
    private static final long POLL_MILLIS = 50;

    /** How many messages a member looks at for one whose key is not busy. */
    private static final int LOOKAHEAD = 1000;

    private final Optional<String> queue;
    private final int waitingMax;
    private final MessageBudget budget;
    private final Ticker ticker;

    private final DeadLetterStore deadLetters = DeadLetterStore.inMemory();

    private final Deque<Message> waiting = new ArrayDeque<>();
    private final Set<Object> members = new HashSet<>();
    private int reserved;

    /** Messages that members have taken and may still give back. */
    private int taken;

    /** The keys of the taken messages: no other member gets a later message of the same key. */
    private final Set<String> busyKeys = new HashSet<>();

    /** Removed from the topic: its last member processes the remaining messages. */
    private boolean ending;

    /**
     * @param budget for the messages of all queues
     */
    MessageQueue(SubscriptionOptions options, MessageBudget budget, Ticker ticker) {
        this.queue = options.queue();
        this.waitingMax = options.waitingMax();
        this.budget = budget;
        this.ticker = ticker;
    }

    /** Whether a subscription with these options is a member of the same queue. */
    boolean matches(SubscriptionOptions options) {
        return queue.isPresent() && queue.equals(options.queue());
    }

    DeadLetterStore deadLetters() {
        return deadLetters;
    }

    synchronized int backlog() {
        return waiting.size() + taken;
    }

    synchronized void join(Object member) {
        members.add(member);
    }

    /** Removes a member and returns false; keeps the last member and returns true. */
    synchronized boolean leave(Object member) {
        ending = members.size() == 1 && members.contains(member);
        if (!ending) {
            members.remove(member);
        }
        notifyAll();
        return ending;
    }

    /** Reserves space for a message; returns false when there was none until {@code endNanos}. */
    synchronized boolean reserve(Message message, long endNanos) throws InterruptedException {
        if (tryReserve(message)) {
            return true;
        }
        var left = Duration.ofNanos(endNanos - ticker.nanos());
        try (var _ = Alarm.after(left, ticker, this::wake)) {
            while (endNanos - ticker.nanos() > 0) {
                wait(POLL_MILLIS);
                if (tryReserve(message)) {
                    return true;
                }
            }
        }
        return false;
    }

    private boolean tryReserve(Message message) {
        var before = waiting.size() + reserved;
        if (ending) {
            budget.count(message);
        } else if (before >= waitingMax || !budget.tryTake(message, before == 0)) {
            return false;
        }
        reserved++;
        return true;
    }

    /** Releases the reserved space. */
    synchronized void release(Message message) {
        reserved--;
        budget.giveBack(message);
        notifyAll();
    }

    /** Adds a message with reserved space. */
    synchronized void put(Message message) {
        reserved--;
        waiting.addLast(message);
        notifyAll();
    }

    /** Returns a taken message to the front of the queue, for the next member. */
    synchronized void giveBack(Message message) {
        finish(message);
        budget.count(message);
        waiting.addFirst(message);
        notifyAll();
    }

    /** Ends the delivery of a taken message. */
    synchronized void finish(Message message) {
        taken--;
        message.key().ifPresent(busyKeys::remove);
        notifyAll();
    }

    /**
     * Waits for the next message; empty when this member gets no more. The last member also waits
     * for messages that leaving members may still give back.
     */
    synchronized Optional<Message> take(Object member) throws InterruptedException {
        while (members.contains(member)) {
            var next = removeNext();
            if (next.isPresent() || (ending && taken == 0)) {
                return next;
            }
            wait();
        }
        return Optional.empty();
    }

    private Optional<Message> removeNext() {
        var candidates = waiting.iterator();
        for (int i = 0; i < LOOKAHEAD && candidates.hasNext(); i++) {
            var next = candidates.next();
            if (next.key().map(busyKeys::add).orElse(true)) {
                candidates.remove();
                budget.giveBack(next);
                taken++;
                notifyAll();
                return Optional.of(next);
            }
        }
        return Optional.empty();
    }

    /**
     * Removes a member. If it was the last, drops the pending messages and returns their number;
     * empty if none were dropped.
     */
    synchronized Optional<Integer> dropLeftovers(Object member) {
        if (ending) {
            members.remove(member);
            notifyAll();
        }
        if (!ending || !members.isEmpty() || waiting.isEmpty()) {
            return Optional.empty();
        }
        var count = waiting.size();
        waiting.forEach(budget::giveBack);
        waiting.clear();
        return Optional.of(count);
    }

    private synchronized void wake() {
        notifyAll();
    }
}
