package io.doudou.http.client;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;
import io.doudou.http.Multipart;
import io.doudou.http.client.AttemptResult.Failed;
import io.doudou.http.client.AttemptResult.Responded;
import io.doudou.http.retry.RetryBudget;
import io.doudou.http.retry.RetryRules;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;

/** Repeats the attempts of a call while that is safe, within the retry budget of the service. */
final class RetryStep {

    private final RetryRules rules;
    private final Ticker ticker;
    private final ChoiceStep next;
    private final RetryBudget budget = new RetryBudget();

    RetryStep(RetryRules rules, Ticker ticker, ChoiceStep next) {
        this.rules = rules;
        this.ticker = ticker;
        this.next = next;
    }

    int retriesMax() {
        return rules.retriesMax();
    }

    NodeResponse run(BalancedCall call) {
        budget.called();
        while (true) {
            switch (call.ended(next.run(call))) {
                case Responded responded when triesElsewhere(call, responded) ->
                        discard(call, responded.response());
                case Responded responded -> {
                    return responded.response();
                }
                case Failed failed when seeksMethodElsewhere(call, failed) -> {}
                case Failed failed when waitsForEarlierAttempt(call, failed) ->
                        sleep(call.service(), OnceAttempts.pauseWhileRunning(failed));
                case Failed failed -> {
                    var pause =
                            pause(call, failed).orElseThrow(() -> call.failure(failed.failure()));
                    call.countRetry(failed.failure());
                    sleep(call.service(), pause);
                }
            }
        }
    }

    /** The same rules for an attempt that has failed after {@link #run} had returned. */
    boolean awaitRetry(String service, TimeLimit limit, int retries, RetryRules.Failed failed) {
        var pause =
                rules.pause(retries, failed, Optional.empty(), false)
                        .filter(wait -> limit.leftNanos(ticker.nanos()) > wait.toNanos())
                        .filter(_ -> budget.spend());
        pause.ifPresent(wait -> sleep(service, wait));
        return pause.isPresent();
    }

    /** A response that could be returned is given up only for another, healthy node. */
    private boolean triesElsewhere(BalancedCall call, Responded responded) {
        var isSafe =
                responded.verdict() == Verdict.SHED
                        || (responded.isTransient() && call.isSafeToRepeat());
        if (!isSafe) {
            return false;
        }
        call.strategy().refresh(call);
        return call.canFailOver() && hasTime(call, Duration.ZERO) && budget.spend();
    }

    private static void discard(BalancedCall call, NodeResponse response) {
        call.countRetry(new Unreachable(response.node() + " responded with " + response.status()));
        if (response.content() instanceof NodeResponse.Flow flow) {
            try {
                flow.stream().close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    /** The search for a node with the method counts as no retry. It asks each node at most once. */
    private boolean seeksMethodElsewhere(BalancedCall call, Failed failed) {
        return failed.verdict() == Verdict.NO_METHOD
                && isRepeatable(call, failed)
                && hasTime(call, Duration.ZERO)
                && call.untried().anyMatch(each -> each.admits() && !each.lacksMethod());
    }

    /** Nothing has failed while an earlier attempt is running, so the wait counts as no retry. */
    private boolean waitsForEarlierAttempt(BalancedCall call, Failed failed) {
        return OnceAttempts.isRunning(failed)
                && rules.retriesMax() > 0
                && call.isSafeToRepeat()
                && isRepeatable(call, failed)
                && hasTime(call, OnceAttempts.pauseWhileRunning(failed));
    }

    /** The wait before the retry; empty when there is none. */
    private Optional<Duration> pause(BalancedCall call, Failed failed) {
        if (!isRepeatable(call, failed)) {
            return Optional.empty();
        }
        call.strategy().refresh(call);
        var verdict = failed.verdict();
        var hasOther = call.untried().anyMatch(each -> each.admits() && !each.lacksMethod());
        // The files of an upload may be readable only once.
        var isUndone = verdict == Verdict.SHED && !(call.request().content() instanceof Multipart);
        var attempt = new RetryRules.Failed(failed.failure(), call.isSafeToRepeat() || isUndone);
        return rules.pause(call.retries(), attempt, failed.retryAfter(), hasOther)
                .filter(wait ->
                        hasTime(call, wait) && (hasOther || verdict != Verdict.NO_CONNECTION))
                .filter(_ -> (hasOther && verdict.isFailover()) || budget.spend());
    }

    private static boolean isRepeatable(BalancedCall call, Failed failed) {
        return failed.isTransient()
                && !call.strategy().isBodyConsumed()
                && !call.peers().isClosed();
    }

    private boolean hasTime(BalancedCall call, Duration wait) {
        return call.limit().leftNanos(ticker.nanos()) > wait.toNanos();
    }

    private void sleep(String service, Duration pause) {
        try {
            ticker.sleep(pause);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Cancelled(service + ": interrupted", interrupted);
        }
    }
}
