package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.management.recording.Traffic;
import io.doudou.registry.Sighting;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Joins the answers of all nodes to the map: services, what they use, and the edges between. */
final class SystemMap {

    /** The most services of a map. */
    private static final int SERVICES_MAX = 2000;

    private SystemMap() {}

    static Json of(Gathered all) {
        var edges = new ArrayList<>(Edges.of(all));
        var served = served(all);
        var vertices = new TreeMap<String, Json>();
        for (var service : byService(all, edges).entrySet()) {
            var id = Edges.SERVICE + service.getKey();
            var traffic = served.getOrDefault(service.getKey(), Traffic.NONE);
            vertices.put(id, service(id, service.getValue(), traffic, edges));
            Edges.fromClients(id, traffic, edges).ifPresent(edges::add);
        }
        for (var edge : edges) {
            vertices.computeIfAbsent(edge.from, id -> withoutNodes(id, edges));
            vertices.computeIfAbsent(edge.to, id -> withoutNodes(id, edges));
        }
        return Json.object()
                .put("vertices", List.copyOf(vertices.values()))
                .put("edges", edges.stream().map(Edges.Sum::json).toList());
    }

    /** Leaves out a node that only shows the console, unless there is nothing else. */
    private static Map<String, Gathered> byService(Gathered all, List<Edges.Sum> edges) {
        var replies = new TreeMap<String, List<Reply>>();
        var isAlone = all.answers().size() + all.missing().size() == 1;
        for (var answer : all.answers()) {
            for (var name : answer.services()) {
                if (isAlone
                        || answer.json().has("address")
                        || hasEdge(Edges.SERVICE + name, edges)) {
                    replies.computeIfAbsent(name, _ -> new ArrayList<>()).add(answer);
                }
            }
        }
        for (var node : all.missing()) {
            for (var name : node.peer().services()) {
                replies.computeIfAbsent(name, _ -> new ArrayList<>()).add(node);
            }
        }
        var services = new TreeMap<String, Gathered>();
        replies.entrySet().stream()
                .limit(SERVICES_MAX)
                .forEach(each -> services.put(each.getKey(), Gathered.of(each.getValue(), "")));
        return services;
    }

    private static boolean hasEdge(String id, List<Edges.Sum> edges) {
        return edges.stream().anyMatch(edge -> edge.from.equals(id) || edge.to.equals(id));
    }

    private static Map<String, Traffic> served(Gathered all) {
        var served = new HashMap<String, Traffic>();
        for (var answer : all.answers()) {
            for (var service : Untrusted.list(answer.content(), "served")) {
                served.merge(
                        Untrusted.name(service, "name"), Figures.traffic(service), Traffic::plus);
            }
        }
        return served;
    }

    private static Json service(String id, Gathered nodes, Traffic traffic, List<Edges.Sum> edges) {
        var json = vertex(id).put("health", nodes.health());
        if (nodes.answers().stream().anyMatch(each -> isGateway(each, Edges.name(id)))) {
            json.put("kind", "gateway");
        }
        json.put("nodes", nodes.answers().size() + nodes.missing().size());
        json.put("nodesUp", nodes.nodesUp());
        var versions =
                Stream.concat(
                        nodes.answers().stream().map(each -> each.version(Edges.name(id))),
                        nodes.missing().stream().map(each -> each.peer().detail(Sighting.VERSION)));
        json.put(
                "versions",
                Json.texts(versions.filter(it -> !it.isEmpty()).distinct().sorted().toList()));
        Stream.concat(
                        nodes.answers().stream()
                                .map(each -> Untrusted.name(each.json(), "runtime")),
                        nodes.missing().stream().map(each -> each.peer().runtime()))
                .filter(runtime -> !runtime.isEmpty())
                .findFirst()
                .ifPresent(runtime -> json.put("runtime", runtime));
        if (!nodes.answers().isEmpty()) {
            var isRecorded =
                    nodes.answers().stream().anyMatch(each -> each.json().at("recording").isTrue());
            return isRecorded ? json.putAll(Figures.forUser(traffic)) : json;
        }
        if (nodes.health().equals("down")) {
            json.putAll(Figures.forUser(Edges.to(id, edges)));
        }
        var isForeign =
                nodes.missing().stream().allMatch(it -> it.reason() == Missing.Reason.FOREIGN);
        return isForeign ? json.put("foreign", true) : json;
    }

    /** The other services of a gateway's process forward nothing. */
    private static boolean isGateway(Answer node, String service) {
        return node.json().at("gateway").isTrue()
                && (service.equals("gateway") || !node.services().contains("gateway"));
    }

    /** A topic, a database, an outside API, or a service that is called but has no node. */
    private static Json withoutNodes(String id, List<Edges.Sum> edges) {
        var called = Edges.to(id, edges);
        if (!id.startsWith(Edges.SERVICE)) {
            var isDown =
                    Edges.kind(id).equals("outside")
                            && called.count() > 0
                            && called.errors() == called.count();
            return vertex(id).putIfNotEmpty("health", isDown ? "down" : "");
        }
        var json =
                vertex(id)
                        .put("health", healthWithoutNodes(called))
                        .put("nodes", 0)
                        .put("nodesUp", 0);
        return called.count() > 0 ? json.putAll(Figures.forUser(called)) : json;
    }

    /** A service without nodes is down for as long as calls to it fail. */
    static String healthWithoutNodes(Traffic called) {
        return called.errors() > 0 ? "down" : "unknown";
    }

    private static Json.Members vertex(String id) {
        return Json.object()
                .put("id", id)
                .put("kind", Edges.kind(id))
                .put("name", id.equals(Edges.CLIENTS) ? "Clients" : Edges.name(id));
    }
}
