package io.doudou.cli.table;

import static org.assertj.core.api.Assertions.assertThat;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.Dao;
import io.doudou.data.Database;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.ValueRefused;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.testkit.DatabaseServer;

import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;

/**
 * Reversing random tables, then reading each row and writing it back, changes neither schema nor
 * rows in the database's own dump. A row that arrived after its record was written may be refused.
 * {@code -Ddoudou.fuzz.seed=7 -Ddoudou.fuzz.rounds=20} tries other schemas.
 */
@Tag("thorough")
class RoundTripTest {

    private static final long SEED = Long.getLong("doudou.fuzz.seed", 1);
    private static final int ROUNDS = Integer.getInteger("doudou.fuzz.rounds", 1);

    /** PostgreSQL's driver changes to its binary format after five runs of a statement. */
    private static final int READS = 7;

    @Test
    void h2() throws Exception {
        check(seed -> "jdbc:h2:mem:round_trip_" + seed + ";DATABASE_TO_LOWER=TRUE");
    }

    @Test
    void sqlite(@TempDir Path folder) throws Exception {
        check(seed -> "jdbc:sqlite:" + folder.resolve(seed + ".db") + "?synchronous=off");
    }

    @Test
    @Tag("system")
    void postgres() throws Exception {
        try (var server = DatabaseServer.postgres()) {
            check(_ -> server.newDatabase());
        }
    }

    @Test
    @Tag("system")
    void mariaDb() throws Exception {
        try (var server = DatabaseServer.mariaDb()) {
            check(_ -> server.newDatabase());
        }
    }

    @Test
    @Tag("system")
    void mySql() throws Exception {
        try (var server = DatabaseServer.mySql()) {
            // By default MySQL refuses zero dates, also those that it holds already.
            server.execute("set global sql_mode = 'STRICT_ALL_TABLES'");
            check(_ -> server.newDatabase());
        }
    }

    private static void check(LongFunction<String> newDatabase) throws Exception {
        for (long seed = SEED; seed < SEED + ROUNDS; seed++) {
            var url = newDatabase.apply(seed);
            try (var connection = DriverManager.getConnection(url)) {
                check(url, connection, new RandomSchema(Dialect.ofUrl(url), seed));
            } catch (AssertionError | SQLException | RuntimeException failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
            }
        }
    }

    private static void check(String url, Connection connection, RandomSchema schema)
            throws Exception {
        execute(connection, schema.statements());
        var found = ReversedTables.read(connection, _ -> true);
        assertThat(found.refusals()).singleElement().asString().contains("keyless");
        var records = new CompiledRecords(found);
        assertThat(records.descriptions()).hasSize(schema.tables());
        execute(connection, schema.laterStatements());
        var before = DatabaseDump.of(url);

        var softly = new SoftAssertions();
        var plan =
                new Planner(Catalog.of(connection), new Planner.Terms(true, Map.of()))
                        .plan(records.descriptions());
        softly.assertThat(plan.changes()).isEmpty();
        softly.assertThat(plan.obstacles()).isEmpty();
        try (var database = Database.at(url)) {
            for (var record : records.descriptions()) {
                var dao = records.dao(record, database);
                boolean mayRefuse = schema.laterTables().contains(record.name());
                softly.assertThatCode(() -> writeBack(dao, record.name(), mayRefuse))
                        .as("%s", records.text(record.name()))
                        .doesNotThrowAnyException();
            }
        }
        var after = DatabaseDump.of(url);
        softly.assertThat(without(after, before)).isEqualTo(without(before, after));
        softly.assertThat(after.size()).isEqualTo(before.size());
        softly.assertAll();
    }

    private static <R> void writeBack(Dao<R, ?> dao, String table, boolean mayRefuse) {
        try {
            for (int i = 0; i < READS; i++) {
                var rows = dao.select(noCondition());
                assertThat(rows).isNotEmpty();
                rows.forEach(row -> assertThat(dao.update(row)).as("%s", row).isPresent());
            }
        } catch (StatementRefused unreadable) {
            if (!mayRefuse) {
                throw unreadable;
            }
            assertThat(unreadable).hasMessageContaining(" of the table " + table + " holds ");
        } catch (ValueRefused unwritable) {
            if (!mayRefuse) {
                throw unwritable;
            }
        }
    }

    private static List<String> without(List<String> lines, List<String> others) {
        return lines.stream().filter(line -> !others.contains(line)).toList();
    }

    private static void execute(Connection connection, List<String> statements)
            throws SQLException {
        for (var sql : statements) {
            try (var statement = connection.createStatement()) {
                statement.execute(sql);
            } catch (SQLException refused) {
                throw new SQLException(sql + ": " + refused.getMessage(), refused);
            }
        }
    }
}
