package io.doudou.postgres;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.testkit.process.Processes;
import io.doudou.wiring.local.LocalPostgres;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

@Tag("system")
class SharedServerTest {

    @TempDir private Path project;

    @Test
    void theServerRunsWhileItIsUsedAndKeepsItsData() throws Exception {
        var first = use();
        try (var _ = use()) {
            first.close();
            execute(url(), "create table tea (name text)");
        }
        assertThatThrownBy(this::url).hasMessageContaining("doudou db");

        try (var _ = use()) {
            execute(url(), "select name from tea");
            assertThatThrownBy(() -> execute(url().replace("password=", "password=x"), "select 1"))
                    .hasMessageContaining("password authentication failed");
        }
    }

    @Test
    void aCopyOfTheProjectHasItsOwnServer(@TempDir Path other) throws Exception {
        try (var _ = use()) {
            var original = url();
            Processes.run(new ProcessBuilder("cp", "-a", project + "/.", other.toString()))
                    .successfulOutput();
            project = other;
            assertThatThrownBy(this::url).hasMessageContaining("doudou db");

            try (var _ = use()) {
                execute(url(), "create table tea (name text)");
            }

            assertThatThrownBy(() -> execute(original, "select name from tea"))
                    .hasMessageContaining("does not exist");
        }
    }

    @Test
    void theServerOfAMovedProjectStartsAgain(@TempDir Path other) throws Exception {
        var _ = use();
        execute(url(), "create table tea (name text)");
        project = Files.move(project, other.resolve("moved"));

        try (var _ = use()) {
            execute(url(), "set role postgres; checkpoint");
            execute(url(), "select name from tea");
        }
        assertThatThrownBy(this::url).hasMessageContaining("doudou db");
    }

    @Test
    void rowSecurityBindsProgramsAlsoInTheTablesAndViewsOfTheSuperuser() throws Exception {
        try (var earlier = use()) {
            execute(
                    earlier.adminUrl("postgres"),
                    """
                    drop role doudou;
                    create table tea (id serial, name text);
                    create view teas as select * from tea;
                    create policy green on tea using (name = 'green');
                    alter table tea enable row level security, force row level security
                    """);
            try (var _ = use()) {
                execute(
                        url(),
                        "alter table tea add price int; insert into tea (name) values ('green');"
                                + " create extension pg_trgm");
                for (var table : List.of("tea", "teas")) {
                    assertThatThrownBy(() ->
                                    execute(
                                            url(),
                                            "insert into " + table + " (name) values ('black')"))
                            .hasMessageContaining("row-level security");
                }
            }
        }
    }

    @Test
    void eachTestGetsAnEmptyDatabase() throws SQLException {
        var databases = new PostgresOfTests();
        var first = databases.create();
        execute(first, "create table tea (name text)");
        execute(databases.create(), "create table tea (name text)");

        databases.drop(first);

        assertThatThrownBy(() -> execute(first, "select 1")).hasMessageContaining("does not exist");
    }

    @Test
    void onlyTheTestsOfNewProjectsSortByLanguage() throws SQLException {
        var databases = new PostgresOfTests();

        execute(
                databases.createAsInProduction(),
                "do $$ begin assert 'a' < 'B' and 'Ä' < 'b'; end $$");
        execute(databases.create(), "do $$ begin assert 'B' < 'a'; end $$");
    }

    private SharedServer use() throws IOException {
        var binaries = Binaries.of(getClass().getClassLoader(), System.getenv());
        return SharedServer.use(project.resolve(LocalPostgres.FOLDER), binaries, false);
    }

    /** As a service below the project finds it. */
    private String url() {
        return LocalPostgres.resolve(LocalPostgres.URL + "postgres", project.resolve("orders"));
    }

    private static void execute(String url, String sql) throws SQLException {
        try (var connection = DriverManager.getConnection(url);
                var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
