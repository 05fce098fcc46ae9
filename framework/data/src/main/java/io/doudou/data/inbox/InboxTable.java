package io.doudou.data.inbox;

import io.doudou.call.once.OnceKey.Kind;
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
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;

/** The statements on the table of keys. Times are Unix milliseconds by the database's clock. */
final class InboxTable {

    /** The format of a key with its result, which all releases read. */
    private static final int KEY_FORMAT = 1;

    /** The format of the note that a key's row is a copy. Earlier releases never look it up. */
    private static final int NOTE_FORMAT = 2;

    /** A note outlives its copy, so that a reader never finds the copy alone. */
    private static final long NOTE_MARGIN = 10 * InboxSql.MINUTE;

    /** An event has no arguments, so its fingerprint states its role. */
    private static final byte[] SHADOW_EVENT = {1};

    private static final byte[] EXACT_EVENT = {2};

    /** The purpose of a row. */
    enum Role {
        /** The key with all that may be a tenant; the only row if there is no such thing. */
        EXACT,
        /** A copy under a wider key. */
        COPY,
        /**
         * A tenant's copy under the key without a tenant. It expires in the last millisecond of a
         * minute, or nodes of 0.5.0 would give its result to other tenants.
         */
        SHADOW,
        /** States that another row is a copy. */
        NOTE
    }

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
        this.sql = InboxSql.of(dialect, name, LOCK_SECONDS);
        this.callMillis = settings.get(DatabaseOptions.INBOX_CALL_TTL).toMillis();
        this.eventMillis = settings.get(DatabaseOptions.INBOX_EVENT_TTL).toMillis();
    }

    /**
     * Inserts a key with an empty result, in the current transaction.
     *
     * @param idleSeconds after this time without a statement a server ends the transaction; 0:
     *     never
     * @return false if the key is stored, or is being stored
     * @throws KeyLocked if the transaction has waited for the key in vain, and must end
     */
    boolean insert(HashedKey key, Role role, int idleSeconds) {
        if (idleSeconds > 0 && dialect != Dialect.POSTGRES) {
            Housekeeping.limitIdleTime(database, idleSeconds);
        }
        try {
            return Housekeeping.essential(
                            database, connection -> insert(connection, key, role, idleSeconds))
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

    private int insert(Connection connection, HashedKey key, Role role, int idleSeconds)
            throws SQLException {
        try (var statement = connection.prepareStatement(sql.insert())) {
            statement.setBytes(1, key.hash());
            statement.setBytes(2, fingerprint(key, role));
            statement.setBytes(3, new byte[0]);
            statement.setLong(4, lifetime(key, role));
            statement.setInt(5, role == Role.NOTE ? NOTE_FORMAT : KEY_FORMAT);
            if (dialect == Dialect.POSTGRES) {
                statement.setLong(6, key.number());
                statement.setString(7, idleSeconds + "s");
            } else if (dialect == Dialect.MYSQL) {
                // MySQL has no lock timeout for one statement.
                statement.setQueryTimeout(LOCK_SECONDS);
            }
            return statement.executeUpdate();
        }
    }

    private static byte[] fingerprint(HashedKey key, Role role) {
        boolean isBareEvent = key.kind() == Kind.EVENT && key.fingerprint().length == 0;
        return switch (role) {
            case EXACT -> isBareEvent ? EXACT_EVENT : key.fingerprint();
            case SHADOW -> isBareEvent ? SHADOW_EVENT : key.fingerprint();
            case COPY -> key.fingerprint();
            case NOTE -> new byte[0];
        };
    }

    private long lifetime(HashedKey key, Role role) {
        long wanted = key.kind() == Kind.CALL ? callMillis : eventMillis;
        if (key.isDerived()) {
            // A late delivery or a replay of an event makes its calls again.
            wanted = Math.max(callMillis, eventMillis);
        }
        long rounded = (Math.ceilDiv(wanted, InboxSql.MINUTE) + 1) * InboxSql.MINUTE;
        return switch (role) {
            case EXACT, COPY -> rounded;
            case SHADOW -> rounded - 1;
            case NOTE -> rounded + NOTE_MARGIN;
        };
    }

    /** SQLite's conflicts are about the whole database, and say nothing of the key. */
    private boolean isLocked(StatementRefused refused) {
        return (dialect == Dialect.MYSQL && refused.getCause() instanceof SQLTimeoutException)
                || (refused instanceof TransactionConflict && dialect != Dialect.SQLITE);
    }

    /** States that the row which the current transaction has inserted for this key is a copy. */
    void noteCopy(HashedKey key) {
        var note = key.ofCopyNote();
        if (!insert(note, Role.NOTE, 0)) {
            // The note of an expired copy.
            update(sql.remove(), (Object) note.hash());
            if (!insert(note, Role.NOTE, 0)) {
                throw new KeyLocked();
            }
        }
    }

    /** Whether this row only repeats that of a more exact key. */
    boolean isCopy(Row row) {
        return row.isBareShadow()
                || find(row.key.ofCopyNote(), NOTE_FORMAT)
                        .filter(note -> note.expiry - NOTE_MARGIN >= row.expiry)
                        .isPresent();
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
        return find(key, KEY_FORMAT);
    }

    private Optional<Row> find(HashedKey key, int format) {
        Database.Statement<Optional<Row>> query =
                connection ->
                        Jdbc.query(
                                        connection,
                                        sql.select(),
                                        row -> row(row, key, format),
                                        key.hash())
                                .stream()
                                .findFirst();
        return Housekeeping.direct(database, query);
    }

    private static Row row(ResultSet row, HashedKey key, int format) throws SQLException {
        if (row.getInt(1) != format) {
            throw new IllegalStateException(
                    "%s has taken effect, but its row in %s has format %s, and this release reads only %s: update this node"
                            .formatted(key.target(), InboxSchema.NAME, row.getInt(1), format));
        }
        return new Row(key, bytes(row, 2), bytes(row, 3), row.getLong(4));
    }

    /** A stored key. */
    static final class Row {
        private final HashedKey key;
        private final byte[] fingerprint;
        private final byte[] result;
        private final long expiry;

        private Row(HashedKey key, byte[] fingerprint, byte[] result, long expiry) {
            this.key = key;
            this.fingerprint = fingerprint;
            this.result = result;
            this.expiry = expiry;
        }

        Outcome outcome() {
            return isExactEvent() || key.matches(fingerprint)
                    ? new Repeated(result)
                    : new OtherArguments();
        }

        /** False also if an earlier release has stored it, which did not tell. */
        boolean isExactEvent() {
            return key.kind() == Kind.EVENT && Arrays.equals(fingerprint, EXACT_EVENT);
        }

        /** Whether it is a shadow without a fingerprint of arguments, as all those of 0.5.0 are. */
        boolean isBareShadow() {
            return key.kind() == Kind.EVENT
                    ? Arrays.equals(fingerprint, SHADOW_EVENT)
                    : fingerprint.length == 0
                            && key.fingerprint().length > 0
                            && (expiry + 1) % InboxSql.MINUTE == 0;
        }
    }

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
