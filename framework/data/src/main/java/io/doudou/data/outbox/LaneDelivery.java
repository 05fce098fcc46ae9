package io.doudou.data.outbox;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Delivers the events of one lane (topic and key) sequentially. Events with a key are postponed
 * after a failure, and when the lane's turn is over. Some brokers block until their receivers
 * finish, so all lanes of a round share a short timeout. An event that takes longer is "left
 * behind", and its outcome is reported later.
 */
final class LaneDelivery implements Runnable {

    private final List<StoredEvent> events;
    private final Function<StoredEvent, Attempt> delivery;
    private final Set<Long> leftBehind;
    private final Consumer<List<Attempt>> lateOutcome;
    private final BooleanSupplier isTurnOver;
    private final CountDownLatch done;

    // Guarded by this.
    private final List<Attempt> attempts = new ArrayList<>();
    private @Nullable Thread publishing;
    private boolean isLeftBehind;
    private boolean isStopped;
    private boolean isCancelled;

    /**
     * Prepares a delivery.
     *
     * @param leftBehind receives the id of an event that is left behind
     * @param lateOutcome receives that event's outcome, as the last of those that must be recorded
     *     together
     * @param isTurnOver whether the round should end, so that other lanes get their turn
     * @param done is counted down when there is nothing more to wait for
     */
    LaneDelivery(
            List<StoredEvent> events,
            Function<StoredEvent, Attempt> delivery,
            Set<Long> leftBehind,
            Consumer<List<Attempt>> lateOutcome,
            BooleanSupplier isTurnOver,
            CountDownLatch done) {
        this.events = events;
        this.delivery = delivery;
        this.leftBehind = leftBehind;
        this.lateOutcome = lateOutcome;
        this.isTurnOver = isTurnOver;
        this.done = done;
    }

    @Override
    public void run() {
        try {
            for (var event : events) {
                var attempt = publish(event);
                if (!tryRecord(attempt)) {
                    lateOutcome.accept(withPredecessors(attempt));
                    return;
                }
                if (isStopped()) {
                    return;
                }
            }
        } finally {
            done.countDown();
        }
    }

    private Attempt publish(StoredEvent event) {
        synchronized (this) {
            if (isCancelled) {
                return Attempt.postponed(event);
            }
            publishing = Thread.currentThread();
        }
        try {
            return delivery.apply(event);
        } finally {
            synchronized (this) {
                publishing = null;
                // The interrupt was meant for the broker call, and would break other connections.
                Thread.interrupted();
            }
        }
    }

    private synchronized boolean tryRecord(Attempt attempt) {
        if (isLeftBehind) {
            return false;
        }
        attempts.add(attempt);
        isStopped =
                attempt.outcome() == Attempt.Outcome.NO_QUEUE
                        || (attempt.event().hasKey()
                                && (!attempt.isDelivered() || isTurnOver.getAsBoolean()));
        return true;
    }

    private synchronized boolean isStopped() {
        return isStopped;
    }

    /**
     * If the round was not recorded, deleting only the late event would repeat earlier ones after
     * it.
     */
    private synchronized List<Attempt> withPredecessors(Attempt late) {
        var all = new ArrayList<>(late.event().hasKey() ? attempts : List.of());
        all.add(late);
        return all;
    }

    /** The size of the messages that it keeps in memory. */
    long bytes() {
        return events.stream().mapToLong(StoredEvent::bytes).sum();
    }

    /** Interrupts the broker; what was not delivered is postponed. */
    synchronized void cancel() {
        isCancelled = true;
        if (publishing != null) {
            publishing.interrupt();
        }
    }

    /** Returns the outcomes of all events in order, without waiting. */
    synchronized List<Attempt> outcomes() {
        var all = new ArrayList<>(attempts);
        isLeftBehind = !isStopped && attempts.size() < events.size();
        if (isLeftBehind) {
            var event = events.get(attempts.size());
            leftBehind.add(event.id());
            all.add(Attempt.leftBehind(event));
        }
        events.subList(all.size(), events.size())
                .forEach(event -> all.add(Attempt.postponed(event)));
        return all;
    }
}
