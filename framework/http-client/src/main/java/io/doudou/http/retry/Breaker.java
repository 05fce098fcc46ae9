package io.doudou.http.retry;

import io.doudou.call.CallScope;
import io.doudou.selector.Selector.Outcome;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The circuit breaker of one node, or of one method on it: says whether a call may be sent to it.
 * Thread-safe.
 *
 * <p>Closed, it admits every call. Consecutive failures open it, and no call is admitted for a
 * pause. Then it is half open: one trial call is admitted, and its outcome closes the breaker or
 * opens it again. Nested calls of the trial call are admitted, too: it could not succeed without
 * them. They are recognized by their request id, which they inherit.
 *
 * <p>An unreachable node is ejected at its first failure, for a pause that doubles with each
 * further one, up to five times: other nodes are preferred. The only node of a service still gets
 * calls, and is found again when it restarts. These failures count towards opening the breaker.
 *
 * <p>When the breakers of all nodes are open, the fault is often elsewhere: this machine was busy,
 * or one kind of call fails everywhere. So calls are sent {@linkplain #enterBypass anyway}. A
 * response other than a 5xx closes the breaker. A node that does not respond keeps no more than
 * {@link #BYPASS_CALLS_MAX} such calls waiting.
 *
 * <p>Only outcomes that say something about the node count. A call that found no free connection,
 * was interrupted, or was given up because of the registry is {@link #undecided}.
 */
public final class Breaker {

    /** The most concurrent calls that may bypass an open breaker. */
    public static final int BYPASS_CALLS_MAX = 50;

    private final Rules rules;
    private final Ticker ticker;
    private final AtomicReference<State> state = new AtomicReference<>(Closed.CLEAN);
    private final Semaphore bypassPermits = new Semaphore(BYPASS_CALLS_MAX);

    public Breaker(Rules rules, Ticker ticker) {
        this.rules = rules;
        this.ticker = ticker;
    }

    /** Whether other nodes are to be preferred now. Changes nothing. */
    public boolean isEjected() {
        return state.get() instanceof Closed closed
                && closed.unreachable
                && ticker.nanos() - closed.untilNanos < 0;
    }

    /** Whether the last call with an outcome has failed. */
    public boolean hasFailures() {
        return state.get() != Closed.CLEAN;
    }

    /** Whether a call of this thread may go to the node now. Changes nothing. */
    public boolean admits() {
        var now = state.get();
        return now == Closed.CLEAN || now.admits(ticker.nanos(), requestId());
    }

    /**
     * Enters a call that {@link #admits} allowed.
     *
     * @return false when another call was faster and is trying the node already
     */
    public boolean enter() {
        while (true) {
            var now = state.get();
            if (now == Closed.CLEAN) {
                return true;
            }
            var nanos = ticker.nanos();
            if (!now.admits(nanos, requestId())) {
                return false;
            }
            if (state.compareAndSet(now, now.entered(nanos, requestId(), rules))) {
                return true;
            }
        }
    }

    /**
     * Enters a call that {@link #admits} refuses, because no other node admits it either. {@link
     * #exitBypass} must follow.
     *
     * @return false when too many such calls are in progress
     */
    public boolean enterBypass() {
        return bypassPermits.tryAcquire();
    }

    /** Records the end of a call that {@link #enterBypass} has admitted. */
    public void exitBypass() {
        bypassPermits.release();
    }

    /** The id of the current request; empty outside of requests. */
    private static String requestId() {
        return CallScope.current().requestId();
    }

    /**
     * Records how a call ended.
     *
     * @return whether it was the failure that opened the breaker
     */
    public boolean ended(Outcome outcome) {
        if (outcome == Outcome.ANSWERED) {
            onSuccess();
            return false;
        }
        var nanos = ticker.nanos();
        var before = state.getAndUpdate(now -> now.failed(outcome, nanos, rules));
        return before instanceof Closed && !before.failed(outcome, nanos, rules).admits(nanos, "");
    }

    /** Records that a call ended without telling anything about the node. */
    public void undecided() {
        if (state.get() != Closed.CLEAN) {
            var nanos = ticker.nanos();
            state.updateAndGet(now -> now.undecided(nanos));
        }
    }

    /** A response below 500 closes the breaker, even if its call began before it opened. */
    private void onSuccess() {
        if (state.get() != Closed.CLEAN) {
            state.set(Closed.CLEAN);
        }
    }

    /**
     * The thresholds of a breaker.
     *
     * @param failuresMax failures in a row; 0: it never opens
     * @param pause how long it stays open
     */
    public record Rules(int failuresMax, Duration pause) {

        /** The longest ejection, as a multiple of the pause. */
        private static final int PAUSES_MAX = 32;

        Backoff backoff() {
            return new Backoff(pause, pause.multipliedBy(PAUSES_MAX));
        }

        private long pauseEnd(long nowNanos) {
            return nowNanos + pause.toNanos();
        }

        private long ejectedUntil(long nowNanos, int failures) {
            return nowNanos + backoff().after(failures).toNanos();
        }
    }

    /** The state of the breaker. Immutable. */
    private sealed interface State {
        boolean admits(long nowNanos, String requestId);

        State entered(long nowNanos, String requestId, Rules rules);

        State failed(Outcome outcome, long nowNanos, Rules rules);

        default State undecided(long nowNanos) {
            return this;
        }
    }

    /**
     * Calls are admitted: there were too few consecutive failures to open the breaker.
     *
     * @param unreachable whether the last of them was that the node could not be reached
     * @param untilNanos until when other nodes are preferred
     */
    private record Closed(int failures, boolean unreachable, long untilNanos) implements State {
        static final Closed CLEAN = new Closed(0, false, 0);

        @Override
        public boolean admits(long nowNanos, String requestId) {
            return true;
        }

        @Override
        public State entered(long nowNanos, String requestId, Rules rules) {
            return this;
        }

        @Override
        public State failed(Outcome outcome, long nowNanos, Rules rules) {
            if (rules.failuresMax > 0 && failures + 1 >= rules.failuresMax) {
                return new Open(rules.pauseEnd(nowNanos));
            }
            return outcome == Outcome.UNREACHABLE
                    ? new Closed(failures + 1, true, rules.ejectedUntil(nowNanos, failures + 1))
                    : new Closed(failures + 1, unreachable, untilNanos);
        }
    }

    /** The node gets no calls. Failures of calls that began earlier change nothing. */
    private record Open(long untilNanos) implements State {
        @Override
        public boolean admits(long nowNanos, String requestId) {
            return nowNanos - untilNanos >= 0;
        }

        @Override
        public State entered(long nowNanos, String requestId, Rules rules) {
            return new HalfOpen(rules.pauseEnd(nowNanos), requestId);
        }

        @Override
        public State failed(Outcome outcome, long nowNanos, Rules rules) {
            return this;
        }
    }

    /**
     * A trial call is in progress; if it has no outcome within a pause, another one may follow.
     *
     * @param trial the request id of the trial call; empty when it is made for no request
     */
    private record HalfOpen(long untilNanos, String trial) implements State {
        @Override
        public boolean admits(long nowNanos, String requestId) {
            return nowNanos - untilNanos >= 0 || serves(requestId);
        }

        /** A trial without an id gets one from the node, so any id may belong to it. */
        private boolean serves(String requestId) {
            return !requestId.isEmpty() && (trial.isEmpty() || trial.equals(requestId));
        }

        @Override
        public State entered(long nowNanos, String requestId, Rules rules) {
            return trial.equals(requestId) && nowNanos - untilNanos < 0
                    ? this
                    : new HalfOpen(rules.pauseEnd(nowNanos), requestId);
        }

        @Override
        public State failed(Outcome outcome, long nowNanos, Rules rules) {
            return new Open(rules.pauseEnd(nowNanos));
        }

        /** The next call may be the trial. */
        @Override
        public State undecided(long nowNanos) {
            return new Open(nowNanos);
        }
    }
}
