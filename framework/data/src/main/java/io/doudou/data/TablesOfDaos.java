package io.doudou.data;

import io.doudou.data.engine.FailureCodes;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Keeps a node from becoming ready while its database lacks a table or column of its DAOs. A node
 * that was ready only warns of a later DAO, and asks for no table twice: one missing column must
 * not take all running nodes out of service. Thread-safe.
 */
final class TablesOfDaos {

    private final Set<RequiredColumns> known = ConcurrentHashMap.newKeySet();
    private final Set<RequiredColumns> unconfirmed = ConcurrentHashMap.newKeySet();
    private final TableWarnings warnings = new TableWarnings();
    private final Settings settings;
    private volatile boolean hasPassed;

    TablesOfDaos(Settings settings) {
        this.settings = settings;
    }

    void add(String table, List<Column<?>> columns) {
        var required = new RequiredColumns(table, columns.stream().map(Column::name).toList());
        if (known.add(required)) {
            unconfirmed.add(required);
        }
    }

    /**
     * @throws IllegalStateException with all that is missing
     */
    void require(Statements statements) {
        boolean refuses = !hasPassed && StricterRule.SCHEMA_AGREEMENT.binds(settings);
        var missing = new TreeSet<String>();
        for (var table : List.copyOf(unconfirmed)) {
            // Unwrapped, because logs and traces show only the statements of the program.
            var ofTable =
                    statements.direct(it ->
                            missing(table, it.unwrap(Connection.class), statements.dialect()));
            missing.addAll(ofTable);
            if (ofTable.isEmpty() || !refuses) {
                unconfirmed.remove(table);
            }
        }
        if (!missing.isEmpty()) {
            var problem =
                    "the database lacks %s: write a migration with \"doudou ddl migration NAME\", and start with GDD_DB_MIGRATE=true"
                            .formatted(String.join(", ", missing));
            warnings.warn(problem);
            if (refuses) {
                throw new IllegalStateException(problem);
            }
        }
        hasPassed = true;
    }

    /** A program may have a table that it may only write, or read only for a tenant. */
    private static List<String> missing(
            RequiredColumns table, Connection connection, Dialect dialect) throws SQLException {
        try {
            return table.missingIn(connection, dialect);
        } catch (SQLException refused) {
            if (FailureCodes.isConnectionLost(refused) || Thread.currentThread().isInterrupted()) {
                throw refused;
            }
            Logs.DATABASE.log(
                    Level.INFO,
                    "the columns of {0} are not checked: {1}",
                    table.table(),
                    refused.getMessage());
            return List.of();
        }
    }
}
