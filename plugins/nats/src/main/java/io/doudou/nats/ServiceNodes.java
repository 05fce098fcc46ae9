package io.doudou.nats;

import io.doudou.registry.MicroForm;
import io.doudou.registry.Service;
import io.doudou.registry.SnapshotWatch;

import java.time.Duration;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The known nodes of one service, from their responses and announcements. Guarded by the registry's
 * lock.
 *
 * <p>A crashed node announces nothing. It is removed when it has missed one query and its program
 * has no connection to the servers any more, or when it has missed three queries. When all nodes
 * fall silent at once and stay connected, their server is the likelier cause, so they get longer.
 */
final class ServiceNodes {

    /** How long a node may take to respond to a query. */
    static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(1);

    private static final int MISSES_MAX = 3;

    /** With a query each second, this outlasts the 20 s in which a node leaves a frozen server. */
    private static final int COMMON_MISSES_MAX = 30;

    private static final int NODES_MAX = 10_000;

    final String name;
    final Set<SnapshotWatch> watches = new HashSet<>();

    private final Map<String, KnownNode> nodes = new LinkedHashMap<>();

    /** When this process last used the service. */
    long usedNanos;

    /** When the last query was sent; valid only if {@link #isQueried}. */
    long queriedNanos;

    boolean isQueried;

    /** When a node last responded. */
    long respondedNanos;

    /** When the next refresh is due. */
    long nextNanos;

    ServiceNodes(String name, long now) {
        this.name = name;
        this.usedNanos = now;
        this.nextNanos = now;
        this.respondedNanos = now - 1;
    }

    /** The last announced state of a node. */
    private static final class KnownNode {
        Service announced;

        /** The inbox of its program; empty when unknown. */
        String inbox = "";

        long respondedNanos;
        int misses;

        KnownNode(Service announced) {
            this.announced = announced;
        }
    }

    boolean isEmpty() {
        return nodes.isEmpty();
    }

    void querySent(long now) {
        isQueried = true;
        queriedNanos = now;
        nextNanos = now + RESPONSE_TIMEOUT.toNanos();
    }

    /**
     * Adds or updates nodes.
     *
     * @param inbox the inbox of their program; empty when unknown
     */
    void update(Service service, String inbox, long now) {
        respondedNanos = now;
        for (var node : service.nodes()) {
            if (nodes.size() < NODES_MAX || nodes.containsKey(node.id())) {
                var announced = MicroForm.restored(service.withNodes(List.of(node)));
                var seen = nodes.computeIfAbsent(node.id(), id -> new KnownNode(announced));
                seen.announced = announced;
                seen.inbox = inbox;
                seen.respondedNanos = now;
                seen.misses = 0;
            }
        }
    }

    /** Removes deregistered nodes. */
    void remove(Service service) {
        service.nodes().forEach(node -> nodes.remove(node.id()));
    }

    /**
     * Counts missed responses after the response timeout.
     *
     * @param refresh the time until the next query if all nodes have responded
     * @param isCounting whether missed responses count at the moment
     */
    void countMisses(long now, Duration refresh, boolean isCounting) {
        var isSilent = false;
        var areAllSilent =
                nodes.values().stream().allMatch(seen -> seen.respondedNanos - queriedNanos < 0);
        for (var seen : List.copyOf(nodes.entrySet())) {
            if (isCounting && seen.getValue().respondedNanos - queriedNanos < 0) {
                isSilent = true;
                seen.getValue().misses++;
                var isSpared = areAllSilent && !seen.getValue().inbox.isEmpty();
                if (seen.getValue().misses >= (isSpared ? COMMON_MISSES_MAX : MISSES_MAX)) {
                    nodes.remove(seen.getKey());
                }
            }
        }
        nextNanos = isSilent ? now : queriedNanos + refresh.toNanos();
    }

    /** The inboxes of programs whose nodes did not respond to the last query. */
    Set<String> silentInboxes() {
        return nodes.values().stream()
                .filter(seen -> seen.misses > 0 && !seen.inbox.isEmpty())
                .map(seen -> seen.inbox)
                .collect(Collectors.toSet());
    }

    /** Removes unresponsive nodes whose inbox has no subscriber; returns whether there were any. */
    boolean removeUnsubscribed(Predicate<String> isGoneInbox) {
        return nodes.values().removeIf(seen -> seen.misses > 0 && isGoneInbox.test(seen.inbox));
    }

    /**
     * The nodes, grouped by version.
     *
     * @param own the nodes that are registered in this process
     */
    List<Service> snapshot(List<Service> own) {
        var versions = new LinkedHashMap<String, Service>();
        var ids = new HashSet<String>();
        for (var service : own) {
            ids.add(service.nodes().getFirst().id());
            add(service, versions);
        }
        nodes.forEach((id, seen) -> {
            if (!ids.contains(id)) {
                add(seen.announced, versions);
            }
        });
        return List.copyOf(versions.values());
    }

    private static void add(Service one, Map<String, Service> versions) {
        versions.merge(one.version(), one, (before, _) -> one.withNodesOf(List.of(before, one)));
    }
}
