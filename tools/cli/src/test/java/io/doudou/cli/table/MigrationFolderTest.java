package io.doudou.cli.table;

import static io.doudou.cli.table.ScratchDatabase.execute;
import static io.doudou.cli.table.ScratchDatabase.texts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.data.DatabaseAddress;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.Proposal;
import io.doudou.data.schema.RecordDescription;
import io.doudou.testkit.DatabaseServer;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The next migration follows from the earlier ones, and the developer's tables play no part. */
@Tag("thorough")
class MigrationFolderTest {

    private static final RecordDescription NOTE =
            RecordDescription.parse(
                    """
                    {"record": "Note", "name": "note", "columns": [
                      {"name": "id", "kind": "LONG", "key": true},
                      {"name": "body", "kind": "STRING", "length": 255, "nullable": true},
                      {"name": "stars", "kind": "INT", "nullable": true}],
                     "indexes": [{"unique": false, "columns": ["stars"]}]}
                    """
                            .getBytes(UTF_8));

    private static final String MEMORY = "jdbc:sqlite::memory:";

    @TempDir private Path resources;

    @Test
    void h2() throws Exception {
        check("jdbc:h2:file:" + resources.resolve("db") + ";DATABASE_TO_LOWER=TRUE");
    }

    @Test
    void sqlite() throws Exception {
        check("jdbc:sqlite:" + resources.resolve("shop.db"));
    }

    @Test
    @Tag("system")
    void postgres() throws Exception {
        try (var server = DatabaseServer.postgres()) {
            var url = server.newDatabase();
            add(
                    "V1_1__dump.sql",
                    "set search_path = ''; create table public.extra (n int); create role reader;");
            assertThat(check(url))
                    .containsExactly(
                            "V11__next.sql", "V12__next_online.sql", "V12__next_online.sql.conf");
            assertThat(resources.resolve("db/migration/V12__next_online.sql"))
                    .content()
                    .contains("concurrently");

            add("V13__wrong.sql", "select nonsense");
            assertThatThrownBy(() -> propose(url))
                    .hasMessageStartingWith("cannot replay V13__wrong.sql");
            assertThat(query(url, "select datname from pg_database where datname like 'doudou%'"))
                    .isEmpty();
            assertThat(query(url, "select rolname from pg_roles where rolname = 'reader'"))
                    .isEmpty();

            server.execute("create role plain login");
            assertThatThrownBy(() -> propose(url.replace("user=postgres", "user=plain")))
                    .hasMessageContaining("Let this user create databases");
        }
    }

    @Test
    @Tag("system")
    void mariaDb() throws Exception {
        try (var server = DatabaseServer.mariaDb()) {
            var url = server.newDatabase();
            check(url);
            var name = query(url, "select database()").getFirst();
            for (var sql :
                    List.of(
                            "use %s",
                            "delete from `%s`.note",
                            "create table %s.other (n int)",
                            "drop schema %s")) {
                add("V20__named.sql", sql.formatted(name));
                assertThatThrownBy(() -> propose(url)).hasMessageContaining("it names a database");
            }
            assertThat(query(url, "show databases like 'doudou%'")).isEmpty();
            assertThat(query(url, "select local from note")).containsExactly("1");
        }
    }

    /** Returns the names of the new files. */
    private List<String> check(String url) throws Exception {
        try (var connection = DriverManager.getConnection(url)) {
            execute(connection, "create table note (local int)");
            execute(connection, "insert into note values (1)");
        }
        add("../baseline.sql", "create table note (id bigint primary key);");
        add("old/V2__text.sql", "alter table note add column text varchar(${size}); -- it's long;");
        add("V10__body.sql", "alter table ${flyway:defaultSchema}.note rename column text to body");

        var proposal = propose(url);
        assertThat(proposal.left()).singleElement().asString().contains("body", "2000");
        assertThat(proposal.steps()).hasSize(2);
        var files = folder().write("next", proposal);

        assertThat(propose(url).steps()).isEmpty();
        assertThat(query(url, "select * from note")).containsExactly("1");
        return files.stream().map(file -> String.valueOf(file.getFileName())).toList();
    }

    @Test
    void theFirstMigrationAfterABaselineHasAVersionThatFlywayRuns() throws IOException {
        add("../baseline.sql", "create table note (id bigint primary key);");
        var proposal = propose(MEMORY);

        assertThat(folder().write("a", proposal).getFirst()).hasFileName("V2__a.sql");
        var later = new MigrationFolder(resources, Map.of("FLYWAY_BASELINE_VERSION", "7.1"));
        assertThat(later.write("b", proposal).getFirst()).hasFileName("V8__b.sql");
    }

