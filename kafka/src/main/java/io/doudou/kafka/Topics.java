package io.doudou.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;

import io.doudou.fault.Cancelled;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownMemberIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.jspecify.annotations.Nullable;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Creates topics, and finds out where reading them begins. Thread-safe. */
final class Topics implements AutoCloseable {

    private static final Pattern PLAIN = Pattern.compile("(?!\\.{1,2}$)[\\w.-]{1,180}");
    private static final int READABLE_CHARS = 100;

    /** How long a new topic may be unknown to some servers. */
    private static final Duration HEARD_OF = Duration.ofSeconds(5);

    private static final Duration LOOK = Duration.ofMillis(20);

    /** How long {@link #current} uses the cache; an operator may change a topic at any time. */
    private static final Duration CURRENT = Duration.ofSeconds(1);

    private final Admin admin;
    private final Ticker ticker;
    private final String servers;
    private final String prefix;
    private final int partitionsWanted;
    private final Map<String, Found> found = new ConcurrentHashMap<>();

    /** The requests that publishers wait for, by topic. */
    private final Map<String, Future<Found>> finding = new ConcurrentHashMap<>();

    /** Cached topic metadata. A topic that is recreated under the same name has a new id. */
    record Found(Uuid id, List<TopicPartition> partitions, long nanos) {}

    private Found found(String name, Uuid id, int partitions) {
        var all = IntStream.range(0, partitions).mapToObj(each -> new TopicPartition(name, each));
        return new Found(id, all.toList(), ticker.nanos());
    }

    Topics(Settings settings, Duration patience, Ticker ticker) {
        this.ticker = ticker;
        var limit = Math.toIntExact(patience.toMillis());
        this.servers = ClientSettings.servers(settings);
        this.prefix = settings.get(KafkaOptions.PREFIX);
        this.partitionsWanted = settings.get(KafkaOptions.PARTITIONS);
        var own = new HashMap<String, Object>();
        own.put(AdminClientConfig.DEFAULT_API_TIMEOUT_MS_CONFIG, limit);
        own.put(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG, limit);
        this.admin = Admin.create(new ClientSettings(settings).with(own));
    }

    /**
     * The name of a topic in Kafka. A name that is too long or has <a
     * href="https://kafka.apache.org/documentation/#basic_ops_add_topic">illegal characters</a>
     * gets a hash.
     */
    String name(String topic) {
        if (PLAIN.matcher(topic).matches()) {
            return prefix + topic;
        }
        var readable = topic.replaceAll("[^\\w.-]", "-");
        var begin = readable.substring(0, Math.min(readable.length(), READABLE_CHARS));
        return prefix + begin + "-" + hash(topic);
    }

    private static String hash(String topic) {
        try {
            var digest = MessageDigest.getInstance("SHA-256").digest(topic.getBytes(UTF_8));
            return HexFormat.of().formatHex(digest);
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException("every JDK has SHA-256", impossible);
        }
    }

    /** The consumer group of a queue: {@code orders:billing}. */
    String group(String topic, String queue) {
        return name(topic) + ":" + queue;
    }

    /**
     * Finds a topic, and creates it if it is missing.
     *
     * @throws Unreachable when the servers are down or refuse the request
     */
    Found find(String topic) {
        var known = found.get(topic);
        if (known != null) {
            return known;
        }
        var present = describeOrCreate(name(topic));
        found.put(topic, present);
        return present;
    }

