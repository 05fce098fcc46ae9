package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.management.recording.Traffic;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The edges of all nodes, added up. The ids of their ends are a kind, a colon and a name. */
final class Edges {

    static final String SERVICE = "service:";

    /** The callers that are no known service. */
    static final String CLIENTS = "clients:";

    /** The most edges of a page. */
    private static final int EDGES_MAX = 10_000;

    /** The most methods of an edge. */
    private static final int METHODS_MAX = 1000;

    /** One edge, whose traffic grows while the answers are read. */
    static final class Sum {

        final String from;
        final String to;
        final Map<String, Traffic> methods = new TreeMap<>();
        Traffic traffic = Traffic.NONE;

        Sum(String from, String to) {
            this.from = from;
            this.to = to;
        }

        private void add(Json edge) {
            traffic = traffic.plus(Figures.traffic(edge));
            for (var method : Untrusted.list(edge, "methods")) {
                if (methods.size() < METHODS_MAX) {
                    methods.merge(
                            Untrusted.name(method, "name"), Figures.traffic(method), Traffic::plus);
                }
            }
        }

        Json json() {
            var json = Json.object().put("from", from).put("to", to);
            json.put("declared", !from.equals(CLIENTS)).putAll(Figures.forUser(traffic));
            var byMethod = new ArrayList<Json>();
            methods.forEach((name, part) ->
                    byMethod.add(Json.object().put("name", name).putAll(Figures.forUser(part))));
            return json.putIfNotEmpty("methods", byMethod);
        }
    }

    private Edges() {}

    static List<Sum> of(Gathered all) {
        var services = new HashSet<String>();
        all.answers().forEach(answer -> services.addAll(answer.services()));
        all.missing().forEach(node -> services.addAll(node.peer().services()));
        var sums = new HashMap<List<String>, Sum>();
        for (var answer : all.answers()) {
            for (var edge : Untrusted.list(answer.content(), "edges")) {
                var ends = ends(edge, services);
                if (!ends.isEmpty() && (sums.size() < EDGES_MAX || sums.containsKey(ends))) {
                    sums.computeIfAbsent(ends, _ -> new Sum(ends.getFirst(), ends.getLast()))
                            .add(edge);
                }
            }
        }
        return sums.values().stream()
                .sorted(Comparator.comparing((Sum sum) -> sum.from).thenComparing(sum -> sum.to))
                .toList();
    }

    /** None for a kind that a later release has added. */
    private static List<String> ends(Json edge, Set<String> services) {
        var from = Untrusted.name(edge, "from");
        var to = Untrusted.name(edge, "to");
        return switch (edge.at("kind").text()) {
            case "CALL" -> List.of(SERVICE + from, SERVICE + to);
            case "OUTSIDE" ->
                    List.of(SERVICE + from, (services.contains(to) ? SERVICE : "outside:") + to);
            case "PUBLICATION" -> List.of(SERVICE + from, "topic:" + to);
            case "DELIVERY" -> List.of("topic:" + from, SERVICE + to);
            case "DATABASE" -> List.of(SERVICE + from, "database:" + to);
            default -> List.of();
        };
    }

    /**
     * The part of a service's traffic that the edges of known callers do not explain. Nodes count
     * in windows of their own, so a small difference means nothing.
     */
    static Optional<Sum> fromClients(String to, Traffic served, List<Sum> edges) {
        var known =
                edges.stream()
                        .filter(edge -> edge.to.equals(to) && edge.from.startsWith(SERVICE))
                        .map(edge -> edge.traffic)
                        .reduce(Traffic.NONE, Traffic::plus);
        long rest = served.count() - known.count();
        if (rest * 5 <= served.count()) {
            return Optional.empty();
        }
        var edge = new Sum(CLIENTS, to);
        long errors = Math.clamp(served.errors() - known.errors(), 0, rest);
        edge.traffic =
                new Traffic(rest, errors, served.rate() * rest / served.count(), served.buckets());
        return Optional.of(edge);
    }

    /** The traffic of all edges to a vertex. */
    static Traffic to(String id, List<Sum> edges) {
        return edges.stream()
                .filter(edge -> edge.to.equals(id))
                .map(edge -> edge.traffic)
                .reduce(Traffic.NONE, Traffic::plus);
    }

    static String kind(String id) {
        return id.substring(0, Math.max(0, id.indexOf(':')));
    }

    static String name(String id) {
        return id.substring(id.indexOf(':') + 1);
    }
}
