package io.doudou.registry;

import io.doudou.api.Api;

import java.util.Map;

/**
 * One running instance of a service.
 *
 * @param id unique among all nodes of a registry
 * @param address how to reach it: a base URL such as {@code http://10.0.0.5:6060/api}, {@code
 *     host:port} if the metadata name the protocol, or an address of its transport
 * @param metadata arbitrary key-value pairs. Keys with a meaning include {@code protocol}, by which
 *     the node is called ({@code http} when absent); {@code weight}, for the weighted selector (1
 *     when absent); {@code status}: {@code suspect} nodes are chosen only when no other is left,
 *     {@code dead} ones are announced only to say that they are gone; and {@code pages}, the port
 *     of its management pages if they have a separate one
 */
@Api
public record Node(String id, String address, Map<String, String> metadata) {
    public Node {
        metadata = Map.copyOf(metadata);
    }

    /**
     * Whether it wants calls. A node that is drained or not ready has the metadata {@code
     * doudou-serving=false}, and is chosen only when no other is left.
     */
    public boolean isServing() {
        return !"false".equals(metadata.get("doudou-serving"));
    }
}
