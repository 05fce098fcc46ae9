package io.doudou.http.client;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Decides which of its turns a new node takes. Thread-safe without a lock: concurrent calls may
 * overwrite each other's adjustment, or exceed the window by a few.
 *
 * <p>A window limits the concurrent calls, as in TCP's slow start (Jacobson, "Congestion Avoidance
 * and Control", 1988). Unlike a weight, it acts before a response comes: a node that stalls delays
 * only the calls that it has. A window of one can still keep a core busy, so the node also rests
 * after a late response, which leaves time for its JIT compiler.
 *
 * <p>Two floors hold whatever the responses are. The node gets a call at short intervals, because
 * only calls warm it. And it gets a share of its turns that doubles until it is whole, because a
 * node that is farther away never becomes prompt.
 */
final class Ramp {

    private static final long DURATION_NANOS_MAX = Duration.ofMinutes(2).toNanos();
    private static final long DOUBLING_NANOS = Duration.ofSeconds(10).toNanos();

    /** A node that has had no call for this long takes its turn. */
    private static final long GAP_NANOS_MAX = Duration.ofMillis(100).toNanos();

    /** With a rest of so many turns, well under 1 % of the calls to two nodes are late. */
    private static final int REST_TURNS = 75;

    /** So many prompt responses in a row end the ramp early. */
    private static final int PROMPT_TO_END = 5000;

    private final long endNanos;
    private final AtomicInteger running = new AtomicInteger();
    private final AtomicInteger window = new AtomicInteger(1);
    private final AtomicInteger promptInARow = new AtomicInteger();
    private final AtomicLong turns = new AtomicLong();
    private volatile long lastCallNanos;
    private volatile long restEndTurn;

    Ramp(long nowNanos) {
        this.endNanos = nowNanos + DURATION_NANOS_MAX;
        this.lastCallNanos = nowNanos;
    }

    boolean isOver(long nowNanos) {
        return nowNanos - endNanos >= 0 || promptInARow.get() >= PROMPT_TO_END;
    }

    /** Counts a turn of the node, and returns whether the node takes it. */
    boolean takesTurn(long nowNanos) {
        long turn = turns.incrementAndGet();
        if (nowNanos - lastCallNanos >= GAP_NANOS_MAX) {
            restEndTurn = 0;
            return true;
        }
        return (running.get() < window.get() && turn > restEndTurn) || isGuaranteed(turn, nowNanos);
    }

    private boolean isGuaranteed(long turn, long nowNanos) {
        double share = Math.pow(2, (double) (nowNanos - endNanos) / DOUBLING_NANOS);
        return share >= 1 || (long) (turn * share) > (long) ((turn - 1) * share);
    }

    Attempt begin(long nowNanos) {
        lastCallNanos = nowNanos;
        return new Attempt(nowNanos, running.incrementAndGet(), turns.get());
    }

    /** One attempt, which has a place in the window until it ends. */
    final class Attempt {

        private final long beganNanos;
        private final int concurrency;
        private final long turn;

        private Attempt(long beganNanos, int concurrency, long turn) {
            this.beganNanos = beganNanos;
            this.concurrency = concurrency;
            this.turn = turn;
        }

        long beganNanos() {
            return beganNanos;
        }

        /** The window grows up to twice the load that the node has shown it can take. */
        void prompt() {
            promptInARow.incrementAndGet();
            window.updateAndGet(before ->
                    before < 2 * concurrency ? Math.max(before, concurrency) + 1 : before);
        }

        void late() {
            shrink();
            // A node that responds before its next turn keeps up, as with sequential calls.
            if (turns.get() != turn) {
                rest();
            }
        }

        void shed() {
            shrink();
            rest();
        }

        void end() {
            running.decrementAndGet();
        }

        private void shrink() {
            promptInARow.set(0);
            window.updateAndGet(before -> Math.max(1, before / 2));
        }

        private void rest() {
            restEndTurn = turns.get() + REST_TURNS;
        }
    }
}
