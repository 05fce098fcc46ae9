package io.doudou.data.outbox;

import static java.util.Comparator.comparingLong;

import io.doudou.data.outbox.StoredEvent.Position;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Claims events by moving their due time into the future, for SQLite, which has no row locks. Each
 * claim is a single statement, and therefore atomic.
 */
record LeasingClaims(OutboxSql sql, Duration lease, Ticker ticker) implements Claims {

    @Override
    public List<StoredEvent> firstOfLanes(int max, Selection due) {
        var query =
                """
                update [doudou_outbox] set [due_at] = %s + ? where [id] in (
                    select [id] from [doudou_outbox] o
                    where %s and ([event_key] = '' or not exists (
                        select 1 from [doudou_outbox] e
                        where e.[topic] = o.[topic] and e.[event_key] = o.[event_key]
                            and e.[id] < o.[id]))
                    order by [id] limit %s)
                returning %s, exists (
                    select 1 from [doudou_outbox] e
                    where e.[topic] = [doudou_outbox].[topic]
                        and e.[event_key] = [doudou_outbox].[event_key]
                        and e.[id] > [doudou_outbox].[id])\
                """
                        .formatted(Owner.BASE, due.condition(), max, StoredEvent.columns(sql));
        return sorted(sql.query(query, StoredEvent::of, due.after(until())));
    }

    @Override
    public List<StoredEvent> batchesOf(List<Position> lanes, int max, Selection due) {
        var query =
                """
                with batch as materialized (
                    select [id], [due_at] from [doudou_outbox] where [topic] = ? and [event_key] = ?
                    order by [id] limit %s)
                update [doudou_outbox] set [due_at] = %s + ?
                where [id] in (select [id] from batch) and not exists (select 1 from batch where not (%s))
                returning %s, true\
                """
                        .formatted(max, Owner.BASE, due.condition(), StoredEvent.columns(sql));

        var events = new ArrayList<StoredEvent>();
        for (var position : lanes) {
            // SQLite removes deleted rows from the index at once.
            var lane = position.lane();
            events.addAll(
                    sql.query(
                            query, StoredEvent::of, due.after(lane.topic(), lane.key(), until())));
        }
        return sorted(events);
    }

    private long until() {
        return ticker.now().plus(lease).toEpochMilli();
    }

    private static List<StoredEvent> sorted(List<StoredEvent> events) {
        return events.stream().sorted(comparingLong(StoredEvent::id)).toList();
    }
}
