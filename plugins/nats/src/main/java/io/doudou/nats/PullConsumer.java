package io.doudou.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.SubscriptionOptions;
import io.nats.client.JetStreamApiException;
import io.nats.client.JetStreamManagement;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.RetentionPolicy;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;

/**
 * The JetStream consumer of one subscription. One that exists is used unchanged, within its own
 * limits. Thread-safe.
 */
final class PullConsumer {

    private static final Logger LOG = System.getLogger(PullConsumer.class.getName());

    /** How long the consumer of a subscription without a queue outlives its process. */
    private static final Duration INACTIVE_THRESHOLD = Duration.ofMinutes(5);

    /** The maximum batch size of a pull request: enough to hide the round trip. */
    private static final int BATCH_MAX = 100;

    private static final Duration PULL_EXPIRY = Duration.ofSeconds(30);

    private static final Pattern VALID_NAME = Pattern.compile("[!-~&&[^.*>/\\\\]]{1,255}");

    private final Streams streams;
    private final String topic;
    private final SubscriptionOptions options;
    private final String firstName;

    /** As the servers have it, or as it will be created. */
    private volatile ConsumerConfiguration configuration;

    /**
     * Creates nothing in the servers yet.
     *
     * @throws IllegalArgumentException when an exact name is not valid in NATS
     */
    PullConsumer(
            Streams streams, String topic, SubscriptionOptions options, RandomGenerator random) {
        this.streams = streams;
        this.topic = topic;
        this.options = options;
        this.firstName =
                queueName(options)
                        .orElseGet(() -> "alone-" + new UUID(random.nextLong(), random.nextLong()));
        this.configuration = wanted(firstName).build();
    }

    /** The name of the consumer that the members of a queue share. */
    static Optional<String> queueName(SubscriptionOptions options) {
        if (!options.isExactName()) {
            return options.queue().map(queue -> "queue-" + Subjects.shortName(queue));
        }
        if (!VALID_NAME.matcher(options.queue().orElseThrow()).matches()) {
            throw new IllegalArgumentException(
                    "the queue \"%s\" cannot be a consumer of NATS, whose names are printable ASCII without spaces and . * > / \\"
                            .formatted(options.queue().orElseThrow()));
        }
        return options.queue();
    }

    String topic() {
        return topic;
    }

    String name() {
        return Objects.requireNonNullElse(configuration.getDurable(), firstName);
    }

    /** How long the servers wait for a sign of progress before they deliver a message again. */
    Duration acknowledgeWait() {
        return Objects.requireNonNullElse(configuration.getAckWait(), streams.acknowledgeWait());
    }

    int batchMax() {
        return (int) within(Math.min(options.waitingMax(), BATCH_MAX), configuration.getMaxBatch());
    }

    long bytesMax(long wanted) {
        return within(wanted, configuration.getMaxBytes());
    }

    Duration pullExpiry() {
        var limit = Objects.requireNonNullElse(configuration.getMaxExpires(), Duration.ZERO);
        return Duration.ofNanos(within(PULL_EXPIRY.toNanos(), limit.toNanos()));
    }

    private static long within(long wanted, long limit) {
        return limit > 0 ? Math.min(wanted, limit) : wanted;
    }

    /**
     * Creates the consumer unless it exists; from then on the stream keeps messages for it.
     *
     * @throws IllegalArgumentException when one exists that cannot be used
     */
    void create() {
        var stream = streams.of(topic);
        var found = streams.call(topic, management -> findOrAdd(management, stream));
        requireUsable(found);
        if (found.getMaxDeliver() > 0) {
            LOG.log(
                    Level.WARNING,
                    "the consumer {0} of {1} has max_deliver, so NATS drops messages without a dead"
                            + " letter after crashes and restarts: set it to -1",
                    firstName,
                    topic);
        }
        configuration = found;
        streams.clearPending(this);
    }

    /** Where topics share a stream, the name of a queue may be taken by another topic. */
    private ConsumerConfiguration findOrAdd(JetStreamManagement management, String stream)
            throws IOException, JetStreamApiException {
        var ownName = firstName + "-" + UUID.nameUUIDFromBytes(Subjects.of(topic).getBytes(UTF_8));
        var found = find(management, stream, firstName);
        if (!options.isExactName() && found.filter(this::coversTopic).isEmpty()) {
            var own = find(management, stream, ownName);
            if (own.isPresent()) {
                return own.get();
            }
            return add(management, stream, found.isPresent() ? ownName : firstName);
        }
        return found.isPresent() ? found.get() : add(management, stream, firstName);
    }

    private static Optional<ConsumerConfiguration> find(
            JetStreamManagement management, String stream, String name)
            throws IOException, JetStreamApiException {
        return Streams.ifFound(
                () -> management.getConsumerInfo(stream, name).getConsumerConfiguration());
    }

    private boolean coversTopic(ConsumerConfiguration found) {
        var filters = Objects.requireNonNullElse(found.getFilterSubjects(), List.<String>of());
        return filters.isEmpty()
                || filters.stream()
                        .anyMatch(filter -> Subjects.matches(filter, Subjects.of(topic)));
    }

    private ConsumerConfiguration add(JetStreamManagement management, String stream, String name)
            throws IOException, JetStreamApiException {
        var consumer = wanted(name);
        var retention = management.getStreamInfo(stream).getConfiguration().getRetentionPolicy();
        var start = options.start();
        // A work queue accepts only consumers that deliver all messages.
        if (retention == RetentionPolicy.WorkQueue
                || start.filter(time -> !time.isAfter(Instant.EPOCH)).isPresent()) {
            consumer.deliverPolicy(DeliverPolicy.All);
        } else if (start.isPresent()) {
            consumer.deliverPolicy(DeliverPolicy.ByStartTime)
                    .startTime(start.get().atZone(ZoneOffset.UTC));
        }
        return management.addOrUpdateConsumer(stream, consumer.build()).getConsumerConfiguration();
    }

    private ConsumerConfiguration.Builder wanted(String name) {
        var consumer =
                ConsumerConfiguration.builder()
                        .durable(name)
                        .filterSubject(Subjects.of(topic))
                        .deliverPolicy(DeliverPolicy.New)
                        .ackPolicy(AckPolicy.Explicit)
                        .ackWait(streams.acknowledgeWait());
        return options.queue().isEmpty()
                ? consumer.inactiveThreshold(INACTIVE_THRESHOLD)
                : consumer;
    }

    private void requireUsable(ConsumerConfiguration found) {
        if (!coversTopic(found)) {
            throw unusable("its filter excludes the topic");
        }
        if (found.getDeliverSubject() != null) {
            throw unusable("it is a push consumer");
        }
        if (found.getAckPolicy() != AckPolicy.Explicit) {
            throw unusable("its ack_policy is not explicit, so a crash would lose messages");
        }
    }

    private IllegalArgumentException unusable(String reason) {
        return new IllegalArgumentException(
                "the consumer %s cannot be used for %s: %s; choose another name for the queue"
                        .formatted(firstName, topic, reason));
    }

    /** The number of messages that are undelivered or unacknowledged. */
    long backlog() {
        var stream = streams.of(topic);
        var info = streams.call(topic, management -> management.getConsumerInfo(stream, name()));
        return info.getNumPending() + info.getNumAckPending();
    }

    /** Deletes the consumer; its undelivered messages are lost. */
    void delete() {
        var stream = streams.of(topic);
        streams.call(topic, management -> management.deleteConsumer(stream, name()));
    }
}
