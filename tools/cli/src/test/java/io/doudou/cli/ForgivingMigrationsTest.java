package io.doudou.cli;

import static io.doudou.cli.MigratingProject.adding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.cli.project.FileTree;
import io.doudou.cli.project.Libraries;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.table.DevelopmentDatabases;
import io.doudou.cli.table.LocalDatabases;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.ProjectMigrations;
import io.doudou.data.StatementRefused;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The development database follows the files, with the real Flyway, H2 and PostgreSQL. */
@Tag("system")
@Timeout(600)
class ForgivingMigrationsTest {

    static final String COLUMNS =
            "select column_name from information_schema.columns where table_name = 'note' order by"
                    + " ordinal_position";
    static final String ROWS = "select id from note order by id";

    private final StringWriter output = new StringWriter();
    private final Terminal terminal = CommandRun.terminal(output);
    @TempDir private Path folder;
    private MigratingProject project;
    private LocalDatabases servers;
    private URLClassLoader libraries;

    private void create(String kind) throws IOException {
        project = MigratingProject.create(folder, kind);
        servers =
                new LocalDatabases(
                        new ProjectShell(), terminal, project.environment(), Version.number());
        libraries =
                Libraries.loader(
                        Stream.concat(Stream.of(project.resources()), project.jars().stream())
                                .toList());
    }

    @AfterEach
    void close() throws IOException {
        servers.close();
        libraries.close();
    }

