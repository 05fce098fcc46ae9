package io.doudou.rabbitmq;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.stream.Collectors;

/**
 * The names that topics and queues have in RabbitMQ. Nearly every topic is its own routing key, so
 * that other programs find it. In the keys of a subscription, the words {@code *} and {@code #} are
 * <a href="https://www.rabbitmq.com/tutorials/tutorial-five-java">wildcards</a>, so topics with
 * these words are encoded.
 */
final class Names {

    /** The <a href="https://www.rabbitmq.com/docs/queues#names">most bytes</a> of a name. */
    private static final int BYTES_MAX = 255;

    /** The prefix of the hashed routing key of a topic that is too long. */
    private static final String HASHED = "%~";

    private Names() {}

    /** The routing key of a topic; different topics have different ones. */
    static String routingKey(String topic) {
        return withinLimit(
                Arrays.stream(topic.split("\\.", -1))
                        .map(Names::word)
                        .collect(Collectors.joining(".")));
    }

    private static String word(String word) {
        return switch (word) {
            case "*" -> "%2A";
            case "#" -> "%23";
            default -> word.startsWith("%") ? "%25" + word.substring(1) : word;
        };
    }

    /** The topic of a routing key; a hashed key stays as it is. */
    static String topic(String routingKey) {
        return Arrays.stream(routingKey.split("\\.", -1))
                .map(Names::decoded)
                .collect(Collectors.joining("."));
    }

    private static String decoded(String word) {
        return switch (word) {
            case "%2A" -> "*";
            case "%23" -> "#";
            default -> word.startsWith("%25") ? "%" + word.substring(3) : word;
        };
    }

    /** The RabbitMQ queue of a topic and a queue name: {@code micro:orders:billing}. */
    static String queue(String exchange, String topic, String queue) {
        return withinLimit(exchange + ":" + part(topic) + ":" + part(queue));
    }

    /** The private RabbitMQ queue of a subscription that is not a member of a queue. */
    static String ownQueue(String exchange, String topic, String unique) {
        return withinLimit(exchange + ":" + part(topic) + "::" + unique);
    }

    /**
     * The RabbitMQ queue for the dead letters of a queue: {@code micro:orders:billing:dead}.
     *
     * @param queue empty for the subscriptions without one
     */
    static String store(String exchange, String topic, String queue) {
        return withinLimit(exchange + ":" + part(topic) + ":" + part(queue) + ":dead");
    }

    /** The RabbitMQ queue for the dead letters of a queue with an exact name. */
    static String storeOfExact(String queue) {
        return withinLimit(queue + ".dead");
    }

    /**
     * The name of a queue as the user gave it.
     *
     * @throws IllegalArgumentException when it is too long
     */
    static String exact(String queue) {
        if (!fits(queue)) {
            throw new IllegalArgumentException(
                    "the name of a queue may have %s bytes in RabbitMQ, but is %s"
                            .formatted(BYTES_MAX, queue));
        }
        return queue;
    }

    /** Whether AMQP allows a name, key or property of this length. */
    static boolean fits(String name) {
        return name.getBytes(UTF_8).length <= BYTES_MAX;
    }

    private static String part(String text) {
        return text.replace("%", "%25").replace(":", "%3A");
    }

    private static String withinLimit(String name) {
        return fits(name) ? name : HASHED + hash(name);
    }

    private static String hash(String name) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(name.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }
}
