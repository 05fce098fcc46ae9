package io.doudou.system;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.option.Settings;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;

/** A queue that a program subscribes to a topic with. */
public record QueueOfTopic(String topic, String queue) {

    /**
     * The queues of {@link SystemOptions#QUEUES}.
     *
     * @throws IllegalArgumentException if an entry has another form
     */
    public static List<QueueOfTopic> in(Settings settings) {
        return SystemOptions.entries(settings, SystemOptions.QUEUES).stream()
                .map(QueueOfTopic::parse)
                .toList();
    }

    private static QueueOfTopic parse(String entry) {
        if (!entry.matches("(?:[^=%]|%\\p{XDigit}{2})++=(?:[^=%]|%\\p{XDigit}{2})++")) {
            throw new IllegalArgumentException(
                    "%s has \"%s\", but must be a list such as orders.placed=payments"
                            .formatted(SystemOptions.QUEUES.key(), entry));
        }
        var names = entry.split("=");
        return new QueueOfTopic(
                URLDecoder.decode(names[0].strip(), UTF_8),
                URLDecoder.decode(names[1].strip(), UTF_8));
    }

    /** Its entry in that setting. */
    public String entry() {
        return URLEncoder.encode(topic, UTF_8) + "=" + URLEncoder.encode(queue, UTF_8);
    }
}
