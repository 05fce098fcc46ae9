package io.doudou.cli.table;

import static io.doudou.cli.table.ScratchDatabase.execute;
import static io.doudou.cli.table.ScratchDatabase.texts;

import io.doudou.data.Dialect;
import io.doudou.data.schema.RecordDescription;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Lets a copied table go on after the last key that the old one gave out, whose row may be gone.
 */
record GeneratedKeys(Connection from, Connection to, Dialect dialect) {

    private static final Pattern NEXT_OF_MYSQL =
            Pattern.compile("(?m)^\\).* AUTO_INCREMENT=(\\d+)");

    void continueIn(RecordDescription table) throws SQLException {
        for (var key : table.columns()) {
            if (key.generated() && Set.of("INT", "LONG", "SHORT").contains(key.kind())) {
                continueIn(table.name(), key.name());
            }
        }
    }

    private void continueIn(String table, String key) throws SQLException {
        var name = dialect.quoted(table);
        var column = dialect.quoted(key);
        long next =
                Math.max(
                        nextOfSource(table, key),
                        number(to, "select max(%s) + 1 from %s".formatted(column, name)));
        switch (dialect) {
            case POSTGRES ->
                    number(
                            to,
                            "select setval(pg_get_serial_sequence(?, ?), %s, false)"
                                    .formatted(next),
                            name,
                            key);
            case H2 ->
                    execute(
                            to,
                            "alter table %s alter column %s restart with %s"
                                    .formatted(name, column, next));
            case MARIADB, MYSQL ->
                    execute(to, "alter table %s auto_increment = %s".formatted(name, next));
            case SQLITE -> {
                if (hasSqliteSequences(to)) {
                    execute(
                            to,
                            "update sqlite_sequence set seq = %s where name = '%s'"
                                    .formatted(next - 1, table.replace("'", "''")));
                }
            }
        }
    }

    private long nextOfSource(String table, String key) throws SQLException {
        return switch (dialect) {
            case POSTGRES ->
                    number(
                            from,
                            "select pg_sequence_last_value(pg_get_serial_sequence(?, ?)::regclass)"
                                    + " + 1",
                            dialect.quoted(table),
                            key);
            case H2 ->
                    number(
                            from,
                            "select identity_base from information_schema.columns where"
                                    + " table_schema = current_schema and table_name = ? and"
                                    + " column_name = ?",
                            table,
                            key);
            case MARIADB, MYSQL -> nextOfMySql(table);
            case SQLITE ->
                    hasSqliteSequences(from)
                            ? number(
                                    from,
                                    "select seq + 1 from sqlite_sequence where name = ?",
                                    table)
                            : 1;
        };
    }

    /** The catalog's value may be a day old. */
    private long nextOfMySql(String table) throws SQLException {
        try (var statement = from.createStatement();
                var row = statement.executeQuery("show create table " + dialect.quoted(table))) {
            var next = NEXT_OF_MYSQL.matcher(row.next() ? row.getString(2) : "");
            return next.find() ? Long.parseLong(next.group(1)) : 1;
        }
    }

    private static boolean hasSqliteSequences(Connection connection) throws SQLException {
        return !texts(connection, "select 1 from sqlite_master where name = 'sqlite_sequence'")
                .isEmpty();
    }

    /** The value of a query, and 1 at least. */
    private static long number(Connection connection, String query, String... parameters)
            throws SQLException {
        try (var statement = connection.prepareStatement(query)) {
            for (int i = 0; i < parameters.length; i++) {
                statement.setString(i + 1, parameters[i]);
            }
            try (var row = statement.executeQuery()) {
                return row.next() ? Math.max(1, row.getLong(1)) : 1;
            }
        }
    }
}
