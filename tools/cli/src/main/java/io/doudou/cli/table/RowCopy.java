package io.doudou.cli.table;

import static io.doudou.cli.table.ScratchDatabase.execute;
import static io.doudou.cli.table.ScratchDatabase.texts;

import io.doudou.cli.project.Failure;
import io.doudou.cli.shell.Step;
import io.doudou.cli.shell.Terminal;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.RecordDescription;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Copies tables between two databases of one kind, in one transaction and from one snapshot. */
public final class RowCopy {

    /**
     * The role of the project's own PostgreSQL may become its superuser, which sees all tenants.
     */
    private static final String AS_LOCAL_SUPERUSER =
            "select set_config('role', rolname, true) from pg_roles where current_user = 'doudou'"
                    + " and rolname = 'postgres' and rolsuper and pg_has_role(oid, 'member')";

    private static final int BATCH = 1000;

    private final Connection from;
    private final Connection to;
    private final Terminal terminal;
    private final Dialect dialect;

    public RowCopy(Connection from, Connection to, Terminal terminal) throws SQLException {
        this.from = from;
        this.to = to;
        this.terminal = terminal;
        this.dialect = Catalog.of(to).dialect();
    }

    /** Throws a {@link Failure} unless rows can go from the one to the other. */
    public static void requireTwoOfAKind(DatabaseAddress source, DatabaseAddress target) {
        if (source.equals(target)) {
            throw new Failure("both services use " + source + ", so there is nothing to copy");
        }
        if (Dialect.ofUrl(source.url()) != Dialect.ofUrl(target.url())) {
            throw new Failure(
                    "%s and %s are different kinds of databases".formatted(source, target));
        }
    }

    public static boolean hasTable(Connection connection, String name) {
        try {
            return Catalog.of(connection).read(name).isPresent();
        } catch (SQLException failure) {
            throw new Failure(
                    "cannot read the table " + name + ": " + failure.getMessage(), failure);
        }
    }

    /**
     * Copies those of the tables that the source has, and returns the number of rows.
     *
     * @throws Failure if it has none of them, or one has rows in the target
     */
    public long run(List<RecordDescription> records) throws SQLException {
        var tables =
                referencedFirst(records.stream().filter(it -> hasTable(from, it.name())).toList());
        if (tables.isEmpty()) {
            throw new Failure(
                    "the other database has none of these tables",
                    records.stream().map(RecordDescription::name).toList());
        }
        records.stream()
                .filter(it -> !tables.contains(it))
                .forEach(it ->
                        terminal.warning(
                                it.name()
                                        + " stays empty, because the other database has no"
                                        + " table of that name"));
        warnOfRules(tables);
        from.setTransactionIsolation(
                dialect == Dialect.H2 || dialect == Dialect.SQLITE
                        ? Connection.TRANSACTION_SERIALIZABLE
                        : Connection.TRANSACTION_REPEATABLE_READ);
        from.setAutoCommit(false);
        to.setAutoCommit(false);
        long rows = 0;
        try {
            if (dialect == Dialect.POSTGRES) {
                execute(from, AS_LOCAL_SUPERUSER);
                // A policy then refuses the query, instead of hiding rows.
                execute(from, "set local row_security = off");
            }
            if (Catalog.of(to).dialect() == Dialect.POSTGRES) {
                execute(to, AS_LOCAL_SUPERUSER);
            }
            for (var table : tables) {
                rows += copy(table);
            }
            for (var table : tables) {
                new GeneratedKeys(from, to, dialect).continueIn(table);
            }
            to.commit();
        } catch (SQLException refused) {
            throw new Failure("nothing was copied: " + ProjectTables.reason(refused), refused);
        } finally {
            to.rollback();
        }
        return rows;
    }

    /** Names what migrations have added to the old tables, and the new ones lack. */
    private void warnOfRules(List<RecordDescription> tables) throws SQLException {
        var missing = new ArrayList<>(rules(from, tables));
        missing.removeAll(rules(to, tables));
        missing.forEach(it ->
                terminal.warning("only the old table has this, so add it by a migration: " + it));
    }

