package io.doudou.http.client;

import io.doudou.call.CallScope;
import io.doudou.fault.ServiceException;
import io.doudou.http.Outgoing;
import io.doudou.http.socket.Failover;
import io.doudou.http.socket.TimeLimit;
import io.doudou.registry.Node;
import io.doudou.registry.canary.Canary;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * One call across its attempts. Changed only by the calling thread; an event loop reads it while
 * that thread waits.
 */
final class BalancedCall implements Failover {

    private final Outgoing request;
    private final TimeLimit limit;
    private final CallStrategy strategy;
    private final CalledMethod method;
    private final int retriesMax;
    private final RandomGenerator random;
    private final @Nullable OnceAttempts once;
    private final List<ServiceException> failures = new ArrayList<>(0);
    private Set<String> tried = Set.of();
    private int attempts;
    private boolean isSent;

    /** Chosen when the call first meets a canary. */
    private int canaryDice = -1;

    private final CallScope scope = CallScope.current();

    BalancedCall(
            Outgoing request,
            TimeLimit limit,
            CallStrategy strategy,
            CalledMethod method,
            int retriesMax,
            RandomGenerator random) {
        this.random = random;
        this.request = request;
        this.limit = limit;
        this.strategy = strategy;
        this.method = method;
        this.retriesMax = retriesMax;
        var keyed = request.idempotent() ? null : strategy.keyedRoute();
        this.once = keyed == null ? null : new OnceAttempts(keyed);
    }

    Outgoing request() {
        return request;
    }

    TimeLimit limit() {
        return limit;
    }

    CallStrategy strategy() {
        return strategy;
    }

    Peers peers() {
        return method.peers();
    }

    String service() {
        return peers().service();
    }

    /** The nodes that may get this call now. */
    Candidates candidates() {
        var all = ofOwnSide(strategy.narrow(method.candidates()));
        return once == null ? all : once.narrow(all);
    }

    /** A gateway has chosen the side already. */
    private Candidates ofOwnSide(Candidates all) {
        if (all.split().canaries().isEmpty() || strategy instanceof RelayedCall) {
            return all;
        }
        if (canaryDice < 0) {
            canaryDice = random.nextInt(Canary.ALL);
        }
        return all.ofSide(scope.metadata().getOrDefault(Canary.KEY, ""), canaryDice, tried);
    }

    void beginAttempt(Node node) {
        attempts++;
        tried = Candidates.plus(tried, node);
        if (once != null) {
            once.begin(node);
        }
    }

    /** Notes the end of an attempt, and returns it. */
    AttemptResult ended(AttemptResult result) {
        if (once != null) {
            once.ended(result);
        }
        return result;
    }

    /** Null unless the call has a key, and needs it to be repeated. */
    @Nullable OnceAttempts once() {
        return once;
    }

    /** Whether the latest attempt may be repeated, even if it has run. */
    boolean isSafeToRepeat() {
        return request.idempotent() || (once != null && once.isRepeatable());
    }

    void markSent() {
        isSent = true;
    }

    /** Whether an attempt has reached the call filters, which record it. */
    boolean isSent() {
        return isSent;
    }

    int attempts() {
        return attempts;
    }

    /** The ids of the nodes that were attempted. */
    Set<String> tried() {
        return tried;
    }

    Stream<Candidate> untried() {
        return candidates().eligible().filter(each -> !tried.contains(each.node().id()));
    }

    void countRetry(ServiceException failure) {
        failures.add(failure);
    }

    int retries() {
        return failures.size();
    }

    /** Returns the last failure, with the earlier ones as suppressed. */
    ServiceException failure(ServiceException last) {
        var failure = once == null ? last : once.failure(request.name(), last);
        failures.forEach(failure::addSuppressed);
        return failure;
    }

    @Override
    public boolean canFailOver() {
        return retries() < retriesMax
                && !strategy.isBodyConsumed()
                && untried().anyMatch(Candidate::isHealthy);
    }
}
