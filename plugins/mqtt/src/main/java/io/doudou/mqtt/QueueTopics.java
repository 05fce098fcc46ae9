package io.doudou.mqtt;

import java.util.List;
import java.util.regex.Pattern;

/**
 * The topics of MQTT by which the members of a queue share messages. Immutable.
 *
 * @param group the name of the queue as a part of a topic, which has no {@code /}, {@code +} and
 *     {@code #}
 */
record QueueTopics(String group, String topic) {

    private static final String LOST = "doudou/lost/";

    /** A filter for the lost members of all queues. */
    static final String ALL_LOST = LOST + "#";

    /** Characters to escape; a percent sign only where it could be read as an escape. */
    private static final Pattern SPECIAL = Pattern.compile("[/+#\\x00]|%(?=2[35BF]|00)");

    /** Escapes special characters in the queue name; ordinary names stay as they are. */
    static QueueTopics of(String queue, String topic) {
        return new QueueTopics(level(queue), topic);
    }

    /** A text as one level of a topic. */
    static String level(String text) {
        return SPECIAL.matcher(text)
                .replaceAll(found -> "%%%02X".formatted((int) found.group().charAt(0)));
    }

    /** The topic to which a closing member republishes its unprocessed messages. */
    String requeueTopic() {
        return "doudou/queue/" + group + "/" + topic;
    }

    /** The topic filters that each member subscribes to. */
    List<String> filters() {
        var share = "$share/" + group + "/";
        return List.of(share + topic, share + requeueTopic(), willTopic("+"));
    }

    /**
     * A topic that all members subscribe to, so that the server tells whether there is one. They
     * take an empty message there for a cleared will, and ignore it.
     */
    String presenceTopic() {
        return willTopic("$members/present");
    }

    /** The topic of a session's last will, which is retained while its member is lost. */
    String willTopic(String id) {
        return LOST + group + "/" + topic + "/" + id;
    }
}
