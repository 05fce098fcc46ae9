package io.doudou.broker;

import io.doudou.broker.DirectDelivery.GivenUp;
import io.doudou.broker.DirectDelivery.Handled;
import io.doudou.broker.DirectDelivery.Progress;
import io.doudou.broker.DirectDelivery.Retry;
import io.doudou.broker.DirectDelivery.Verdict;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.DetachedTasks;
import io.doudou.option.Durations;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs the receiver for one message at a time, on the calling thread, with retries and a timeout
 * per attempt. One thread delivers; any thread may close it.
 */
final class Attempts {

    private static final Logger LOG = FailureLog.LOG;

    private final String topic;
    private final Receiver receiver;
    private final Duration timeLimit;
    private final RetryPolicy policy;
    private final NewerEvents newer;
    private final FailureLog log;
    private final Ticker ticker;
    private final Worker watchdog;
    private final Caller caller = DetachedTasks.impliedCaller();

    // Guarded by this: which thread delivers or pauses, until when, and whether it was interrupted.
    private @Nullable Thread working;
    private @Nullable Thread pausing;
    private long endNanos;
    private boolean isOverdue;
    private boolean isSuspended;
    private boolean closing;
    private boolean abandoned;

    /** How the attempts of a message ended. */
    sealed interface End {}

    /** The ends that need no details. */
    enum Plain implements End {
        HANDLED,
        /** The subscription was closed, suspended or interrupted first. */
        RETURNED
    }

    /** The last attempt failed. */
    record Failed(Delivery last, Throwable failure) implements End {}

    Attempts(
            String topic,
            Receiver receiver,
            Duration timeLimit,
            RetryPolicy policy,
            NewerEvents newer,
            FailureLog log,
            Ticker ticker) {
        this.topic = topic;
        this.receiver = receiver;
        this.timeLimit = Breakpoints.outlast(timeLimit);
        this.policy = policy;
        this.newer = newer;
        this.log = log;
        this.ticker = ticker;
        this.watchdog = new Workers(ticker).create("time-limits-" + topic, this::enforceTimeLimit);
        watchdog.start();
    }

    /** Makes as many attempts as the policy allows. */
    End retrying(Message message) {
        var beginNanos = ticker.nanos();
        var hasSeenOutage = false;
        for (int attempt = 1; ; attempt++) {
            var end = once(message, attempt, attempt == 1 ? beginNanos : ticker.nanos());
            if (!(end instanceof Failed(var _, var failure))) {
                if (end == Plain.HANDLED) {
                    policy.succeeded();
                }
                log.moved();
                return end;
            }
            if (newer.concerns(failure)) {
                return leave((Failed) end);
            }
            hasSeenOutage |= Outages.isOutage(failure);
            if (!policy.retries(attempt, failure, beginNanos, hasSeenOutage)) {
                log.failedFinally();
                return end;
            }
            log.retrying(attempt, failure);
            if (!pause(policy.backoff(attempt))) {
                log.moved();
                return Plain.RETURNED;
            }
        }
    }

    /** Leaves an event to newer members. Reading it again would not help, so this only waits. */
    private End leave(Failed failed) {
        var beginNanos = ticker.nanos();
        for (int round = 1; ; round++) {
            var next = newer.next(failed.last().message(), round, beginNanos);
            if (next == Dispatcher.Unreadable.GIVE_UP) {
                log.failedFinally();
                return failed;
            }
            log.leaving(failed.failure());
            if (next == Dispatcher.Unreadable.RETURN || !pause(NewerEvents.PAUSE)) {
                log.moved();
                return Plain.RETURNED;
            }
        }
    }

    /** Makes the next attempt of a message whose sender does the waiting; empty if returned. */
    Optional<Verdict> next(Message message, Progress progress) {
        var nowNanos = ticker.nanos();
        var end = once(message, progress.failed() + 1, nowNanos);
        if (end instanceof Failed failed) {
            return Optional.of(
                    progress.isReplay()
                            ? new GivenUp(failed.failure().toString())
                            : judge(failed, progress, nowNanos - progress.spent().toNanos()));
        }
        if (end == Plain.RETURNED) {
            return Optional.empty();
        }
        policy.succeeded();
        return Optional.of(new Handled());
    }

    private Verdict judge(Failed failed, Progress progress, long beginNanos) {
        var attempt = failed.last().attempt();
        var failure = failed.failure();
        if (newer.concerns(failure)
                && (newer.waitsOutOutage(progress) || newer.isPatient(attempt, beginNanos))) {
            log.leaving(failure);
            log.moved();
            var spent = NewerEvents.PAUSE.plusNanos(ticker.nanos() - beginNanos);
            return new Retry(Retry.LEFT + failure, NewerEvents.PAUSE, spent, progress.isOutage());
        }
        var isOutage = progress.isOutage() || Outages.isOutage(failure);
        if (!policy.retries(attempt, failure, beginNanos, isOutage)) {
            log.failedFinally();
            log.buried(attempt, failure.toString(), failure);
            return new GivenUp(failure.toString());
        }
        log.retrying(attempt, failure);
        // The next attempt may go to another member, so the sender reports how long it fails.
        log.moved();
        var pause = policy.backoff(attempt);
        var spent = pause.plusNanos(ticker.nanos() - beginNanos);
        return new Retry(failure.toString(), pause, spent, isOutage);
    }

