package io.doudou.data.outbox;

import io.doudou.broker.Message;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A pending event in the outbox table.
 *
 * @param id increases in publication order
 * @param key the ordering key; empty if none
 * @param json the message as {@link MessageColumn} writes it; empty until a large one is loaded
 * @param bytes the size of that JSON
 * @param publishedAt in Unix milliseconds
 * @param note the {@link FailureColumn}
 * @param attempts the number of failed attempts so far
 * @param mayHaveFollowers false if it was the last of its lane when it was read
 */
record StoredEvent(
        long id,
        String topic,
        String key,
        byte[] json,
        int bytes,
        int attempts,
        long publishedAt,
        String note,
        boolean mayHaveFollowers) {

    static String columns(OutboxSql sql) {
        return "[id], [topic], [event_key], "
                + MessageColumn.inline(sql)
                + ", [attempts], [published_at], [failure]";
    }

    /** Reads a row with {@link #columns} and a further column for {@link #mayHaveFollowers}. */
    static StoredEvent of(ResultSet row) throws SQLException {
        var note = row.getString(8);
        int attempts = note.startsWith(FailureColumn.UNOWNED) ? 0 : row.getInt(6);
        return new StoredEvent(
                row.getLong(1),
                row.getString(2),
                row.getString(3),
                MessageColumn.inline(row, 4),
                row.getInt(5),
                attempts,
                row.getLong(7),
                note,
                row.getBoolean(9));
    }

    boolean isLoaded() {
        return json.length >= bytes;
    }

    StoredEvent with(byte[] loaded) {
        return new StoredEvent(
                id, topic, key, loaded, bytes, attempts, publishedAt, note, mayHaveFollowers);
    }

    /** Whether its queues have it, and the row only stays for {@link OrderGuard}. */
    boolean isCopied() {
        return note.equals(FailureColumn.COPIED);
    }

    boolean hasKey() {
        return !key.isEmpty();
    }

    /**
     * Parses the message.
     *
     * @throws IllegalArgumentException if the row does not contain a valid message
     */
    Message message() {
        return MessageColumn.read(json);
    }

    /** Events of one lane are delivered one after another. */
    Lane lane() {
        return new Lane(topic, key);
    }

    @Override
    public String toString() {
        return "event %s of %s%s".formatted(id, topic, key.isEmpty() ? "" : " with key " + key);
    }

    /** A topic and a key. */
    record Lane(String topic, String key) {}

    /**
     * How far a lane has been delivered. The entries of deleted rows stay in an index until the
     * database cleans up, so a search from the beginning of the lane would pass them all each time.
     */
    record Position(Lane lane, long afterId) {}
}
