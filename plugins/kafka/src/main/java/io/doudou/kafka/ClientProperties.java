package io.doudou.kafka;

import io.doudou.option.Settings;
import io.doudou.option.TextFile;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Set;

/**
 * The library's properties in the user's file, without those that would break a guarantee. No
 * message shows a value, because any may be a secret. Immutable.
 */
final class ClientProperties {

    private static final String DEADLINE =
            "requests end after 5 seconds, and publishing after delivery.timeout.ms";
    private static final String BYTES = "the broker passes on bytes";

    private static final List<Rule> RULES =
            List.of(
                    new Rule("acks", Set.of("all", "-1"), "accepted messages could be lost"),
                    new Rule("enable.idempotence", Set.of("true"), "retries could change order"),
                    new Rule(
                            "partitioner.ignore.keys",
                            Set.of("false"),
                            "messages of one key would lose their order"),
                    new Rule("transactional.id", Set.of(), "the broker begins no transactions"),
                    new Rule("max.block.ms", Set.of(), DEADLINE),
                    new Rule("request.timeout.ms", Set.of(), DEADLINE),
                    new Rule("default.api.timeout.ms", Set.of(), DEADLINE),
                    new Rule(
                            "enable.auto.commit",
                            Set.of("false"),
                            "offsets would be committed before their messages are handled"),
                    new Rule(
                            "allow.auto.create.topics",
                            Set.of("false"),
                            "the broker creates topics, with GDD_KAFKA_PARTITIONS"),
                    new Rule(
                            "group.id",
                            Set.of(),
                            "each subscription names its group in SubscriptionOptions"),
                    new Rule(
                            "auto.offset.reset",
                            Set.of("earliest"),
                            "waiting messages could be skipped; SubscriptionOptions says where a"
                                    + " queue begins"),
                    new Rule("key.serializer", Set.of(), BYTES),
                    new Rule("value.serializer", Set.of(), BYTES),
                    new Rule("key.deserializer", Set.of(), BYTES),
                    new Rule("value.deserializer", Set.of(), BYTES));

    private final Map<String, String> all = new HashMap<>();

    /** A kind of client. A property with its prefix is for that kind only. */
    enum Client {
        PRODUCER,
        CONSUMER,
        ADMIN;

        String prefix() {
            return name().toLowerCase(Locale.ROOT) + ".";
        }
    }

    /** A property that may only have one of these values, or none. */
    private record Rule(String property, Set<String> allowed, String reason) {}

    /**
     * Reads the file, if one is set.
     *
     * @throws IllegalArgumentException when it cannot be read, or has a refused property
     */
    ClientProperties(Settings settings) {
        var file = settings.get(KafkaOptions.PROPERTIES);
        if (!file.isBlank()) {
            read(file).forEach((name, value) -> all.put("" + name, value.toString().strip()));
            all.forEach(ClientProperties::check);
        }
    }

    private static Properties read(String file) {
        try {
            var properties = new Properties();
            properties.load(new StringReader(TextFile.read(Path.of(file))));
            return properties;
        } catch (IOException | IllegalArgumentException unreadable) {
            var key = KafkaOptions.PROPERTIES.key();
            if (file.contains("=")) {
                throw new IllegalArgumentException(
                        key + " holds properties, but must be the name of a file with them");
            }
            throw new IllegalArgumentException(
                    "%s is \"%s\", but must be a properties file that may be read: %s"
                            .formatted(key, file, unreadable),
                    unreadable);
        }
    }

    private static void check(String name, String value) {
        for (var rule : RULES) {
            if (rule.property().equals(withoutPrefix(name))
                    && !rule.allowed().contains(value.toLowerCase(Locale.ROOT))) {
                throw refused(name, rule.reason());
            }
        }
    }

    static IllegalArgumentException refused(String property, String reason) {
        return new IllegalArgumentException(
                "remove %s from the file of %s: %s"
                        .formatted(property, KafkaOptions.PROPERTIES.key(), reason));
    }

    private static String withoutPrefix(String name) {
        for (var client : Client.values()) {
            if (name.startsWith(client.prefix())) {
                return name.substring(client.prefix().length());
            }
        }
        return name;
    }

    /** The properties of one kind of client; those with its prefix replace the general ones. */
    Map<String, String> of(Client client) {
        var own = new HashMap<String, String>();
        all.forEach((name, value) -> {
            if (name.startsWith(client.prefix())) {
                own.put(withoutPrefix(name), value);
            } else if (name.equals(withoutPrefix(name))) {
                own.putIfAbsent(name, value);
            }
        });
        return own;
    }
}