    private List<String> rules(Connection connection, List<RecordDescription> tables)
            throws SQLException {
        var rules =
                new ArrayList<>(
                        new Planner(Catalog.of(connection), new Planner.Terms(false, Map.of()))
                                .propose(tables)
                                .kept());
        if (dialect == Dialect.POSTGRES) {
            var all =
                    texts(
                            connection,
                            """
                            select 'the policy ' || polname || ' on ' || polrelid::regclass from pg_policy union all
                            select 'the trigger ' || tgname || ' on ' || tgrelid::regclass from pg_trigger where not tgisinternal\
                            """);
            all.stream()
                    .filter(rule ->
                            tables.stream()
                                    .anyMatch(it ->
                                            rule.replace("\"", "").endsWith(" on " + it.name())))
                    .forEach(rules::add);
        }
        return rules;
    }

    /** The order within a cycle is left to the database to refuse. */
    private static List<RecordDescription> referencedFirst(List<RecordDescription> tables) {
        var waiting = new ArrayList<>(tables);
        var ordered = new ArrayList<RecordDescription>();
        while (!waiting.isEmpty()) {
            var next =
                    waiting.stream()
                            .filter(it -> waiting.stream().noneMatch(other -> refersTo(it, other)))
                            .findFirst()
                            .orElse(waiting.getFirst());
            waiting.remove(next);
            ordered.add(next);
        }
        return ordered;
    }

    private static boolean refersTo(RecordDescription one, RecordDescription other) {
        return !one.equals(other)
                && one.references().stream()
                        .anyMatch(it -> it.table().equalsIgnoreCase(other.name()));
    }

    private long copy(RecordDescription table) throws SQLException {
        var name = dialect.quoted(table.name());
        if (!texts(to, "select 1 from " + name + " limit 1").isEmpty()) {
            throw new Failure(
                    "nothing was copied, because %s has rows already; only empty tables are filled"
                            .formatted(table.name()));
        }
        var columns = new SharedColumns(from, to, dialect, terminal).of(table.name());
        var list = columns.stream().map(dialect::quoted).collect(Collectors.joining(", "));
        var keys =
                table.columns().stream()
                        .filter(it -> it.key() && columns.contains(it.name()))
                        .map(it -> dialect.quoted(it.name()))
                        .toList();
        var query =
                "select %s from %s%s"
                        .formatted(
                                list,
                                name,
                                keys.isEmpty() ? "" : " order by " + String.join(", ", keys));
        var insert =
                "insert into %s (%s) %svalues (%s)"
                        .formatted(
                                name,
                                list,
                                dialect == Dialect.POSTGRES || dialect == Dialect.H2
                                        ? "overriding system value "
                                        : "",
                                String.join(", ", Collections.nCopies(columns.size(), "?")));
        try (var step = terminal.step("Copying " + table.name());
                var reader = from.createStatement();
                var writer = to.prepareStatement(insert)) {
            reader.setFetchSize(dialect == Dialect.MYSQL ? Integer.MIN_VALUE : BATCH);
            long count = transfer(reader.executeQuery(query), writer, step);
            step.done();
            return count;
        }
    }

    private long transfer(ResultSet rows, PreparedStatement writer, Step step) throws SQLException {
        var columns = rows.getMetaData();
        long count = 0;
        while (rows.next()) {
            for (int i = 1; i <= columns.getColumnCount(); i++) {
                transfer(rows, i, columns.getColumnType(i), writer);
            }
            writer.addBatch();
            if (++count % BATCH == 0) {
                writer.executeBatch();
                step.progress(count + " rows");
            }
        }
        writer.executeBatch();
        return count;
    }

    /**
     * Times go as text, because JDBC's classes would pass them through this machine's time zone.
     */
    private void transfer(ResultSet rows, int column, int type, PreparedStatement writer)
            throws SQLException {
        if (dialect == Dialect.POSTGRES) {
            writer.setObject(column, rows.getString(column), Types.OTHER);
        } else if (dialect != Dialect.SQLITE
                && (type == Types.DATE || type == Types.TIME || type == Types.TIMESTAMP)) {
            writer.setString(column, rows.getString(column));
        } else {
            writer.setObject(column, rows.getObject(column));
        }
    }
}
