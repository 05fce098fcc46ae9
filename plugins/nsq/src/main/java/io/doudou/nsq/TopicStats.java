package io.doudou.nsq;

import java.util.HashMap;
import java.util.Map;

/**
 * What one nsqd tells of a topic.
 *
 * @param depth the messages that no channel has got yet
 * @param published the messages since the start of the server
 */
record TopicStats(String name, long depth, long published, Map<String, Channel> channels) {

    /**
     * A channel of the topic.
     *
     * @param backlog its messages, also those that a client holds
     */
    record Channel(long backlog, long clients) {}

    static TopicStats of(Json topic) {
        var channels = new HashMap<String, Channel>();
        for (var each : topic.objects("channels")) {
            var backlog =
                    each.number("depth")
                            + each.number("in_flight_count")
                            + each.number("deferred_count");
            channels.put(
                    each.text("channel_name"), new Channel(backlog, each.number("client_count")));
        }
        return new TopicStats(
                topic.text("topic_name"),
                topic.number("depth"),
                topic.number("message_count"),
                channels);
    }

    boolean has(String channel) {
        return channels.containsKey(channel);
    }

    boolean hasChannels() {
        return !channels.isEmpty();
    }

    /** An ephemeral channel, such as that of {@code nsq_tail}, keeps nothing for a queue. */
    boolean hasLastingChannels() {
        return channels.keySet().stream().anyMatch(name -> !name.endsWith("#ephemeral"));
    }

    long backlog(String channel) {
        return depth + channels.getOrDefault(channel, new Channel(0, 0)).backlog();
    }
}
