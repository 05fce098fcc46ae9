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
 * @param json the message as {@link MessageColumn} writes it
 * @param dueAt in Unix milliseconds
 * @param unanswered how many attempts in a row began and had no end, as after a crash
 * @param token is unique among all databases
 */
record PendingDelivery(
        long id,
        String key,
        byte[] json,
        long dueAt,
        int unanswered,
        String token,
        Progress progress) {

    static final String COLUMNS =
            """
            [id], [event_key], [message], [due_at], [unanswered], [token], [attempts], [spent],
                [outage]\
            """;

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
                row.getBytes(3),
                row.getLong(4),
                row.getInt(5),
                row.getString(6),
                progress);
    }

    Message message() {
        return MessageColumn.read(json);
    }
}
