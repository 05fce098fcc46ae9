package io.doudou.nsq;

import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;

import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Gives an nsqd the queues that a topic has on others, when a publisher begins to use it. It may
 * have been down when a queue began, and would then keep nothing for it. Thread-safe.
 */
final class ChannelCopies {

    private static final int TOPICS_MAX = 10_000;

    private final Map<String, Use> lastUses = new ConcurrentHashMap<>();

    private record Use(Nsqd server, List<String> channels) {}

    /** To be called before each message. */
    void prepare(Nsqd server, String topic, Servers servers) {
        var last = lastUses.get(topic);
        if (last == null && lastUses.size() < TOPICS_MAX) {
            var queues = queuesElsewhere(server, topic, servers);
            queues.forEach(channel -> server.createChannel(topic, channel));
            lastUses.putIfAbsent(topic, new Use(server, queues));
        } else if (last != null && !last.server().equals(server)) {
            last.channels().forEach(channel -> server.createChannel(topic, channel));
        }
        var _ =
                server.has(
                        topic,
                        stats -> {
                            remember(topic, server, stats);
                            return true;
                        });
    }

    private static List<String> queuesElsewhere(Nsqd chosen, String topic, Servers servers) {
        var queues = new TreeSet<String>();
        for (var other : servers.responding()) {
            try {
                if (!other.equals(chosen)) {
                    other.topic(topic).ifPresent(stats -> queues.addAll(queues(stats)));
                }
            } catch (Unreachable | Unknown away) {
                // The chosen server can take the message all the same.
                servers.avoid(other);
            }
        }
        return List.copyOf(queues);
    }

    private static List<String> queues(TopicStats stats) {
        return stats.channels().keySet().stream()
                .filter(name -> Names.isValid(name) && !name.startsWith(Names.ALONE))
                .toList();
    }

    private void remember(String topic, Nsqd server, TopicStats stats) {
        if (lastUses.size() < TOPICS_MAX || lastUses.containsKey(topic)) {
            lastUses.put(topic, new Use(server, queues(stats)));
        }
    }
}
