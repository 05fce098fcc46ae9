package io.doudou.cli;

import static io.doudou.cli.ForgivingMigrationsTest.COLUMNS;
import static io.doudou.cli.ForgivingMigrationsTest.ROWS;
import static io.doudou.cli.MigratingProject.adding;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.cli.project.FileTree;
import io.doudou.testkit.Eventually;
import io.doudou.testkit.process.Processes;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/** A developer's day with migrations, under the real {@code doudou run}. */
@Timeout(1200)
class DailyLoopTest {

    private enum Step {
        ADD,
        EDIT,
        HALF_TYPE,
        REMOVE,
        SWITCH_BRANCH,
        KILL,
        FORGET
    }

    @TempDir private Path folder;
    private MigratingProject project;
    private RunningFolder running;

    /** Each is added by one of the files, from version 2 on. */
    private final List<String> columns = new ArrayList<>();

    private final List<String> files = new ArrayList<>();
    private int names;

    private void begin(String kind) throws Exception {
        project = MigratingProject.create(folder, kind);
        running = new RunningFolder(project.home(), project.environment());
        await("insert into note values (1)", "changed 1");
    }

    @AfterEach
    void stop() throws InterruptedException {
        running.stop();
        running.close();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql"})
    void afterEachStepTheSchemaIsThatOfAFreshClone(String kind) throws Exception {
        long seed = Long.getLong("seed", new Random().nextLong());
        System.out.println("-Dseed=" + seed);
        var random = new Random(seed);
        var steps = new ArrayList<>(List.of(Step.values()));
        Collections.shuffle(steps, random);
        begin(kind);
        add();
        add();
        awaitSchema();

        for (var step : steps) {
            take(step, random);
            awaitSchema();
            await(ROWS, "[1]");
        }
    }

    @Tag("system")
    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql"})
    void callsWaitWhileAMigrationIsAppliedOrTakenBack(String kind) throws Exception {
        begin(kind);
        var processes = running.children();
        var failures = new ArrayList<String>();

        for (var column : List.of("tag", "label")) {
            project.write("V2__tag.sql", adding(column));
            Eventually.eventually(
                    Duration.ofMinutes(3),
                    () -> {
                        var response = running.get("notes", values(COLUMNS));
                        if (!response.startsWith("200 ")) {
                            failures.add(response);
                        }
                        return response.contains("[id, " + column + "]");
                    });
        }

        assertThat(failures).as(running.output()).isEmpty();
        assertThat(running.children()).isEqualTo(processes);
    }

    @Tag("long")
    @Test
    void aProgramThatLeavesItsDatabaseOpenGetsANewProcessForAMigration() throws Exception {
        begin("h2");
        var main = project.source("Main");
        Files.writeString(
                main,
                Files.readString(main).replace("app.use(", "(").replace("changed ", "wrote "));
        await("update note set id = 1", "wrote 1");

        add();
        awaitSchema();
        edit(0);
        awaitSchema();

        await(ROWS, "[1]");
    }

    private void take(Step step, Random random) throws Exception {
        int any = random.nextInt(files.size());
        switch (step) {
            case ADD -> add();
            case EDIT -> edit(any);
            case HALF_TYPE -> {
                project.write(files.get(any), adding("half") + "alter tab");
                running.awaitLine("runs without a migration until you correct");
                await(ROWS, "[1]");
                edit(any);
            }
            case REMOVE -> removeLast();
            case SWITCH_BRANCH -> switchBranches();
            case KILL -> {
                int printed = running.output().length();
                var moment = random.nextBoolean() ? "doudou: changed" : "doudou: took back";
                edit(any);
                Eventually.eventually(
                        Duration.ofMinutes(3),
                        () -> running.output().indexOf(moment, printed) >= 0);
                var services = running.children();
                running.close();
                services.forEach(Processes::awaitEnd);
                running = new RunningFolder(project.home(), project.environment());
            }
            case FORGET -> forget();
        }
    }

    /** Git changes the record and several migrations at once, there and back. */
    private void switchBranches() throws Exception {
        var mainColumns = List.copyOf(columns);
        var mainFiles = List.copyOf(files);
        git("init");
        commitOn("first");
        removeLast();
        add();
        add();
        project.declare(List.of(columns.getLast()));
        commitOn("second");
        awaitSchema();

        git("switch", "first");
        await(COLUMNS, "[id, " + String.join(", ", mainColumns) + "]");
        git("switch", "second");
        awaitSchema();
        git("switch", "first");
        columns.clear();
        columns.addAll(mainColumns);
        files.clear();
        files.addAll(mainFiles);
    }

    private void commitOn(String branch) throws Exception {
        git("switch", "--create", branch);
        git("add", "service/src");
        git("-c", "user.name=Ada", "-c", "user.email=ada@example.com", "commit", "-m", branch);
    }

    private void git(String... arguments) throws Exception {
        var command = new ArrayList<>(List.of("git"));
        command.addAll(List.of(arguments));
        Processes.run(new ProcessBuilder(command).directory(project.home().toFile()))
                .successfulOutput();
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql"})
    void aColumnBecomesAChildTableWithItsRows(String kind) throws Exception {
        begin(kind);
        project.declare(", @Nullable String power");
        assertThat(project.run("ddl migration power").status()).isZero();
        await("update note set power = 'flight'", "changed 1");

        project.declare(", @Nullable Long power");
        running.awaitLine("but its record needs bigint; run: doudou ddl migration");

        FileTree.write(
                project.source("PowerRow"),
                "package notes.service; import jakarta.persistence.*; @Table(name = \"power\")"
                        + " public record PowerRow(@Id int note, String name) {}");
        project.declare("");
        assertThat(project.run("ddl migration children --allow-drop").status()).isZero();
        await("select count(*) from power", "[0]");

        var generated =
                Files.readString(project.resources().resolve("db/migration/V3__children.sql"));
        project.write(
                "V3__children.sql", "create table old as select * from note; select 'unclosed");
        running.awaitLine("runs without a migration until you correct");
        await("select power from note", "[flight]");
        Files.writeString(project.source("Main"), "\nclass Saved {}", StandardOpenOption.APPEND);
        running.awaitLine("changed Main.java");
        await("select power from note", "[flight]");

        project.write(
                "V3__children.sql", generated + "insert into power select id, power from note;");
        await("select name from power", "[flight]");
        var dropped = project.run("ddl migration drop_power --allow-drop");
        assertThat(dropped.status()).isZero();
        assertThat(dropped.output()).contains("what should stay", "drop the column power");
        await(COLUMNS, "[id]");
        await("select name from power", "[flight]");
    }

    private void forget() throws Exception {
        project.declare(List.of("forgotten"));
        running.awaitLine(
                "lacks the column note.forgotten: write a migration with \"doudou ddl migration");
        assertThat(running.get("notes", "/health/ready")).startsWith("503");
        var refused = project.run("svc pack --no-cache");
        assertThat(refused.output()).contains("note.forgotten", "doudou ddl migration");
        assertThat(refused.status()).isOne();

        assertThat(project.run("ddl migration forgotten").status()).isZero();
        columns.add("forgotten");
        // The command skips the version of a removed file that was committed.
        files.add(project.migrationCalled("forgotten"));
        awaitSchema();
        running.awaitResponse("notes", "/health/ready", "");
        var packed = project.run("svc pack --no-cache");
        assertThat(packed.status()).as(packed.output()).isZero();
        project.declare(List.of());
    }

    @Tag("long")
    @Test
    void theServiceOutlivesAKilledServerAResetAndADeletedFolder() throws Exception {
        begin("postgresql");
        var pid =
                Files.readAllLines(project.home().resolve("data/postgres/data/postmaster.pid"))
                        .getFirst();
        var server = ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
        server.destroyForcibly();
        Processes.awaitEnd(server);

        Files.writeString(project.source("Main"), "\n", StandardOpenOption.APPEND);
        running.awaitLine("PostgreSQL is gone, and starts again");
        await(ROWS, "[1]");

        assertThat(project.run("db reset").status()).isZero();
        await(ROWS, "[]");

        await("insert into note values (2)", "changed 1");
        FileTree.delete(project.home().resolve("data"));
        Files.writeString(project.source("Main"), "\n", StandardOpenOption.APPEND);
        await(ROWS, "[]");
    }

    @Tag("timing")
    @ParameterizedTest
    @ValueSource(strings = {"h2", "postgresql"})
    void withAHundredMegabytesAnEditedMigrationIsLiveInTenSeconds(String kind) throws Exception {
        begin(kind);
        await(
                "create table if not exists filler as select repeat('x', 1000) || n as content from"
                        + " generate_series(1, 100000) as numbers(n)",
                "changed");
        add();
        awaitSchema();

        long start = System.nanoTime();
        edit(0);
        awaitSchema();
        var elapsed = Duration.ofNanos(System.nanoTime() - start);

        System.out.println("edited migration on " + kind + ": " + elapsed);
        await("select count(*) from filler", "[100000]");
        assertThat(elapsed).isLessThan(Duration.ofSeconds(10));
    }

    private void add() throws IOException {
        int last =
                files.isEmpty() ? 1 : Integer.parseInt(files.getLast().replaceAll("^V|__.*", ""));
        files.add("V%s__branch_%s.sql".formatted(last + 1, names));
        columns.add("");
        edit(files.size() - 1);
    }

    private void edit(int index) throws IOException {
        columns.set(index, "c" + names++);
        project.write(files.get(index), adding(columns.get(index)));
    }

    private void removeLast() throws IOException {
        columns.removeLast();
        project.remove(files.removeLast());
    }

    private void awaitSchema() throws InterruptedException {
        await(COLUMNS, "[id, " + String.join(", ", columns) + "]");
    }

    private void await(String sql, String result) throws InterruptedException {
        running.awaitResponse("notes", values(sql), result);
    }

    private static String values(String sql) {
        return "/values?sql=" + URLEncoder.encode(sql, StandardCharsets.UTF_8);
    }
}
