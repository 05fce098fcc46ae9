package io.doudou.data;

import io.doudou.api.Internal;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The table and columns that a record needs. Readiness and shipping both ask a database for them.
 * Further columns are no difference, because a rolling update adds them before this code is gone.
 */
@Internal
public record RequiredColumns(String table, List<String> columns) {

    /** An unknown table, column or schema: on PostgreSQL, on MySQL and H2, and on H2 alone. */
    private static final Set<String> UNKNOWN_NAME =
            Set.of("42P01", "42703", "3F000", "42S02", "42S22", "42S03", "42S04", "90079");

    /**
     * Names what the database lacks, such as {@code the column book.pages}. It reads no row.
     *
     * @param connection is in no transaction
     * @throws SQLException if the database does not tell, as for a table that the user may not read
     */
    public List<String> missingIn(Connection connection, Dialect dialect) throws SQLException {
        if (has(connection, dialect, columns)) {
            return List.of();
        }
        if (!has(connection, dialect, List.of())) {
            return List.of("the table " + table);
        }
        var missing = new ArrayList<String>();
        for (var column : columns) {
            if (!has(connection, dialect, List.of(column))) {
                missing.add("the column " + table + "." + column);
            }
        }
        return Collections.unmodifiableList(missing);
    }

    private boolean has(Connection connection, Dialect dialect, List<String> wanted)
            throws SQLException {
        // Without the alias, SQLite would take an unknown column for a string.
        var selected =
                wanted.stream()
                        .map(it -> ", t." + dialect.quoted(it))
                        .collect(Collectors.joining());
        try (var statement = connection.createStatement()) {
            statement.execute(
                    "select 1"
                            + selected
                            + " from "
                            + TableSql.quoted(dialect, table)
                            + " t where 1 = 0");
            return true;
        } catch (SQLException refused) {
            if (dialect == Dialect.SQLITE
                    ? String.valueOf(refused.getMessage()).contains("(no such ")
                    : UNKNOWN_NAME.contains(String.valueOf(refused.getSQLState()))) {
                return false;
            }
            throw refused;
        }
    }
}
