package io.doudou.http.client;

import io.doudou.http.retry.Breaker;
import io.doudou.http.socket.NodeTransport;
import io.doudou.registry.Node;

/**
 * A node with the client that calls it and its circuit breaker.
 *
 * @param transport over which the client sends; belongs to this peer
 */
record Peer(
        Node node,
        Client client,
        NodeTransport transport,
        Breaker breaker,
        Warmth warmth,
        OncePromises promises) {

    Peer(Node node, Client client, NodeTransport transport, Breaker breaker) {
        this(node, client, transport, breaker, new Warmth(), new OncePromises());
    }

    /** Returns a copy with the node's changed metadata. */
    Peer withNode(Node changed) {
        return new Peer(changed, client, transport, breaker, warmth, promises);
    }

    /** Whether the node is reachable, and a call would not wait for a connection. */
    boolean isHealthy() {
        return isReachable() && !transport.isFull();
    }

    /** Whether the node has neither failed as a whole nor seems to be gone. */
    boolean isReachable() {
        return breaker.admits() && !breaker.isEjected() && !transport.isInDoubt();
    }
}
