package io.doudou.jobs;

import io.doudou.fault.ServiceException;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.registry.canary.Canary;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.Comparator;
import java.util.List;

/**
 * Decides which node of a service runs a job that only one of them should run: the one with the
 * lowest id. All nodes eventually see the same list, so they need no coordination.
 *
 * @param own this node
 */
record JobElection(Registry registry, Service own) {

    // Log configurations select the logger by this name.
    private static final Logger LOG = System.getLogger("io.doudou.process.JobElection");

    /** Whether this node runs the job; false when the registry does not respond. */
    boolean isElected(String job) {
        try {
            var nodes =
                    registry.lookup(own.name()).stream()
                            .flatMap(it -> it.nodes().stream())
                            .toList();
            return candidates(nodes, job).stream()
                    .map(Node::id)
                    .min(Comparator.naturalOrder())
                    .filter(own.nodes().getFirst().id()::equals)
                    .isPresent();
        } catch (ServiceException unavailable) {
            LOG.log(
                    Level.WARNING,
                    "the job "
                            + job
                            + " is skipped this time, because the registry cannot say which node"
                            + " should run it: "
                            + unavailable.getMessage());
            return false;
        }
    }

    /** Canaries stand aside only if all nodes know of that; else two would elect each other. */
    private static List<Node> candidates(List<Node> nodes, String job) {
        if (!nodes.stream().allMatch(Canary::isKnownTo)) {
            return nodes;
        }
        var stable = nodes.stream().filter(it -> Canary.leavesTo(it, job)).toList();
        return stable.isEmpty()
                ? nodes.stream().filter(it -> Canary.of(it).isPresent()).toList()
                : stable;
    }
}
