package io.doudou.data.outbox;

import io.doudou.broker.Message;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.function.ToLongFunction;

/** Deletes the events for which no subscriber has come in two weeks. Thread-safe. */
final class Retention {

    private static final Logger LOG = System.getLogger(Retention.class.getName());

    static final Duration PERIOD = Duration.ofDays(14);

    /**
     * How long this process itself must have seen no subscriber, because all may have been down.
     */
    static final Duration OBSERVATION = Duration.ofMinutes(10);

    private static final Duration LOG_INTERVAL = Duration.ofHours(1);

    private final Ticker ticker;

    // Guarded by this.
    private long total;
    private Instant logFrom = Instant.MIN;

    Retention(Ticker ticker) {
        this.ticker = ticker;
    }

    /**
     * @param oldest when the oldest waiting event was published
     * @param deletion deletes the events from before a time, and returns their number
     */
    void apply(
            String topic, Instant absentSince, Instant oldest, ToLongFunction<Instant> deletion) {
        var now = ticker.now();
        var limit = now.minus(PERIOD);
        if (oldest.isBefore(limit) && !absentSince.plus(OBSERVATION).isAfter(now)) {
            count(topic, deletion.applyAsLong(limit), now);
        }
    }

    private synchronized void count(String topic, long deleted, Instant now) {
        total += deleted;
        if (deleted > 0 && !now.isBefore(logFrom)) {
            logFrom = now.plus(LOG_INTERVAL);
            LOG.log(
                    Level.WARNING,
                    "{0} events of {1} are deleted, because no subscriber has come in {2} days ({3}"
                            + " of all topics so far)",
                    deleted,
                    Message.clean(topic),
                    PERIOD.toDays(),
                    total);
        }
    }

    synchronized long total() {
        return total;
    }
}
