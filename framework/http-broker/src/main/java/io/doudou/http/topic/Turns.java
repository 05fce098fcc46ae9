package io.doudou.http.topic;

import io.doudou.broker.SubscriptionOptions;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * Runs the deliveries of one subscription in the order of their arrival, up to its concurrency and
 * one of each key at a time. Each has a thread of its own, because that of its request is
 * interrupted at the request's deadline. Thread-safe.
 */
final class Turns {

    private final String topic;
    private final int runningMax;
    private final int waitingMax;

    // Guarded by this.
    private final Deque<Turn> waiting = new ArrayDeque<>();
    private final Set<String> busyKeys = new HashSet<>();
    private int running;

    private record Turn(Optional<String> key, Runnable work) {}

    Turns(String topic, SubscriptionOptions options) {
        this.topic = topic;
        this.runningMax = options.concurrency();
        this.waitingMax = options.waitingMax();
    }

    /** Adds a delivery; false when too many wait. */
    synchronized boolean offer(Optional<String> key, Runnable work) {
        var turn = new Turn(key, work);
        if (tryStart(turn)) {
            return true;
        }
        return waiting.size() < waitingMax && waiting.add(turn);
    }

    /** The number of deliveries that wait or run. */
    synchronized int size() {
        return waiting.size() + running;
    }

    private boolean tryStart(Turn turn) {
        if (running == runningMax || !turn.key().map(busyKeys::add).orElse(true)) {
            return false;
        }
        running++;
        Thread.ofVirtual().name("doudou-" + topic).start(() -> run(turn));
        return true;
    }

    private void run(Turn turn) {
        try {
            turn.work().run();
        } finally {
            end(turn);
        }
    }

    private synchronized void end(Turn turn) {
        running--;
        turn.key().ifPresent(busyKeys::remove);
        for (var next = waiting.iterator(); running < runningMax && next.hasNext(); ) {
            if (tryStart(next.next())) {
                next.remove();
            }
        }
    }
}
