package io.doudou.data.outbox;

import io.doudou.broker.DirectDelivery.Retry;
import io.doudou.broker.Message;
import io.doudou.data.Dialect;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/*
 * Only the first event of a key is READY; the others are PARKED until it ends. So the events that
 * can be delivered are a range of an index, however many wait behind a failing one. A process
 * claims an event by moving its due time into the future, and holds no connection meanwhile.
 */
/** The events that wait for one queue. Changes need the {@linkplain QueueTable#lock lock}. */
record DeliveryTable(OutboxSql sql, QueueName queue) {

    static final String NAME = "doudou_outbox_delivery";

    static final long READY = 0;
    static final long PARKED = 1;
    static final long DEAD = 2;

    /** Adds events in their order. */
    void add(List<StoredEvent> events, Instant now) {
        var keys = new HashSet<String>();
        for (var event : events) {
            var isParked = event.hasKey() && (!keys.add(event.key()) || has(event.key()));
            sql.execute(
                    """
                    insert into [doudou_outbox_delivery] ([queue_id], [event_key], [message], [token],
                        [state], [published_at], [due_at], [attempts], [unanswered], [spent], [outage],
                        [failure]) values (?, ?, ?, ?, ?, ?, ?, 0, 0, 0, 0, '')\
                    """,
                    queue.id(),
                    event.key(),
                    event.json(),
                    UUID.randomUUID(),
                    isParked ? PARKED : READY,
                    now.toEpochMilli(),
                    now.toEpochMilli());
        }
    }

    /** The events that are due and wait for no other, longest due first. */
    List<PendingDelivery> due(int max, Instant now) {
        var query =
                """
                select %s from [doudou_outbox_delivery]
                where [queue_id] = ? and [state] = ? and [due_at] <= ? order by %s limit %s\
                """
                        .formatted(PendingDelivery.columns(sql), dueOrder(), max);
        return sql.query(query, PendingDelivery::of, queue.id(), READY, now.toEpochMilli());
    }

    /** A delivery with its message; empty if an operator has deleted it. */
    Optional<PendingDelivery> loaded(PendingDelivery delivery) {
        return delivery.json().length >= delivery.bytes()
                ? Optional.of(delivery)
                : MessageColumn.load(sql, NAME, delivery.id()).map(delivery::with);
    }

    /** When the first event is due, or its claim ends. */
    Optional<Instant> nextDue() {
        var query =
                """
                select [due_at] from [doudou_outbox_delivery] where [queue_id] = ? and [state] = ?
                order by %s limit 1\
                """
                        .formatted(dueOrder());
        return sql.number(query, queue.id(), READY).map(Instant::ofEpochMilli);
    }

    private String dueOrder() {
        return sql.indexOrder("[queue_id], [state], ", "[due_at], [id]");
    }

    /** Counts the attempt before it begins, because a crash would leave no time for that. */
    void claim(PendingDelivery delivery, Instant until) {
        update(delivery, "[unanswered] = [unanswered] + 1, [due_at] = ?", until.toEpochMilli());
    }

    /** Extends claims. */
    void renew(Collection<PendingDelivery> deliveries, Instant until) {
        deliveries.forEach(each -> update(each, "[due_at] = ?", until.toEpochMilli()));
    }

    /** Undoes a claim whose attempt was not made. */
    void release(PendingDelivery delivery, Instant due) {
        update(
                delivery,
                "[unanswered] = ?, [due_at] = ?",
                (long) delivery.unanswered(),
                due.toEpochMilli());
    }

    void noteFailure(PendingDelivery delivery, String reason) {
        FailureColumn.store(reason, text -> update(delivery, "[failure] = ?", text));
    }

    /**
     * Lets the process that takes the event over join this attempt, instead of beginning a second
     * one.
     */
    void noteMember(PendingDelivery delivery, String member) {
        noteFailure(delivery, FailureColumn.withMember(delivery.failure(), member));
    }

    void retry(PendingDelivery delivery, Retry retry, Instant now) {
        noteFailure(delivery, retry.reason());
        update(
                delivery,
                """
                [attempts] = [attempts] + 1, [unanswered] = 0, [due_at] = ?, [spent] = ?,
                    [outage] = ?\
                """,
                now.plus(retry.pause()).toEpochMilli(),
                retry.spent().toMillis(),
                retry.isOutage() ? 1L : 0L);
    }

