package io.doudou.http.client;

import io.doudou.fault.ServiceException;
import io.doudou.http.Outgoing;
import io.doudou.http.socket.Failover;
import io.doudou.http.socket.TimeLimit;
import io.doudou.registry.Node;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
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
    private final List<ServiceException> failures = new ArrayList<>(0);
    private Set<String> tried = Set.of();
    private int attempts;
    private boolean isSent;

    BalancedCall(
            Outgoing request,
            TimeLimit limit,
            CallStrategy strategy,
            CalledMethod method,
            int retriesMax) {
        this.request = request;
        this.limit = limit;
        this.strategy = strategy;
        this.method = method;
        this.retriesMax = retriesMax;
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
        return strategy.narrow(method.candidates());
    }

    void beginAttempt(Node node) {
        attempts++;
        tried = Candidates.plus(tried, node);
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
        failures.forEach(last::addSuppressed);
        return last;
    }

    @Override
    public boolean canFailOver() {
        return retries() < retriesMax
                && !strategy.isBodyConsumed()
                && untried().anyMatch(Candidate::isHealthy);
    }
}
