package io.doudou.data;

import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;

/*
 * Flyway's own lock does not keep programs apart on these databases. On H2 it locks the rows of its
 * history table, of which a table that is just being created has none, and it gives up after H2's
 * lock timeout. On SQLite it has only the migration's transaction, and some migrations have none.
 *
 * This lock is an open transaction on a connection of its own, so it holds across processes and
 * ends with a process that is killed.
 */
/** Lets one program at a time migrate an H2 or SQLite database. */
final class MigrationLock implements AutoCloseable {

    private static final Duration PAUSE = Duration.ofMillis(50);

    /** Flyway and the schema commands ignore such a table, and H2 does not store it. */
    private static final String H2_TABLE =
            "create memory global temporary table if not exists doudou_migration_lock"
                    + " (id int primary key) not persistent";

    /** A lock timeout, a deadlock, a concurrent update, and a table or row that was just made. */
    private static final Set<Integer> H2_TAKEN = Set.of(50200, 40001, 90131, 42101, 23505);

    /** A read-only database, and a user who may not create tables. */
    private static final Set<Integer> H2_READ_ONLY = Set.of(90097, 90096);

    /** SQLITE_BUSY, and SQLITE_LOCKED for a database in memory. */
    private static final Set<Integer> SQLITE_TAKEN = Set.of(5, 6);

    /** SQLITE_PERM, SQLITE_READONLY and SQLITE_CANTOPEN. */
    private static final Set<Integer> SQLITE_READ_ONLY = Set.of(3, 8, 14);

    private final @Nullable Connection holder;

    private MigrationLock(@Nullable Connection holder) {
        this.holder = holder;
    }

    /**
     * Waits for the lock. A program that may not write gets none, because it cannot migrate.
     *
     * @param database a connection that stays open while the lock is held
     */
    static MigrationLock take(Connection database, Dialect dialect, Duration limit, Ticker ticker)
            throws SQLException, InterruptedException {
        boolean isH2 = dialect == Dialect.H2;
        for (long begin = ticker.nanos(); ; ticker.sleep(PAUSE)) {
            try {
                return isH2 ? onH2(database) : onSqlite(database);
            } catch (SQLException failure) {
                if ((isH2 ? H2_READ_ONLY : SQLITE_READ_ONLY).contains(failure.getErrorCode())) {
                    return new MigrationLock(null);
                }
                if (!(isH2 ? H2_TAKEN : SQLITE_TAKEN).contains(failure.getErrorCode())) {
                    throw failure;
                }
                if (Duration.ofNanos(ticker.nanos() - begin).compareTo(limit) >= 0) {
                    throw timedOut(limit, failure);
                }
            }
        }
    }

    private static MigrationLock onH2(Connection database) throws SQLException {
        database.setAutoCommit(false);
        try (var statement = database.createStatement()) {
            statement.execute("set lock_timeout 1000");
            statement.execute(H2_TABLE);
            statement.execute("insert into doudou_migration_lock values (1)");
        }
        return new MigrationLock(database);
    }

    /** A lock on the database itself would stop Flyway too, so it is on an empty one beside it. */
    private static MigrationLock onSqlite(Connection database) throws SQLException {
        var holder = DriverManager.getConnection(sqliteLockUrl(database));
        try (var statement = holder.createStatement()) {
            statement.execute("pragma busy_timeout = 0");
            statement.execute("pragma journal_mode = memory");
            statement.execute("begin immediate");
            return new MigrationLock(holder);
        } catch (SQLException failure) {
            holder.close();
            throw failure;
        }
    }

    private static String sqliteLockUrl(Connection database) throws SQLException {
        try (var statement = database.createStatement();
                var main = statement.executeQuery("pragma database_list")) {
            var file = main.next() ? main.getString("file") : null;
            return file == null || file.isEmpty()
                    ? "jdbc:sqlite:file:doudou-migration-lock?mode=memory&cache=shared"
                    : "jdbc:sqlite:" + file + "-migration-lock";
        }
    }

    private static SQLException timedOut(Duration limit, SQLException cause) {
        return new SQLException(
                "another program has been migrating for %s seconds; FLYWAY_LOCK_RETRY_COUNT sets how long to wait"
                        .formatted(limit.toSeconds()),
                cause);
    }

    /** Closing the connection rolls its transaction back. */
    @Override
    public void close() throws SQLException {
        if (holder != null) {
            holder.close();
        }
    }
}
