package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.management.recording.Traffic;
import io.doudou.registry.Sighting;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Joins the answers of all nodes to the page of one service. */
final class ServiceView {

    private final String name;
    private final String id;
    private final Gathered nodes;
    private final List<Edges.Sum> edges;

    ServiceView(String name, Gathered all) {
        this.name = name;
        this.id = Edges.SERVICE + name;
        this.nodes = all.of(name);
        this.edges = Edges.of(all);
    }

    /** Whether it has a node or a caller. */
    boolean isKnown() {
        return !nodes.isEmpty() || edges.stream().anyMatch(edge -> edge.to.equals(id));
    }

    Json json() {
        var json = Json.object().put("name", name);
        json.put(
                "health",
                nodes.isEmpty()
                        ? SystemMap.healthWithoutNodes(Edges.to(id, edges))
                        : nodes.health());
        json.put(
                "hasDocument",
                nodes.answers().stream().anyMatch(it -> it.content().at("hasDocument").isTrue()));
        var rows =
                Stream.concat(
                        nodes.answers().stream().map(this::node),
                        nodes.missing().stream().map(ServiceView::node));
        json.put("nodes", rows.sorted(Comparator.comparing(row -> row.at("node").text())).toList());
        json.put("warnings", rows("warnings", "timeMicros", "level", "logger", "message"));
        json.put("versions", versions());
        json.put("methods", methods());
        json.put("callers", edges(edge -> edge.to.equals(id)));
        json.put("callees", edges(edge -> edge.from.equals(id)));
        json.put(
                "jobs",
                rows(
                        "jobs",
                        "name",
                        "schedule",
                        "running",
                        "runs",
                        "failures",
                        "lastSuccessAt",
                        "nextAt",
                        "lastStartAt",
                        "lastDuration",
                        "lastFailed",
                        "lastTraceId"));
        return json.put(
                "queues",
                rows(
                        "queues",
                        "queue",
                        "topic",
                        "backlog",
                        "deadLetters",
                        "failure",
                        "failingSince",
                        "othersUnknown",
                        "error"));
    }

    private List<Json> edges(Predicate<Edges.Sum> isChosen) {
        return edges.stream().filter(isChosen).map(Edges.Sum::json).toList();
    }

    private Json node(Answer answer) {
        var content = answer.content();
        var json = Json.object().put("node", answer.node());
        json.putAll(Untrusted.copy(answer.json(), "address", "runtime", "framework", "recording"));
        json.put("services", Json.texts(answer.services()));
        json.putIfNotEmpty("version", answer.version(name));
        json.put("status", status(answer.peer().map(Peer::status).orElse(Sighting.Status.ALIVE)));
        json.put("health", Gathered.health(answer));
        json.putAll(
                Untrusted.copy(
                        content,
                        "message",
                        "uptimeSeconds",
                        "processors",
                        "heapBytes",
                        "heapMaxBytes",
                        "inFlight"));
        json.put("cpu", Figures.decimal(Untrusted.number(content, "cpuPerMille") / 1000.0));
        json.putAll(Figures.forUser(served(answer)));
        json.put(
                "checks",
                Untrusted.copyEach(content, "checks", "name", "status", "critical", "error"));
        json.put(
                "workers",
                Untrusted.copyEach(
                        content, "workers", "name", "status", "since", "restarts", "error"));
        return json.put(
                "logLevel", Untrusted.copy(content.at("logLevel"), "level", "logger", "until"));
    }

    private static Traffic served(Answer answer) {
        return Untrusted.list(answer.content(), "methods").stream()
                .map(Figures::traffic)
                .reduce(Traffic.NONE, Traffic::plus);
    }

    /** The traffic of each version, by which a canary is judged. */
    private List<Json> versions() {
        var rows = new ArrayList<Json>();
        var byVersion =
                new TreeMap<>(
                        nodes.answers().stream()
                                .collect(Collectors.groupingBy(each -> each.version(name))));
        for (var version : byVersion.entrySet()) {
            var traffic =
                    version.getValue().stream()
                            .map(ServiceView::served)
                            .reduce(Traffic.NONE, Traffic::plus);
            rows.add(
                    Json.object()
                            .put("version", version.getKey())
                            .put("nodes", version.getValue().size())
                            .putAll(Figures.forUser(traffic)));
        }
        return rows;
    }

    private static Json node(Missing node) {
        var peer = node.peer();
        return Json.object()
                .put("node", peer.id())
                .put("address", peer.address())
                .put("services", Json.texts(peer.services()))
                .putIfNotEmpty("version", peer.detail(Sighting.VERSION))
                .putIfNotEmpty("runtime", peer.runtime())
                .putIfNotEmpty("framework", peer.detail(Sighting.FRAMEWORK))
                .put("status", status(peer.status()))
                .put("health", peer.isDead() ? "down" : "unknown")
                .put("reason", node.reason().word())
                .put("message", node.message());
    }

    private static String status(Sighting.Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }

    /** The methods that its nodes serve; if none has answered, those that others call. */
    private List<Json> methods() {
        var traffic = new LinkedHashMap<List<String>, Traffic>();
        for (var answer : nodes.answers()) {
            for (var method : Untrusted.list(answer.content(), "methods")) {
                var key = List.of(Untrusted.name(method, "name"), Untrusted.name(method, "route"));
                traffic.merge(key, Figures.traffic(method), Traffic::plus);
            }
        }
        if (nodes.answers().isEmpty()) {
            edges.stream()
                    .filter(edge -> edge.to.equals(id))
                    .flatMap(edge -> edge.methods.entrySet().stream())
                    .forEach(it ->
                            traffic.merge(List.of(it.getKey(), ""), it.getValue(), Traffic::plus));
        }
        return traffic.entrySet().stream()
                .limit(Untrusted.ELEMENTS_MAX)
                .map(each ->
                        method(each.getKey().getFirst(), each.getKey().getLast(), each.getValue()))
                .toList();
    }

    private Json method(String method, String route, Traffic traffic) {
        var json = Json.object().put("name", method).putIfNotEmpty("route", route);
        int space = route.indexOf(' ');
        if (space > 0) {
            json.put("method", route.substring(0, space)).put("path", route.substring(space + 1));
        }
        var callers = new ArrayList<Json>();
        for (var edge : edges) {
            var calls = edge.methods.get(method);
            if (calls != null && edge.to.equals(id)) {
                callers.add(Json.object().put("from", edge.from).putAll(Figures.forUser(calls)));
            }
        }
        return json.putAll(Figures.forUser(traffic)).put("callers", callers);
    }

    /** The rows of each node, with its id. */
    private List<Json> rows(String array, String... members) {
        var rows = new ArrayList<Json>();
        for (var answer : nodes.answers()) {
            for (var row : Untrusted.copyEach(answer.content(), array, members)) {
                rows.add(row.put("node", answer.node()));
            }
        }
        return rows;
    }
}
