package io.doudou.openapi;

import java.util.HashSet;
import java.util.Set;

/** The schemas that occur in requests. */
final class SentSchemas {

    private final Set<String> seen = new HashSet<>();

    /** Collects them from all operations of a document. */
    SentSchemas(Node root) {
        root.at("paths").reachedMembers().forEach(this::addRequests);
    }

    private void addRequests(Node path) {
        add(path.at("parameters"));
        for (var operation : path.reachedMembers().toList()) {
            add(operation.at("parameters"));
            add(operation.at("requestBody"));
        }
    }

    private void add(Node node) {
        var target = node.reached();
        if (target.isPresent() && seen.add(target.get().identity())) {
            target.get().members().values().forEach(this::add);
            target.get().items().forEach(this::add);
        }
    }

    boolean contains(Schema schema) {
        return seen.contains(schema.node().identity());
    }
}
