package io.doudou.cli;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.events.ManagementClient;
import io.doudou.cli.project.Failure;
import io.doudou.cli.run.NodeAddresses;
import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The queues of the nodes that {@code doudou run} has started for the current folder. */
final class RunQueues {

    private final CommandContext context;
    private final List<NodeAddresses.Entry> nodes;

    private RunQueues(CommandContext context, List<NodeAddresses.Entry> nodes) {
        this.context = context;
        this.nodes = nodes;
    }

    /** Empty if the user names a node, or no run has a service of this folder. */
    static Optional<RunQueues> of(CommandContext context, NodeOptions options) {
        return options.namesNode()
                ? Optional.empty()
                : Optional.of(NodeAddresses.find(context.folder()))
                        .filter(nodes -> !nodes.isEmpty())
                        .map(nodes -> new RunQueues(context, nodes));
    }

    /** As the response of one node; if there are several, each queue names its {@code node}. */
    Json all() {
        if (nodes.size() == 1) {
            return ask(nodes.getFirst());
        }
        var all = new ArrayList<Json>();
        byNode().forEach((node, queues) ->
                queues.forEach(it -> all.add(it.copy().put("node", node.name()))));
        return Json.object().put("queues", all);
    }

    /**
     * The client of the only node, or of the only one with this queue.
     *
     * @throws Failure when no node or several have it
     */
    ManagementClient clientOf(String queue, Optional<String> topic) {
        var owners = nodes.size() == 1 ? nodes : owners(queue, topic);
        var name = Printable.of(queue + topic.map(" of "::concat).orElse(""));
        if (owners.isEmpty()) {
            throw new Failure(
                    "no running service has the queue " + name + "; 'doudou events' lists them");
        }
        if (owners.size() > 1) {
            throw new Failure(
                    "several nodes have the queue %s; run this in the folder of one service, or choose:"
                            .formatted(name),
                    owners.stream().map(this::choice).toList());
        }
        return client(owners.getFirst());
    }

    private List<NodeAddresses.Entry> owners(String queue, Optional<String> topic) {
        return byNode().entrySet().stream()
                .filter(each -> each.getValue().stream().anyMatch(it -> is(it, queue, topic)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean is(Json row, String queue, Optional<String> topic) {
        return row.at("queue").text().equals(queue)
                && topic.map(row.at("topic").text()::equals).orElse(true);
    }

    private String choice(NodeAddresses.Entry node) {
        return Printable.of("  --node " + NodeOptions.address(context, node) + "  " + node.name());
    }

    /** Warns of each node that does not respond, and fails if none does. */
    private Map<NodeAddresses.Entry, List<Json>> byNode() {
        var queues = new LinkedHashMap<NodeAddresses.Entry, List<Json>>();
        for (var node : nodes) {
            try {
                queues.put(node, ask(node).at("queues").elements());
            } catch (Failure silent) {
                var name = Printable.of(node.name());
                context.terminal()
                        .warning("without the queues of " + name + ": " + silent.message());
            }
        }
        if (queues.isEmpty()) {
            throw new Failure("no service of doudou run responds; see its output");
        }
        return queues;
    }

    private Json ask(NodeAddresses.Entry node) {
        return client(node).send("GET", "/queues", List.of());
    }

    private ManagementClient client(NodeAddresses.Entry node) {
        if (node.address().isEmpty()) {
            throw new Failure(
                    Printable.of(node.name()) + " is not listening; see the output of doudou run");
        }
        return NodeOptions.client(context, node);
    }
}