    /**
     * Finds a topic with a timeout. The request continues after the timeout, so that publishers
     * with short deadlines eventually succeed.
     */
    Found find(String topic, Duration patience) throws InterruptedException {
        var known = found.get(topic);
        if (known != null) {
            return known;
        }
        try {
            return finding.computeIfAbsent(topic, this::startFinding)
                    .get(patience.toNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException why ? why : explained(failed);
        } catch (java.util.concurrent.TimeoutException late) {
            throw new Unreachable(
                    "%s: Kafka at %s did not respond within %d ms"
                            .formatted(topic, servers, patience.toMillis()),
                    late);
        }
    }

    private Future<Found> startFinding(String topic) {
        var task = new FutureTask<>(() -> findForPublishers(topic));
        Thread.ofVirtual().name("doudou-kafka-topic").start(task);
        return task;
    }

    private Found findForPublishers(String topic) {
        try {
            return find(topic);
        } finally {
            finding.remove(topic);
        }
    }

    /** Finds a topic in recent metadata: an operator may have deleted it or added partitions. */
    Found current(String topic) {
        var known = found.get(topic);
        if (known != null && ticker.nanos() - known.nanos() < CURRENT.toNanos()) {
            return known;
        }
        return findAgain(topic);
    }

    /** Finds a topic, bypassing the cache. */
    Found findAgain(String topic) {
        found.remove(topic);
        return find(topic);
    }

    /** Handles a failure: if the topic was deleted, the next message recreates it. */
    void failed(String topic, Throwable why) {
        if (isUnknown(why) || why instanceof TimeoutException || isUnknown(why.getCause())) {
            found.remove(topic);
        }
    }

    private static boolean isUnknown(@Nullable Throwable why) {
        return why instanceof UnknownTopicOrPartitionException;
    }

    private Found describeOrCreate(String name) {
        try {
            return describe(name);
        } catch (Unreachable refused) {
            if (isUnknown(refused.getCause())) {
                return create(name);
            }
            throw refused;
        }
    }

    private Found describe(String name) {
        var described =
                result(admin.describeTopics(List.of(name)).allTopicNames())
                        .values()
                        .iterator()
                        .next();
        return found(name, described.topicId(), described.partitions().size());
    }

    private Found create(String name) {
        var wanted = new NewTopic(name, Optional.of(partitionsWanted), Optional.empty());
        try {
            var created = admin.createTopics(List.of(wanted));
            return found(name, result(created.topicId(name)), result(created.numPartitions(name)));
        } catch (Unreachable refused) {
            if (refused.getCause() instanceof TopicExistsException) {
                return whenHeardOf(() -> describe(name));
            }
            throw refused;
        }
    }

    /** The end offsets of a topic, including those of new partitions. */
    Map<TopicPartition, Long> ends(String topic) {
        var wanted =
                findAgain(topic).partitions().stream()
                        .collect(toMap(each -> each, _ -> OffsetSpec.latest()));
        var ends = new HashMap<TopicPartition, Long>();
        whenHeardOf(() -> result(admin.listOffsets(wanted).all()))
                .forEach((partition, end) -> ends.put(partition, end.offset()));
        return ends;
    }

    /**
     * Retries while a server does not yet know a new topic, which <a
     * href="https://kafka.apache.org/37/javadoc/org/apache/kafka/clients/admin/Admin.html">may take
     * seconds</a>, see {@code createTopics}.
     */
    private <T> T whenHeardOf(Supplier<T> question) {
        var end = ticker.nanos() + HEARD_OF.toNanos();
        while (true) {
            try {
                return question.get();
            } catch (Unreachable refused) {
                if (!isUnknown(refused.getCause()) || ticker.nanos() - end >= 0) {
                    throw refused;
                }
                pause();
            }
        }
    }

    private void pause() {
        try {
            ticker.sleep(LOOK);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for a topic of Kafka", stopped);
        }
    }

    /**
     * Starts a new group at the end offsets. An existing group reads partitions that were added
     * later from their first message. The end offsets are read before the group's offsets, so that
     * a second member doing this concurrently skips nothing published after the first one
     * subscribed. Servers <a
     * href="https://kafka.apache.org/37/javadoc/org/apache/kafka/clients/admin/Admin.html">refuse</a>
     * {@code alterConsumerGroupOffsets} for a group that has members.
     */
    void begin(String topic, String group) {
        var ends = ends(topic);
        var id = find(topic).id();
        var offsets = result(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        if (!offsets.isEmpty()) {
            return;
        }
        var next = new HashMap<TopicPartition, OffsetAndMetadata>();
        ends.forEach(
                (partition, end) -> next.put(partition, new OffsetAndMetadata(end, id.toString())));
        try {
            result(admin.alterConsumerGroupOffsets(group, next).all());
        } catch (Unreachable refused) {
            if (!(refused.getCause() instanceof UnknownMemberIdException)) {
                throw refused;
            }
            // The group already has active members.
        }
    }

    private <T> T result(KafkaFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException failed) {
            var cause = failed.getCause() == null ? failed : failed.getCause();
            throw explained(cause);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted while waiting for Kafka", stopped);
        }
    }

    /** Wraps a failure in an exception whose message says what to do. */
    Unreachable explained(Throwable failure) {
        var what =
                switch (failure) {
                    case AuthenticationException _ ->
                            " refuses the login, or is not trusted: see GDD_KAFKA_USER,"
                                    + " GDD_KAFKA_LOGIN and GDD_KAFKA_TRUST";
                    case AuthorizationException _ -> " refuses this: the user lacks rights";
                    default -> " cannot do this now";
                };
        return new Unreachable(
                "Kafka at %s%s (%s)".formatted(servers, what, failure.getMessage()), failure);
    }

    /** Whether an operator has to change something before this can work. */
    static boolean isRefusal(Throwable failure) {
        return failure.getCause() instanceof AuthenticationException
                || failure.getCause() instanceof AuthorizationException;
    }

    @Override
    public void close() {
        admin.close(Duration.ofSeconds(1));
    }
}
