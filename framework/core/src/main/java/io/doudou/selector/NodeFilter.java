package io.doudou.selector;

import io.doudou.api.Api;
import io.doudou.registry.Node;
import io.doudou.registry.Service;

/**
 * Decides which nodes of a service may be chosen. Called for each node at a client's first call and
 * when the registry has a change, not for every call. Stateless and thread-safe.
 *
 * <pre>{@code
 * NodeFilter.version("2.1").and(NodeFilter.label("zone", "west"))
 * }</pre>
 */
@Api
@FunctionalInterface
public interface NodeFilter {

    /** Whether {@code node}, which has this version of the service, may be chosen. */
    boolean admits(Service version, Node node);

    /** Returns a filter that accepts the nodes that both filters accept. */
    default NodeFilter and(NodeFilter other) {
        return (version, node) -> admits(version, node) && other.admits(version, node);
    }

    /** Accepts every node. */
    static NodeFilter all() {
        return (version, node) -> true;
    }

    /** Accepts nodes of exactly this version. */
    static NodeFilter version(String text) {
        return (version, node) -> version.version().equals(text);
    }

    /** Accepts nodes whose metadata has this value under this key. */
    static NodeFilter label(String key, String value) {
        return (version, node) -> value.equals(node.metadata().get(key));
    }

    /**
     * Accepts nodes with this tag of Consul, which is the metadata {@code tag:NAME=true}. As in
     * Consul, case is ignored.
     */
    static NodeFilter tag(String name) {
        var key = "tag:" + name;
        return (version, node) ->
                node.metadata().entrySet().stream()
                        .filter(each -> each.getKey().equalsIgnoreCase(key))
                        .anyMatch(each -> each.getValue().equals("true"));
    }

    /** Accepts nodes that offer an endpoint, such as {@code Greeter.Hello}. */
    static NodeFilter endpoint(String name) {
        return (version, node) -> version.offers(node, name);
    }
}
