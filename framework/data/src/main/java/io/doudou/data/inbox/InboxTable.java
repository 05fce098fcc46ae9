package io.doudou.data.inbox;

import io.doudou.call.once.OnceStore.OtherArguments;
import io.doudou.call.once.OnceStore.Outcome;
import io.doudou.call.once.OnceStore.Repeated;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Dialect;
import io.doudou.data.Housekeeping;
import io.doudou.data.StatementRefused;
import io.doudou.data.TransactionConflict;
import io.doudou.data.sql.Jdbc;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.util.Objects;
import java.util.Optional;

/** The statements on the table of keys. Times are Unix milliseconds by the database's clock. */
final class InboxTable {

    /** The version of the rows that this release reads and writes. */
    private static final int FORMAT = 1;

    /** The shortest wait for a lock that MySQL can be asked for. */
    private static final int LOCK_SECONDS = 1;

    private final Database database;
    private final Dialect dialect;
    private final InboxSql sql;
    private final long callMillis;
    private final long eventMillis;

    /**
     * @param name the SQL name of the existing table
     */
    InboxTable(Database database, String name) {
        var settings = Housekeeping.settings(database);
        this.database = database;
        this.dialect = database.dialect();
        this.sql = InboxSql.of(dialect, name, FORMAT, LOCK_SECONDS);
        this.callMillis = settings.get(DatabaseOptions.INBOX_CALL_TTL).toMillis();
        this.eventMillis = settings.get(DatabaseOptions.INBOX_EVENT_TTL).toMillis();
    }

    /**
     * Inserts a key with an empty result, in the current transaction.
     *
     * @param idleSeconds after this time without a statement a server ends the transaction; 0:
     *     never
     * @return false if the key is stored , or is being stored
     * @throws KeyLocked if the transaction has waited for the key in vain, and must end
     */
    boolean insert(HashedKey key, int idleSeconds) {
        if (idleSeconds > 0 && dialect != Dialect.POSTGRES) {
            Housekeeping.limitIdleTime(database, idleSeconds);
        }
        try {
            return Housekeeping.essential(
                            database, connection -> insert(connection, key, idleSeconds))
                    == 1;
        } catch (ConstraintViolated violated) {
            if (violated.rule() != ConstraintViolated.Rule.UNIQUE) {
                throw violated;
            }
            return false;
        } catch (StatementRefused refused) {
            throw isLocked(refused) ? new KeyLocked() : refused;
        }
    }

    private int insert(Connection connection, HashedKey key, int idleSeconds) throws SQLException {
        try (var statement = connection.prepareStatement(sql.insert())) {
            statement.setBytes(1, key.hash());
            statement.setBytes(2, key.fingerprint());
            statement.setBytes(3, new byte[0]);
            statement.setLong(4, Math.ceilDiv(lifetime(key), InboxSql.MINUTE) * InboxSql.MINUTE);
            if (dialect == Dialect.POSTGRES) {
                statement.setLong(5, key.number());
                statement.setString(6, idleSeconds + "s");
            } else if (dialect == Dialect.MYSQL) {
                // MySQL has no lock timeout for one statement.
                statement.setQueryTimeout(LOCK_SECONDS);
            }
            return statement.executeUpdate();
        }
    }

    private long lifetime(HashedKey key) {
        return switch (key.kind()) {
            case CALL -> callMillis;
            case EVENT -> eventMillis;
        };
    }

    /** SQLite's conflicts are about the whole database, and say nothing of the key. */
    private boolean isLocked(StatementRefused refused) {
        return (dialect == Dialect.MYSQL && refused.getCause() instanceof SQLTimeoutException)
                || (refused instanceof TransactionConflict && dialect != Dialect.SQLITE);
    }

    /** Stores the result of a key that the current transaction has inserted. */
    void store(HashedKey key, byte[] result) {
        if (update(sql.update(), result, key.hash()) != 1) {
            throw new IllegalStateException(
                    "%s was rolled back, because its key has vanished from %s: a handler must leave that table alone"
                            .formatted(key.target(), InboxSchema.NAME));
        }
    }

    /** The row of a key. One that has expired counts until it is deleted. */
    Optional<Row> find(HashedKey key) {
        Database.Statement<Optional<Row>> query =
                connection ->
                        Jdbc.query(connection, sql.select(), row -> row(row, key), key.hash())
                                .stream()
                                .findFirst();
        return Housekeeping.direct(database, query);
    }

    private static Row row(ResultSet row, HashedKey key) throws SQLException {
        if (row.getInt(1) != FORMAT) {
            throw new IllegalStateException(
                    "%s has taken effect, but its row in %s has format %s, and this release reads only %s: update this node"
                            .formatted(key.target(), InboxSchema.NAME, row.getInt(1), FORMAT));
        }
        boolean knowsTenants = row.getLong(4) % InboxSql.MINUTE == InboxSql.MINUTE - 1;
        boolean isShadow = knowsTenants && key.isShadow(bytes(row, 2));
        return new Row(
                !isShadow && key.matches(bytes(row, 2))
                        ? new Repeated(bytes(row, 3))
                        : new OtherArguments(),
                isShadow,
                knowsTenants);
    }

    /**
     * A stored key.
     *
     * @param outcome for a repeat
     * @param isShadow whether it only stands for the key of some tenant
     * @param knowsTenants whether its node would have stored a tenant
     */
    record Row(Outcome outcome, boolean isShadow, boolean knowsTenants) {}

    /** SQLite's driver may read an empty value as null. */
    private static byte[] bytes(ResultSet row, int column) throws SQLException {
        return Objects.requireNonNullElse(row.getBytes(column), new byte[0]);
    }

    /** Deletes up to this many expired keys in a transaction of its own, and returns how many. */
    int deleteExpired(long max) {
        long now = database.jdbc(connection -> Jdbc.number(connection, sql.now()));
        return Housekeeping.transaction(database, () -> update(sql.delete(), now, max));
    }

    private int update(String statement, Object... values) {
        return Housekeeping.essential(
                database, connection -> Jdbc.update(connection, statement, values));
    }
}
