package io.doudou.pubsub;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.pubsub.v1.ProjectSubscriptionName;
import com.google.pubsub.v1.TopicName;

import io.doudou.broker.SubscriptionOptions;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/**
 * The names of topics and subscriptions in Pub/Sub, which <a
 * href="https://cloud.google.com/pubsub/docs/pubsub-basics#resource_names">allows</a> 3 to 255
 * characters of a few kinds. Other names get a hash. Immutable.
 *
 * @param prefix the start of every topic and subscription name
 */
record Names(String project, String prefix) {

    private static final int CHARS_MAX = 255;

    /** How many characters of a name are kept before its hash. */
    private static final int READABLE_CHARS = 60;

    /** Names that need no hash. Excludes {@code +}, which separates topic and queue. */
    private static final Pattern PLAIN = Pattern.compile("(?!goog)[A-Za-z][\\w.~-]{2,254}");

    String topic(String topic) {
        return TopicName.format(project, name(topic));
    }

    /** The subscription that the members of a queue share: {@code orders+billing}. */
    String queue(String topic, String queue) {
        return subscription(name(topic) + "+" + queue);
    }

    /** The subscription of a single subscriber: {@code orders++0123456789abcdef}. */
    String alone(String topic, long id) {
        return subscription(name(topic) + "++%016x".formatted(id));
    }

    /** A subscription of another program, by its id or its full name. */
    String exact(String subscription) {
        return ProjectSubscriptionName.isParsableFrom(subscription)
                ? subscription
                : ProjectSubscriptionName.format(project, subscription);
    }

    /** A topic, and the subscription that keeps its messages. */
    record Store(String topic, String subscription) {}

    /**
     * Where dead letters are kept: {@code orders++dead+billing}, without a queue {@code
     * orders++dead}.
     */
    Store deadLetters(String topic, SubscriptionOptions options) {
        return store(options.deadLetterName().orElseGet(() -> derived(topic, "dead", options)));
    }

    /** Where messages are kept that are too large to be dead letters. */
    Store oversized(String topic, SubscriptionOptions options) {
        return store(derived(topic, "oversized", options));
    }

    private String derived(String topic, String kind, SubscriptionOptions options) {
        return id(name(topic) + "++" + kind + options.queue().map(queue -> "+" + queue).orElse(""));
    }

    private Store store(String id) {
        return new Store(
                TopicName.format(project, id), ProjectSubscriptionName.format(project, id));
    }

    private String subscription(String name) {
        return ProjectSubscriptionName.format(project, id(name));
    }

    private static String id(String name) {
        return name.length() <= CHARS_MAX && name.matches("[\\w.~+-]+") ? name : hashed(name);
    }

    private String name(String topic) {
        var name = prefix + topic;
        return PLAIN.matcher(name).matches() ? name : hashed(name);
    }

    private static String hashed(String name) {
        var readable = name.replaceAll("[^\\w.~+-]", "-");
        var begin = readable.substring(0, Math.min(readable.length(), READABLE_CHARS));
        var isPlain = PLAIN.matcher(begin.replace('+', '-')).matches();
        return (isPlain ? begin : "topic-" + begin) + "-" + hash(name);
    }

    static String hash(String text) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
