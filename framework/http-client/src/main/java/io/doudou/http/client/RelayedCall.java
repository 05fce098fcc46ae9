package io.doudou.http.client;

import io.doudou.http.client.AttemptResult.Failed;
import io.doudou.http.client.AttemptResult.Responded;
import io.doudou.http.socket.NodeConnections;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.Relay;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.text.Overload;
import io.doudou.registry.Node;
import io.doudou.time.Ticker;

import java.util.List;
import java.util.function.Supplier;

/**
 * A request that a gateway passes on. The gateway names the nodes, no call filter runs, and a
 * response of any status is returned.
 */
final class RelayedCall implements CallStrategy {

    private final Relay relay;
    private final Supplier<List<Node>> present;

    // Written by the calling thread, and read by event loops too.
    private volatile List<Node> nodes;

    RelayedCall(RelayClients.Relayed relayed) {
        this.relay = relayed.relay();
        this.nodes = relayed.nodes();
        this.present = relayed.present();
    }

    @Override
    public void refresh(BalancedCall call) {
        if (call.attempts() > 0) {
            nodes = present.get();
        }
        if (isAheadOf(call.peers().current())) {
            call.peers().lookUp();
        }
    }

    /** Whether the gateway knows of a node that the client has not heard of yet. */
    private boolean isAheadOf(Peers.View view) {
        for (var node : nodes) {
            if (!view.peers().containsKey(node.id())) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Candidates narrow(Candidates all) {
        return all.within(nodes);
    }

    @Override
    public NodeResponse send(
            BalancedCall call, Candidate to, TimeLimit limit, CallFilters filters) {
        var connections = (NodeConnections) to.peer().transport();
        return filters.relay(
                call.service(),
                to.node(),
                call.attempts(),
                call.request(),
                relay.protocol(),
                outgoing -> connections.relay(outgoing, relay, limit));
    }

    @Override
    public boolean isUnavailable(NodeResponse response) {
        return response.status() == 503 || relay.protocol().meansUnavailable(response.headers());
    }

    @Override
    public AttemptResult interpret(
            BalancedCall call, Node node, Responded responded, Ticker ticker) {
        if (responded.response().content() instanceof NodeResponse.Cut cut) {
            return new Failed(Verdict.CUT, true, cut.failure());
        }
        if (responded.verdict() == Verdict.SHED && call.retries() > 0) {
            // The gateway has retried, so its caller must not.
            responded.response().headers().set(Overload.HEADER, Overload.UPSTREAM);
        }
        return responded;
    }

    @Override
    public boolean isBodyConsumed() {
        return !relay.isRepeatable();
    }
}
