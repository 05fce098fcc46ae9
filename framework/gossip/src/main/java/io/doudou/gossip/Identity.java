package io.doudou.gossip;

import io.doudou.api.Api;
import io.doudou.gossip.wire.Address;
import io.doudou.gossip.wire.Bytes;
import io.doudou.gossip.wire.Versions;

/**
 * The identity of this node in the cluster.
 *
 * @param name unique in the cluster
 * @param address where others reach it, by UDP and TCP
 * @param meta metadata of the application; at most 512 bytes
 * @param versions the protocol versions that it supports: {@link Versions#STANDARD} for nearly all,
 *     while members of Serf need delegate versions 2 5 4
 */
@Api
public record Identity(String name, Address address, Bytes meta, Versions versions) {

    /** The maximum metadata size that memberlist passes on. */
    public static final int META_BYTES_MAX = 512;

    public Identity {
        if (name.isEmpty()) {
            throw new IllegalArgumentException("a node needs a name");
        }
        requireMetaSize(meta);
        if (!versions.isValid()) {
            throw new IllegalArgumentException("versions cannot be " + versions);
        }
    }

    static void requireMetaSize(Bytes meta) {
        if (meta.length() > META_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "metadata of " + meta.length() + " bytes is over " + META_BYTES_MAX);
        }
    }
}
