package io.doudou.nsq;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.SubscriptionOptions;

import java.util.HexFormat;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The names of topics and channels. NSQ allows 64 letters, digits, dots, hyphens and underscores.
 */
final class Names {

    /** Begins the channels of subscriptions without a queue. */
    static final String ALONE = "doudou-alone-";

    /** The channel that keeps the messages of a topic of dead letters. */
    static final String DEAD_LETTERS = "doudou";

    private static final int LENGTH_MAX = 64;
    private static final int HASH_LENGTH = 12;
    private static final Pattern INVALID = Pattern.compile("[^\\w.-]");

    private Names() {}

    static boolean isValid(String name) {
        return name.length() <= LENGTH_MAX && !INVALID.matcher(name).find();
    }

    /** Returns a name that other programs must find as it is. */
    static String exact(String kind, String name) {
        if (!isValid(name)) {
            throw new IllegalArgumentException(
                    "NSQ cannot have the %s \"%s\": choose a name of at most 64 letters, digits, dots, hyphens and underscores"
                            .formatted(kind, name));
        }
        return name;
    }

    static String channel(SubscriptionOptions options, RandomGenerator random) {
        if (options.queue().isEmpty()) {
            return ALONE + HexFormat.of().toHexDigits(random.nextLong());
        }
        var queue = options.queue().get();
        if (queue.startsWith(ALONE)) {
            throw new IllegalArgumentException(
                    "the queue \"%s\" needs another name: channels that begin with %s are temporary"
                            .formatted(queue, ALONE));
        }
        return options.isExactName() ? exact("channel", queue) : fitted(queue);
    }

    /** The topic of a subscription's dead letters. */
    static String deadLetters(String topic, SubscriptionOptions options) {
        if (options.deadLetterName().equals(Optional.of(topic))) {
            throw new IllegalArgumentException(
                    "the dead letters of %s cannot be kept in that topic: choose another"
                            .formatted(topic));
        }
        // A dot in the queue's name could be taken for the end of the topic's.
        var usual =
                options.queue()
                        .map(queue ->
                                "dead."
                                        + topic
                                        + "."
                                        + queue.replace("%", "%25").replace(".", "%2E"))
                        .orElse("dead-alone." + topic);
        return options.deadLetterName().map(name -> exact("topic", name)).orElse(fitted(usual));
    }

    /** A name that NSQ does not allow ends in a hash, which keeps similar ones apart. */
    private static String fitted(String name) {
        if (isValid(name)) {
            return name;
        }
        var hash = UUID.nameUUIDFromBytes(name.getBytes(UTF_8)).toString();
        var allowed = INVALID.matcher(name).replaceAll("_");
        return allowed.substring(0, Math.min(allowed.length(), LENGTH_MAX - HASH_LENGTH - 1))
                + "-"
                + hash.substring(hash.length() - HASH_LENGTH);
    }
}
