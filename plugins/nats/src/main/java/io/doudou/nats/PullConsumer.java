package io.doudou.nats;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Need;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Unreachable;
import io.nats.client.api.AckPolicy;
import io.nats.client.api.ConsumerConfiguration;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.DeliverPolicy;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StreamInfo;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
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
    private final JetStreamApi api;
    private final SharedConsumers shared;
    private final ConsumerPosition position;
    private final String topic;
    private final String subject;
    private final SubscriptionOptions options;
    private final String firstName;

    /** Empty until the servers have the consumer. */
    private volatile String stream = "";

    /** When it was asked for, if the servers could not be reached then. */
    private volatile Optional<Instant> delayedSince = Optional.empty();

    /** As the servers have it, or as it will be created. */
    private volatile ConsumerConfiguration configuration;

    /**
     * Creates nothing in the servers yet.
     *
     * @throws IllegalArgumentException when an exact name is not valid in NATS
     */
    PullConsumer(
            Streams streams,
            SharedConsumers shared,
            String topic,
            SubscriptionOptions options,
            RandomGenerator random) {
        this.api = streams.api();
        this.shared = shared;
        this.position = new ConsumerPosition(streams.incidents(), topic, options.queue());
        this.subject = Subjects.of(topic);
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

    String subject() {
        return subject;
    }

    String stream() {
        return stream;
    }

    ConsumerPosition position() {
        return position;
    }

    boolean is(String otherStream, String otherName) {
        return stream.equals(otherStream) && name().equals(otherName);
    }

    /** False while the subscription of another topic pulls for both. */
    boolean isPulling() {
        return !isWide() || shared.isPulling(this);
    }

    /** Whether its filter may select other subjects than the topic. */
    boolean isWide() {
        return !subject.equals(configuration.getFilterSubject());
    }

    String pullSubject() {
        return api.pullSubject(stream, name());
    }

    /** Notes that the servers cannot be reached, so that it later begins at this time. */
    void delay(Instant now) {
        delayedSince = Optional.of(now);
        streams.markPending(this);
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
        try {
            requireNoNamesake();
            var name = streams.of(topic);
            var info = streams.info(name);
            var found = find(name);
            var consumer = found.orElseGet(() -> add(name, info));
            adopt(name, consumer.getConsumerConfiguration());
            if (found.isPresent() && info.isPresent() && !position.isKnown()) {
                position.checkSubjectLimit(info.get(), consumer, () -> api.deleted(name));
            }
            position.found(info, consumer, found.isEmpty());
            delayedSince = Optional.empty();
            streams.clearPending(this);
        } catch (Unreachable failure) {
            streams.forget(topic);
            throw failure;
        }
    }

    private void adopt(String streamName, ConsumerConfiguration found) {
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
        stream = streamName;
        streams.incidents().met(need(streamName, name()));
        streams.incidents().met(need(streams.wanted(topic).getName(), firstName));
    }

    /** The stream and the consumer, as far as they are known to be missing. */
    List<Need> missing() {
        var wanted = streams.wanted(topic);
        var needs = new ArrayList<Need>();
        if (!streams.isNamed(topic)) {
            streams.missing(subject, wanted).ifPresent(needs::add);
        }
        if (!needs.isEmpty()) {
            needs.add(need(wanted.getName(), firstName));
        } else if (find(streams.of(topic)).isEmpty()) {
            needs.add(need(streams.of(topic), freeName(streams.of(topic))));
        }
        return needs;
    }

    private Need need(String streamName, String name) {
        return Need.resource(
                "the consumer %s of %s".formatted(name, topic),
                "nats consumer add %s %s --filter '%s' --pull --ack explicit --deliver new --defaults"
                        .formatted(streamName, name, subject));
    }

    /** A stream that sources the topic does not cover its subject, so no look-up finds it. */
    private void requireNoNamesake() {
        if (!options.isExactName() || position.isKnown() || streams.isNamed(topic)) {
            return;
        }
        var own = streams.existing(topic);
        if (own.flatMap(name -> api.consumer(name, firstName)).isPresent()) {
            return;
        }
        for (var other : api.ifAllowed(JetStreamApi::streamNames).orElse(List.of())) {
            if (api.ifAllowed(allowed -> hasNamesake(allowed, other)).orElse(false)) {
                throw new IllegalArgumentException(
                        "the consumer %s is in the stream %s, which has copies of %s: set GDD_NATS_STREAMS=%s=%s to continue it, or choose another name for the queue"
                                .formatted(firstName, other, topic, subject, other));
            }
        }
    }

    private boolean hasNamesake(JetStreamApi allowed, String other) {
        return allowed.consumer(other, firstName).filter(this::covers).isPresent()
                && allowed.count(other, subject) > 0;
    }

    /** Where topics share a stream, the name of a queue may be taken by another topic. */
    private Optional<ConsumerInfo> find(String streamName) {
        var found = api.consumer(streamName, firstName);
        if (found.filter(this::covers).isPresent()) {
            return found;
        }
        var own = api.ifAllowed(allowed -> allowed.consumer(streamName, suffixedName()));
        var isForeign =
                options.isExactName()
                        && !position.isKnown()
                        && !shared.isUsed(streamName, firstName);
        return own.flatMap(each -> each).or(() -> isForeign ? found : Optional.empty());
    }

    private String freeName(String streamName) {
        var isTaken =
                api.consumer(streamName, firstName).filter(found -> !covers(found)).isPresent();
        return isTaken ? suffixedName() : firstName;
    }

    private String suffixedName() {
        return firstName + "-" + UUID.nameUUIDFromBytes(subject.getBytes(UTF_8));
    }

    private boolean covers(ConsumerInfo found) {
        return coversTopic(found.getConsumerConfiguration());
    }

    private boolean coversTopic(ConsumerConfiguration found) {
        var filters = Objects.requireNonNullElse(found.getFilterSubjects(), List.<String>of());
        return filters.isEmpty()
                || filters.stream().anyMatch(filter -> Subjects.matches(filter, subject));
    }

    private ConsumerInfo add(String streamName, Optional<StreamInfo> info) {
        var name = position.isKnown() ? name() : freeName(streamName);
        if (!streams.mayCreate()) {
            throw streams.incidents().unmet(need(streamName, name), null);
        }
        var wanted = position.isKnown() ? continued(info) : starting(name);
        // A work queue accepts only consumers that deliver all messages.
        if (info.filter(PullConsumer::isWorkQueue).isPresent()) {
            wanted.deliverPolicy(DeliverPolicy.All).startTime(null).startSequence(null);
        }
        long stored = info.filter(this::maySkip).isPresent() ? api.count(streamName, subject) : 0;
        var added = api.addConsumer(streamName, wanted.build());
        // So that the publishers of this process count the new consumer.
        streams.forget(topic);
        warnOfSkipped(name, delayedSince.isPresent() ? stored - added.getNumPending() : stored);
        delayedSince.ifPresent(
                since -> streams.info(streamName).ifPresent(now -> position.beganLate(now, since)));
        return added;
    }

    /** Whether a queue begins after the stored messages, without having chosen its start. */
    private boolean maySkip(StreamInfo info) {
        return !position.isKnown()
                && options.queue().isPresent()
                && options.start().isEmpty()
                && !isWorkQueue(info)
                && info.getStreamState().getMsgCount() > 0;
    }

    private void warnOfSkipped(String name, long skipped) {
        if (skipped > 0) {
            LOG.log(
                    Level.WARNING,
                    "the consumer %s did not exist, and skips the %s stored messages of %s: it is new, was deleted, or had no member for its inactive_threshold. With fromBeginning(), a queue reads them"
                            .formatted(name, skipped, topic));
        }
    }

    private static boolean isWorkQueue(StreamInfo info) {
        return info.getConfiguration().getRetentionPolicy() == RetentionPolicy.WorkQueue;
    }

    /** The consumer that the servers have lost, from the oldest message that has not arrived. */
    private ConsumerConfiguration.Builder continued(Optional<StreamInfo> info) {
        return ConsumerConfiguration.builder(configuration)
                .deliverPolicy(DeliverPolicy.ByStartSequence)
                .startTime(null)
                .startSequence(position.next(info));
    }

    private ConsumerConfiguration.Builder starting(String name) {
        var consumer = wanted(name);
        var start = options.start().or(() -> delayedSince);
        if (start.filter(time -> !time.isAfter(Instant.EPOCH)).isPresent()) {
            consumer.deliverPolicy(DeliverPolicy.All);
        } else if (start.isPresent()) {
            consumer.deliverPolicy(DeliverPolicy.ByStartTime)
                    .startTime(start.get().atZone(ZoneOffset.UTC));
        }
        return consumer;
    }

    private ConsumerConfiguration.Builder wanted(String name) {
        var consumer =
                ConsumerConfiguration.builder()
                        .durable(name)
                        .filterSubject(subject)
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
        var info =
                api.consumer(streams.of(topic), name())
                        .orElseThrow(
                                () -> new Unreachable(topic + ": NATS has no consumer " + name()));
        return info.getNumPending() + info.getNumAckPending();
    }

    /** Deletes the consumer; its undelivered messages are lost. */
    void delete() {
        api.deleteConsumer(streams.of(topic), name());
    }
}
