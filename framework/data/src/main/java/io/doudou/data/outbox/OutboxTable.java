package io.doudou.data.outbox;

import io.doudou.broker.Message;
import io.doudou.data.Database;
import io.doudou.data.Dialect;
import io.doudou.data.outbox.Attempt.Outcome;
import io.doudou.data.outbox.StoredEvent.Position;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The table of pending events. Several processes may take events concurrently: none gets an event
 * that another holds, or one whose predecessor with the same topic and key is still pending.
 *
 * <p>A process keeps the rows locked until their events are delivered. If it dies, the database
 * rolls back its transaction and another process can take them immediately. A slow event is leased
 * instead of locked: its due time is moved into the future. SQLite has no row locks, so there all
 * events are leased.
 */
final class OutboxTable {

    /** For an event that fails while others succeed. */
    private static final Backoff BACKOFF = Backoff.ofMillis(1_000, 60_000);

    /** The fixed pause while all deliveries fail, so that the broker's return is noticed soon. */
    private static final Duration OUTAGE_PAUSE = Duration.ofSeconds(2);

    static final String NAME = "doudou_outbox";

    /** How long a leased event is hidden from other processes. */
    private static final Duration LEASE = Duration.ofSeconds(30);

    private final Database database;
    private final Ticker ticker;
    private final OutboxSql sql;
    private final Claims claims;

    OutboxTable(Database database, Ticker ticker) {
        this.database = database;
        this.ticker = ticker;
        this.sql = new OutboxSql(database);
        this.claims =
                database.dialect() == Dialect.SQLITE
                        ? new LeasingClaims(sql, LEASE)
                        : new LockingClaims(sql, database.dialect());
    }

    /** Creates the table if it is missing. */
    void create() {
        new OutboxSchema(sql).create(OutboxSchema.EVENTS);
    }

    /** Adds an event, in the current transaction if there is one. */
    void add(String topic, String key, Message message) {
        add(topic, key, MessageColumn.write(message));
    }

    void add(String topic, String key, byte[] json) {
        sql.execute(
                """
                insert into [doudou_outbox] ([topic], [event_key], [message], [published_at],
                    [due_at], [attempts], [failure]) values (?, ?, ?, ?, 0, 0, '')\
                """,
                topic,
                key,
                json,
                ticker.now().toEpochMilli());
    }

    /**
     * Takes events that are due and wait for no other, deletes those that were delivered, and notes
     * why others were not.
     *
     * @param delivery is called once with up to {@code max} events in their order
     */
    List<Attempt> take(int max, Function<List<StoredEvent>, List<Attempt>> delivery) {
        return take(() -> claims.firstOfLanes(max, ticker.now().toEpochMilli()), delivery);
    }

    /**
     * As {@link #take(int, Function)}, with the first {@code max} events of each of these lanes.
     */
    List<Attempt> take(
            List<Position> lanes, int max, Function<List<StoredEvent>, List<Attempt>> delivery) {
        return take(() -> claims.batchesOf(lanes, max, ticker.now().toEpochMilli()), delivery);
    }

    private List<Attempt> take(
            Supplier<List<StoredEvent>> claim,
            Function<List<StoredEvent>, List<Attempt>> delivery) {
        if (claims instanceof LeasingClaims) {
            var attempts = delivery.apply(claim.get());
            database.transaction(() -> recordOutcomes(attempts, true));
            return attempts;
        }
        return sql.transaction(
                () -> {
                    var attempts = delivery.apply(claim.get());
                    recordOutcomes(attempts, false);
                    return attempts;
                });
    }

    private void recordOutcomes(List<Attempt> attempts, boolean isLeased) {
        var delivered = ids(attempts, Outcome.DELIVERED);
        if (!delivered.isEmpty()) {
            sql.execute("delete from [doudou_outbox] where [id] in " + OutboxSql.list(delivered));
        }
        attempts.stream()
                .filter(Attempt::isFailed)
                .forEach(attempt -> recordFailure(attempt, !delivered.isEmpty()));
        attempts.stream()
                .filter(attempt -> attempt.outcome() == Outcome.HELD)
                .findFirst()
                .ifPresent(held -> setDue(ids(attempts, Outcome.HELD), held.heldUntil()));
        if (isLeased) {
            setDue(ids(attempts, Outcome.POSTPONED), Instant.EPOCH);
        } else {
            lease(ids(attempts, Outcome.LEFT_BEHIND));
        }
    }

    private static List<Long> ids(List<Attempt> attempts, Outcome outcome) {
        return attempts.stream()
                .filter(attempt -> attempt.outcome() == outcome)
                .map(attempt -> attempt.event().id())
                .toList();
    }

    private void recordFailure(Attempt attempt, boolean isSomeDelivered) {
        var pause = isSomeDelivered ? BACKOFF.after(attempt.event().attempts() + 1L) : OUTAGE_PAUSE;
        sql.execute(
                """
                update [doudou_outbox] set [attempts] = [attempts] + 1, [failure] = ?,
                    [due_at] = ? where [id] = ?\
                """,
                OutboxSchema.failure(String.valueOf(attempt.failure())),
                ticker.now().plus(pause).toEpochMilli(),
                attempt.event().id());
    }

    /** Records outcomes after their round has ended. */
    void recordLate(List<Attempt> attempts) {
        database.transaction(() -> recordOutcomes(attempts, true));
    }

    /** Hides events from other processes for a while; call again before the lease expires. */
    void lease(Collection<Long> ids) {
        setDue(ids, ticker.now().plus(LEASE));
    }

    private void setDue(Collection<Long> ids, Instant due) {
        if (!ids.isEmpty()) {
            sql.execute(
                    "update [doudou_outbox] set [due_at] = ? where [id] in " + OutboxSql.list(ids),
                    due.toEpochMilli());
        }
    }

    Backlog backlog() {
        var all =
                sql.query(
                                """
                                select count(*), min([published_at]), count(case when [attempts] > 0 then 1
                                    end), min(case when [attempts] > 0 then [due_at] end)
                                from [doudou_outbox]\
                                """,
                                row ->
                                        new Backlog(
                                                row.getLong(1),
                                                instant(row, 2),
                                                row.getLong(3),
                                                instant(row, 4),
                                                ""))
                        .getFirst();
        return all.failing() == 0 ? all : all.withFailure(firstFailure());
    }

    private static Optional<Instant> instant(ResultSet row, int column) throws SQLException {
        long millis = row.getLong(column);
        return row.wasNull() ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    private String firstFailure() {
        return sql
                .query(
                        """
                        select [id], [topic], [event_key], [failure] from [doudou_outbox]
                        where [attempts] > 0 order by [id] limit 1\
                        """,
                        OutboxTable::failure)
                .stream()
                .findFirst()
                .orElse("");
    }

    private static String failure(ResultSet row) throws SQLException {
        var event =
                new StoredEvent(
                        row.getLong(1), row.getString(2), row.getString(3), new byte[0], 1, true);
        return event + ": " + row.getString(4);
    }
}
