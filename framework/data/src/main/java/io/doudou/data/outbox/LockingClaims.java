package io.doudou.data.outbox;

import static java.util.Comparator.comparingLong;
import static java.util.function.Function.identity;
import static java.util.stream.Collectors.toMap;

import io.doudou.data.Dialect;
import io.doudou.data.outbox.StoredEvent.Position;

import java.util.List;
import java.util.Map;

/** Claims events with row locks, which last until the current transaction ends. */
record LockingClaims(OutboxSql sql, Dialect dialect) implements Claims {

    @Override
    public List<StoredEvent> firstOfLanes(int max, Selection due) {
        var query =
                """
                select %s, %s from [doudou_outbox] o
                where %s and ([event_key] = '' or not (%s))
                order by [id] limit %s for update skip locked\
                """
                        .formatted(
                                StoredEvent.columns(sql),
                                neighbour(">", "asc"),
                                due.condition(),
                                neighbour("<", "desc"),
                                max);
        return sql.query(query, StoredEvent::of, due.after());
    }

    /** The condition that the lane has a row before or after {@code o}. */
    private String neighbour(String comparison, String direction) {
        if (dialect != Dialect.POSTGRES) {
            return """
            exists (select 1 from [doudou_outbox] e
            where e.[topic] = o.[topic] and e.[event_key] = o.[event_key] and e.[id] %s o.[id])\
            """
                    .formatted(comparison);
        }
        // Stops at the nearest row. The range makes the lane's index the only sorted path.
        return """
        (select 1 from [doudou_outbox] e
        where e.[topic] = o.[topic] and e.[event_key] between o.[event_key] and o.[event_key]
            and e.[id] %1$s o.[id]
        order by e.[event_key] %2$s, e.[id] %2$s limit 1) is not null\
        """
                .formatted(comparison, direction);
    }

    /** Reads the ids without locks first, because a skipped row must end its batch. */
    @Override
    public List<StoredEvent> batchesOf(List<Position> lanes, int max, Selection due) {
        var batches = lanes.stream().map(lane -> firstIds(lane, max)).toList();
        var locked = lock(batches.stream().flatMap(List::stream).toList(), due);
        return batches.stream()
                .flatMap(ids -> ids.stream().takeWhile(locked::containsKey))
                // Two lanes are one if the database ignores the case of keys.
                .distinct()
                .map(locked::get)
                .sorted(comparingLong(StoredEvent::id))
                .toList();
    }

    /**
     * Each database needs another form to read the lane's index in order, instead of sorting it.
     */
    private List<Long> firstIds(Position position, int max) {
        var lane = position.lane();
        var query =
                "select [id] from [doudou_outbox] where [id] > ? and [topic] = ? and [event_key] ";
        var order = dialect == Dialect.H2 ? "[topic], [event_key], [id]" : "[id]";
        return dialect == Dialect.POSTGRES
                ? ids(
                        query + "between ? and ? order by [event_key], [id] limit " + max,
                        position.afterId(),
                        lane.topic(),
                        lane.key(),
                        lane.key())
                : ids(
                        query + "= ? order by " + order + " limit " + max,
                        position.afterId(),
                        lane.topic(),
                        lane.key());
    }

    private List<Long> ids(String query, Object... parameters) {
        return sql.query(query, row -> row.getLong(1), parameters);
    }

    private Map<Long, StoredEvent> lock(List<Long> ids, Selection due) {
        if (ids.isEmpty()) {
            return Map.of();
        }
        var query =
                """
                select %s, true from [doudou_outbox] where [id] in %s and %s
                for update skip locked\
                """
                        .formatted(StoredEvent.columns(sql), OutboxSql.list(ids), due.condition());
        return sql.query(query, StoredEvent::of, due.after()).stream()
                .collect(toMap(StoredEvent::id, identity()));
    }
}
