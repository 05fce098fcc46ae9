package io.doudou.openapi;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The schemas that occur in requests. */
final class RequestSchemas {

    private final Set<String> seen = new HashSet<>();

    private final Choices choices;

    /** Collects them from all operations of a document. */
    RequestSchemas(Node root, Choices choices) {
        this.choices = choices;
        Operations.pathItems(root).forEach(this::addRequests);
    }

    private void addRequests(Node path) {
        add(path.at("parameters"));
        for (var operation : path.resolvedMembers().toList()) {
            add(operation.at("parameters"));
            add(operation.at("requestBody"));
        }
    }

    private void add(Node node) {
        var pending = new ArrayList<>(List.of(node));
        while (!pending.isEmpty()) {
            var next = pending.removeLast();
            if (seen.add(next.address())) {
                next.referenced().ifPresent(pending::add);
                pending.addAll(next.members().values());
                pending.addAll(next.items());
                if (next.at("discriminator").exists()) {
                    next.resolved()
                            .map(Schema::of)
                            .map(choices::records)
                            .ifPresent(pending::addAll);
                }
            }
        }
    }

    boolean contains(Node schema) {
        return seen.contains(schema.address());
    }
}
