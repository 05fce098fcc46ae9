package io.doudou.broker;

import io.doudou.api.Api;
import io.doudou.broker.DeadLetterStore.Step;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The stored dead letters of one queue, as an operator sees them; their headers are those of {@link
 * DeadLetter}. Thread-safe; all methods may block, and throw when the broker is down.
 *
 * <pre>{@code
 * subscription.deadLetters().orElseThrow().replay(letter -> true);
 * }</pre>
 */
@Api
public final class DeadLetters {

    /** After this many failures in a row, a replay assumes that the cause is still there. */
    private static final int FAILURES_IN_ROW_MAX = 100;

    private final DeadLetterStore store;
    private final Function<Message, Optional<String>> receiver;

    /** Keeps two replays on this node from delivering the same dead letter. */
    private final ReentrantLock changeLock = new ReentrantLock();

    /**
     * The result of a replay.
     *
     * @param handled how many the receiver has handled; they are removed
     * @param failed how many failed again; they stay
     * @param firstFailure the reason of the first one that failed
     */
    public record Replay(long handled, long failed, Optional<String> firstFailure) {}

    /**
     * Creates the view of a store that no {@link Dispatcher} has.
     *
     * @param receiver makes one attempt, and returns its failure
     */
    public DeadLetters(DeadLetterStore store, Function<Message, Optional<String>> receiver) {
        this.store = store;
        this.receiver = receiver;
    }

    /** The number of dead letters. */
    public long count() {
        return store.count();
    }

    /** Returns the oldest dead letters that match, at most {@code max}. */
    public List<Message> find(Predicate<Message> which, int max) {
        var found = new ArrayList<Message>();
        store.scan(letter -> {
            if (found.size() < max && which.test(letter)) {
                found.add(letter);
            }
            return found.size() < max ? Step.KEEP : Step.STOP;
        });
        return List.copyOf(found);
    }

    /**
     * Delivers the dead letters that match to the receiver of this subscription, oldest first, with
     * one attempt each. No other queue gets them. It ends early after 100 failures in a row.
     */
    public Replay replay(Predicate<Message> which) {
        var replay = new Replaying();
        change(letter -> which.test(letter) ? replay.deliver(letter) : Step.KEEP);
        return new Replay(replay.handled, replay.failed, replay.firstFailure);
    }

    /** Deletes the dead letters that match, and returns their number. */
    public long delete(Predicate<Message> which) {
        var deleted = new AtomicLong();
        change(letter -> {
            if (!which.test(letter)) {
                return Step.KEEP;
            }
            deleted.incrementAndGet();
            return Step.REMOVE;
        });
        return deleted.get();
    }

    private void change(DeadLetterStore.Visitor visitor) {
        changeLock.lock();
        try {
            store.scan(visitor);
        } finally {
            changeLock.unlock();
        }
    }

    /** The counts of a running replay. */
    private final class Replaying {

        private long handled;
        private long failed;
        private int failedInRow;
        private Optional<String> firstFailure = Optional.empty();

        Step deliver(Message letter) {
            var failure = receiver.apply(DeadLetter.original(letter));
            if (failure.isEmpty()) {
                handled++;
                failedInRow = 0;
                return Step.REMOVE;
            }
            failed++;
            firstFailure = firstFailure.or(() -> failure);
            return ++failedInRow < FAILURES_IN_ROW_MAX ? Step.KEEP : Step.STOP;
        }
    }
}
