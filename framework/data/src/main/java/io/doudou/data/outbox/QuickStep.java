package io.doudou.data.outbox;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The ordinary step of a {@link QueueWorker} in one round trip to PostgreSQL: it deletes the
 * handled events, and claims the next. It changes the rows as {@link DeliveryTable} does, under the
 * same lock. Thread-safe.
 */
record QuickStep(Script script, String text, long queueId) {

    private static final String SQL =
"""
select id from doudou_outbox_queue where id = ? for update;
with ended as (
    delete from doudou_outbox_delivery
    where id = any(?::bigint[]) and token = any(?::text[]) and state + 0 = %1$s returning id, event_key)
update doudou_outbox_delivery set state = %1$s where id = any(array(
    select (
        select n.id from doudou_outbox_delivery n
        where n.queue_id = ? and n.id > e.id and n.event_key between e.event_key and e.event_key
        order by n.event_key, n.id limit 1)
    from ended e where e.event_key <> ''));
with first as materialized (
    select * from doudou_outbox_delivery where queue_id = ? and state = %1$s order by due_at, id limit ?),
due as (select * from first where due_at <= ?),
claimed as (
    update doudou_outbox_delivery set unanswered = unanswered + 1, due_at = ?
    where id = any(array(select id from due))
    and not exists (select 1 from due where unanswered >= ? or octet_length(message) > %2$s)
    returning id)
select %3$s, id in (select id from claimed) from first\
"""
                    .formatted(DeliveryTable.READY, MessageColumn.INLINE_BYTES_MAX, "COLUMNS");

    /**
     * @param isComplete false if nothing was claimed, because an event needs the worker's care
     * @param nextDue that of the first event that is not due, if there was room for it
     */
    record Result(List<PendingDelivery> claimed, boolean isComplete, Optional<Instant> nextDue) {}

    private record Row(PendingDelivery delivery, boolean isClaimed) {}

    static QuickStep of(Script script, QueueName queue) {
        var columns = script.sql().quoted(PendingDelivery.columns(script.sql()));
        return new QuickStep(script, script.around(SQL.replace("COLUMNS", columns)), queue.id());
    }

    /**
     * @param room the most events to claim
     * @param suspect an event with so many unanswered attempts needs care, as does a large one
     */
    Result run(
            Collection<PendingDelivery> handled,
            int room,
            int suspect,
            Instant now,
            Instant until) {

        var rows =
                script.run(
                        text,
                        row -> new Row(PendingDelivery.of(row), row.getBoolean(12)),
                        List.of(
                                queueId,
                                Script.array(handled.stream().map(PendingDelivery::id)),
                                Script.array(handled.stream().map(PendingDelivery::token)),
                                queueId,
                                queueId,
                                (long) room,
                                now.toEpochMilli(),
                                until.toEpochMilli(),
                                (long) suspect));
        var next =
                rows.stream()
                        .filter(it -> !it.isClaimed())
                        .map(it -> Instant.ofEpochMilli(it.delivery().dueAt()))
                        .min(Comparator.naturalOrder());
        return new Result(
                rows.stream().filter(Row::isClaimed).map(Row::delivery).toList(),
                next.filter(it -> it.toEpochMilli() <= now.toEpochMilli()).isEmpty(),
                next);
    }
}
