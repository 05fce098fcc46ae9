package io.doudou.nats;

import io.nats.client.api.RetentionPolicy;
import io.nats.client.api.StreamInfo;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.OptionalLong;

/**
 * The consumers of a stream, as this program last saw them. After the servers have lost the stream,
 * publishers wait for them: the new stream would confirm a message, and drop it.
 *
 * @param created distinguishes the stream from a recreated one with the same name
 * @param count how many the stream had; 0 if it keeps messages without them
 * @param lostNanos when the loss was noticed; empty while nothing is awaited
 */
record StreamConsumers(ZonedDateTime created, long count, OptionalLong lostNanos, long seenNanos) {

    /** For consumers that were added since the count. */
    private static final Duration WAIT_MIN = Duration.ofSeconds(2);

    /** The consumer of a queue without members does not return. */
    private static final Duration WAIT_MAX = Duration.ofSeconds(15);

    private static final Duration COUNT_INTERVAL = Duration.ofMillis(100);

    private static final Logger LOG = System.getLogger(Streams.class.getName());

    static StreamConsumers of(StreamInfo stream, long now) {
        var drops = stream.getConfiguration().getRetentionPolicy() == RetentionPolicy.Interest;
        long count = drops ? stream.getStreamState().getConsumerCount() : 0;
        return new StreamConsumers(stream.getCreateTime(), count, OptionalLong.empty(), now);
    }

    boolean areAwaited() {
        return lostNanos.isPresent();
    }

    boolean needsCount(long now) {
        return areAwaited() && now - seenNanos >= COUNT_INTERVAL.toNanos();
    }

    /** The state after another look at the stream of a topic. */
    StreamConsumers next(String topic, StreamInfo stream, long now) {
        if (!created.equals(stream.getCreateTime())) {
            LOG.log(
                    Level.WARNING,
                    "NATS has lost the stream of {0} with all its messages; it was recreated",
                    topic);
            return new StreamConsumers(stream.getCreateTime(), count, OptionalLong.of(now), now);
        }
        if (!areAwaited()) {
            return of(stream, now);
        }
        long missing = count - stream.getStreamState().getConsumerCount();
        if (now - lostNanos.getAsLong() < (missing > 0 ? WAIT_MAX : WAIT_MIN).toNanos()) {
            return new StreamConsumers(created, count, lostNanos, now);
        }
        if (missing > 0) {
            LOG.log(
                    Level.WARNING,
                    "{0} of the {1} consumers of {2} are not back, and miss its messages until a"
                            + " subscriber creates them again",
                    missing,
                    count,
                    topic);
        }
        return of(stream, now);
    }
}
