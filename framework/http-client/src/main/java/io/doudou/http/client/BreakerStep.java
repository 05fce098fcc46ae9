package io.doudou.http.client;

import io.doudou.selector.Selector.Outcome;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/**
 * Guards an attempt with two circuit breakers: that of its node, and that of its method there.
 *
 * <p>A failed connection counts against the node, and a failed method against the method. Only the
 * first of a method's consecutive failures also counts against the node. So many broken methods
 * open the node's breaker, and a single one never does.
 */
record BreakerStep(RecordStep next) {

    private static final Logger LOG = System.getLogger(BalancedClient.class.getName());

    /** Null when a breaker refuses the attempt. */
    @Nullable AttemptResult run(BalancedCall call, Candidate to) {
        if (!to.peer().breaker().enter()) {
            return null;
        }
        if (!to.breaker().enter()) {
            to.peer().breaker().undecided();
            return null;
        }
        return attempt(call, to);
    }

    /** Ignores open breakers, because all are open. Null when too many calls do so already. */
    @Nullable AttemptResult bypass(BalancedCall call, Candidate to) {
        if (!to.peer().breaker().enterBypass()) {
            return null;
        }
        try {
            return attempt(call, to);
        } finally {
            to.peer().breaker().exitBypass();
        }
    }

    private AttemptResult attempt(BalancedCall call, Candidate to) {
        var verdict = Verdict.NONE;
        try {
            var result = next.run(call, to);
            verdict = result.verdict();
            return result;
        } finally {
            ended(call, to, verdict);
        }
    }

    private static void ended(BalancedCall call, Candidate to, Verdict verdict) {
        switch (verdict) {
            case SUCCEEDED, REFUSED, SHED, NO_METHOD -> {
                to.peer().breaker().ended(Outcome.ANSWERED);
                to.breaker().ended(Outcome.ANSWERED);
            }
            case FAILED -> methodFailed(call, to);
            case CUT, LOST -> {
                nodeFailed(to.peer(), Outcome.UNREACHABLE);
                to.breaker().undecided();
            }
            case ABANDONED, NO_CONNECTION, NONE -> {
                to.peer().breaker().undecided();
                to.breaker().undecided();
            }
        }
    }

    private static void methodFailed(BalancedCall call, Candidate to) {
        if (to.breaker().hasFailures()) {
            to.peer().breaker().undecided();
        } else {
            nodeFailed(to.peer(), Outcome.FAILED);
        }
        if (to.breaker().ended(Outcome.FAILED)) {
            warn(call.request().name() + " of " + to.peer().transport().label());
        }
    }

    private static void nodeFailed(Peer peer, Outcome outcome) {
        if (peer.breaker().ended(outcome)) {
            warn(peer.transport().label());
        }
    }

    private static void warn(String subject) {
        LOG.log(
                Level.WARNING,
                "{0} has failed repeatedly; while another node responds, it is skipped temporarily",
                subject);
    }
}
