package io.doudou.http.client;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.ItemBody;
import io.doudou.http.Multipart;
import io.doudou.http.Outgoing;
import io.doudou.http.retry.Breaker;
import io.doudou.http.retry.RetryAfter;
import io.doudou.http.retry.RetryBudget;
import io.doudou.http.retry.RetryRules;
import io.doudou.http.socket.Failover;
import io.doudou.http.socket.NodeConnections;
import io.doudou.http.socket.NodeResponse;
import io.doudou.http.socket.TimeLimit;
import io.doudou.http.text.Overload;
import io.doudou.option.Durations;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.selector.Selector;
import io.doudou.selector.Selector.Outcome;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * A load-balancing client: chooses a node for each attempt, avoids failing nodes, and retries where
 * that is safe. A retryable call does not wait for a node that seems to be down while there is
 * another one. Thread-safe.
 */
final class BalancedClient implements Client, AutoCloseable {

    /** How many nodes the selector may propose before all nodes are examined. */
    private static final int CHOICES_MAX = 3;

    private static final Logger LOG = System.getLogger(BalancedClient.class.getName());

    private final String service;
    private final Peers peers;
    private final Selector selector;
    private final CallFilters filters;
    private final RetryRules rules;
    private final Duration attemptTimeout;
    private final Ticker ticker;
    private final RetryBudget budget = new RetryBudget();

    /**
     * Creates a client; connections are opened on demand.
     *
     * @param attemptTimeout the time limit of one attempt; zero: that of the call
     */
    BalancedClient(
            String service,
            Peers peers,
            Selector selector,
            CallFilters filters,
            RetryRules rules,
            Duration attemptTimeout,
            Ticker ticker) {
        this.service = service;
        this.peers = peers;
        this.selector = selector;
        this.filters = filters;
        this.rules = rules;
        this.attemptTimeout = attemptTimeout;
        this.ticker = ticker;
    }

    /** Returns successful responses; throws a failure, with earlier ones as suppressed. */
    @Override
    public NodeResponse send(Outgoing request, TimeLimit limit, NodeResponse.Shape shape) {
        budget.called();
        var call = new Attempts(request, limit, shape, null);
        while (true) {
            try {
                return call.attempt();
            } catch (ServiceException failure) {
                call.failed(failure);
            }
        }
    }

    /** Returns the last response of a gateway's request, whatever its status; else throws. */
    NodeResponse relay(Outgoing request, RelayedCall relayed, TimeLimit limit) {
        budget.called();
        var call = new Attempts(request, limit, NodeResponse.Shape.ITEMS, relayed);
        while (true) {
            if (relayed.isAheadOf(peers.current())) {
                peers.lookUp();
            }
            try {
                var response = call.attempt();
                if (!call.triesElsewhere(response, relayed)) {
                    return response;
                }
                discard(response);
            } catch (ServiceException failure) {
                relayed.renewNodes();
                call.failed(failure);
                // Nodes may have come and gone during the backoff.
                relayed.renewNodes();
            }
        }
    }

