package io.doudou.nats;

import io.doudou.broker.Incidents;
import io.nats.client.api.ConsumerInfo;
import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StreamInfo;
import io.nats.client.impl.NatsJetStreamMetaData;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Follows a consumer through its stream, so that a deleted one can be continued, and reports the
 * messages that it will never get. Thread-safe.
 *
 * <p>A consumer numbers its deliveries. In a stream with one subject, the stream's sequence runs
 * ahead of that number only when messages were removed unread. In other streams a gap has no size.
 */
final class ConsumerPosition {

    private static final String REMOVED = "the stream removed them unread, as its limits demand";

    /** The most deleted sequences of a stream that the servers are asked to list. */
    private static final int DELETED_MAX = 10_000;

    /** After a restart, a server tells when it stored a consumer, not when it created it. */
    private static final Duration CREATION_DRIFT_MAX = Duration.ofSeconds(1);

    private final Incidents incidents;
    private final String topic;
    private final Optional<String> queue;

    // Guarded by this.
    private @Nullable ZonedDateTime streamCreated;
    private @Nullable ZonedDateTime consumerCreated;
    private boolean isCountable;

    /** The stream's sequence up to which messages were received, or reported as missed. */
    private long passed;

    /** The newest first delivery: its sequence in the stream, and in the consumer. */
    private long streamSequence;

    private long consumerSequence;

    ConsumerPosition(Incidents incidents, String topic, Optional<String> queue) {
        this.incidents = incidents;
        this.topic = topic;
        this.queue = queue;
    }

    /** Whether the servers have had the consumer. */
    synchronized boolean isKnown() {
        return consumerCreated != null;
    }

    /** The sequence at which a lost consumer continues. */
    synchronized long next(Optional<StreamInfo> stream) {
        return stream.filter(this::isReplaced).isPresent() ? 1 : passed + 1;
    }

    private boolean isReplaced(StreamInfo stream) {
        return streamCreated != null && !streamCreated.equals(stream.getCreateTime());
    }

    private boolean isReplaced(ConsumerInfo consumer) {
        return consumerCreated != null
                && Duration.between(consumerCreated, consumer.getCreationTime())
                                .abs()
                                .compareTo(CREATION_DRIFT_MAX)
                        > 0;
    }

    /**
     * Takes the state of the servers.
     *
     * @param stream read before the consumer, which other members move on; empty if not allowed
     * @param isAdded whether this process has just created the consumer
     */
    synchronized void found(Optional<StreamInfo> stream, ConsumerInfo consumer, boolean isAdded) {
        isCountable = stream.filter(this::hasOnlyTheTopic).isPresent();
        if (stream.filter(this::isReplaced).isPresent()) {
            gap(OptionalLong.empty(), "its stream was lost, and created again");
            passed = 0;
        } else if (isKnown() && (isAdded || isReplaced(consumer))) {
            checkContinued(stream, consumer);
        } else if (!isAdded) {
            stream.ifPresent(known -> checkRemoved(known, consumer));
        }
        stream.ifPresent(known -> streamCreated = known.getCreateTime());
        begin(consumer, stream.map(ConsumerPosition::removed).orElse(0L));
    }

    private void begin(ConsumerInfo consumer, long removed) {
        var delivered = consumer.getDelivered();
        var settled = consumer.getNumAckPending() == 0 ? delivered : consumer.getAckFloor();
        consumerCreated = consumer.getCreationTime();
        streamSequence = Math.max(delivered.getStreamSequence(), removed);
        consumerSequence = delivered.getConsumerSequence();
        passed = Math.max(passed, Math.max(settled.getStreamSequence(), removed));
    }

    /** Other members may have read some of these messages, so their number is only a bound. */
    private void checkContinued(Optional<StreamInfo> stream, ConsumerInfo consumer) {
        long resumed = consumer.getDelivered().getStreamSequence();
        long lost = Math.max(resumed, stream.map(ConsumerPosition::unsafe).orElse(0L)) - passed;
        if (lost > 0) {
            gap(OptionalLong.empty(), "its consumer was deleted; at most " + lost + " are lost");
        }
    }

    /** The last sequence that a stream may have dropped while it lacked a consumer. */
    private static long unsafe(StreamInfo stream) {
        return retention(stream) == RetentionPolicy.Interest
                ? stream.getStreamState().getLastSequence()
                : removed(stream);
    }

    private void checkRemoved(StreamInfo stream, ConsumerInfo consumer) {
        long missed =
                removed(stream) - Math.max(passed, consumer.getDelivered().getStreamSequence());
        if (missed > 0 && isCountable) {
            gap(OptionalLong.of(missed), REMOVED);
        } else if (missed > 0
                && !isKnown()
                && consumer.getNumWaiting() == 0
                && retention(stream) == RetentionPolicy.Limits) {
            gap(
                    OptionalLong.empty(),
                    "the stream removed messages while the queue had no member, and NATS does not"
                            + " say of which subjects");
        }
    }

    /**
     * Reports what a limit per subject may have removed from the middle of a stream, before this
     * process began. The subject is then full of unread messages, and a sequence after the
     * consumer's position is missing; NATS does not say which subject that had.
     *
     * @param deleted asks the servers for the missing sequences
     */
    void checkSubjectLimit(StreamInfo stream, ConsumerInfo consumer, Supplier<List<Long>> deleted) {
        long limit = stream.getConfiguration().getMaxMsgsPerSubject();
        long position = consumer.getDelivered().getStreamSequence();
        long holes = stream.getStreamState().getDeletedCount();
        var isFull = limit > 0 && consumer.getNumPending() >= limit;
        var isInMiddle = holes > 0 && removed(stream) <= position;
        if (isFull
                && isInMiddle
                && retention(stream) == RetentionPolicy.Limits
                && (holes > DELETED_MAX || deleted.get().stream().anyMatch(at -> at > position))) {
            gap(OptionalLong.empty(), "its unread messages have reached max_msgs_per_subject");
        }
    }

    /** Reports what a stream may have dropped before a subscription could reach the servers. */
    void beganLate(StreamInfo stream, Instant subscribed) {
        var last = stream.getStreamState().getLastTime();
        if (retention(stream) == RetentionPolicy.Interest
                && last != null
                && last.toInstant().isAfter(subscribed)) {
            gap(OptionalLong.empty(), "they were published before it could reach the servers");
        }
    }

    /** Notes a message that has arrived. */
    synchronized void arrived(NatsJetStreamMetaData message) {
        if (message.deliveredCount() > 1 || message.streamSequence() <= streamSequence) {
            return;
        }
        long deliveries = message.consumerSequence() - consumerSequence;
        long missed = message.streamSequence() - streamSequence - deliveries;
        if (isCountable && deliveries > 0 && missed > 0) {
            gap(OptionalLong.of(missed), REMOVED);
        }
        streamSequence = message.streamSequence();
        consumerSequence = message.consumerSequence();
        passed = streamSequence;
    }

    private boolean hasOnlyTheTopic(StreamInfo stream) {
        var sources = stream.getConfiguration().getSources();
        return stream.getConfiguration().getSubjects().equals(List.of(Subjects.of(topic)))
                && (sources == null || sources.isEmpty());
    }

    /** The sequence up to which a stream has no messages any more. */
    private static long removed(StreamInfo stream) {
        return Math.max(0, stream.getStreamState().getFirstSequence() - 1);
    }

    private static RetentionPolicy retention(StreamInfo stream) {
        return stream.getConfiguration().getRetentionPolicy();
    }

    private void gap(OptionalLong size, String cause) {
        incidents.gap(topic, queue, size, cause);
    }
}
