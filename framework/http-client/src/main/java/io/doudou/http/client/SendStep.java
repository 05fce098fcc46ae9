package io.doudou.http.client;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.client.AttemptResult.Failed;
import io.doudou.http.client.AttemptResult.Responded;
import io.doudou.http.retry.RetryRules;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.OnceRoutes;
import io.doudou.http.text.Overload;
import io.doudou.option.Durations;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;

/**
 * Sends one attempt within its time limit, and judges how it ended.
 *
 * @param attemptTimeout zero: the time limit of the call
 */
record SendStep(CallFilters filters, Duration attemptTimeout, Ticker ticker) {

    AttemptResult run(BalancedCall call, Candidate to) {
        var limit = limit(call);
        try {
            if (Preflight.findsNoMethod(call, to, limit)) {
                return new Failed(Verdict.NO_METHOD, true, Preflight.failure(call, to));
            }
            var once = call.once();
            var response = once == null ? send(call, to, limit) : sendKeyed(call, once, to);
            if (response == null) {
                return new Failed(
                        Verdict.NONE,
                        true,
                        new Unreachable(
                                to.peer().transport().label()
                                        + " would ignore the key of this call"));
            }
            return call.strategy().interpret(call, to.node(), judge(call, response), ticker);
        } catch (ServiceException failure) {
            if (!(failure instanceof Fault)) {
                // A fault here is that of a filter, which may throw the same object each time.
                failure.initOrigin(call.service(), to.node().address());
            }
            return new Failed(verdict(failure, to.peer(), limit), true, failure);
        }
    }

    private NodeResponse send(BalancedCall call, Candidate to, TimeLimit limit) {
        call.markSent();
        return call.strategy().send(call, to, limit, filters);
    }

    /**
     * Asks a node that announces nothing for its promise, and holds it to that. Null if the call
     * must not run there.
     */
    private @Nullable NodeResponse sendKeyed(BalancedCall call, OnceAttempts once, Candidate to) {
        if (!once.isRepeatable() && isPromised(call, once, to)) {
            once.answered(true);
            var response = sendExpecting(call, to);
            if (response.status() != 417) {
                return response;
            }
            to.peer().promises().withdraw(once.route(), ticker.nanos());
            once.answered(false);
        }
        if (!once.isRepeatable() && (once.isInDoubt() || call.strategy().isBodyConsumed())) {
            return null;
        }
        return send(call, to, limit(call));
    }

    private boolean isPromised(BalancedCall call, OnceAttempts once, Candidate to) {
        return call.request().headers().get(HeaderNames.EXPECT) == null
                && to.peer()
                        .promises()
                        .ask(
                                once.route(),
                                ticker.nanos(),
                                () -> Preflight.findsPromise(call, once.route(), to, limit(call)));
    }

    private NodeResponse sendExpecting(BalancedCall call, Candidate to) {
        var headers = call.request().headers();
        headers.add(HeaderNames.EXPECT, OnceRoutes.EXPECTATION);
        try {
            return send(call, to, limit(call));
        } finally {
            headers.remove(HeaderNames.EXPECT);
        }
    }

    private TimeLimit limit(BalancedCall call) {
        var own = attemptTimeout.isZero() ? call.limit() : call.limit().or(limitOfAttempt());
        return call.isSafeToRepeat() ? own.withFailover(call) : own;
    }

    private TimeLimit limitOfAttempt() {
        return new TimeLimit(
                ticker.nanos() + Breakpoints.outlast(attemptTimeout).toNanos(),
                false,
                "no response to one attempt within " + Durations.format(attemptTimeout));
    }

    private static Responded judge(BalancedCall call, NodeResponse response) {
        var shedAt =
                call.strategy().isUnavailable(response)
                        ? response.header(Overload.HEADER).orElse("")
                        : "";
        // Only the caller next to an overloaded service retries, or retries would multiply.
        var isTransient =
                RetryRules.Failed.isTransient(response.status())
                        && !shedAt.equals(Overload.UPSTREAM);
        return new Responded(verdict(response, shedAt), isTransient, response);
    }

    private static Verdict verdict(NodeResponse response, String shedAt) {
        if (response.content() instanceof NodeResponse.Cut) {
            return Verdict.CUT;
        }
        if (!shedAt.isEmpty()) {
            return shedAt.equals(Overload.HERE) ? Verdict.SHED : Verdict.REFUSED;
        }
        if (response.status() < 400) {
            return Verdict.SUCCEEDED;
        }
        return response.status() < 500 ? Verdict.REFUSED : Verdict.FAILED;
    }

    private Verdict verdict(ServiceException failure, Peer peer, TimeLimit limit) {
        if (failure instanceof Unreachable && failure.node().isEmpty()) {
            return Verdict.NO_CONNECTION;
        }
        if (limit.leftNanos(ticker.nanos()) <= 0) {
            return Verdict.FAILED;
        }
        return switch (failure) {
            case Unreachable _, Unknown _ ->
                    peer.transport().isInDoubt() ? Verdict.ABANDONED : Verdict.LOST;
            case Malformed _ -> Verdict.FAILED;
            case Fault _, Cancelled _ -> Verdict.NONE;
        };
    }
}
