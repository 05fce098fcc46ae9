package io.doudou.data.outbox;

import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/*
 * With quick receivers, a step for each ended attempt would cost more than the attempts. So the
 * worker claims some events ahead, which begin here as places become free, and ends are recorded
 * together. Only an end for which something may wait asks for a step at once.
 */
/**
 * Runs the attempts that a {@link QueueWorker} has claimed, and keeps their ends until it has
 * recorded them. Thread-safe.
 */
final class ClaimedDeliveries {

    /** An event that has not begun within this time goes back, so that others may take it. */
    static final Duration WAIT_MAX = Duration.ofMillis(500);

    /** How long the end of an attempt may wait for others. */
    private static final Duration GATHERING = Duration.ofMillis(50);

    /** Nothing is claimed ahead for attempts that take longer. */
    private static final Duration QUICK = Duration.ofMillis(100);

    private static final int AHEAD_MAX = 100;

    /** The clock of a test may stand still. */
    private static final Ticker CLOCK = Ticker.system();

    private final BiFunction<PendingDelivery, AtomicReference<String>, Ending> attempt;
    private final Loop loop;

    // Guarded by this.
    private final Map<PendingDelivery, Claimed> all = new HashMap<>();
    private final Queue<Claimed> waiting = new ArrayDeque<>();
    private int places;
    private int running;
    private boolean mayGather;

    /**
     * @param attempt gets the id of the member that may still run it, and sets that of its own
     */
    ClaimedDeliveries(
            BiFunction<PendingDelivery, AtomicReference<String>, Ending> attempt, Loop loop) {
        this.attempt = attempt;
        this.loop = loop;
    }

    /**
     * What a step works on.
     *
     * @param others those that wait or run
     * @param ahead how many events to claim beyond those that can begin
     */
    record Snapshot(Map<PendingDelivery, Ending> over, List<PendingDelivery> others, int ahead) {}

    synchronized Snapshot snapshot() {
        if (isStale()) {
            giveBack();
        }
        var over = new HashMap<PendingDelivery, Ending>();
        int quick = 0;
        for (var each : all.values()) {
            if (each.ending != null) {
                over.put(each.delivery, each.ending);
                quick += each.wasQuick ? 1 : 0;
            }
        }
        var others = all.keySet().stream().filter(it -> !over.containsKey(it)).toList();
        return new Snapshot(over, others, Math.min(2 * quick, AHEAD_MAX));
    }

    /**
     * Takes the result of a step.
     *
     * @param capacity how many attempts may run at a time
     * @param isDrained whether the queue has no further event that is due
     */
    synchronized void update(
            Collection<PendingDelivery> recorded,
            List<PendingDelivery> claimed,
            int capacity,
            boolean isDrained) {
        recorded.forEach(all::remove);
        var freedKeys = recorded.stream().map(PendingDelivery::key).collect(Collectors.toSet());
        for (var delivery : claimed) {
            var added =
                    new Claimed(
                            delivery,
                            !delivery.key().isEmpty() && freedKeys.contains(delivery.key()));
            all.put(delivery, added);
            waiting.add(added);
        }
        places = capacity;
        mayGather = isDrained && recorded.size() + claimed.size() > 2;
        // The step has passed over events that went back while it ran, and those come first.
        if (capacity == 0 || all.values().stream().anyMatch(Claimed::wasGivenBack)) {
            giveBack();
        }
        beginWaiting();
        if (!mayGather && waiting.isEmpty() && all.size() > running) {
            loop.wake();
        }
    }

    synchronized boolean isEmpty() {
        return all.isEmpty();
    }

    synchronized boolean hasWaiting() {
        return !waiting.isEmpty();
    }

    /** The id of the member that makes or has made the attempt; empty if there is none. */
    synchronized String member(PendingDelivery delivery) {
        var claimed = all.get(delivery);
        return claimed == null ? "" : String.valueOf(claimed.member.get());
    }

    synchronized void interruptAll() {
        giveBack();
        for (var each : all.values()) {
            if (each.thread != null) {
                each.thread.interrupt();
            }
        }
    }

    private boolean isStale() {
        var first = waiting.peek();
        return first != null && CLOCK.nanos() - first.claimedNanos >= WAIT_MAX.toNanos();
    }

    /** Ends those that have not begun. */
    synchronized void giveBack() {
        if (!waiting.isEmpty()) {
            waiting.forEach(each -> each.ending = new Ending.Cancelled());
            waiting.clear();
            loop.wake();
        }
    }

    private void beginWaiting() {
        while (running < places && !waiting.isEmpty()) {
            var next = waiting.remove();
            running++;
            next.thread = Thread.ofVirtual().name("doudou-outbox-delivery").start(() -> run(next));
        }
    }

    private void run(Claimed claimed) {
        long begin = CLOCK.nanos();
        var ending = attempt.apply(claimed.delivery, claimed.member);
        end(claimed, ending, CLOCK.nanos() - begin <= QUICK.toNanos());
    }

    private synchronized void end(Claimed claimed, Ending ending, boolean wasQuick) {
        var isHandled = ending instanceof Ending.Judged(Handled _);
        claimed.ending = ending;
        claimed.wasQuick = wasQuick && isHandled;
        running--;
        // After a long wait, the claims may have run out.
        if (ending.showsAbsence() || isStale()) {
            giveBack();
        }
        if (isHandled && !claimed.hadPredecessor && (mayGather || !waiting.isEmpty())) {
            loop.wakeWithin(GATHERING);
        } else {
            loop.wake();
        }
        beginWaiting();
    }

    private static final class Claimed {
        final PendingDelivery delivery;
        final AtomicReference<String> member;
        final long claimedNanos = CLOCK.nanos();

        /** Then a further event of its key is likely to wait for its end. */
        final boolean hadPredecessor;

        @Nullable Thread thread;
        @Nullable Ending ending;
        boolean wasQuick;

        Claimed(PendingDelivery delivery, boolean hadPredecessor) {
            this.delivery = delivery;
            this.hadPredecessor = hadPredecessor;
            this.member = new AtomicReference<>(FailureColumn.member(delivery.failure()));
        }

        boolean wasGivenBack() {
            return ending != null && thread == null;
        }
    }
}