    private static void discard(NodeResponse response) {
        if (response.content() instanceof NodeResponse.Flow flow) {
            try {
                flow.stream().close();
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }

    void closeIdle() {
        peers.closeIdle();
    }

    @Override
    public void close() {
        peers.close();
    }

    /** The attempts of one call. */
    private final class Attempts implements Failover {
        private final Outgoing request;
        private final TimeLimit limit;
        private final NodeResponse.Shape shape;
        private final @Nullable RelayedCall relayed;
        private final List<ServiceException> failures = new ArrayList<>(0);
        private Set<String> tried = Set.of();
        private Optional<Duration> retryAfter = Optional.empty();
        private boolean retryable;
        private boolean isNodeLost;
        // Whether the node has refused the attempt before any work.
        private boolean isShed;
        // Whether the attempt found no free connection, for which the node is not to blame.
        private boolean isWithoutConnection;
        // Whether the attempt bypasses an open circuit breaker, because those of all nodes are.
        private boolean bypassesBreaker;

        Attempts(
                Outgoing request,
                TimeLimit limit,
                NodeResponse.Shape shape,
                @Nullable RelayedCall relayed) {
            this.relayed = relayed;
            this.request = request;
            this.limit = limit;
            this.shape = shape;
        }

        NodeResponse attempt() {
            retryAfter = Optional.empty();
            retryable = false;
            isNodeLost = false;
            isShed = false;
            isWithoutConnection = false;
            bypassesBreaker = false;
            peers.requireOpen();
            var peer = choose();
            retryable = true;
            var response = sendTo(peer, attemptLimit());
            var shed = shedAt(response);
            isShed = shed.equals(Overload.HERE);
            // Only the caller next to an overloaded service retries, or retries would multiply.
            retryable =
                    RetryRules.Failed.isTransient(response.status())
                            && !shed.equals(Overload.UPSTREAM);
            if (relayed != null) {
                return relayedResponse(response);
            }
            retryAfter = RetryAfter.of(response.headers(), ticker.now());
            try {
                return ResponseReader.requireSuccess(response);
            } catch (ServiceException failure) {
                failure.initOrigin(service, peer.node().address());
                throw failure;
            }
        }

        private NodeResponse relayedResponse(NodeResponse response) {
            if (response.content() instanceof NodeResponse.Cut cut) {
                retryable = true;
                throw cut.failure();
            }
            if (isShed && !failures.isEmpty()) {
                // The gateway has retried, so its caller must not.
                response.headers().set(Overload.HEADER, Overload.UPSTREAM);
            }
            return response;
        }

        /**
         * Whether a gateway tries another node after this response. It never waits for the same.
         */
        boolean triesElsewhere(NodeResponse response, RelayedCall call) {
            var isSafe = isShed || (retryable && request.idempotent());
            if (!isSafe || failures.size() >= rules.retriesMax() || isBodyConsumed()) {
                return false;
            }
            call.renewNodes();
            var view = view();
            var hasHealthy =
                    view.nodes().stream()
                            .anyMatch(node -> !tried.contains(node.id()) && view.isHealthy(node));
            if (!hasHealthy || limit.leftNanos(ticker.nanos()) <= 0 || !budget.spend()) {
                return false;
            }
            failures.add(new Unreachable(response.node() + " responded with " + response.status()));
            return true;
        }

        /** The nodes that may get this call. */
        private Peers.View view() {
            return relayed == null ? peers.current() : relayed.within(peers.current());
        }

        private NodeResponse run(Peer peer, TimeLimit attemptLimit) {
            var number = failures.size() + 1;
            if (relayed != null && peer.transport() instanceof NodeConnections connections) {
                var relay = relayed.relay();
                return filters.relay(
                        service,
                        peer.node(),
                        number,
                        request,
                        outgoing -> connections.relay(outgoing, relay, attemptLimit));
            }
            return filters.run(
                    service,
                    peer.node(),
                    number,
                    request,
                    outgoing -> peer.client().send(outgoing, attemptLimit, shape));
        }

        private NodeResponse sendTo(Peer peer, TimeLimit attemptLimit) {
            selector.started(peer.node());
            try {
                var response = run(peer, attemptLimit);
                recordOutcome(peer, Optional.of(outcome(response)));
                return response;
            } catch (ServiceException failure) {
                failed(peer, failure, attemptLimit);
                throw failure;
            } catch (RuntimeException unexpected) {
                // The exception comes from a filter or from the request itself: the node is not to
                // blame.
                recordOutcome(peer, Optional.empty());
                throw unexpected;
            } finally {
                if (bypassesBreaker) {
                    peer.breaker().exitBypass();
                }
            }
        }

        private Outcome outcome(NodeResponse response) {
            if (response.content() instanceof NodeResponse.Cut) {
                return Outcome.UNREACHABLE;
            }
            var isBusy = !shedAt(response).isEmpty();
            return response.status() >= 500 && !isBusy ? Outcome.FAILED : Outcome.ANSWERED;
        }

        /**
         * Where the request was shed, as a value of {@link Overload#HEADER}; empty if it was not.
         */
        private String shedAt(NodeResponse response) {
            var isUnavailable =
                    response.status() == 503
                            || (relayed != null
                                    && relayed.relay()
                                            .protocol()
                                            .meansUnavailable(response.headers()));
            return isUnavailable ? response.header(Overload.HEADER).orElse("") : "";
        }

        private void failed(Peer peer, ServiceException failure, TimeLimit attemptLimit) {
            if (!(failure instanceof Fault)) {
                // A fault here is that of a filter, which may throw the same object each time.
                failure.initOrigin(service, peer.node().address());
            }
            isWithoutConnection = failure instanceof Unreachable && failure.node().isEmpty();
            var isTimedOut = attemptLimit.leftNanos(ticker.nanos()) <= 0;
            isNodeLost =
                    !isTimedOut && (failure instanceof Unreachable || failure instanceof Unknown);
            recordOutcome(
                    peer,
                    isWithoutConnection
                            ? Optional.empty()
                            : isTimedOut ? Optional.of(Outcome.FAILED) : outcomeOf(peer, failure));
        }

        /** Empty when the failure says nothing about the node. */
        private Optional<Outcome> outcomeOf(Peer peer, ServiceException failure) {
            return switch (failure) {
                case Unreachable _, Unknown _ ->
                        // A suspect node is avoided only until it responds.
                        Optional.of(Outcome.UNREACHABLE)
                                .filter(outcome -> !peer.transport().isInDoubt());
                case Malformed _ -> Optional.of(Outcome.FAILED);
                case Fault _, Cancelled _ -> Optional.empty();
            };
        }

        private void recordOutcome(Peer peer, Optional<Outcome> outcome) {
            if (outcome.isEmpty()) {
                peer.breaker().undecided();
            } else if (peer.breaker().ended(outcome.get())) {
                LOG.log(
                        Level.WARNING,
                        "{0} has failed repeatedly; while another node responds, it is skipped"
                                + " temporarily",
                        peer.transport().label());
            }
            selector.finished(peer.node(), outcome.orElse(Outcome.ANSWERED));
        }

        /** Returns when the call is to be attempted again; throws when it has failed. */
        void failed(ServiceException failure) {
            // The files of an upload may be readable only once.
            var isUndone = isShed && !(request.content() instanceof Multipart);
            var failed = new RetryRules.Failed(failure, request.idempotent() || isUndone);
            var pause =
                    rules.pause(failures.size(), failed, retryAfter, hasOtherNode())
                            .filter(wait -> retryable && !isBodyConsumed() && !peers.isClosed())
                            .filter(wait -> !isWithoutConnection || hasOtherNode())
                            .filter(wait -> limit.leftNanos(ticker.nanos()) > wait.toNanos());
            if (pause.isEmpty() || !(isExemptFromBudget() || budget.spend())) {
                failures.forEach(failure::addSuppressed);
                throw failure;
            }
            failures.add(failure);
            sleep(pause.get());
        }

        /** Whether streamed request values were sent already, which rules out a retry. */
        private boolean isBodyConsumed() {
            return relayed != null
                    ? !relayed.relay().isRepeatable()
                    : request.content() instanceof ItemBody items && items.isBegun();
        }

        /**
         * Whether the retry is exempt from the retry budget. When a node stops, all its calls fail
         * over at once, because none of them loads a node twice.
         */
        private boolean isExemptFromBudget() {
            return isNodeLost && hasOtherNode();
        }

        private Peer choose() {
            var view = view();
            if (tried.isEmpty()) {
                var peer = firstChoice(view);
                if (peer != null) {
                    tried = plus(tried, peer.node());
                    return peer;
                }
            }
            return choose(view);
        }

        /**
         * The node that the selector proposes, if it is healthy and its breaker admits the call.
         * Its cost does not depend on the number of nodes. Null after a few unusable proposals.
         */
        private @Nullable Peer firstChoice(Peers.View view) {
            Set<String> avoided = Set.of();
            for (int i = 0; i < CHOICES_MAX && !view.nodes().isEmpty(); i++) {
                var node = selector.select(view.nodes(), avoided);
                var peer = view.peers().get(node.id());
                if (peer != null && peer.isHealthy() && peer.breaker().enter()) {
                    return peer;
                }
                avoided = plus(avoided, node);
            }
            return null;
        }

        /** Chooses a node after examining all of them. */
        private Peer choose(Peers.View view) {
            var peer =
                    selectAdmitted(
                            view, excluded -> candidates(view, tried, excluded), Breaker::enter);
            if (peer == null) {
                peer =
                        selectAdmitted(
                                view,
                                excluded -> remaining(view, tried, excluded),
                                Breaker::enterBypass);
                bypassesBreaker = peer != null;
            }
            if (peer == null) {
                throw noNode(view);
            }
            tried = plus(tried, peer.node());
            return peer;
        }

        /**
         * Asks the selector for nodes until a circuit breaker admits the call.
         *
         * @param candidatesWithout the nodes to choose from, excluding those whose breaker refused
         * @return null when there is none
         */
        private @Nullable Peer selectAdmitted(
                Peers.View view,
                Function<Set<String>, List<Node>> candidatesWithout,
                Predicate<Breaker> enter) {
            Set<String> excluded = Set.of();
            for (var nodes = candidatesWithout.apply(excluded);
                    !nodes.isEmpty();
                    nodes = candidatesWithout.apply(excluded)) {
                var node = selector.select(nodes, tried);
                var peer = view.peers().get(node.id());
                if (peer != null && enter.test(peer.breaker())) {
                    return peer;
                }
                excluded = plus(excluded, node);
            }
            return null;
        }

        private boolean hasOtherNode() {
            return !admitted(view(), tried).isEmpty();
        }

        private TimeLimit attemptLimit() {
            var own = attemptTimeout.isZero() ? limit : limit.or(limitOfAttempt());
            return request.idempotent() ? own.withFailover(this) : own;
        }

        private TimeLimit limitOfAttempt() {
            return new TimeLimit(
                    ticker.nanos() + attemptTimeout.toNanos(),
                    false,
                    "no response to one attempt within " + Durations.format(attemptTimeout));
        }

        @Override
        public boolean canFailOver() {
            var view = view();
            return failures.size() < rules.retriesMax()
                    && !isBodyConsumed()
                    && view.nodes().stream()
                            .anyMatch(node -> !tried.contains(node.id()) && view.isHealthy(node));
        }

        private void sleep(Duration pause) {
            try {
                ticker.sleep(pause);
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new Cancelled(service + ": interrupted", interrupted);
            }
        }
    }

    private static Set<String> plus(Set<String> ids, Node node) {
        if (ids.isEmpty()) {
            return Set.of(node.id());
        }
        var more = new HashSet<>(ids);
        more.add(node.id());
        return more;
    }

    /**
     * Candidates in order of preference: healthy and untried, then untried, then any that the
     * circuit breaker admits; always without {@code excluded}.
     */
    private static List<Node> candidates(Peers.View view, Set<String> tried, Set<String> excluded) {
        var admitted = admitted(view, excluded);
        var untried = admitted.stream().filter(node -> !tried.contains(node.id())).toList();
        var healthy = untried.stream().filter(view::isHealthy).toList();
        return !healthy.isEmpty() ? healthy : !untried.isEmpty() ? untried : admitted;
    }

    /** All nodes, because no circuit breaker admits a call: untried ones if there are any. */
    private static List<Node> remaining(Peers.View view, Set<String> tried, Set<String> excluded) {
        var all = view.nodes().stream().filter(node -> !excluded.contains(node.id())).toList();
        var untried = all.stream().filter(node -> !tried.contains(node.id())).toList();
        return untried.isEmpty() ? all : untried;
    }

    /** Nodes whose circuit breaker admits a call, without {@code excluded}. */
    private static List<Node> admitted(Peers.View view, Set<String> excluded) {
        return view.nodes().stream()
                .filter(node -> view.admits(node) && !excluded.contains(node.id()))
                .toList();
    }

    private Unreachable noNode(Peers.View view) {
        var failure = new Unreachable(reason(view));
        // The failure concerns no single node.
        failure.initOrigin(service, "");
        return failure;
    }

    private String reason(Peers.View view) {
        if (!view.nodes().isEmpty()) {
            return "all nodes of "
                    + service
                    + " have failed repeatedly, and "
                    + Breaker.BYPASS_CALLS_MAX
                    + " calls already wait for a response of each: "
                    + view.nodes().stream().map(Node::address).toList();
        }
        return view.known() == 0
                ? "no node of "
                        + service
                        + " is known: start one, or set "
                        + Registry.addressKey(service)
                        + "=http://host:port"
                : "none of the known nodes of "
                        + service
                        + " ("
                        + view.known()
                        + ") can be chosen: compare their versions and labels with the selection of"
                        + " this client, and look for a warning that a node is left out";
    }
}
