package io.doudou.data.outbox;

import io.doudou.broker.Message;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * A pending event in the outbox table.
 *
 * @param id increases in publication order
 * @param key the ordering key; empty if none
 * @param json the message as {@link MessageColumn} writes it
 * @param attempts the number of failed attempts so far
 * @param mayHaveFollowers false if it was the last of its lane when it was read
 */
record StoredEvent(
        long id, String topic, String key, byte[] json, int attempts, boolean mayHaveFollowers) {

    static final String COLUMNS = "[id], [topic], [event_key], [message], [attempts]";

    /** Reads a row with {@link #COLUMNS} and a further column for {@link #mayHaveFollowers}. */
    static StoredEvent of(ResultSet row) throws SQLException {
        return new StoredEvent(
                row.getLong(1),
                row.getString(2),
                row.getString(3),
                row.getBytes(4),
                row.getInt(5),
                row.getBoolean(6));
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
        return "event %d of %s%s".formatted(id, topic, key.isEmpty() ? "" : " with key " + key);
    }

    /** A topic and a key. */
    record Lane(String topic, String key) {}

    /**
     * How far a lane has been delivered. The entries of deleted rows stay in an index until the
     * database cleans up, so a search from the beginning of the lane would pass them all each time.
     */
    record Position(Lane lane, long afterId) {}
}
