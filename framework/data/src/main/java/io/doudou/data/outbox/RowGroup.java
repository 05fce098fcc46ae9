package io.doudou.data.outbox;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;

/**
 * A snapshot of the rows of one owner and topic, in the outbox or its schedule.
 *
 * @param oldest when the first of them was published, or in the schedule is due
 * @param lastOfEarlierRelease when an earlier release published its last one; the epoch if there is
 *     none
 */
record RowGroup(
        Owner owner,
        String topic,
        long count,
        long firstId,
        long lastId,
        Instant oldest,
        Instant lastOfEarlierRelease) {

    static List<RowGroup> ofOutbox(OutboxSql sql) {
        return read(
                sql,
                OutboxTable.NAME,
                "min([published_at]), max(case when [failure] = '' then [published_at] else 0"
                        + " end)");
    }

    static List<RowGroup> ofSchedule(OutboxSql sql) {
        return read(sql, ScheduledEvents.NAME, "min(" + Owner.DUE + "), 0");
    }

    private static List<RowGroup> read(OutboxSql sql, String table, String times) {
        var query =
                "select min(%1$s), min([topic]), count(*), min([id]), max([id]), %2$s from [%3$s] group by %1$s, %4$s"
                        .formatted(Owner.BASE, times, table, sql.exactTopic());
        return sql.query(query, RowGroup::of);
    }

    private static RowGroup of(ResultSet row) throws SQLException {
        return new RowGroup(
                new Owner(row.getLong(1)),
                row.getString(2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5),
                Instant.ofEpochMilli(row.getLong(6)),
                Instant.ofEpochMilli(row.getLong(7)));
    }
}
