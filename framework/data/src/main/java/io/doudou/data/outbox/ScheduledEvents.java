package io.doudou.data.outbox;

import io.doudou.broker.Message;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Keeps events for a later time, and then moves them into the outbox. They have a table of their
 * own, so that any number of them slows no other event down. Thread-safe.
 */
final class ScheduledEvents implements AutoCloseable {

    private static final int BATCH_MAX = 100;

    /** How often to look for the events of other processes. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);

    private final OutboxSql sql;
    private final OutboxTable outbox;
    private final Runnable whenMoved;
    private final Ticker ticker;
    private final Loop loop;

    /** Why the table could not be created. */
    private volatile Optional<String> refusal = Optional.empty();

    private volatile Instant nextLook = Instant.MAX;

    ScheduledEvents(
            OutboxSql sql, OutboxTable outbox, Runnable whenMoved, Workers workers, Ticker ticker) {
        this.sql = sql;
        this.outbox = outbox;
        this.whenMoved = whenMoved;
        this.ticker = ticker;
        this.loop = new Loop(workers, "outbox-schedule", sql.database(), this::moveDue);
    }

    /** Creates the table if it is missing, and starts to move events. */
    void open() {
        refusal = new OutboxSchema(sql).tryCreate(OutboxSchema.SCHEDULED);
        if (refusal.isEmpty()) {
            loop.start();
        }
    }

    /** Adds an event, in the current transaction if there is one. */
    void add(String topic, String key, Message message, Instant due) {
        var reason = refusal;
        if (reason.isPresent()) {
            throw new IllegalStateException(
                    "an event for a later time needs the table doudou_outbox_scheduled; create it"
                            + " by a migration and restart, because the outbox cannot: "
                            + reason.get());
        }
        sql.execute(
                """
                insert into [doudou_outbox_scheduled] ([topic], [event_key], [message], [due_at])
                values (?, ?, ?, ?)\
                """,
                topic,
                key,
                MessageColumn.write(message),
                due.toEpochMilli());
        sql.database().afterCommit(() -> wakeFor(due));
    }

    private void wakeFor(Instant due) {
        if (due.isBefore(nextLook)) {
            loop.wake();
        }
    }

    private Duration moveDue() {
        nextLook = Instant.MAX;
        var now = ticker.now();
        var first =
                sql.number(
                                "select [due_at] from [doudou_outbox_scheduled] order by [due_at],"
                                        + " [id] limit 1")
                        .map(Instant::ofEpochMilli);
        if (first.filter(due -> !due.isAfter(now)).isPresent()) {
            move(now);
            whenMoved.run();
            return Duration.ZERO;
        }
        var poll = now.plus(POLL_INTERVAL);
        nextLook = first.filter(poll::isAfter).orElse(poll);
        return Duration.between(now, nextLook);
    }

    private void move(Instant now) {
        var query =
                """
                select [id], [topic], [event_key], [message], 0, false from [doudou_outbox_scheduled]
                where [due_at] <= ? order by [due_at], [id] limit %s\
                """
                        .formatted(BATCH_MAX);
        sql.transaction(
                () -> {
                    sql.query(query, StoredEvent::of, now.toEpochMilli()).forEach(this::move);
                    return true;
                });
    }

    /** Of several processes that have read an event, only one deletes it. */
    private void move(StoredEvent event) {
        if (sql.execute("delete from [doudou_outbox_scheduled] where [id] = ?", event.id()) > 0) {
            outbox.add(event.topic(), event.key(), event.json());
        }
    }

    @Override
    public void close() {
        loop.stop();
        loop.join(POLL_INTERVAL);
    }
}
