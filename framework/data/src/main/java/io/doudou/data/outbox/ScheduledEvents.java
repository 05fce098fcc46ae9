package io.doudou.data.outbox;

import io.doudou.broker.Message;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Keeps events for a later time, and then moves them into the outbox. They have a table of their
 * own, so that any number of them slows no other event down. Thread-safe.
 */
final class ScheduledEvents implements AutoCloseable {

    static final String NAME = "doudou_outbox_scheduled";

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
    private volatile String qualifiedName = "[" + NAME + "]";

    private record Row(long id, Owner owner, long dueAt) {
        Instant due() {
            return Instant.ofEpochMilli(dueAt - owner.base());
        }
    }

    private record Event(String topic, String key, byte[] json) {}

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
        var schema = new OutboxSchema(sql);
        refusal = schema.tryCreate(OutboxSchema.SCHEDULED);
        if (refusal.isEmpty()) {
            qualifiedName = schema.qualifiedName(OutboxSchema.SCHEDULED);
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
                insert into %s ([topic], [event_key], [message], [due_at])
                values (?, ?, ?, ?)\
                """
                        .formatted(qualifiedName),
                topic,
                key,
                MessageColumn.write(message),
                outbox.owner().dueAt(due));
        sql.database().afterCommit(() -> wakeFor(due));
    }

    List<RowGroup> groups() {
        return refusal.isEmpty() ? RowGroup.ofSchedule(sql) : List.of();
    }

    void wake() {
        loop.wake();
    }

    /** Whether no event is due. Moves one that is, for a clock that has skipped. */
    boolean hasCaughtUp() {
        var isDue =
                refusal.isEmpty()
                        && first(outbox.owner()).stream()
                                .anyMatch(row -> !row.due().isAfter(ticker.now()));
        if (isDue) {
            wake();
        }
        return !isDue;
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
                Stream.of(Owner.NONE, outbox.owner())
                        .distinct()
                        .flatMap(owner -> first(owner).stream())
                        .sorted(Comparator.comparing(Row::due).thenComparingLong(Row::id))
                        .limit(BATCH_MAX)
                        .toList();
        var due = first.stream().filter(row -> !row.due().isAfter(now)).toList();
        if (!due.isEmpty()) {
            sql.transaction(() -> {
                due.forEach(this::move);
                return true;
            });
            whenMoved.run();
            return Duration.ZERO;
        }
        var poll = now.plus(POLL_INTERVAL);
        nextLook = first.stream().findFirst().map(Row::due).filter(poll::isAfter).orElse(poll);
        return Duration.between(now, nextLook);
    }

    private List<Row> first(Owner owner) {
        var query =
                "select [id], [due_at] from [doudou_outbox_scheduled] where %s order by [due_at], [id] limit %s"
                        .formatted(owner.rows(), BATCH_MAX);
        return sql.query(query, row -> new Row(row.getLong(1), owner, row.getLong(2)));
    }

    /**
     * One message is in memory at a time. Of several processes that have read it, only one deletes
     * it.
     */
    private void move(Row due) {
        var from = " from [doudou_outbox_scheduled] where [id] = ? and [due_at] = ?";
        var found =
                sql.query(
                        "select [topic], [event_key], [message]" + from,
                        row -> new Event(row.getString(1), row.getString(2), row.getBytes(3)),
                        due.id(),
                        due.dueAt());
        for (var event : found) {
            if (sql.execute("delete" + from, due.id(), due.dueAt()) > 0) {
                outbox.add(due.owner(), event.topic(), event.key(), event.json());
            }
        }
    }

    @Override
    public void close() {
        loop.stop();
        loop.join(POLL_INTERVAL);
    }
}
