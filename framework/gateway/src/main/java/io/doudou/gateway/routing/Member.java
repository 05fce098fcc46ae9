package io.doudou.gateway.routing;

import io.doudou.registry.Node;

import java.util.HashMap;

/**
 * A node of a service, as the gateway calls it.
 *
 * @param node with an address without a path
 * @param basePath the path of the address under which it is registered
 * @param version of the service
 * @param description of its process
 */
record Member(Node node, String basePath, String version, Description description) {

    private static final String STATUS = "status";
    private static final String SUSPECT = "suspect";

    boolean isSuspect() {
        return SUSPECT.equals(node.metadata().get(STATUS));
    }

    /** Returns a copy that is chosen only when no other node is left. */
    Member suspect() {
        var metadata = new HashMap<>(node.metadata());
        metadata.put(STATUS, SUSPECT);
        var suspect = new Node(node.id(), node.address(), metadata);
        return new Member(suspect, basePath, version, description);
    }
}
