package io.doudou.data.outbox;

import io.doudou.broker.Message;
import io.doudou.data.outbox.StoredEvent.Lane;
import io.doudou.time.Ticker;
import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;

/**
 * Keeps the order of a key beside nodes of the release 05b1fff7. They know no queues in the
 * database, and send an event as soon as the outbox has no earlier row of its key. So while such
 * nodes may run, the last row of a key stays until its queues have handled it, or a follower takes
 * its place. Thread-safe.
 */
final class OrderGuard {

    private static final Logger LOG = System.getLogger(OrderGuard.class.getName());

    static final Duration PAUSE_MIN = Duration.ofMillis(100);
    private static final Duration PAUSE_MAX = Duration.ofSeconds(5);

    /** A queue that is down must not stop earlier nodes for longer. */
    private static final Duration STAY_MAX = Duration.ofMinutes(1);

    private final OutboxSql sql;
    private final Owner owner;
    private final EarlierNodes earlierNodes;
    private final Ticker ticker;
    private final WarnOnce warning = new WarnOnce();
    private volatile boolean hasKept;

    OrderGuard(OutboxSql sql, Owner owner, EarlierNodes earlierNodes, Ticker ticker) {
        this.sql = sql;
        this.owner = owner;
        this.earlierNodes = earlierNodes;
        this.ticker = ticker;
    }

    /** Holds the last copied event of each lane, in the transaction that has copied it. */
    List<Attempt> keepLast(List<Attempt> attempts) {
        var lanes = new HashSet<Lane>();
        var result = new ArrayList<Attempt>();
        for (var attempt : attempts.reversed()) {
            var event = attempt.event();
            var isLast =
                    attempt.isDelivered()
                            && event.hasKey()
                            && (event.isCopied() || earlierNodes.mayPublish(event.topic()))
                            && lanes.add(event.lane());
            result.add(isLast && isWaiting(event) && !adoptFollower(event) ? keep(event) : attempt);
        }
        return result.reversed();
    }

    private boolean isWaiting(StoredEvent event) {
        return new QueueTable(sql)
                .of(event.topic()).stream()
                        .anyMatch(row -> new DeliveryTable(sql, row.queue()).has(event.key()));
    }

    /** Puts the next row of the lane out of the reach of earlier nodes; false if there is none. */
    private boolean adoptFollower(StoredEvent event) {
        var next =
                sql.number(
                        "select [id] from [doudou_outbox] where [topic] = ? and [event_key] = ? and"
                                + " [id] > ? order by [topic], [event_key], [id] limit 1",
                        event.topic(),
                        event.key(),
                        event.id());
        next.ifPresent(id ->
                sql.execute(
                        "update [doudou_outbox] set [due_at] = ? where [id] = ? and "
                                + Owner.NONE.rows(),
                        owner.base(),
                        id));
        return next.isPresent();
    }

    private Attempt keep(StoredEvent event) {
        var now = ticker.now();
        hasKept = true;
        if (!event.isCopied()) {
            sql.execute(
                    "update [doudou_outbox] set [failure] = ?, [attempts] = 1, [published_at] = ?,"
                            + " [due_at] = ? where [id] = ?",
                    FailureColumn.COPIED,
                    now.toEpochMilli(),
                    owner.dueAt(now.plus(PAUSE_MAX)),
                    event.id());
            return Attempt.held(event, now.plus(PAUSE_MIN));
        }
        long age = now.toEpochMilli() - event.publishedAt();
        if (age < STAY_MAX.toMillis()) {
            return Attempt.held(
                    event,
                    now.plusMillis(
                            Math.clamp(age / 2, PAUSE_MIN.toMillis(), PAUSE_MAX.toMillis())));
        }
        if (warning.isDue()) {
            LOG.log(
                    Level.WARNING,
                    "{0} still waits in a queue; if nodes of 0.1.0 at commit 05b1fff7 share this"
                            + " outbox, their later events of that key may overtake it",
                    Message.clean(event.toString()));
        }
        return Attempt.delivered(event);
    }

    /** At the stop, because earlier nodes would wait for these rows without end. */
    void release() {
        if (hasKept) {
            sql.execute("delete from [doudou_outbox] where [failure] = ?", FailureColumn.COPIED);
        }
    }
}
