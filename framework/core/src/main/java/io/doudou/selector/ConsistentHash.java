package io.doudou.selector;

import io.doudou.call.CallScope;
import io.doudou.registry.Node;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Sends the same key to the same node, by consistent hashing: each node has many positions on a
 * ring, and a key belongs to the next node after its own position (Karger and others, 1997). When a
 * node comes or goes, only the keys that it takes or leaves move.
 */
final class ConsistentHash implements Selector {

    /** Positions of one node; with this many, the shares of two nodes differ by about a tenth. */
    private static final int VIRTUAL_NODES = 128;

    private final String name;
    private final Selector fallback;
    private volatile @Nullable Ring last;

    /** During a rolling update, new methods have fewer nodes than the others. */
    private volatile @Nullable Ring previous;

    /**
     * @param name the metadata entry that holds the key
     * @param fallback the selector for calls without that entry
     */
    ConsistentHash(String name, Selector fallback) {
        this.name = name.toLowerCase(Locale.ROOT);
        this.fallback = fallback;
    }

    @Override
    public Node select(List<Node> nodes, Set<String> tried) {
        var key = CallScope.current().metadata().get(name);
        if (key == null) {
            return fallback.select(nodes, tried);
        }
        return ring(nodes).choose(key, tried);
    }

    private Ring ring(List<Node> nodes) {
        var known = last;
        if (known != null && known.isOf(nodes)) {
            return known;
        }
        var other = previous;
        var ring = other != null && other.isOf(nodes) ? other : new Ring(nodes);
        previous = known;
        last = ring;
        return ring;
    }

    /** The positions of the nodes, in their order on the ring. */
    private static final class Ring {

        // Replaced only by an equal list.
        private volatile List<Node> nodes;

        /** The position in the upper half of each number, and the node's index in the lower one. */
        private final long[] positions;

        Ring(List<Node> nodes) {
            this.nodes = nodes;
            this.positions = new long[nodes.size() * VIRTUAL_NODES];
            for (int i = 0; i < nodes.size(); i++) {
                for (int copy = 0; copy < VIRTUAL_NODES; copy++) {
                    long position = hash(nodes.get(i).id() + '#' + copy);
                    positions[i * VIRTUAL_NODES + copy] = position << Integer.SIZE | i;
                }
            }
            Arrays.sort(positions);
        }

        /** Usually the same list comes again, and need not be compared. */
        boolean isOf(List<Node> others) {
            if (nodes == others) {
                return true;
            }
            var isEqual = nodes.equals(others);
            if (isEqual) {
                nodes = others;
            }
            return isEqual;
        }

        Node choose(String key, Set<String> tried) {
            int at = Arrays.binarySearch(positions, (long) hash(key) << Integer.SIZE);
            int start = (at < 0 ? -at - 1 : at) % positions.length;
            if (!tried.isEmpty()) {
                for (int i = 0; i < positions.length; i++) {
                    var node = node((start + i) % positions.length);
                    if (!tried.contains(node.id())) {
                        return node;
                    }
                }
            }
            return node(start);
        }

        private Node node(int position) {
            return nodes.get((int) positions[position]);
        }

        /** 64-bit FNV-1a, mixed and truncated; the same on every machine. */
        private static int hash(String text) {
            long hash = 0xcbf29ce484222325L;
            for (int i = 0; i < text.length(); i++) {
                hash = (hash ^ text.charAt(i)) * 0x100000001b3L;
            }
            hash = (hash ^ hash >>> 33) * 0xff51afd7ed558ccdL;
            return (int) (hash >>> Integer.SIZE);
        }
    }
}
