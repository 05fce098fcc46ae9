package io.doudou.http.client;

import io.doudou.http.socket.Relay;
import io.doudou.registry.Node;

import java.util.List;
import java.util.function.Supplier;

/** A request that a gateway passes on, with the nodes that may get it. */
public final class RelayedCall {

    private final Relay relay;
    private final Supplier<List<Node>> present;

    // Written by the calling thread, and read by event loops too.
    private volatile List<Node> nodes;

    /**
     * @param present the nodes at the time of a retry
     */
    public RelayedCall(Relay relay, List<Node> nodes, Supplier<List<Node>> present) {
        this.relay = relay;
        this.nodes = nodes;
        this.present = present;
    }

    Relay relay() {
        return relay;
    }

    /** Asks for the nodes again, before a retry. */
    void renewNodes() {
        nodes = present.get();
    }

    /** Whether the gateway knows of a node that the client has not heard of yet. */
    boolean isAheadOf(Peers.View view) {
        for (var node : nodes) {
            if (!view.peers().containsKey(node.id())) {
                return true;
            }
        }
        return false;
    }

    /** The part of a view that may get this call. */
    Peers.View within(Peers.View view) {
        return new Peers.View(nodes, view.peers(), view.known());
    }
}
