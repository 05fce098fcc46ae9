package io.doudou.data.outbox;

import static java.util.stream.Collectors.joining;

import io.doudou.data.Database;
import io.doudou.data.Dialect;
import io.doudou.data.Housekeeping;
import io.doudou.data.sql.Jdbc;

import java.sql.SQLException;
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

    /** Planning a script would cost the server more than running it. */
    private static final String ONE_PLAN =
            ", set_config('plan_cache_mode', 'force_generic_plan', true)";

    /** Runs work in a transaction whose statements follow indexes. */
    <T> T transaction(Supplier<T> work) {
        boolean isNested = Housekeeping.isInTransaction(database);
        return Housekeeping.transaction(
                database,
                POSTGRES_PLANS,
                () -> {
                    if (database.dialect() == Dialect.POSTGRES && isNested) {
                        query(POSTGRES_PLANS, _ -> true);
                    } else if (database.dialect() == Dialect.SQLITE) {
                        // SQLite waits for its lock only in a transaction that has not read yet.
                        execute("delete from [doudou_outbox] where [id] < 0");
                    }
                    return work.get();
                });
    }

    /** A transaction of one round trip; empty unless the database is PostgreSQL. */
    Optional<Script> script() {
        return Housekeeping.postgresBegin(database, POSTGRES_PLANS + ONE_PLAN)
                .map(begin -> new Script(this, begin));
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
        return database.dialect() == Dialect.H2 && !Housekeeping.isInTransaction(database)
                ? database.transaction(() -> executeNow(sql, parameters))
                : executeNow(sql, parameters);
    }

    /**
     * Runs an insert that may be part of the program's transaction, which goes on if it fails. The
     * savepoint of PostgreSQL's driver would be released in a packet of its own.
     */
    void insert(String sql, Object... parameters) {
        if (database.dialect() != Dialect.POSTGRES || !Housekeeping.isInTransaction(database)) {
            execute(sql, parameters);
            return;
        }
        Housekeeping.essential(
                database,
                connection -> {
                    try (var statement =
                            connection.prepareStatement(
                                    "savepoint doudou_event;"
                                            + quoted(sql)
                                            + "; release doudou_event")) {
                        return Jdbc.bound(statement, parameters).execute();
                    } catch (SQLException failure) {
                        try {
                            Jdbc.execute(
                                    connection, "rollback to doudou_event; release doudou_event");
                        } catch (SQLException lost) {
                            failure.addSuppressed(lost);
                        }
                        throw failure;
                    }
                });
    }

    private int executeNow(String sql, Object... parameters) {
        return Housekeeping.direct(
                database, connection -> Jdbc.update(connection, quoted(sql), parameters));
    }

    <T> List<T> query(String sql, Jdbc.RowReader<T> reader, Object... parameters) {
        return Housekeeping.direct(
                database, connection -> Jdbc.query(connection, quoted(sql), reader, parameters));
    }

    String quoted(String sql) {
        return BRACKETS.matcher(sql).replaceAll(name -> database.dialect().quoted(name.group(1)));
    }

    /** The ids in parentheses, for {@code in}. */
    static String list(Collection<Long> ids) {
        return ids.stream().map(id -> Long.toString(id)).collect(joining(", ", "(", ")"));
    }
}
