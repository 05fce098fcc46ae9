package io.doudou.http.client;

import io.doudou.http.retry.Breaker;
import io.doudou.http.retry.MethodHealth;
import io.doudou.registry.Endpoint;
import io.doudou.registry.Node;
import io.doudou.registry.Service;
import io.doudou.selector.Selector;
import io.doudou.time.Ticker;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;

/**
 * Keeps the candidates of one method, and renews them when the registry has a change. Thread-safe,
 * and without a lock, because event loops ask too.
 */
final class CalledMethod {

    private static final Logger LOG = System.getLogger(BalancedClient.class.getName());

    private final String procedure;
    private final BooleanSupplier isFromProto;
    private final Peers peers;
    private final Balancing balancing;
    private final Selector ofSubset;
    private final Ticker ticker;
    private final AtomicLong attempts = new AtomicLong();
    private final WarnOnce warning = new WarnOnce();
    private final AtomicReference<Candidates> last;

    /**
     * @param procedure the name under which nodes announce the method; empty if it has none
     * @param isFromProto asked only when needed, because it loads the message descriptors
     */
    CalledMethod(
            String procedure,
            BooleanSupplier isFromProto,
            Peers peers,
            Balancing balancing,
            Ticker ticker) {
        this.procedure = procedure;
        this.isFromProto = isFromProto;
        this.peers = peers;
        this.balancing = balancing;
        this.ofSubset = balancing.ofSubset().get();
        this.ticker = ticker;
        this.last =
                new AtomicReference<>(
                        new Candidates(
                                Peers.View.EMPTY,
                                List.of(),
                                Map.of(),
                                balancing.selector(),
                                CanarySplit.NONE));
    }

    Peers peers() {
        return peers;
    }

    @SuppressWarnings("ReferenceEquality") // Each change makes a new view.
    Candidates candidates() {
        var known = last.get();
        return known.view() == peers.current() ? known : last.updateAndGet(this::renewed);
    }

    private Candidates renewed(Candidates before) {
        var view = peers.current();
        var nodes = procedure.isEmpty() ? view.nodes() : withMethod(view);
        var isAll = nodes.size() == view.nodes().size();
        var selector = isAll ? balancing.selector() : ofSubset;
        var byId = new HashMap<String, Candidate>();
        view.peers().forEach((id, peer) -> byId.put(id, candidate(peer, before, selector)));
        return new Candidates(
                view, isAll ? view.nodes() : nodes, byId, selector, CanarySplit.of(nodes));
    }

    /**
     * Leaves out the nodes that announce only other methods, or are about to announce theirs. If
     * all do, all stay: the method may have another name there, and the same route. But the nodes
     * of a {@code .proto} package may serve quite different services.
     */
    private List<Node> withMethod(Peers.View view) {

        var lacking = new HashSet<String>();
        var isAnnounced = false;
        for (var version : view.versions()) {
            for (var node : version.nodes()) {
                if (version.offers(node, procedure)) {
                    isAnnounced |= view.peers().containsKey(node.id());
                } else if (!version.endpoints().isEmpty()
                        || node.metadata().containsKey("doudou-lacks")) {
                    lacking.add(node.id());
                }
            }
        }
        if (!isAnnounced) {
            warnIfInterfaceIsAnnounced(view);
            return lacking.isEmpty() || !isFromProto.getAsBoolean()
                    ? view.nodes()
                    : withInterface(view);
        }
        return view.nodes().stream().filter(node -> !lacking.contains(node.id())).toList();
    }

    private List<Node> withInterface(Peers.View view) {
        var possible = new HashSet<String>();
        for (var version : view.versions()) {
            version.nodes().stream()
                    .filter(node -> mayHaveInterface(version, node))
                    .forEach(node -> possible.add(node.id()));
        }
        return view.nodes().stream().filter(node -> possible.contains(node.id())).toList();
    }

    private boolean mayHaveInterface(Service version, Node node) {
        var offered =
                version.endpoints().stream()
                        .map(Endpoint::name)
                        .filter(name -> version.offers(node, name))
                        .toList();
        return offered.isEmpty() || offered.stream().anyMatch(name -> name.startsWith(prefix()));
    }

    /** The interface with its dot. */
    private String prefix() {
        return procedure.substring(0, procedure.lastIndexOf('.') + 1);
    }

    private void warnIfInterfaceIsAnnounced(Peers.View view) {
        var prefix = prefix();
        var endpoints = view.versions().stream().flatMap(version -> version.endpoints().stream());
        if (!view.nodes().isEmpty()
                && endpoints.anyMatch(each -> each.name().startsWith(prefix))
                && warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "no node of {0} announces {1}; unless the method was renamed, deploy a version"
                            + " that has it",
                    peers.service(),
                    procedure);
        }
    }

    /** A node keeps its history as long as it keeps its connections. */
    private Candidate candidate(Peer peer, Candidates before, Selector selector) {
        var known = before.get(peer.node());
        var rules = balancing.breaker();
        return known != null && known.peer().transport() == peer.transport()
                ? new Candidate(peer, known.breaker(), known.health(), selector)
                : new Candidate(
                        peer,
                        new Breaker(rules, ticker),
                        new MethodHealth(rules, attempts, ticker),
                        selector);
    }
}
