/**
 * Queries a gossip cluster from outside, for {@code doudou cluster}.
 *
 * <p>{@link io.doudou.cli.cluster.ClusterClient} queries members and explains failures; {@link
 * io.doudou.cli.cluster.ClusterView} is the member list of one of them; the other classes format
 * it. Names and metadata come from other machines, so control characters are masked before they are
 * printed. Uses {@code project} (failures), {@code shell} and the modules {@code gossip} and {@code
 * core}. Begin with {@code ClusterClient}.
 */
@NullMarked
package io.doudou.cli.cluster;

import org.jspecify.annotations.NullMarked;
