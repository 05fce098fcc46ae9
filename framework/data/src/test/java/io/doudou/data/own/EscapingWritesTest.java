package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** The compiler names a write that a transaction gives to a thread of the program's own. */
class EscapingWritesTest {

    private static final String DESK =
            """
            import io.doudou.data.*;
            import java.util.concurrent.*;

            abstract class Desk {
                abstract Dao<?, Long> rooms();
                final ExecutorService kept = io.doudou.call.Parallel.executor();
                final ExecutorService given;
                final ScheduledExecutorService plain = Executors.newScheduledThreadPool(1);
                Audit audit;

                Desk(ExecutorService pool) { given = io.doudou.call.Parallel.on(pool); }

                static class Audit { Database database; void note() {} }

                void book(Database database, ExecutorService pool, Bookings events) {
            %s
                }

                void free() { if (!rooms().delete(1L)) { free(); } }

                void later(ExecutorService pool) { pool.execute(this::free); }
            }
            """;

    private static final String BOOKINGS =
            "public interface Bookings { record Booked(long id) {} @Topic(\"booked\") void"
                    + " booked(Booked event); }";

    @Test
    void eachWayToAnotherThreadIsAnError() {
        var problems =
                compile(
                        "0.6.0",
                        inTransaction("pool.submit(() -> rooms().delete(1L));"),
                        inTransaction("CompletableFuture.runAsync(this::free, pool).join();"),
                        inTransaction("new Thread(() -> free()).start();"),
                        inTransaction("Thread.ofVirtual().start(() -> events.booked(null));"),
                        inTransaction(
                                "java.util.List.of(1L).parallelStream().forEach(_ ->"
                                    + " io.doudou.call.Caller.named(\"ada\").run(this::free));"),
                        inTransaction(inTransaction("CompletableFuture.runAsync(this::free);")),
                        inTransaction("later(pool);"));

        assertThat(problems)
                .hasSize(7)
                .allMatch(it ->
                        it.matches(
                                "ERROR Desk.java:\\d+ this task writes on another" + " thread.*"));
    }

    @Test
    void aWriteOnTheCommonPoolIsAnErrorUnlessItsTaskHasAContext() {
        var ids = "java.util.List.of(1L)";
        assertThat(
                        compile(
                                "0.6.0",
                                "CompletableFuture.runAsync(() ->"
                                        + " io.doudou.call.Tenant.of(\"a\").run(this::free));",
                                "CompletableFuture.runAsync(() -> database.transaction(() -> {"
                                        + " free(); }));",
                                inTransaction(
                                        "database.afterCommit(() ->"
                                                + " CompletableFuture.runAsync(this::free));"),
                                ids + ".parallelStream().distinct().forEach(rooms()::delete);"))
                .hasSize(4)
                .allMatch(it -> it.matches("ERROR .* this task writes in a parallel stream.*"));
        assertThat(
                        compile(
                                "0.6.0",
                                "CompletableFuture.runAsync(this::free, pool);",
                                "CompletableFuture.runAsync(() ->"
                                        + " io.doudou.call.Caller.PROGRAM.run(this::free));",
                                ids
                                        + ".parallelStream().map(rooms()::get).toList().stream().forEach(it"
                                        + " -> free());"))
                .isEmpty();
    }

    @Test
    void aTaskThatCallsAnotherClassWithADatabaseNeedsParallel() {
        var wrong = inTransaction("pool.execute(audit::note);");
        var future = inTransaction("CompletableFuture.runAsync(() -> audit.note(), pool);");

        assertThat(compile("0.7.0", wrong, future))
                .hasSize(2)
                .allMatch(it -> it.matches("ERROR .* write Parallel.on.*"));
        assertThat(compile("0.6.0", wrong))
                .singleElement()
                .asString()
                .matches("WARNING .*0.7.0 on.");
        assertThat(
                        compile(
                                "0.7.0",
                                inTransaction(
                                        "io.doudou.call.Parallel.on(pool).execute(audit::note);"),
                                inTransaction("CompletableFuture.runAsync(audit::note, kept);"),
                                inTransaction("given.execute(audit::note);"),
                                inTransaction("pool.execute(() -> rooms().get(1L));"),
                                "pool.execute(audit::note);"))
                .isEmpty();
    }

    @Test
    void aWriteInAPlainPoolIsAnErrorIfNothingWouldSeeItsRefusal() {
        String[] wrong = {
            "plain.submit(() -> free());", "plain.schedule(this::free, 1, TimeUnit.SECONDS);"
        };

        assertThat(compile("0.8.0", wrong))
                .hasSize(2)
                .allMatch(it -> it.matches("ERROR .* nothing reads the exception.*"));
        assertThat(compile("0.7.0", wrong)).hasSize(2).allMatch(it -> it.startsWith("WARNING"));
        assertThat(
                        compile(
                                "0.8.0",
                                "io.doudou.call.Parallel.on(plain).execute(this::free);",
                                "plain.execute(() ->"
                                        + " io.doudou.call.Caller.PROGRAM.run(this::free));",
                                "plain.scheduleAtFixedRate(this::free, 1, 1, TimeUnit.SECONDS);",
                                "plain.execute(() -> rooms().get(1L));",
                                "pool.execute(this::free);"))
                .isEmpty();
    }

    @Test
    void earlierDefaultsWarn() {
        assertThat(compile("0.5.0", inTransaction("pool.execute(this::free);")))
                .singleElement()
                .asString()
                .startsWith("WARNING");
    }

    @Test
    void aReadAndAWriteAfterOrOutsideTheTransactionAreRight() {
        assertThat(
                        compile(
                                "0.6.0",
                                inTransaction("free(); pool.submit(() -> rooms().get(1L));"),
                                inTransaction("database.afterCommit(() -> later(pool));"),
                                inTransaction(
                                        "java.util.List.<Runnable>of().forEach(pool::execute);"),
                                "pool.execute(() -> database.transaction(() -> { free(); }));"))
                .isEmpty();
    }

    @Test
    void aTaskOfTheProgramOnlyGetsAWarningWithEarlierDefaults() {
        var task = "pool.execute(() -> io.doudou.call.Caller.PROGRAM.run(this::free));";

        assertThat(compile("0.6.0", inTransaction(task)))
                .singleElement()
                .asString()
                .matches("WARNING .*0.8.0 on.");
    }

    private static String inTransaction(String code) {
        return "database.transaction(() -> { %s });".formatted(code);
    }

    private static List<String> compile(String defaults, String... lines) {
        var files =
                Map.of(
                        "desk.Desk",
                        DESK.formatted(String.join("\n", lines)),
                        "desk.Bookings",
                        BOOKINGS);
        return Sources.compile(false, files, "-Adoudou.defaults=" + defaults).problems();
    }
}
