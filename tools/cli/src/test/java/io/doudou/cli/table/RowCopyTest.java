package io.doudou.cli.table;

import static io.doudou.cli.table.ScratchDatabase.execute;
import static io.doudou.cli.table.ScratchDatabase.texts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.cli.shell.Terminal;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.RecordDescription;
import io.doudou.testkit.DatabaseServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Rows arrive as they were, or not at all. */
class RowCopyTest {

    private static final List<RecordDescription> TABLES =
            Stream.of(
                            """
                            {"record": "Line", "name": "line", "columns": [
                              {"name": "id", "kind": "LONG", "key": true},
                              {"name": "bill", "kind": "LONG"}],
                             "foreignKeys": [{"column": "bill", "table": "bill", "referenced": "id"}]}
                            """,
                            """
                            {"record": "Bill", "name": "bill", "columns": [
                              {"name": "id", "kind": "LONG", "key": true, "generated": true},
                              {"name": "note", "kind": "STRING", "length": 255, "nullable": true},
                              {"name": "total", "kind": "DECIMAL", "precision": 20, "scale": 2, "nullable": true},
                              {"name": "paid", "kind": "BOOLEAN", "nullable": true},
                              {"name": "due", "kind": "LOCAL_DATE_TIME", "nullable": true},
                              {"name": "extra", "kind": "JSON", "nullable": true}]}
                            """)
                    .map(it -> RecordDescription.parse(it.getBytes(UTF_8)))
                    .toList();

    @TempDir private Path folder;

    @Test
    void h2() throws SQLException {
        check(name -> "jdbc:h2:file:" + folder.resolve(name) + ";DATABASE_TO_LOWER=TRUE");
    }

    @Test
    void sqlite() throws SQLException {
        check(name -> "jdbc:sqlite:" + folder.resolve(name) + "?foreign_keys=true");
    }

    @Test
    @Tag("system")
    void postgres() throws SQLException {
        try (var server = DatabaseServer.postgres()) {
            check(_ -> server.newDatabase());
            refusesToRoundOrToMissRows(server);
            theRoleOfTheProjectsServerCopiesAllTenants(server);
        }
    }

    @Test
    @Tag("system")
    void mariaDb() throws SQLException {
        try (var server = DatabaseServer.mariaDb()) {
            check(_ -> server.newDatabase());
        }
    }

    private static void refusesToRoundOrToMissRows(DatabaseServer server) throws SQLException {
        try (var from = withTables(server.newDatabase());
                var to = withTables(server.newDatabase())) {
            execute(from, "alter table bill alter total type numeric(20, 4)");
            assertThatThrownBy(() -> copy(from, to))
                    .hasMessageContaining("bill.total has another type");
            execute(to, "alter table bill alter total type numeric");
            execute(
                    from,
                    "alter table bill enable row level security; create role clerk; grant select on"
                            + " bill, line to clerk; set role clerk");
            assertThatThrownBy(() -> copy(from, to)).hasMessageContaining("row-level security");
        }
    }

    private static void theRoleOfTheProjectsServerCopiesAllTenants(DatabaseServer server)
            throws SQLException {
        server.execute("create role doudou login in role postgres");
        try (var from = withTables(server.newDatabase().replace("user=postgres", "user=doudou"));
                var to = withTables(server.newDatabase().replace("user=postgres", "user=doudou"))) {
            execute(from, "insert into bill (note) values ('acme'), ('bolt')");
            for (var each : List.of(from, to)) {
                execute(
                        each,
                        "alter table bill enable row level security, force row level security");
            }
            assertThat(texts(from, "select note from bill")).isEmpty();

            assertThat(copy(from, to)).isEqualTo(2);
            execute(to, "set role postgres");
            assertThat(texts(to, "select note from bill")).containsExactly("acme", "bolt");
        }
    }

    private static void check(UnaryOperator<String> url) throws SQLException {
        try (var from = withTables(url.apply("from"));
                var to = withTables(url.apply("to"))) {
            execute(
                    from,
                    "insert into bill (note, total, paid, due, extra) values ('it''s é',"
                            + " 1234567890.12, true, '2027-03-28 02:30:00.000001', '{\"a\": 1}')");
            execute(from, "insert into bill (note) values (null)");
            execute(from, "insert into line values (1, 2)");
            execute(from, "insert into bill (note) values ('gone')");
            execute(from, "delete from bill where id = 3");
            execute(to, "insert into bill (id) values (9)");
            execute(to, "insert into line values (1, 9)");
            assertThatThrownBy(() -> copy(from, to)).hasMessageContaining("bill has rows already");
            execute(to, "delete from line");
            execute(to, "delete from bill");

            assertThat(copy(from, to)).isEqualTo(3);
            for (var column : List.of("id", "note", "total", "paid", "due", "extra")) {
                var query = "select " + column + " from bill order by id";
                assertThat(texts(to, query)).isEqualTo(texts(from, query));
            }
            execute(to, "insert into bill (note) values ('next')");
            assertThat(texts(to, "select id from bill where id > 3")).hasSize(1);
        }
    }

    private static long copy(Connection from, Connection to) throws SQLException {
        var ignored = new PrintWriter(Writer.nullWriter());
        try {
            return new RowCopy(from, to, new Terminal(ignored, ignored, false, false, Instant::now))
                    .run(TABLES);
        } finally {
            from.setAutoCommit(true);
        }
    }

    private static Connection withTables(String url) throws SQLException {
        var connection = DriverManager.getConnection(url);
        for (var step :
                new Planner(Catalog.of(connection), new Planner.Terms(false, Map.of()))
                        .propose(TABLES)
                        .steps()) {
            step.apply(connection, _ -> {});
        }
        return connection;
    }
}
