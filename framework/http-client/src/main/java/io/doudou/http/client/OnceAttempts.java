package io.doudou.http.client;

import io.doudou.fault.Fault;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.client.AttemptResult.Failed;
import io.doudou.http.text.IdempotencyKey;
import io.doudou.http.text.OnceRoutes;
import io.doudou.registry.Node;

import java.time.Duration;
import java.util.List;

/**
 * The attempts of a call with an {@code Idempotency-Key}. One that may have run is repeated only if
 * its node and the next both promise that the route takes effect once, in the registry or when they
 * are asked, because any other node ignores the key. Changed only by the calling thread; an event
 * loop reads it while that one waits.
 */
final class OnceAttempts {

    private static final Duration PAUSE_MIN = Duration.ofMillis(200);

    private final String route;

    /** Whether the node of the latest attempt has promised it. */
    private boolean isPromised;

    /** Whether a node has been asked. Otherwise the registry tells all that can be known. */
    private boolean hasAsked;

    /** Whether an attempt at such a node has begun and not ended. */
    private boolean isUnderWay;

    /** The attempts at such nodes that may have run, including the one under way. */
    private int inDoubt;

    /** Whether one of them has ended without telling if it has taken effect. */
    private boolean isOutcomeUnknown;

    OnceAttempts(String route) {
        this.route = route;
    }

    void begin(Node node) {
        isUnderWay = false;
        setPromised(OnceRoutes.isAnnounced(node, route));
    }

    String route() {
        return route;
    }

    /** Notes what the node of the attempt has said, before it runs the call. */
    void answered(boolean hasPromised) {
        hasAsked = true;
        setPromised(hasPromised);
    }

    private void setPromised(boolean isGiven) {
        inDoubt += (isGiven ? 1 : 0) - (isUnderWay ? 1 : 0);
        isPromised = isGiven;
        isUnderWay = isGiven;
    }

    /**
     * Whether an attempt may have taken effect, so that only a node with the promise may follow.
     */
    boolean isInDoubt() {
        return inDoubt > 0;
    }

    void ended(AttemptResult result) {
        if (!isUnderWay) {
            return;
        }
        isUnderWay = false;
        if (hasNotRun(result)) {
            inDoubt--;
        } else if (result instanceof Failed failed && failed.failure() instanceof Fault fault) {
            isOutcomeUnknown |= fault.status() == 504;
        } else {
            isOutcomeUnknown = true;
        }
    }

    private static boolean hasNotRun(AttemptResult result) {
        return result.verdict() == Verdict.SHED
                || result.verdict() == Verdict.NO_METHOD
                || (result instanceof Failed failed && failed.failure() instanceof Unreachable);
    }

    /** Whether the latest attempt may be repeated, even if it has run. */
    boolean isRepeatable() {
        return isPromised;
    }

    /** The candidates for the next attempt. */
    Candidates narrow(Candidates all) {
        return inDoubt == 0 || hasAsked ? all : all.within(announcing(all.nodes()));
    }

    private List<Node> announcing(List<Node> nodes) {
        return nodes.stream().filter(node -> OnceRoutes.isAnnounced(node, route)).toList();
    }

    /** The failure of the call. A refused repeat must not be taken for "nothing has happened". */
    ServiceException failure(String name, ServiceException last) {
        boolean hidesOutcome =
                last instanceof Fault fault
                        ? isOutcomeUnknown && isNotOfMethod(fault)
                        : last instanceof Unreachable && inDoubt > 0;
        return hidesOutcome
                ? unknown(name + " may have taken effect, and its retry has failed", last)
                : last;
    }

    /** The method's own refusal shows that no key was stored; these may come before that test. */
    private static boolean isNotOfMethod(Fault fault) {
        return fault.status() >= 500
                || fault.status() == 401
                || fault.status() == 429
                || fault.code().equals(IdempotencyKey.REUSED);
    }

    /** Turns the 409 for a call that is still running into an unknown outcome. */
    static ServiceException unlessRunning(String name, ServiceException failure) {
        return isRunning(failure) ? unknown(name + " may yet take effect", failure) : failure;
    }

    static boolean isRunning(ServiceException failure) {
        return failure instanceof Fault fault && fault.code().equals(IdempotencyKey.RUNNING);
    }

    static boolean isRunning(Failed failed) {
        return failed.failure() instanceof Unknown unknown
                && unknown.getCause() instanceof Fault fault
                && isRunning(fault);
    }

    /** The time until the node is asked again about a call that is still running. */
    static Duration pauseWhileRunning(Failed failed) {
        return failed.retryAfter()
                .filter(asked -> asked.compareTo(PAUSE_MIN) > 0)
                .orElse(PAUSE_MIN);
    }

    private static Unknown unknown(String message, ServiceException cause) {
        var unknown = new Unknown(message + ": " + cause.getMessage(), cause);
        unknown.initOrigin(cause.service(), cause.node());
        return unknown;
    }
}
