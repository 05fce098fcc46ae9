package io.doudou.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.runAsync;

import io.doudou.call.Caller;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.LibraryTasks;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;

/**
 * Threads that a transaction starts. Outside the library's packages, whose own threads may write.
 */
@Isolated("counts the lines of a logger that all tests share")
class StartedThreadsTest {

    private static final String INSERT = "insert into posting values (1, 0)";

    @AutoClose private Database database;
    private PostingDao postings;
    private Settings settings;

    /** A task that javac cannot follow, as that of another class. */
    private final Runnable task = this::write;

    private void open(String defaults) {
        settings =
                Settings.load(
                                new String[0],
                                Map.of("GDD_DEFAULTS", defaults),
                                Path.of("no-such-folder"))
                        .with(DatabaseOptions.URL, Databases.create(Dialect.H2));
        database = Database.of(settings);
        Tables.update(database, Posting.class);
        postings = PostingDao.of(database);
    }

    private void write() {
        postings.insert(new Posting(1, 0));
    }

    @Test
    void aVirtualThreadOfATransactionMayReadAndEachRefusedWriteIsLogged() {
        open("0.6.0");

        try (var log = new LogLines(Database.class);
                var pool = Executors.newVirtualThreadPerTaskExecutor()) {
            database.transaction(() -> {
                Bounded.joined(runAsync(() -> postings.get(1L), pool));
                for (int i = 0; i < 2; i++) {
                    assertThatThrownBy(() -> Bounded.joined(runAsync(task, pool)))
                            .hasStackTraceContaining("a transaction has started");
                }
            });
            assertThat(postings.countAll()).isZero();
            assertThat(log.with("SEVERE refused: this write runs on a thread that")).hasSize(2);

            Bounded.joined(runAsync(task, pool));
        }
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void aCallerThatIsCarriedByHandLetsNoWriteEscape() {
        open("0.6.0");
        Runnable asAda = () -> Caller.named("ada").run(task);

        assertThatThrownBy(() ->
                        database.transaction(
                                () -> Bounded.joined(runAsync(asAda, Thread::startVirtualThread))))
                .hasStackTraceContaining("a transaction has started");
        assertThat(postings.countAll()).isZero();
    }

    @Test
    void aPoolThatGrowsInATransactionStillWritesForOthersWithAWarning() {
        open("0.6.0");

        try (var log = new LogLines(Database.class);
                var pool = Executors.newFixedThreadPool(1)) {
            database.transaction(() -> Bounded.joined(runAsync(task, pool)));

            assertThat(log.with("a transaction has started"))
                    .singleElement()
                    .asString()
                    .startsWith("WARNING");
        }
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void aThreadOfTheProgramAndOneAfterTheCommitWriteWithoutAWarning() {
        open("0.6.0");
        Executor threads = Thread::startVirtualThread;

        try (var log = new LogLines(Database.class)) {
            database.transaction(() -> {
                Bounded.joined(runAsync(() -> Caller.PROGRAM.run(task), threads));
                database.afterCommit(
                        () -> Bounded.joined(runAsync(() -> postings.delete(1L), threads)));
            });
            assertThat(log.with("a transaction has started")).isEmpty();
        }
        assertThat(postings.countAll()).isZero();
    }

    @Test
    void earlierDefaultsLetAStartedThreadAndASecondObjectWriteWithAWarning() {
        open("0.5.0");

        try (var log = new LogLines(Database.class);
                var second = Database.of(settings)) {
            database.transaction(() -> {
                Bounded.joined(runAsync(task, Thread::startVirtualThread));
                PostingDao.of(second).insert(new Posting(2, 0));
            });
            assertThat(log.with("a transaction has started")).hasSize(1);
            assertThat(log.with("another Database object")).hasSize(1);
        }
        assertThat(postings.countAll()).isEqualTo(2);
    }

    @Test
    void aThreadWithoutCodeOfTheProgramWritesWithoutAWarning() {
        open("0.6.0");
        var ofLibrary = LibraryTasks.executing(database.jooq().query(INSERT));

        try (var log = new LogLines(Database.class)) {
            database.transaction(
                    () -> Bounded.joined(runAsync(ofLibrary, Thread::startVirtualThread)));
            assertThat(log.with("a transaction has started")).isEmpty();
        }
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void aMethodReferenceIsCodeOfTheProgram() {
        open("0.6.0");
        Runnable reference = database.jooq().query(INSERT)::execute;
        Runnable work = () -> Bounded.joined(runAsync(reference, Thread::startVirtualThread));

        assertThatThrownBy(() -> database.transaction(work::run))
                .hasStackTraceContaining("a transaction has started");
        assertThat(postings.countAll()).isZero();
    }
}
