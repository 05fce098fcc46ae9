package io.doudou.data;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.fault.Cancelled;
import io.doudou.option.Settings;
import io.doudou.testkit.JavaLauncher;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** How statements wait for the locks of SQLite. */
@Tag("thorough")
class SqliteWaitersTest {

    /** Longer than any test. */
    private static final String PATIENT = "?synchronous=off&busy_timeout=600000";

    private static final String INSERT = "insert into t values (1)";

    @TempDir private Path folder;
    @AutoClose private Database database;
    @AutoClose private Connection other;

    @BeforeEach
    void open() throws SQLException {
        database = Database.at(url() + PATIENT);
        other = DriverManager.getConnection(url() + PATIENT);
        execute(other, "create table t (n int)");
    }

    private String url() {
        return "jdbc:sqlite:" + folder.resolve("shop.db");
    }

    @Test
    void noWaiterKeepsTheOnlyCarrierThread() throws Exception {
        var command =
                JavaLauncher.plainCommand(
                        Program.class.getName(),
                        "-Djdk.virtualThreadScheduler.parallelism=1",
                        "-Djdk.virtualThreadScheduler.maxPoolSize=1");
        command.add(folder.toString());
        assertThat(Bounded.output(command)).contains("all have waited");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anInterruptEndsTheWait(boolean isVirtual) throws Exception {
        execute(other, "begin immediate");
        var failure = new FutureTask<>(() -> catchThrowable(() -> database.jooq().execute(INSERT)));
        var thread = (isVirtual ? Thread.ofVirtual() : Thread.ofPlatform().daemon()).start(failure);
        eventually(() -> runs(thread, "interruptible"));
        thread.interrupt();
        assertThat(Bounded.result(failure)).isInstanceOf(Cancelled.class);
        execute(other, "rollback");
        assertThat(rows()).isZero();
    }

    @Test
    void aCommitWaitsForAReaderThoughItIsInterrupted() throws Exception {
        execute(other, "begin; select * from t");
        Callable<Boolean> writer =
                () -> {
                    database.transaction(() -> database.jooq().execute(INSERT));
                    return Thread.interrupted();
                };
        var keptInterrupt = new FutureTask<>(writer);
        var thread = Thread.startVirtualThread(keptInterrupt);
        eventually(() -> runs(thread, "uninterruptible"));
        thread.interrupt();
        execute(other, "rollback");
        assertThat(Bounded.result(keptInterrupt)).isTrue();
        assertThat(rows()).isOne();
    }

    private static boolean runs(Thread thread, String method) {
        return Arrays.stream(thread.getStackTrace())
                .anyMatch(frame -> frame.getMethodName().equals(method));
    }

    @Test
    void theTimeoutOfTheUrlEndsTheWait() throws Exception {
        try (var impatient = Database.at(url() + "?busy_timeout=20")) {
            execute(other, "begin immediate");
            var failure =
                    Bounded.started(() -> catchThrowable(() -> impatient.jooq().execute(INSERT)));
            assertThat(Bounded.result(failure)).isInstanceOf(TransactionConflict.class);
            assertThat(impatient.jooq().fetchValue("pragma busy_timeout")).hasToString("20");
        }
    }

    @Test
    void aTransactionThatHasReadDoesNotWaitForAWriterThatNeedsItToEnd() throws Exception {
        execute(other, "begin immediate");
        Database.Action<RuntimeException> work =
                () -> {
                    rows();
                    database.jooq().execute(INSERT);
                };
        assertThatExceptionOfType(ExecutionException.class)
                .isThrownBy(() -> Bounded.all(List.of(() -> transaction(work))))
                .withCauseInstanceOf(TransactionConflict.class);
    }

    private boolean transaction(Database.Action<RuntimeException> work) {
        database.transaction(work);
        return true;
    }

    @Test
    void writersThatNeverPauseAllGetTheirTurns() throws Exception {
        var satisfied = new AtomicInteger();
        var commits = new AtomicInteger();
        var isOver = new AtomicBoolean();
        Callable<Boolean> writer =
                () -> {
                    for (int own = 1; satisfied.get() < 4 && !isOver.get(); own++) {
                        database.transaction(() -> database.jooq().execute(INSERT));
                        commits.incrementAndGet();
                        satisfied.addAndGet(own == 50 ? 1 : 0);
                    }
                    return true;
                };
        try {
            Bounded.all(Collections.nCopies(4, writer));
        } finally {
            isOver.set(true);
        }
        assertThat(rows()).isEqualTo(commits.get()).isGreaterThanOrEqualTo(200);
    }

    private int rows() {
        return database.jooq().fetchSingle("select count(*) from t").get(0, Integer.class);
    }

    private static int execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            return statement.executeUpdate(sql);
        }
    }

    /**
     * Lets each kind of call wait for a lock that only another virtual thread releases. A waiter
     * that keeps the carrier thread fails at its busy timeout.
     */
    static final class Program {

        private static final String WRITER = "begin exclusive";
        private static final String READER = "begin; select * from t";

        public static void main(String[] arguments) throws Exception {
            var url =
                    "jdbc:sqlite:%s/own.db?synchronous=off&busy_timeout=20000"
                            .formatted(arguments[0]);
            try (var database = Database.at(url);
                    var holder = DriverManager.getConnection(url)) {
                // The pool's connection has read the schema before it has the table.
                database.jooq().fetch("select * from sqlite_schema");
                execute(holder, "create table t (n int)");
                var writes = writes(database);
                for (var write : writes) {
                    behind(holder, WRITER, write);
                    behind(holder, READER, write);
                }
                behind(holder, WRITER, () -> database.jooq().fetch("select * from t"));
                behind(holder, WRITER, () -> database.jdbc(Program::tables));
                var rows = database.jooq().fetchValue("select count(*) from t");
                assertThat(rows).isEqualTo(2 * writes.size());
                behind(holder, READER, () -> database.jooq().fetch("pragma journal_mode = wal"));
                behind(holder, WRITER, writes.getFirst());
                behind(holder, READER + "; " + INSERT, () -> checkpoint(database));
            }
            beginImmediately(url + "&transaction_mode=IMMEDIATE", url);
            migrate("jdbc:sqlite:%s/new.db?synchronous=off".formatted(arguments[0]));
            System.out.println("all have waited");
        }

        /** Each stores one row. */
        private static List<Callable<?>> writes(Database database) {
            var jooq = database.jooq();
            return List.of(
                    () -> jooq.execute(INSERT),
                    () -> jooq.fetch(INSERT + " returning n"),
                    () -> jooq.batch(INSERT).execute(),
                    () -> jooq.query(INSERT).queryTimeout(20).execute(),
                    () -> database.transaction(() -> jooq.execute(INSERT)),
                    () -> database.jdbc(each -> execute(each, "select 1; " + INSERT)));
        }

        private static boolean tables(Connection connection) throws SQLException {
            try (var tables = connection.getMetaData().getTables(null, null, "t", null)) {
                return tables.next();
            }
        }

        private static Object checkpoint(Database database) {
            var isBusy = database.jooq().fetchSingle("pragma wal_checkpoint(truncate)").get(0);
            return assertThat(isBusy).hasToString("0");
        }

        private static void behind(Connection holder, String lock, Callable<?> call)
                throws Exception {
            execute(holder, lock);
            var result = new FutureTask<>(call);
            var waiter = Thread.startVirtualThread(result);
            eventually(() -> result.isDone() || isBlocked(waiter) || hasBusyWorker());
            Bounded.result(Bounded.started(() -> execute(holder, "rollback")));
            Bounded.result(result);
        }

        /** Whether the thread is in SQLite, as a waiter is that keeps its carrier. */
        private static boolean isBlocked(Thread thread) {
            return runs(thread, "step")
                    || runs(thread, "_exec_utf8")
                    || runs(thread, "prepare_utf8");
        }

        private static boolean hasBusyWorker() {
            return Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(each -> each.getName().equals("doudou-sqlite") && isWaiting(each));
        }

        private static boolean isWaiting(Thread worker) {
            return runs(worker, "pause")
                    || (runs(worker, "step") && runs(worker, "withConnectionTimeout"));
        }

        private static void beginImmediately(String url, String holderUrl) throws Exception {
            try (var database = Database.at(url);
                    var holder = DriverManager.getConnection(holderUrl)) {
                Callable<Integer> delete =
                        () -> database.transaction(() -> database.jooq().execute("delete from t"));
                behind(holder, WRITER, delete);
                assertThat(delete.call()).isZero();
            }
        }

        private static void migrate(String url) throws Exception {
            var settings =
                    Settings.none()
                            .with(DatabaseOptions.URL, url)
                            .with(DatabaseOptions.MIGRATE, true);
            Callable<Object> start =
                    () -> {
                        try (var database = Database.of(settings)) {
                            return database.jooq().fetchValue("select count(*) from shelf");
                        }
                    };
            assertThat(Bounded.all(Collections.nCopies(3, start))).containsOnly(1);
        }
    }
}
