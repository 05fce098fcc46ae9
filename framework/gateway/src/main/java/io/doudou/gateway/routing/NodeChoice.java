package io.doudou.gateway.routing;

import io.doudou.call.HeaderList;
import io.doudou.registry.Node;

import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/**
 * The nodes of one route, divided by the rules for versions. Immutable.
 *
 * @param usual for requests that no rule takes: the nodes of versions without a rule, or all nodes
 *     if none of those is healthy
 */
record NodeChoice(List<Node> usual, List<NodeChoice.Branch> branches) {

    /** A rule with the nodes of its version; empty if none of them is healthy. */
    record Branch(VersionRule rule, List<Node> nodes) {}

    /**
     * @param own the gateway's rules for the members' service
     */
    static NodeChoice of(List<Member> members, List<VersionRule> own) {
        var rules =
                Stream.concat(own.stream(), VersionRule.announced(members, own).stream()).toList();
        var versions = rules.stream().map(VersionRule::version).toList();
        var usual =
                ifHealthy(members.stream().filter(it -> !versions.contains(it.version())).toList());
        return new NodeChoice(
                usual.isEmpty() ? members.stream().map(Member::node).toList() : usual,
                rules.stream().map(rule -> branch(rule, members)).toList());
    }

    NodeChoice withoutRandomShares() {
        return new NodeChoice(
                usual,
                branches.stream()
                        .map(it -> new Branch(it.rule().withoutRandomShare(), it.nodes()))
                        .toList());
    }

    private static Branch branch(VersionRule rule, List<Member> members) {
        var own = members.stream().filter(member -> member.version().equals(rule.version()));
        return new Branch(rule, ifHealthy(own.toList()));
    }

    private static List<Node> ifHealthy(List<Member> members) {
        return members.stream().allMatch(member -> member.isSuspect() || !member.node().isServing())
                ? List.of()
                : members.stream().map(Member::node).toList();
    }

    /**
     * The nodes for a request; empty only if the route has none. Headers come before shares.
     *
     * @param dice returns a random number below {@link VersionRule#ALL}
     */
    List<Node> nodes(HeaderList headers, IntSupplier dice) {
        if (branches.isEmpty()) {
            return usual;
        }
        for (var branch : branches) {
            var rule = branch.rule();
            if (!rule.header().isEmpty()
                    && !branch.nodes().isEmpty()
                    && rule.value().equals(headers.get(rule.header()))) {
                return branch.nodes();
            }
        }
        var left = dice.getAsInt();
        for (var branch : branches) {
            left -= branch.rule().share();
            if (left < 0) {
                return branch.nodes().isEmpty() ? usual : branch.nodes();
            }
        }
        return usual;
    }
}