    /** Makes one attempt. */
    End once(Message message) {
        return once(message, 1, ticker.nanos());
    }

    private End once(Message message, int attempt, long nowNanos) {
        var deadline = nowNanos + timeLimit.toNanos();
        log.checkHeaders(message);
        var scope = message.scope().until(deadline);
        if (!tryBegin(deadline)) {
            return Plain.RETURNED;
        }
        var delivery = new Delivery(topic, message, attempt);
        return end(delivery, receive(delivery, scope));
    }

    /** Begins an attempt with a time limit; false when the subscription takes no messages. */
    private synchronized boolean tryBegin(long deadline) {
        if (isStopped()) {
            return false;
        }
        working = Thread.currentThread();
        isOverdue = false;
        endNanos = deadline;
        return true;
    }

    private Optional<Throwable> receive(Delivery delivery, CallScope scope) {
        try {
            scope.with(caller)
                    .call(() ->
                            Delivery.CURRENT.call(
                                    delivery,
                                    () -> {
                                        receiver.receive(delivery);
                                        return delivery;
                                    }));
            return Optional.empty();
        } catch (Throwable thrown) {
            // An Error of the receiver counts as a failed attempt: the next message may succeed.
            return Optional.of(thrown);
        }
    }

    /** Ends the attempt, and clears an interrupt that was meant for it. */
    private synchronized End end(Delivery delivery, Optional<Throwable> failure) {
        working = null;
        Thread.interrupted();
        if (closing) {
            notifyAll();
            watchdog.close();
        }
        if (failure.isEmpty()) {
            return Plain.HANDLED;
        }
        // An attempt that closing has interrupted is not the message's fault.
        return abandoned
                ? Plain.RETURNED
                : new Failed(delivery, isOverdue ? asTimeout(failure.get()) : failure.get());
    }

    private Throwable asTimeout(Throwable thrown) {
        return thrown instanceof InterruptedException
                ? new IllegalStateException(
                        "interrupted after " + Durations.format(timeLimit), thrown)
                : thrown;
    }

    /** Waits on the delivering thread; returns false when the message is to be handed back. */
    boolean pause(Duration duration) {
        synchronized (this) {
            if (isStopped()) {
                return false;
            }
            pausing = Thread.currentThread();
        }
        try {
            ticker.sleep(duration);
            return true;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            return false;
        } finally {
            endPause();
        }
    }

    /** Ends the pause, and clears the interrupt by which closing ended it. */
    private synchronized void endPause() {
        pausing = null;
        if (isStopped()) {
            Thread.interrupted();
        }
    }

    private synchronized boolean isStopped() {
        return closing || isSuspended;
    }

    /** While suspended, no attempt begins; a running one goes on. */
    synchronized void setSuspended(boolean suspended) {
        isSuspended = suspended;
        if (suspended && pausing != null) {
            pausing.interrupt();
        }
    }

    /** Whether the calling thread is within the receiver. */
    synchronized boolean isReceiver() {
        return working == Thread.currentThread();
    }

    /** Lets no further attempt begin, without waiting for a running one. */
    synchronized void stop() {
        closing = true;
        if (pausing != null) {
            pausing.interrupt();
        }
        if (working == null) {
            watchdog.close();
        }
    }

    /** Waits after {@link #stop} until the running attempt has ended or is abandoned. */
    synchronized void awaitIdle() {
        try {
            while (working != null && !abandoned) {
                wait();
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    /** Interrupts the running attempt after {@link #stop}; its message is handed back. */
    synchronized void abandon() {
        if (working != null) {
            abandoned = true;
            working.interrupt();
            notifyAll();
        }
    }

    /** Sleeps until an attempt could exceed its time limit. */
    private void enforceTimeLimit() throws InterruptedException {
        ticker.sleep(Duration.ofNanos(interruptOverdue()));
    }

    /** Interrupts an overdue attempt; returns the nanoseconds until the next check. */
    private synchronized long interruptOverdue() {
        var limit = timeLimit.toNanos();
        var left = endNanos - ticker.nanos();
        if (working == null || left > 0) {
            return working == null ? limit : left;
        }
        if (isOverdue) {
            LOG.log(Level.WARNING, "a receiver of " + topic + " ignores its interrupt");
        }
        isOverdue = true;
        working.interrupt();
        endNanos += limit;
        return limit;
    }
}
