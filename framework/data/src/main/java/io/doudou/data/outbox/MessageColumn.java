package io.doudou.data.outbox;

import io.doudou.broker.Message;
import io.doudou.broker.MessageJson;
import io.doudou.broker.StoredMessages;
import io.doudou.data.Dialect;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.Optional;

/** Converts messages to and from the JSON in the column {@code message} of the outbox's tables. */
final class MessageColumn {

    /**
     * A query for many rows returns messages up to this size; larger ones are {@linkplain #load
     * loaded}.
     */
    static final int INLINE_BYTES_MAX = 8 << 10;

    private MessageColumn() {}

    /** Two columns for a query: the message if it is small, and its size. */
    static String inline(OutboxSql sql) {
        var length = sql.database().dialect() == Dialect.SQLITE ? "length" : "octet_length";
        return "case when %1$s([message]) <= %2$s then [message] end, %1$s([message])"
                .formatted(length, INLINE_BYTES_MAX);
    }

    /** The first of the {@link #inline} columns; empty for a large message. */
    static byte[] inline(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getBytes(column), new byte[0]);
    }

    /** The message of a row; empty if the row is gone. */
    static Optional<byte[]> load(OutboxSql sql, String table, long id) {
        var query = "select [message] from [%s] where [id] = ?".formatted(table);
        return sql.query(query, row -> row.getBytes(1), id).stream().findFirst();
    }

    static byte[] write(Message message) {
        return MessageJson.write(StoredMessages.toStore(message));
    }

    /**
     * Reads a message that any release has stored.
     *
     * @throws IllegalArgumentException when the JSON is not a valid message
     */
    static Message read(byte[] json) {
        return StoredMessages.fromStore(MessageJson.read(json));
    }
}
