package io.doudou.http.client;

import io.doudou.registry.Node;
import io.doudou.registry.canary.Canary;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The nodes of a method, divided into canaries and the others. Immutable.
 *
 * @param canaries empty if there are none, or no other nodes
 */
record CanarySplit(List<Node> usual, Map<Canary, List<Node>> canaries) {

    static final CanarySplit NONE = new CanarySplit(List.of(), Map.of());

    static CanarySplit of(List<Node> nodes) {
        var usual = new ArrayList<Node>();
        var canaries = new LinkedHashMap<Canary, List<Node>>();
        for (var node : nodes) {
            Canary.of(node)
                    .map(it -> canaries.computeIfAbsent(it, _ -> new ArrayList<>()))
                    .orElse(usual)
                    .add(node);
        }
        return usual.isEmpty() || canaries.isEmpty() ? NONE : new CanarySplit(usual, canaries);
    }

    /**
     * The nodes that want a call.
     *
     * @param tag that of its request; may be empty
     * @param dice a random number below {@link Canary#ALL}
     */
    List<Node> wanting(String tag, int dice) {
        for (var each : canaries.entrySet()) {
            if (!tag.isEmpty() && each.getKey().tag().equals(tag)) {
                return each.getValue();
            }
        }
        int left = dice;
        for (var each : canaries.entrySet()) {
            left -= each.getKey().share();
            if (left < 0) {
                return each.getValue();
            }
        }
        return usual;
    }
}