    /** None of the projects has this driver. */
    @AfterAll
    static void theJvmStillFindsItsOwnDrivers() throws SQLException {
        assertThat(DriverManager.getDriver("jdbc:mysql://127.0.0.1/notes")).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql"})
    void theUsualMistakesCostOnlyTheRowsSinceTheirMigration(String kind) throws Exception {
        create(kind);
        start();
        sql("insert into note values (1)");

        project.write("V2__tag.sql", "");
        start();
        project.write("V2__tag.sql", adding("half") + "alter tab");
        assertThatThrownBy(this::start).isInstanceOf(StatementRefused.class);
        project.write("V2__tag.sql", "\uFEFF-- größer\n" + adding("tag"));
        startsWith("id, tag", "1");
        assertThat(output.toString()).contains("took back V2__tag.sql");
        sql("insert into note (id) values (2)");
        startsWith("id, tag", "1, 2");

        // A slip in an old file, which is undone.
        project.write("V1__first.sql", "x" + MigratingProject.FIRST);
        assertThatThrownBy(this::start).isInstanceOf(StatementRefused.class);
        project.write("V1__first.sql", MigratingProject.FIRST);
        startsWith("id, tag", "1, 2");

        project.remove("V2__tag.sql");
        project.write("V10__other_branch.sql", adding("gift"));
        startsWith("id, gift", "1");
        project.write("V2_1__merged.sql", adding("coupon"));
        project.write("R__view.sql", "create or replace view ids as select id from note");
        startsWith("id, coupon, gift", "1");
        sql("insert into note (id) values (3)");
        project.write(
                "R__view.sql", "create or replace view ids as select id from note where id > 0");
        startsWith("id, coupon, gift", "1, 3");

        var reset = project.run("db reset").output();
        startsWith("id, coupon, gift", "");
        assertThat(project.run("db reset --to 999").output()).contains("has no copy 999");
        var restored = project.run(reset.substring(reset.indexOf("db reset --to")).strip());
        assertThat(restored.status()).isZero();
        assertThat(restored.output()).contains("Deleted the copies from before later migrations");
        startsWith("id, coupon, gift", "1, 3");
        assertThat(
                        FileTree.files(
                                project.home()
                                        .resolve(
                                                kind.equals("h2")
                                                        ? "data/copies"
                                                        : "data/postgres/copies")))
                .filteredOn(it -> it.toString().endsWith("REPLACED"))
                .hasSize(3);

        // The empty database of the undone reset is no state to go back to.
        project.write("V10__other_branch.sql", adding("present"));
        startsWith("id, coupon, present", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql"})
    void anEditOfCommentsOrWhiteSpaceKeepsTheRowsButOneInAStringDoesNot(String kind)
            throws Exception {
        create(kind);
        start();
        sql("insert into note values (1)");
        project.write("V02__tag.sql", "alter table note add tag varchar(9) default 'a -- b';");
        start();
        sql("insert into note (id) values (2)");

        project.write(
                "V1__first.sql",
                "-- notes\r\ncreate table note(\n\tid int /* key */ primary key\n);");
        project.write(
                "V02__tag.sql", "alter table note\n  add tag varchar(9) default 'a -- b'; -- x");
        startsWith("id, tag", "1, 2");
        assertThat(output.toString()).contains("kept the rows").doesNotContain("took back");

        // The copy from before the second migration has the first one's earlier text.
        project.write("V02__tag.sql", "alter table note add tag varchar(9) default 'a  -- b';");
        startsWith("id, tag", "1");
    }

    @Test
    void theHalfMigrationOfAKilledServiceIsTakenBack() throws Exception {
        create("h2");
        start();
        project.write("V2__tag.sql", adding("tag") + adding("more"));
        prepare();
        sql(adding("tag"));

        startsWith("id, tag, more", "");
    }

    @Test
    void theRowsComeBackWhenManySavesAreUndone() throws Exception {
        create("h2");
        start();
        sql("insert into note values (1)");
        for (int save = 0; save < 5; save++) {
            project.write("V1__first.sql", MigratingProject.FIRST + adding("c" + save));
            start();
        }

        project.write("V1__first.sql", MigratingProject.FIRST);
        startsWith("id", "1");
    }

    @Test
    void anyOtherDatabaseStaysAsItIs() throws Exception {
        create("h2");
        project.useDatabase("jdbc:h2:" + folder.resolve("other"));

        editStopsTheStartAndKeepsTheRows();
        assertThat(project.run("db reset").output()).contains("not the project's own database");
        assertThat(sql(ROWS)).isEqualTo("1");
    }

    @Test
    void earlierDefaultsOnlyWarn() throws Exception {
        create("h2");
        var pom = project.home().resolve("pom.xml");
        Files.writeString(
                pom, Files.readString(pom).replaceFirst("(<doudou.defaults>)[^<]*", "$10.5.0"));

        editStopsTheStartAndKeepsTheRows();
        assertThat(output.toString()).contains("V1__first.sql", "doudou db reset");
    }

    private void editStopsTheStartAndKeepsTheRows() throws Exception {
        start();
        sql("insert into note values (1)");
        project.write("V1__first.sql", MigratingProject.FIRST + adding("tag"));

        assertThatThrownBy(this::start)
                .hasMessageContaining("doudou ddl migration")
                .hasMessageNotContaining("repair");
        assertThat(sql(ROWS)).isEqualTo("1");
    }

    @Test
    void aForgottenOrHalfTypedMigrationIsNotPacked() throws Exception {
        create("h2");
        project.declare(List.of("tag"));
        var forgotten = project.run("svc pack --no-cache");
        assertThat(forgotten.output()).contains("the column note.tag", "doudou ddl migration");
        assertThat(forgotten.status()).isOne();
        assertThat(forgotten.output()).doesNotContain("wrote");
        try (var registry = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
            var pushed = project.run("svc push -r 127.0.0.1:" + registry.getLocalPort());
            assertThat(pushed.output()).contains("the column note.tag", "doudou ddl migration");
            assertThat(pushed.status()).isOne();
        }

        project.write("V2__half.sql", adding("tag") + "alter tab");
        assertThat(project.run("svc pack --no-cache").status()).isOne();

        project.write("V2__half.sql", adding("tag") + "alter table note add column more integ");
        assertThat(project.run("svc pack --no-cache").status()).isOne();

        project.remove("V2__half.sql");
        project.write("V2__tag.sql", adding("tag") + adding("further"));
        var packed = project.run("svc pack --no-cache");
        assertThat(packed.status()).as(packed.output()).isZero();
        assertThat(packed.output()).doesNotContain("migration");
    }

    @Test
    void tablesWithoutAnyMigrationAreNotPackedUnlessSomethingElseMakesThem() throws Exception {
        create("h2");
        FileTree.delete(project.resources().resolve("db"));
        var settings = project.home().resolve(".env");
        assertThat(pack(1)).contains("has no migration", "doudou ddl migration");

        Files.writeString(settings, "");
        assertThat(pack(1)).contains("no migration of notes creates note", "doudou add flyway");
        var pom = project.home().resolve("pom.xml");
        var newest = Files.readString(pom);
        Files.writeString(settings, "GDD_DB_MIGRATE=false");
        assertThat(pack(0)).doesNotContain("no migration");

        Files.writeString(settings, "");
        var main = Files.readString(project.source("Main"));
        var update = "io.doudou.data.schema.Tables.update(database, NoteRow.class);";
        Files.writeString(project.source("Main"), main.replace("NoteRowDao.of(database);", update));
        assertThat(pack(0)).doesNotContain("no migration");

        Files.writeString(project.source("Main"), main);
        var written = Files.getLastModifiedTime(pom);
        Files.writeString(pom, newest.replaceFirst("(<doudou.defaults>)[^<]*", "$10.5.0"));
        Files.setLastModifiedTime(pom, written);
        assertThat(pack(0)).contains("warning: no migration of notes creates note");
    }

    @Test
    void aListThatBecomesChildrenIsNotDroppedBeforeItsCopyAndTheFileSaysWhereThatGoes()
            throws Exception {
        create("h2");
        project.remove("V1__first.sql");
        project.declare(", @Nullable String powers");
        assertThat(project.run("ddl migration first").status()).isZero();
        start();
        sql("insert into note values (1, 'flight')");

        FileTree.write(
                project.source("Skill"),
                "package notes.service; public record Skill(String name) {}");
        project.declare(", @OneToMany java.util.List<Skill> skills");
        assertThat(project.run("ddl migration skills --allow-drop").status()).isZero();
        var file = project.resources().resolve("db/migration/V2__skills.sql");
        var generated = Files.readString(file);
        assertThat(generated)
                .containsSubsequence(
                        "create table", "-- copy the values of note.powers into note_skills here");
        start();
        assertThat(sql("select powers from note")).isEqualTo("flight");
        var open = "no migration copies the values of note.powers into note_skills";
        assertThat(pack(0)).contains(open);
        assertThat(project.run("ddl migration next").output()).contains(open);

        Files.writeString(
                file,
                generated
                        + "insert into note_skills (note_id, position, name) select id, 0, powers"
                        + " from note;");
        assertThat(project.run("ddl migration drop --allow-drop").output()).doesNotContain(open);
        startsWith("id", "1");
        assertThat(sql("select name from note_skills")).isEqualTo("flight");
    }

    private String pack(int status) {
        var run = project.run("svc pack --no-cache");
        assertThat(run.status()).as(run.output()).isEqualTo(status);
        return run.output();
    }

    @Test
    void aChangedTypeIsNotPackedWithoutItsMigration() throws Exception {
        create("h2");
        project.remove("V1__first.sql");
        project.declare(", int stock, String title");
        assertThat(project.run("ddl migration first").status()).isZero();

        project.declare(", long stock, @Nullable String title");
        var forgotten = project.run("svc pack --no-cache");
        assertThat(forgotten.output())
                .contains(
                        "note.stock is integer, but its record needs bigint",
                        "note.title forbids null",
                        "doudou ddl migration");
        assertThat(forgotten.status()).isOne();

        // The migration may ship one version before the record.
        assertThat(project.run("ddl migration wider").status()).isZero();
        project.declare(", int stock, String title");
        var packed = project.run("svc pack --no-cache");
        assertThat(packed.status()).as(packed.output()).isZero();
        assertThat(packed.output()).contains("note.title allows null").doesNotContain("note.stock");
    }

    @Test
    void rowsThatAreWrittenBesideADraftStayOnPostgres() throws Exception {
        create("postgresql");
        project.write("V2__tag.sql", "alter tab");
        assertThatThrownBy(this::start).isInstanceOf(StatementRefused.class);
        sql("insert into note values (1)");

        project.write("V2__tag.sql", adding("tag"));
        startsWith("id, tag", "1");

        sql("insert into note values (2)");
        project.write("V2__tag.sql", adding("label"));
        startsWith("id, label", "1");
    }

    @Test
    void sqliteIsCheckedButNotTakenBack() throws Exception {
        create("h2");
        project.useDatabase("jdbc:sqlite:" + project.home().resolve("notes.db"));

        editStopsTheStartAndKeepsTheRows();
        assertThat(project.run("db reset").output()).contains("delete that file");
        project.write("V2__half.sql", "alter tab");
        var half = project.run("svc pack --no-cache");
        assertThat(half.output()).contains("cannot replay V2__half.sql");
        assertThat(half.status()).isOne();
    }

    @Test
    void anEditedJavaMigrationIsReported() throws Exception {
        create("h2");
        project.write("V2__Fill.class", "first");
        prepare();
        project.write("V3__More.class", "new");
        prepare();
        assertThat(output.toString()).doesNotContain("in Java");

        project.write("V2__Fill.class", "second");
        prepare();
        assertThat(output.toString())
                .contains("V2__Fill was changed", "doudou db reset")
                .doesNotContain("V3__More");
    }

    @Test
    void aRestoredDatabaseHasItsSettingsGrantsAndCollation() throws Exception {
        create("postgresql");
        start();
        sql(
                """
                create role reader;
                alter database notes set work_mem = '7MB';
                alter role doudou in database notes set lock_timeout = '77s';
                revoke temporary on database notes from public;
                grant create on database notes to reader with grant option
                """);
        var grants =
                "select aclexplode(datacl)::text from pg_database where datname = 'notes' order by"
                        + " 1";
        var before = sql(grants);
        project.write("V2__tag.sql", adding("tag") + "alter database notes set work_mem = '9MB'");
        start();

        project.write("V2__tag.sql", adding("other"));
        startsWith("id, other", "");

        assertThat(sql("show work_mem") + " " + sql("show lock_timeout")).isEqualTo("7MB 77s");
        assertThat(sql(grants)).isEqualTo(before);
        assertThat(sql("select 'a' < 'B'")).isEqualTo("t");
        assertThat(project.run("db reset").status()).isZero();
        assertThat(sql("select 'a' < 'B'")).isEqualTo("t");
    }

    private void startsWith(String columns, String rows) throws SQLException {
        start();
        assertThat(sql(COLUMNS)).as(output.toString()).isEqualTo(columns);
        assertThat(sql(ROWS)).as(output.toString()).isEqualTo(rows);
    }

    private void start() {
        prepare();
        ProjectMigrations.apply(address(), libraries);
    }

    private void prepare() {
        new DevelopmentDatabases(servers, terminal, Map.of())
                .prepare(
                        project.home(),
                        project.settings(),
                        List.of(project.resources()),
                        project.jars(),
                        DevelopmentDatabases.Stop.NONE);
    }

    private DatabaseAddress address() {
        return new DatabaseAddress(
                DatabaseAddress.of(project.settings(), project.home())
                        .url()
                        .replace(";AUTO_SERVER=TRUE", ""),
                "",
                "");
    }

    private String sql(String sql) throws SQLException {
        try (var connection = address().connect(libraries);
                var statement = connection.createStatement()) {
            var values = new ArrayList<String>();
            if (statement.execute(sql)) {
                for (var rows = statement.getResultSet(); rows.next(); ) {
                    values.add(rows.getString(1));
                }
            }
            return String.join(", ", values);
        }
    }
}
