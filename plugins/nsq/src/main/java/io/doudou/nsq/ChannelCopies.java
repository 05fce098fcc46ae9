package io.doudou.nsq;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Takes the queues of a topic along when a publisher changes to another nsqd. That may have been
 * down when a queue began, and would then keep nothing for it. Thread-safe.
 */
final class ChannelCopies {

    private static final int TOPICS_MAX = 10_000;

    private final Map<String, Use> lastUses = new ConcurrentHashMap<>();

    private record Use(Nsqd server, List<String> channels) {}

    /** To be called before each message. */
    void prepare(Nsqd server, String topic) {
        var last = lastUses.get(topic);
        if (last != null && !last.server().equals(server)) {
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

    private void remember(String topic, Nsqd server, TopicStats stats) {
        var queues =
                stats.channels().keySet().stream()
                        .filter(name -> Names.isValid(name) && !name.startsWith(Names.ALONE))
                        .toList();
        if (lastUses.size() < TOPICS_MAX || lastUses.containsKey(topic)) {
            lastUses.put(topic, new Use(server, queues));
        }
    }
}
