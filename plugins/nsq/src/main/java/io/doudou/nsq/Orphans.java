package io.doudou.nsq;

import io.doudou.fault.Unreachable;

import java.time.Duration;
import java.util.HashSet;
import java.util.Set;

/**
 * Deletes the channels that subscriptions without a queue have left behind. They are not ephemeral,
 * because those drop messages in silence. Not thread-safe.
 */
final class Orphans {

    /** A channel is deleted when it has had no client at two rounds in a row. */
    static final Duration INTERVAL = Duration.ofMinutes(2);

    private final Servers servers;
    private Set<Orphan> suspects = Set.of();

    private record Orphan(Nsqd server, String topic, String channel) {}

    Orphans(Servers servers) {
        this.servers = servers;
    }

    void sweep() {
        var found = new HashSet<Orphan>();
        try {
            servers.offer(server -> {
                server.topics().forEach(topic -> sweep(server, topic, found));
                return false;
            });
        } catch (Unreachable away) {
            // The subscriptions report the outage.
        }
        suspects = found;
    }

    private void sweep(Nsqd server, TopicStats topic, Set<Orphan> found) {
        topic.channels()
                .forEach((name, channel) -> {
                    if (name.startsWith(Names.ALONE) && channel.clients() == 0) {
                        var orphan = new Orphan(server, topic.name(), name);
                        found.add(orphan);
                        if (suspects.contains(orphan)) {
                            server.deleteChannel(topic.name(), name);
                        }
                    }
                });
    }
}
