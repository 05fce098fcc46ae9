package io.doudou.data.outbox;

import io.doudou.broker.DirectDelivery.Progress;
import io.doudou.broker.Message;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;

/**
 * An event that waits for one queue, as it was before its claim.
 *
 * @param key the ordering key; empty if none
 * @param json the message as {@link MessageColumn} writes it; empty until a large one is loaded
 * @param bytes the size of that JSON
 * @param failure the {@link FailureColumn}
 * @param dueAt in Unix milliseconds
 * @param unanswered how many attempts in a row began and had no end, as after a crash
 * @param token is unique among all databases
 */
record PendingDelivery(
        long id,
        String key,
        byte[] json,
        int bytes,
        String failure,
        long dueAt,
        int unanswered,
        String token,
        Progress progress) {

    static String columns(OutboxSql sql) {
        return "[id], [event_key], [failure], [due_at], [unanswered], [token], [attempts], [spent],"
                + " [outage], "
                + MessageColumn.inline(sql);
    }

    static PendingDelivery of(ResultSet row) throws SQLException {
        int attempts = row.getInt(7);
        var progress =
                new Progress(
                        row.getString(6) + "-" + attempts,
                        attempts,
                        Duration.ofMillis(row.getLong(8)),
                        row.getInt(9) != 0,
                        false);
        return new PendingDelivery(
                row.getLong(1),
                row.getString(2),
                MessageColumn.inline(row, 10),
                row.getInt(11),
                row.getString(3),
                row.getLong(4),
                row.getInt(5),
                row.getString(6),
                progress);
    }

    PendingDelivery with(byte[] loaded) {
        return new PendingDelivery(
                id, key, loaded, bytes, failure, dueAt, unanswered, token, progress);
    }

    Message message() {
        return MessageColumn.read(json);
    }
}
