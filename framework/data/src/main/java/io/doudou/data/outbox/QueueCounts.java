package io.doudou.data.outbox;

import static io.doudou.data.outbox.DeliveryTable.DEAD;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A snapshot of the rows of one queue.
 *
 * @param failing the number of waiting events whose last attempt failed
 * @param oldest since when the oldest event waits; empty if there is none
 * @param failure that of a failing event; empty if there is none
 */
record QueueCounts(
        long waiting, long failing, long dead, Optional<Instant> oldest, String failure) {

    static final QueueCounts NONE = new QueueCounts(0, 0, 0, Optional.empty(), "");

    /** Counts the rows of all queues that have any, by the id of the queue. */
    static Map<Long, QueueCounts> read(OutboxSql sql) {
        var failing =
                "[state] < %s and [failure] <> '' and [failure] not like '%s%%'"
                        .formatted(DEAD, FailureColumn.RUNNING);
        var query =
                """
                select [queue_id], count(case when [state] < %1$s then 1 end),
                    count(case when %2$s then 1 end),
                    count(case when [state] = %1$s then 1 end),
                    min(case when [state] < %1$s then [published_at] end),
                    max(case when %2$s then [failure] else '' end)
                from [doudou_outbox_delivery] group by [queue_id]\
                """
                        .formatted(DEAD, failing);
        var all = new HashMap<Long, QueueCounts>();
        sql.query(query, row -> Map.entry(row.getLong(1), of(row)))
                .forEach(each -> all.put(each.getKey(), each.getValue()));
        return all;
    }

    private static QueueCounts of(ResultSet row) throws SQLException {
        long waiting = row.getLong(2);
        var oldest = Optional.of(Instant.ofEpochMilli(row.getLong(5))).filter(_ -> waiting > 0);
        return new QueueCounts(
                waiting,
                row.getLong(3),
                row.getLong(4),
                oldest,
                FailureColumn.reason(row.getString(6)));
    }
}
