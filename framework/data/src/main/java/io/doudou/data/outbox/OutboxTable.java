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
import java.util.ArrayList;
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

    /** The size of the large messages of one round. The last one may exceed that. */
    static final int ROUND_BYTES_MAX = 4 << 20;

    private final Owner owner;
    private final UnsubscribedTopics unsubscribed;
    private final Database database;
    private final Ticker ticker;
    private final OutboxSql sql;
    private final Claims claims;

    private volatile String qualifiedName = "[" + NAME + "]";

    OutboxTable(Database database, Owner owner, Ticker ticker) {
        this.owner = owner;
        this.database = database;
        this.ticker = ticker;
        this.sql = new OutboxSql(database);
        this.unsubscribed = new UnsubscribedTopics(sql, owner, ticker);
        this.claims =
                database.dialect() == Dialect.SQLITE
                        ? new LeasingClaims(sql, LEASE, ticker)
                        : new LockingClaims(sql, database.dialect());
    }

    Owner owner() {
        return owner;
    }

    UnsubscribedTopics unsubscribed() {
        return unsubscribed;
    }

    /** Creates the table if it is missing; true if it was. */
    boolean create() {
        var schema = new OutboxSchema(sql);
        var isMissing = !schema.exists(OutboxSchema.EVENTS);
        if (isMissing) {
            schema.create(OutboxSchema.EVENTS);
        }
        qualifiedName = schema.qualifiedName(OutboxSchema.EVENTS);
        return isMissing;
    }

    /** Adds an event, in the current transaction if there is one. */
    void add(String topic, String key, Message message) {
        add(owner, topic, key, MessageColumn.write(message));
    }

    void add(Owner of, String topic, String key, byte[] json) {
        var isOwned = !of.equals(Owner.NONE);
        sql.insert(
                """
                insert into %s ([topic], [event_key], [message], [published_at],
                    [due_at], [attempts], [failure]) values (?, ?, ?, ?, ?, ?, ?)\
                """
                        .formatted(qualifiedName),
                topic,
                key,
                json,
                ticker.now().toEpochMilli(),
                of.base(),
                isOwned ? 1L : 0L,
                isOwned ? FailureColumn.OWNED : FailureColumn.UNOWNED);
    }

    /**
     * Takes events that are due and wait for no other, deletes those that were delivered, and notes
     * why others were not.
     *
     * @param delivery is called once with up to {@code max} events in their order
     */
    List<Attempt> take(int max, Function<List<StoredEvent>, List<Attempt>> delivery) {
        return take(() -> claims.firstOfLanes(max, searched()), delivery);
    }

    /** Tries one event of each of at most {@code max} topics that had no queue a while ago. */
    List<Attempt> probe(int max, Function<List<StoredEvent>, List<Attempt>> delivery) {
        var ids = unsubscribed.dueProbes(max);
        if (ids.isEmpty()) {
            return List.of();
        }
        var chosen = due().and(Selection.of("[id] in " + OutboxSql.list(ids)));
        var attempts = take(() -> claims.firstOfLanes(max, chosen), delivery);
        unsubscribed.probed(ids, attempts);
        return attempts;
    }

    /** The rows that a search would consider now. */
    Selection searched() {
        return due().and(unsubscribed.others());
    }

    private Selection due() {
        var now = ticker.now();
        return Selection.of(
                "([due_at] <= ? or [due_at] between ? and ?)",
                now.toEpochMilli(),
                owner.base(),
                owner.dueAt(now));
    }

    /**
     * Whether an event from before this time is due, and so waits for another process or its key.
     */
    boolean hasDue(Instant publishedBy) {
        var rows =
                Selection.of(
                                "[published_at] <= ? and [failure] = ? and " + owner.rows(),
                                publishedBy.toEpochMilli(),
                                FailureColumn.OWNED)
                        .and(due())
                        .and(unsubscribed.others());
        return sql.number(
                        "select [id] from [doudou_outbox] where " + rows.condition() + " limit 1",
                        rows.after())
                .isPresent();
    }

    /**
     * As {@link #take(int, Function)}, with the first {@code max} events of each of these lanes.
     */
    List<Attempt> take(
            List<Position> lanes, int max, Function<List<StoredEvent>, List<Attempt>> delivery) {
        return take(() -> claims.batchesOf(lanes, max, due()), delivery);
    }

    private List<Attempt> take(
            Supplier<List<StoredEvent>> claim,
            Function<List<StoredEvent>, List<Attempt>> delivery) {
        if (claims instanceof LeasingClaims) {
            var attempts = deliver(claim.get(), delivery);
            database.transaction(() -> recordOutcomes(attempts, true));
            return attempts;
        }
        return sql.transaction(() -> {
            var attempts = deliver(claim.get(), delivery);
            recordOutcomes(attempts, false);
            return attempts;
        });
    }

    /** Delivers the first events, as far as they fit into memory. */
    private List<Attempt> deliver(
            List<StoredEvent> claimed, Function<List<StoredEvent>, List<Attempt>> delivery) {
        var loaded = new ArrayList<StoredEvent>();
        long bytes = 0;
        int next = 0;
        for (; next < claimed.size() && bytes < ROUND_BYTES_MAX; next++) {
            var event = claimed.get(next);
            if (event.isLoaded()) {
                loaded.add(event);
            } else {
                bytes += event.bytes();
                MessageColumn.load(sql, NAME, event.id()).map(event::with).ifPresent(loaded::add);
            }
        }
        var attempts = new ArrayList<>(unsubscribed.note(delivery.apply(loaded)));
        claimed.subList(next, claimed.size())
                .forEach(event -> attempts.add(Attempt.postponed(event)));
        return attempts;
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
                .forEach(held -> setDue(List.of(held.event().id()), held.heldUntil()));
        if (isLeased) {
            setDue(ids(attempts, Outcome.POSTPONED), Instant.EPOCH);
            setDue(ids(attempts, Outcome.NO_QUEUE), Instant.EPOCH);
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
        var update =
                "update [doudou_outbox] set [attempts] = ?, [failure] = ?, [due_at] = %s + ? where [id] = ?"
                        .formatted(Owner.BASE);
        var event = attempt.event();
        long due = ticker.now().plus(pause).toEpochMilli();
        FailureColumn.store(
                String.valueOf(attempt.failure()),
                text -> sql.execute(update, event.attempts() + 1L, text, due, event.id()));
    }

    /** Records outcomes after their round has ended. */
    void recordLate(List<Attempt> late) {
        var attempts = unsubscribed.note(late);
        sql.transaction(() -> {
            recordOutcomes(attempts, true);
            return true;
        });
    }

    /** Hides events from other processes for a while; call again before the lease expires. */
    void lease(Collection<Long> ids) {
        sql.urgently(() -> setDue(ids, ticker.now().plus(LEASE)));
    }

    private void setDue(Collection<Long> ids, Instant due) {
        if (!ids.isEmpty()) {
            sql.execute(
                    "update [doudou_outbox] set [due_at] = %s + ? where [id] in %s"
                            .formatted(Owner.BASE, OutboxSql.list(ids)),
                    due.toEpochMilli());
        }
    }

    /** Counts the rows that this process can deliver. */
    Backlog backlog() {
        var rows = Selection.of(owner.deliverableRows()).and(unsubscribed.others());
        var query =
                """
                select count(*), min([published_at]), count(case when %1$s then 1 end),
                    min(case when %1$s then %2$s end)
                from [doudou_outbox] where %3$s\
                """
                        .formatted(FailureColumn.FAILING, Owner.DUE, rows.condition());
        var all = sql.query(query, OutboxTable::backlog, rows.after()).getFirst();
        return all.failing() == 0 ? all : all.withFailure(firstFailure(rows));
    }

    private static Backlog backlog(ResultSet row) throws SQLException {
        return new Backlog(row.getLong(1), instant(row, 2), row.getLong(3), instant(row, 4), "");
    }

    private static Optional<Instant> instant(ResultSet row, int column) throws SQLException {
        long millis = row.getLong(column);
        return row.wasNull() ? Optional.empty() : Optional.of(Instant.ofEpochMilli(millis));
    }

    private String firstFailure(Selection rows) {
        var query =
                "select %s, true from [doudou_outbox] where %s and %s order by [id] limit 1"
                        .formatted(
                                StoredEvent.columns(sql), FailureColumn.FAILING, rows.condition());
        return sql.query(query, StoredEvent::of, rows.after()).stream()
                .map(event -> event + ": " + event.note())
                .findFirst()
                .orElse("");
    }
}
