package io.doudou.data;

import io.doudou.data.engine.Interrupts;
import io.doudou.data.engine.SetStatements;
import io.doudou.data.sql.Action;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The settings that the program has changed on a borrowed connection, which must not reach its next
 * borrower. The pool undoes only auto-commit, read-only mode and isolation level. Not thread-safe.
 */
final class ConnectionChanges {

    private static final Logger LOG = System.getLogger(ConnectionChanges.class.getName());

    private final Connections connections;
    private final Connection borrowed;
    private final List<String> undoing = new ArrayList<>();

    private Action<SQLException> undoInDriver = () -> {};
    private boolean needsClosing;
    private boolean isSchemaNoted;
    private boolean isReadOnlyWanted;
    private int statements;

    /** The variables that were set by the only statement so far, outside of a transaction. */
    private List<String> setAlone = List.of();

    ConnectionChanges(Connections connections, Connection borrowed) {
        this.connections = connections;
        this.borrowed = borrowed;
    }

    /** Notes one statement of the program, before it runs. */
    void before(String sql, boolean isInTransaction) throws SQLException {
        var names = SessionSettings.changedBy(sql, connections.dialect());
        isReadOnlyWanted |= SetStatements.asksForReadOnly(sql, connections.dialect().engine());
        setAlone = ++statements == 1 && !isInTransaction ? names : List.of();
        for (var name : names) {
            beforeSetting(name, isInTransaction);
        }
    }

    /** Notes the change of a variable, named as by {@link SetStatements}. */
    void beforeSetting(String name, boolean isInTransaction) throws SQLException {
        if (connections.isBehindPooler() && !isInTransaction) {
            connections
                    .callSiteWarnings()
                    .warn(
                            "behind a pooler in transaction mode, a schema or variable that is set"
                                + " outside of a transaction reaches other clients: set it inside"
                                + " database.transaction");
        }
        var dialect = connections.dialect();
        if (dialect.engine().canReset(name)) {
            undoWith("reset " + dialect.quoted(name));
            needsClosing |= connections.mayPrepareSessions();
        } else if (name.equals(SetStatements.SCHEMA)) {
            noteSchema(dialect);
        } else if (name.equals(SetStatements.TABLE_LOCKS)) {
            undoWith("unlock tables");
        } else {
            // An embedded database may live in its only connection.
            needsClosing |= !dialect.isEmbedded();
        }
    }

    private void noteSchema(Dialect dialect) throws SQLException {
        if (isSchemaNoted || !dialect.engine().hasSchemas()) {
            return;
        }
        isSchemaNoted = true;
        // The drivers of MySQL and MariaDB call a database a catalog, unless the URL says
        // otherwise.
        var schema = borrowed.getSchema();
        var catalog = schema == null ? borrowed.getCatalog() : null;
        var name = Objects.requireNonNullElse(schema == null ? catalog : schema, "");
        if (name.isEmpty()) {
            needsClosing = true;
        } else {
            undoWith("use " + dialect.quoted(name));
            // The driver keeps a copy of the name.
            undoInDriver =
                    schema == null
                            ? () -> borrowed.setCatalog(name)
                            : () -> borrowed.setSchema(name);
        }
    }

    void undoWith(String sql) {
        if (!undoing.contains(sql)) {
            undoing.add(sql);
        }
    }

    void wantReadOnly(boolean isWanted) {
        isReadOnlyWanted = isWanted;
    }

    /** Whether the program has asked for read-only mode, so that a refused write is its mistake. */
    boolean isReadOnlyWanted() {
        return isReadOnlyWanted;
    }

    /** Behind a pooler, the server's connection goes to another client at the commit. */
    void beforeLastCommit() throws SQLException {
        if (!undoing.isEmpty() && connections.isBehindPooler() && !connections.isHeld()) {
            // Deferred triggers may depend on the settings.
            undoing.addFirst("set constraints all immediate");
            Interrupts.shielding(this::execute);
        }
    }

    /** Undoes the changes, after the last transaction; false if the connection must be closed. */
    boolean undo() {
        if (!setAlone.isEmpty() && keepsLoneSetting()) {
            return true;
        }
        if (needsClosing || undoing.isEmpty()) {
            return !needsClosing;
        }
        try {
            Interrupts.deferring(() -> {
                borrowed.setAutoCommit(true);
                execute();
                undoInDriver.run();
            });
            return true;
        } catch (SQLException failure) {
            LOG.log(Level.DEBUG, "a connection could not be reset, so it is closed", failure);
            return false;
        }
    }

    /**
     * A lone {@code set} is meant for later calls, which works with one thread or one connection.
     * It is kept, unless it may decide whose rows a call sees.
     */
    private boolean keepsLoneSetting() {
        boolean isKept = setAlone.stream().noneMatch(SetStatements::maySelectTenant);
        connections
                .callSiteWarnings()
                .warn(
                        "SQL that only changes a setting of the session "
                                + (isKept
                                        ? "applies to one connection of the pool, and to whichever"
                                                + " call gets it"
                                        : "has no effect on later calls")
                                + ": put it into one transaction with the statements that need it,"
                                + " or into the URL");
        return isKept;
    }

    private void execute() throws SQLException {
        try (var statement = borrowed.createStatement()) {
            for (var sql : undoing) {
                statement.execute(sql);
            }
        }
        undoing.clear();
    }
}
