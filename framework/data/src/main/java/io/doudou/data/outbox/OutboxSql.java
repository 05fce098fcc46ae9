package io.doudou.data.outbox;

import static java.util.stream.Collectors.joining;

import io.doudou.data.Database;
import io.doudou.data.Dialect;
import io.doudou.data.Housekeeping;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Runs the statements of the outbox, which mark identifiers with square brackets. */
record OutboxSql(Database database) {

    private static final Pattern BRACKETS = Pattern.compile("\\[(\\w+)]");

    /**
     * The tables are usually empty, so PostgreSQL's statistics and cached plans are wrong exactly
     * when there is a backlog. These settings leave it only the plans that follow an index.
     */
    private static final String POSTGRES_PLANS =
            """
            select set_config('enable_seqscan', 'off', true), set_config('enable_sort', 'off', true),
                set_config('jit', 'off', true)\
            """;

    /** Runs work in a transaction whose statements follow indexes. */
    <T> T transaction(Supplier<T> work) {
        return Housekeeping.transaction(
                database,
                () -> {
                    if (database.dialect() == Dialect.POSTGRES) {
                        query(POSTGRES_PLANS, _ -> true);
                    } else if (database.dialect() == Dialect.SQLITE) {
                        // SQLite waits for its lock only in a transaction that has not read yet.
                        execute("delete from [doudou_outbox] where [id] < 0");
                    }
                    return work.get();
                });
    }

    /** An order that follows an index; H2 wants its constant columns too. */
    String indexOrder(String constant, String order) {
        return database.dialect() == Dialect.H2 ? constant + order : order;
    }

    /** The column {@code topic}, compared exactly although the table may ignore case. */
    String exactTopic() {
        return database.dialect() == Dialect.MYSQL || database.dialect() == Dialect.MARIADB
                ? "cast(convert([topic] using utf8mb4) as binary)"
                : "[topic]";
    }

    /**
     * Runs short work that keeps a claim alive, also while receivers hold all connections of the
     * pool.
     */
    void urgently(Runnable work) {
        Housekeeping.withReserve(
                database,
                () -> {
                    work.run();
                    return true;
                });
    }

    /** The first column of the first row. */
    Optional<Long> number(String sql, Object... parameters) {
        return query(sql, row -> row.getLong(1), parameters).stream().findFirst();
    }

    /** Returns the number of changed rows. */
    int execute(String sql, Object... parameters) {
        // An automatic commit can reach an H2 file in part, if the process is killed.
        return database.dialect() == Dialect.H2
                ? database.transaction(() -> executeNow(sql, parameters))
                : executeNow(sql, parameters);
    }

    private int executeNow(String sql, Object... parameters) {
        return database.jdbc(
                connection -> {
                    try (var statement = prepare(connection, sql, parameters)) {
                        return statement.executeUpdate();
                    }
                });
    }

    <T> List<T> query(String sql, RowReader<T> reader, Object... parameters) {
        return database.jdbc(
                connection -> {
                    try (var statement = prepare(connection, sql, parameters);
                            var rows = statement.executeQuery()) {
                        var all = new ArrayList<T>();
                        while (rows.next()) {
                            all.add(reader.of(rows));
                        }
                        return all;
                    }
                });
    }

    private PreparedStatement prepare(Connection connection, String sql, Object... parameters)
            throws SQLException {
        var text =
                BRACKETS.matcher(sql).replaceAll(name -> database.dialect().quoted(name.group(1)));
        var statement = connection.prepareStatement(text);
        for (int i = 0; i < parameters.length; i++) {
            switch (parameters[i]) {
                case Long number -> statement.setLong(i + 1, number);
                case byte[] bytes -> statement.setBytes(i + 1, bytes);
                default -> statement.setString(i + 1, parameters[i].toString());
            }
        }
        return statement;
    }

    /** The ids in parentheses, for {@code in}. */
    static String list(Collection<Long> ids) {
        return ids.stream().map(id -> Long.toString(id)).collect(joining(", ", "(", ")"));
    }

    /** Reads the current row of a query. */
    @FunctionalInterface
    interface RowReader<T> {
        T of(ResultSet row) throws SQLException;
    }
}
