package io.doudou.management.recording;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Collects the edges of the map from the sites and the declarations of a node. */
final class Edges {

    private final Recorder recorder;
    private final Map<Ends, Map<String, Traffic>> edges = new HashMap<>();

    private record Ends(Edge.Kind kind, String service, String target) {}

    private Edges(Recorder recorder) {
        this.recorder = recorder;
    }

    static List<Edge> of(Recorder recorder) {
        var all = new Edges(recorder);
        long now = recorder.nanos();
        recorder.sites().all().forEach(site -> all.add(site, now));
        all.addDeclared();
        return all.edges.entrySet().stream()
                .map(each -> edge(each.getKey(), each.getValue()))
                .sorted(
                        Comparator.comparing(Edge::from)
                                .thenComparing(Edge::to)
                                .thenComparing(Edge::kind))
                .toList();
    }

    private void add(Site site, long nowNanos) {
        var key = site.key();
        kind(key.kind(), site.isOutside())
                .map(kind -> methods(new Ends(kind, key.service(), key.target())))
                .ifPresent(methods ->
                        methods.merge(key.name(), site.meter().traffic(nowNanos), Traffic::plus));
    }

    /** A declaration of no particular service is left out once another edge has its target. */
    private void addDeclared() {
        var program = recorder.declarations().program();
        var unowned = new ArrayList<Ends>();
        for (var declared : recorder.declarations().all()) {
            var isCall = declared.kind() == Span.Kind.CALL;
            var isOutside = isCall && recorder.sites().isOutside(declared.target());
            var target =
                    isCall && !isOutside
                            ? recorder.served().registered(declared.target())
                            : declared.target();
            var ends =
                    new Ends(
                            kind(declared.kind(), isOutside).orElseThrow(),
                            declared.owner().service(),
                            target);
            if (ends.service().equals(program) && ends.kind() != Edge.Kind.DELIVERY) {
                unowned.add(ends);
            } else {
                methods(ends);
            }
        }
        unowned.stream().filter(ends -> !hasTarget(ends)).forEach(this::methods);
    }

    private boolean hasTarget(Ends wanted) {
        return edges.keySet().stream()
                .anyMatch(ends ->
                        ends.kind() == wanted.kind() && ends.target().equals(wanted.target()));
    }

    private Map<String, Traffic> methods(Ends ends) {
        return edges.computeIfAbsent(ends, _ -> new TreeMap<>());
    }

    private static Optional<Edge.Kind> kind(Span.Kind kind, boolean isOutside) {
        return switch (kind) {
            case REQUEST, JOB -> Optional.empty();
            case CALL -> Optional.of(isOutside ? Edge.Kind.OUTSIDE : Edge.Kind.CALL);
            case PUBLICATION -> Optional.of(Edge.Kind.PUBLICATION);
            case DELIVERY -> Optional.of(Edge.Kind.DELIVERY);
            case STATEMENT -> Optional.of(Edge.Kind.DATABASE);
        };
    }

    private static Edge edge(Ends ends, Map<String, Traffic> methods) {
        var sum = methods.values().stream().reduce(Traffic.NONE, Traffic::plus);
        return switch (ends.kind()) {
            case DELIVERY -> new Edge(ends.kind(), ends.target(), ends.service(), sum, Map.of());
            case PUBLICATION -> new Edge(ends.kind(), ends.service(), ends.target(), sum, Map.of());
            case CALL, OUTSIDE, DATABASE ->
                    new Edge(
                            ends.kind(),
                            ends.service(),
                            ends.target(),
                            sum,
                            Collections.unmodifiableMap(methods));
        };
    }
}
