package io.doudou.data;

import io.doudou.data.Column.Trait;
import io.doudou.data.sql.Jdbc;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns at the first use of an SQLite table if it behaves unlike its record says. Each remedy
 * changes stored data or what a delete does, so it is left to the user. Thread-safe.
 */
final class SqliteInspection {

    private static final Logger LOG = System.getLogger(SqliteInspection.class.getName());

    private static final String FOREIGN_KEYS_IGNORED =
            """
            select 1 from sqlite_master t, pragma_foreign_key_list(t.name) k, pragma_foreign_keys p
            where not p.foreign_keys and t.type = 'table'
              and lower(?) in (lower(t.name), lower(k."table"))
            """;

    private static final String KEYS_REUSED =
            """
            select 1 from sqlite_master
            where type = 'table' and lower(name) = lower(?) and sql not like '%autoincrement%'
            """;

    private static final String FILLED_BY_SQLITE =
            """
            select 1 from pragma_table_info(?) where lower(name) = lower(?)
              and (dflt_value like 'current_timestamp' or dflt_value like 'datetime(%')
            """;

    private static final String INSTANT = "????-??-??T??:??:??.??????Z";

    /** How a DAO spells times, as patterns of {@code glob}. */
    private static final Map<ColumnType<?>, String> SPELLINGS =
            Map.of(
                    ColumnTypes.INSTANT, INSTANT,
                    ColumnTypes.OFFSET_DATE_TIME, INSTANT,
                    ColumnTypes.ZONED_DATE_TIME, INSTANT,
                    ColumnTypes.LOCAL_DATE_TIME, "????-??-??T*");

    /** The rows that are read at each end of a table; all would delay the first call. */
    private static final int SAMPLED_ROWS = 10_000;

    private final boolean choosesForeignKeys;
    private final TableWarnings warnings;
    private final Set<String> inspected = ConcurrentHashMap.newKeySet();

    /** The transaction after which each table is inspected, unless it is rolled back. */
    private final Map<String, Session> scheduled = new ConcurrentHashMap<>();

    SqliteInspection(String url, TableWarnings warnings) {
        this.choosesForeignKeys = url.toLowerCase(Locale.ROOT).contains("foreign_keys=");
        this.warnings = warnings;
    }

    /** Never reads within a transaction, which could then no longer wait for the write lock. */
    void beforeUse(Statements statements, TableSql table) {
        if (statements.dialect() != Dialect.SQLITE || inspected.contains(table.name())) {
            return;
        }
        var session = statements.transactions().current();
        if (session == null) {
            inspectOnce(statements, table);
        } else if (!session.equals(scheduled.put(table.name(), session))) {
            session.afterCommit(() -> inspectOnce(statements, table));
        }
    }

    private void inspectOnce(Statements statements, TableSql table) {
        scheduled.remove(table.name());
        if (!inspected.add(table.name())) {
            return;
        }
        try {
            statements.direct(connection -> {
                // The log of statements and the spans show only those of the program.
                inspect(connection.unwrap(Connection.class), table);
                return true;
            });
        } catch (DatabaseException failure) {
            // The program's own statement reports a missing table or a locked file.
            LOG.log(Level.DEBUG, "cannot inspect the table " + table.name(), failure);
        }
    }

    private void inspect(Connection connection, TableSql table) throws SQLException {
        var name = table.name().substring(table.name().lastIndexOf('.') + 1);
        if (!choosesForeignKeys && Jdbc.exists(connection, FOREIGN_KEYS_IGNORED, name)) {
            warnings.warn(
                    "SQLite neither checks nor cascades the foreign keys from and to %s: add foreign_keys=true to the URL, or foreign_keys=false to accept that"
                            .formatted(name));
        }
        for (var column : table.columns()) {
            if (column.is(Trait.GENERATED) && Jdbc.exists(connection, KEYS_REUSED, name)) {
                warnings.warn(
                        "SQLite reuses the keys of deleted rows of %s, so an outdated record can change another row: copy the table in a migration to one with autoincrement"
                                .formatted(name));
            }
            var spelling = SPELLINGS.get(column.type().plain());
            if (spelling != null
                    && (Jdbc.exists(connection, FILLED_BY_SQLITE, name, column.name())
                            || hasOtherSpelling(connection, table, column, spelling))) {
                warnings.warn(
                        "%s.%s gets times in another format than the DAO writes, and SQLite compares them as texts, so conditions miss rows: let only the DAO fill the column and update its rows once, or declare it as a String"
                                .formatted(name, column.name()));
            }
        }
    }

    private static boolean hasOtherSpelling(
            Connection connection, TableSql table, Column<?> column, String spelling)
            throws SQLException {
        var key =
                table.columns().stream()
                        .filter(each -> each.is(Trait.KEY))
                        .findFirst()
                        .orElse(column);
        for (var direction : List.of("asc", "desc")) {
            var query =
                    "select 1 from (select t.%s v from %s t order by t.%s %s limit %s) where v not glob ?"
                            .formatted(
                                    table.quoted(column),
                                    table.table(),
                                    table.quoted(key),
                                    direction,
                                    SAMPLED_ROWS);
            if (Jdbc.exists(connection, query, spelling)) {
                return true;
            }
        }
        return false;
    }
}
