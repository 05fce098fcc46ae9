package io.doudou.data;

import io.doudou.data.engine.Interrupts;
import io.doudou.data.sql.Action;
import io.doudou.stream.Source;
import io.doudou.stream.progress.WriterSources;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

/**
 * Streams the rows of a query lazily. Holds a connection until the last row, or until it is closed.
 */
final class RowSource<R> implements Source<R> {

    private static final Logger LOG = System.getLogger(RowSource.class.getName());

    /** Skipping this many rows costs about as much as a new connection. */
    private static final int SKIPPED_ROWS_MAX = 1000;

    private final Connections connections;
    private final Connection connection;
    private final Row row;
    private final Action<SQLException> closeQuery;
    private final RowMapper<R> mapper;
    private final Runnable endHolding;
    private final Runnable leaveWriter;
    private boolean isExhausted;
    private boolean hasFailed;
    private boolean closed;
    private boolean isReleased;
    private boolean isReclaimed;
    private volatile boolean isReading;
    private volatile long readNanos;

    /**
     * The rows of a query that runs.
     *
     * @param query closes the statement and its rows
     */
    RowSource(
            Connections connections,
            Connection connection,
            Row row,
            Action<SQLException> closeQuery,
            RowMapper<R> mapper) {
        this.connections = connections;
        this.connection = connection;
        this.row = row;
        this.closeQuery = closeQuery;
        this.mapper = mapper;
        this.endHolding = connections.holders().addCaller("a stream");
        this.readNanos = connections.ticker().nanos();
        this.leaveWriter = WriterSources.add(this);
        connections.streams().add(this);
    }

    @Override
    public synchronized @Nullable R next() {
        if (closed) {
            throw new IllegalStateException("the source is closed");
        }
        if (isReclaimed) {
            throw reclaimed();
        }
        Interrupts.check();
        isReading = true;
        try {
            isExhausted = isExhausted || !row.next();
            if (isExhausted) {
                release();
                return null;
            }
            return mapper.of(row);
        } catch (SQLException failure) {
            hasFailed = true;
            throw Failures.inTransaction(failure);
        } finally {
            readNanos = connections.ticker().nanos();
            isReading = false;
        }
    }

    private static DatabaseUnavailable reclaimed() {
        var reason =
                "the stream has lost its connection, because it was not read while other calls"
                        + " waited for one; read it faster, use pages, or raise "
                        + DatabaseOptions.CONNECTIONS_MAX.key();
        return new DatabaseUnavailable(reason, new SQLTransientConnectionException(reason));
    }

    /** Gives the connection back if no row was asked for since a time. Called by any thread. */
    void endIfUnread(long sinceNanos) {
        if (!isReading && readNanos - sinceNanos <= 0) {
            synchronized (this) {
                isReclaimed |= !isReleased;
                release();
            }
        }
    }

    /** Never throws: nothing was changed, and the rows that were read are valid. */
    @Override
    public synchronized void close() {
        closed = true;
        release();
    }

    private void release() {
        if (isReleased) {
            return;
        }
        isReleased = true;
        endHolding.run();
        leaveWriter.run();
        connections.streams().remove(this);
        try {
            Interrupts.deferring(this::endQuery);
        } catch (SQLException | RuntimeException failure) {
            LOG.log(Level.DEBUG, "a stream could not be ended, so its connection is", failure);
            connections.discard(connection);
            return;
        }
        connections.release(connection);
    }

    private void endQuery() throws SQLException {
        if (ConnectionPool.isLost(connection)) {
            return;
        }
        if (!connections.dialect().engine().canStopResult() && !hasFailed && !skipRest()) {
            // The protocol cannot stop a result, and the driver would read all of it.
            connection.abort(Runnable::run);
            return;
        }
        closeQuery.run();
        // Prefers a commit: under RolledBack, a rollback undoes later writes too.
        if (hasFailed) {
            connection.rollback();
        } else {
            connection.commit();
        }
    }

    /** Whether the result has ended. A test's only connection must stay, however long it takes. */
    private boolean skipRest() throws SQLException {
        long max = connections.isHeld() ? Long.MAX_VALUE : SKIPPED_ROWS_MAX;
        for (long skipped = 0; !isExhausted && skipped < max; skipped++) {
            isExhausted = !row.next();
        }
        return isExhausted;
    }
}
