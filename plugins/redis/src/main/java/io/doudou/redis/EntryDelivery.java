package io.doudou.redis;

import io.doudou.broker.Dispatcher;
import io.doudou.broker.Dispatcher.Result;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.ServiceException;
import io.doudou.redis.HeldEntries.Held;
import io.doudou.redis.stream.Member;
import io.doudou.redis.stream.TopicStream;
import io.doudou.redis.wire.Refusal;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;

/**
 * Passes the entries of one member to its dispatcher, and acknowledges them in batches. One thread
 * delivers; any thread may acknowledge.
 *
 * <p>An entry that a crashed member held is delivered alone, and charged with a crash beforehand.
 * So only the entry that crashes its receivers becomes a dead letter.
 */
final class EntryDelivery {

    private static final Logger LOG = System.getLogger(RedisSubscription.class.getName());

    /** The largest number of entries that are read, and acknowledged, together. */
    static final int BATCH_MAX = 32;

    /** Within a batch, entries are acknowledged at most this often. */
    private static final Duration ACK_INTERVAL = Duration.ofMillis(100);

    private final TopicStream stream;
    private final Member member;
    private final SubscriptionOptions options;
    private final HeldEntries held;
    private final Dispatcher dispatcher;
    private final RedisDeadLetters deadLetters;
    private final Ticker ticker;
    private volatile long acknowledgedNanos;

    EntryDelivery(
            TopicStream stream,
            Member member,
            SubscriptionOptions options,
            HeldEntries held,
            Dispatcher dispatcher,
            RedisDeadLetters deadLetters,
            Ticker ticker) {
        this.stream = stream;
        this.member = member;
        this.options = options;
        this.held = held;
        this.dispatcher = dispatcher;
        this.deadLetters = deadLetters;
        this.ticker = ticker;
    }

    /** Delivers a waiting entry; with a concurrency above one, it may only begin that. */
    void deliver(Held next) throws InterruptedException {
        if (next.message().isEmpty()) {
            setAside(next);
        } else if (next.entry().crashes() > 0) {
            deliverAlone(next, next.message().get());
        } else {
            held.begin(next);
            dispatcher.submit(next.message().get(), result -> ended(next, result));
        }
    }

    private void setAside(Held next) {
        var isDeleted = next.entry().fields().isEmpty();
        if (!isDeleted) {
            deadLetters.addUnreadable(next.entry());
        }
        LOG.log(
                Level.WARNING,
                "entry {0} of {1} is skipped: {2}",
                next.id(),
                stream.stream(),
                isDeleted
                        ? "it was deleted"
                        : "it is too large or not a message, and is kept in " + deadLetters.key());
        held.begin(next);
        ended(next, Result.DONE);
    }

    private void deliverAlone(Held next, Message message) throws InterruptedException {
        dispatcher.awaitIdle();
        if (held.hasReturned()) {
            return;
        }
        acknowledge();
        long ownCrashes = next.entry().crashes() - 1;
        var isPoison = ownCrashes >= options.attemptsMax();
        if (!isPoison) {
            stream.pending(member).charge(next.entry());
        }
        held.begin(next);
        var result =
                isPoison
                        ? dispatcher.bury(
                                message,
                                Math.clamp(ownCrashes, 0, Integer.MAX_VALUE),
                                "the process ended each time it was delivered")
                        : dispatcher.deliver(message);
        held.end(next, result == Result.DONE);
        acknowledge();
    }

    private void ended(Held entry, Result result) {
        held.end(entry, result == Result.DONE);
        var isDue = ticker.nanos() - acknowledgedNanos >= ACK_INTERVAL.toNanos();
        try {
            if (held.hasDone(isDue ? 1 : BATCH_MAX)) {
                acknowledge();
            }
        } catch (ServiceException | Refusal failure) {
            // The reader tries again before it reads, and reports the outage.
            LOG.log(
                    Level.DEBUG,
                    "entries of " + stream.stream() + " were not acknowledged",
                    failure);
        }
    }

    /** Acknowledges the entries that are done. */
    void acknowledge() {
        var ids = held.done();
        if (!ids.isEmpty()) {
            acknowledgedNanos = ticker.nanos();
            stream.acknowledge(member, ids);
            held.acknowledged(ids);
        }
    }

    /** Waits for the running deliveries, and lets the entries that they returned wait again. */
    void rewind() throws InterruptedException {
        dispatcher.awaitIdle();
        held.rewind();
        dispatcher.resume();
    }
}
