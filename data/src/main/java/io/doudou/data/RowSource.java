package io.doudou.data;

import io.doudou.stream.Source;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.SQLException;

/** Streams the rows of a query lazily. Holds a connection until it is closed. */
final class RowSource<R> implements Source<R> {

    private final Connection connection;
    private final Row row;
    private final Closing query;
    private final RowReading<R> reading;
    private boolean isOver;
    private boolean hasFailed;
    private boolean closed;

    /**
     * The rows of a query that runs.
     *
     * @param query closes the statement and its rows
     */
    RowSource(Connection connection, Row row, Closing query, RowReading<R> reading) {
        this.connection = connection;
        this.row = row;
        this.query = query;
        this.reading = reading;
    }

    @Override
    public synchronized @Nullable R next() {
        if (closed) {
            throw new IllegalStateException("the source is closed");
        }
        try {
            isOver = isOver || !row.next();
            return isOver ? null : reading.of(row);
        } catch (SQLException failure) {
            hasFailed = true;
            throw Failures.inTransaction(failure);
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            // Even a lost connection must be returned to the pool.
            try (connection) {
                query.close();
                // Prefers a commit: under RolledBack, a rollback undoes later writes too.
                if (hasFailed) {
                    connection.rollback();
                } else {
                    connection.commit();
                }
            } catch (SQLException failure) {
                throw Failures.inTransaction(failure);
            }
        }
    }

    /** Ends a query. */
    @FunctionalInterface
    interface Closing {
        void close() throws SQLException;
    }
}