    void postpone(PendingDelivery delivery, Instant now, Duration pause) {
        renew(List.of(delivery), now.plus(pause));
    }

    /** Deletes an event that was handled. */
    void remove(PendingDelivery delivery) {
        var delete =
                "delete from [doudou_outbox_delivery] where [id] = ? and [token] = ? and [state] ="
                        + " ?";
        if (sql.execute(delete, delivery.id(), delivery.token(), READY) > 0) {
            unparkNext(delivery);
        }
    }

    /** Turns an event into its dead letter; false when another process has ended it. */
    boolean bury(PendingDelivery delivery, Message letter, String reason, Instant now) {
        noteFailure(delivery, reason);
        var isBuried =
                update(
                        delivery,
                        "[state] = ?, [event_key] = '', [message] = ?, [due_at] = ?",
                        DEAD,
                        MessageColumn.write(letter),
                        now.toEpochMilli());
        if (isBuried) {
            unparkNext(delivery);
        }
        return isBuried;
    }

    /** The token tells a row from a later one to which the database has given the same id. */
    private boolean update(PendingDelivery delivery, String changes, Object... values) {
        var statement =
                "update [doudou_outbox_delivery] set %s where [id] = %s and [state] = %s and [token] = ?"
                        .formatted(changes, delivery.id(), READY);
        var parameters = Arrays.copyOf(values, values.length + 1);
        parameters[values.length] = delivery.token();
        return sql.execute(statement, parameters) > 0;
    }

    private void unparkNext(PendingDelivery ended) {
        if (!ended.key().isEmpty()) {
            inLane(ended.key(), ended.id(), "asc").ifPresent(this::unpark);
        }
    }

    /** Whether an event with this key waits or is being delivered. */
    boolean has(String key) {
        return inLane(key, 0, "desc").isPresent();
    }

    /** Each database needs another form to read the lane's index in order. */
    private Optional<Long> inLane(String key, long afterId, String direction) {
        var select =
                "select [id] from [doudou_outbox_delivery] where [queue_id] = ? and [id] > ? and ";
        if (sql.database().dialect() == Dialect.POSTGRES) {
            var rest =
                    "[event_key] between ? and ? order by [event_key] %1$s, [id] %1$s limit 1"
                            .formatted(direction);
            return sql.number(select + rest, queue.id(), afterId, key, key);
        }
        // H2 reads an index only forwards, and is asked for the last row only to learn of any.
        var order =
                sql.database().dialect() == Dialect.H2
                        ? "[queue_id], [event_key], [id]"
                        : "[id] " + direction;
        var rest = "[event_key] = ? order by " + order + " limit 1";
        return sql.number(select + rest, queue.id(), afterId, key);
    }

    private void unpark(long id) {
        sql.execute("update [doudou_outbox_delivery] set [state] = ? where [id] = ?", READY, id);
    }

    /** Lets the keys go on whose first event an operator has deleted; true if there were any. */
    boolean repair() {
        var query =
                """
                select min([id]) from [doudou_outbox_delivery]
                where [queue_id] = ? and [event_key] <> '' group by [event_key] having min([state]) = ?\
                """;
        var orphans = sql.query(query, row -> row.getLong(1), queue.id(), PARKED);
        orphans.forEach(this::unpark);
        return !orphans.isEmpty();
    }

    /** The number of events that wait or are being delivered. */
    long waiting() {
        var query =
                "select count(*) from [doudou_outbox_delivery] where [queue_id] = ? and [state] <"
                        + " ?";
        return sql.number(query, queue.id(), DEAD).orElseThrow();
    }

    /** Deletes the events from before a time up to this state, and returns their number. */
    int clear(long lastState, long beforeMillis) {
        var delete =
                "delete from [doudou_outbox_delivery] where [queue_id] = ? and [state] <= ? and"
                        + " [published_at] < ?";
        return sql.execute(delete, queue.id(), lastState, beforeMillis);
    }
}
