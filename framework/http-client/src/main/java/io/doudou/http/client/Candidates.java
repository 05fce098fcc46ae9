package io.doudou.http.client;

import io.doudou.registry.Node;
import io.doudou.selector.Selector;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The nodes that may get the calls of one method. Immutable.
 *
 * @param view from which they were taken
 */
record Candidates(
        Peers.View view,
        List<Node> nodes,
        Map<String, Candidate> byId,
        Selector selector,
        CanarySplit split) {

    @Nullable Candidate get(Node node) {
        return byId.get(node.id());
    }

    Candidates within(List<Node> others) {
        return new Candidates(view, others, byId, selector, split);
    }

    /**
     * The side of a canary's rule that a call belongs to. It goes to the others if none of those
     * can take it, and a canary's call also when it has failed there.
     */
    Candidates ofSide(String tag, int dice, Set<String> tried) {
        var wanting = within(split.wanting(tag, dice));
        var usual = within(split.usual());
        if (wanting.all().anyMatch(it -> isAvailable(it) && !tried.contains(it.node().id()))) {
            return wanting;
        }
        return usual.all().anyMatch(Candidates::isAvailable) ? usual : this;
    }

    private static boolean isAvailable(Candidate candidate) {
        return candidate.isServing() && candidate.peer().isReachable();
    }

    /** The nodes that are in service; all nodes if none of those can take the call. */
    Stream<Candidate> eligible() {
        var hasServing =
                all().anyMatch(each ->
                        each.isServing() && each.peer().isReachable() && !each.lacksMethod());
        return hasServing ? all().filter(Candidate::isServing) : all();
    }

    private Stream<Candidate> all() {
        return nodes.stream().map(this::get).filter(Objects::nonNull);
    }

    /** Returns a set of node ids with one more. */
    static Set<String> plus(Set<String> ids, Node node) {
        if (ids.isEmpty()) {
            return Set.of(node.id());
        }
        var more = new HashSet<>(ids);
        more.add(node.id());
        return Collections.unmodifiableSet(more);
    }
}
