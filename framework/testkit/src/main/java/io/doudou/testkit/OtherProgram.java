package io.doudou.testkit;

import io.doudou.api.Spi;
import io.doudou.registry.Node;

import java.util.List;
import java.util.Set;

/**
 * A program that shares a registry's server without Doudou, and writes and reads entries as that
 * server's other users do. {@link RegistryContract} checks that both sides mean the same.
 */
@Spi
public interface OtherProgram {

    /** What an entry can say, and how a {@link Node} says it. */
    enum Meaning {
        /** Entries at different addresses are different nodes, although they have one id. */
        IDENTITY,
        /** The address begins with {@code https://}. */
        TLS,
        /** The metadata {@code weight}. */
        WEIGHT,
        /** The metadata {@code tag:NAME=true}. */
        TAGS,
        /** A node that is not {@linkplain Node#isServing serving} gets no calls. */
        HEALTH
    }

    /** What {@link #register} can express. */
    Set<Meaning> writes();

    /** Writes the server's own kind of entry for a node, without Doudou's metadata. */
    void register(String service, Node node) throws Exception;

    /** What {@link #callable} can tell; nothing when not overridden. */
    default Set<Meaning> reads() {
        return Set.of();
    }

    /** The nodes that this program would call, as it understands the server's entries. */
    default List<Node> callable(String service) throws Exception {
        return List.of();
    }
}
