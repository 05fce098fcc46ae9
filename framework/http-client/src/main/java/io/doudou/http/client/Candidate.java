package io.doudou.http.client;

import io.doudou.http.retry.Breaker;
import io.doudou.http.retry.MethodHealth;
import io.doudou.http.retry.MethodHealth.Flaw;
import io.doudou.registry.Node;
import io.doudou.selector.Selector;

/**
 * A node, as the calls of one method see it.
 *
 * @param breaker of the method on this node
 * @param selector chooses among the method's nodes
 */
record Candidate(Peer peer, Breaker breaker, MethodHealth health, Selector selector) {

    Node node() {
        return peer.node();
    }

    boolean isServing() {
        return node().isServing();
    }

    /** Whether both circuit breakers admit a call. */
    boolean admits() {
        return peer.breaker().admits() && breaker.admits();
    }

    /** Whether the node has recently said that it does not have the method. */
    boolean lacksMethod() {
        return health.ejection() == Flaw.MISSING;
    }

    /** Whether a call is likely to succeed, if slowly. */
    boolean isHealthy() {
        var flaw = health.ejection();
        return (flaw == Flaw.NONE || flaw == Flaw.SLOW) && peer.isHealthy() && breaker.admits();
    }

    /** Whether it is healthy and not slow. */
    boolean isPreferred() {
        return health.ejection() == Flaw.NONE && isHealthy();
    }
}