    @Test
    void aMisnamedMigrationIsRefused() throws IOException {
        add("afterMigrate.sql", "select 1");
        add("V2_extra.sql", "select 1");

        assertThatThrownBy(() -> propose(MEMORY))
                .hasMessageStartingWith("Flyway would never run V2_extra.sql:");
    }

    @Test
    void aScriptForManualUseBesideItsMigrationIsLeftOut() throws IOException {
        add("V1__a.sql", "create table note (id bigint primary key);");
        var proposal = propose(MEMORY);
        add("V1_rollback_by_hand.sql", "drop table note;");

        assertThat(propose(MEMORY).steps()).isEqualTo(proposal.steps());
    }

    @Test
    void aPlaceholderWithoutAValueIsExplained() throws IOException {
        add("V1__a.sql", "create table ${other} (n int)");

        assertThatThrownBy(() -> propose(MEMORY)).hasMessageContaining("FLYWAY_PLACEHOLDERS_");
    }

    @Test
    void localTimesBecomeInstantsOnlyWithPermission() throws IOException {
        folder().write("a", propose(MEMORY, visit("LOCAL_DATE_TIME"), false));
        var instants = visit("INSTANT");

        assertThat(propose(MEMORY, instants, false).left())
                .containsExactly("take the local times of visit.at for times in UTC");
        var files = folder().write("b", propose(MEMORY, instants, true));
        assertThat(files.getFirst()).content().contains("add an update that converts them");
        assertThat(propose(MEMORY, instants, false).matches()).isTrue();
    }

    private static RecordDescription visit(String kind) {
        return RecordDescription.parse(
                """
                {"record": "Visit", "name": "visit",
                 "columns": [{"name": "at", "kind": "%s", "key": true}]}
                """
                        .formatted(kind)
                        .getBytes(UTF_8));
    }

    @Test
    void semicolonsInBodiesAndQuotesEndNoStatement() {
        assertStatements(
                Dialect.POSTGRES,
                "create function f() returns int as $a$ begin return 1; end $a$ language plpgsql",
                "select '\\', e'\\';', \"a;\"",
                "create rule r as on insert to t do (select 1; select 2)");
        assertStatements(
                Dialect.SQLITE,
                "create trigger t after insert on a begin select case when 1 then 2 end; select 1;"
                        + " end",
                "create table event (begin int)",
                "select 1");
        assertStatements(
                Dialect.MARIADB,
                "create procedure p() begin if 1 then select '\\';'; end if; case 1 when 1 then"
                        + " select 1; end case; end",
                "/*!40101 set names utf8 */");
        var delimited =
                """
                delimiter //
                select 1; select 2//
                delimiter ;
                # it's;
                select 3;;
                """;
        assertThat(statements(delimited, Dialect.MYSQL))
                .containsExactly("select 1; select 2", "select 3");
        assertThat(
                        statements(
                                "\\restrict a\ncopy t from stdin;\nit's;\n\\.\n/* ; */ select 1",
                                Dialect.POSTGRES))
                .containsExactly("select 1");
    }

    private static void assertStatements(Dialect dialect, String... statements) {
        assertThat(statements(String.join(";\n", statements), dialect)).containsExactly(statements);
    }

    private static List<String> statements(String script, Dialect dialect) {
        return SqlScript.statements(script, dialect).stream()
                .map(SqlScript.Statement::sql)
                .toList();
    }

    private MigrationFolder folder() {
        return new MigrationFolder(resources, Map.of("FLYWAY_PLACEHOLDERS_SIZE", "2000"));
    }

    private Proposal propose(String url) throws IOException {
        return propose(url, NOTE, false);
    }

    private Proposal propose(String url, RecordDescription record, boolean allowDrop)
            throws IOException {
        var libraries =
                Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                        .map(Path::of)
                        .toList();
        var tables =
                new ProjectTables(List.of(record), new DatabaseAddress(url, "", ""), libraries);
        return folder().propose(tables, new Planner.Terms(allowDrop, Map.of()));
    }

    private void add(String name, String sql) throws IOException {
        var file = resources.resolve("db/migration/" + name).normalize();
        Files.createDirectories(file.getParent());
        Files.writeString(file, sql);
    }

    private static List<String> query(String url, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url)) {
            return texts(connection, sql);
        }
    }
}
