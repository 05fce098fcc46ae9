package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** The compiler names the program's own task that is in truth a part of a transaction. */
class TasksOfProgramTest {

    private static final String DESK =
            """
            import static io.doudou.call.Caller.PROGRAM;

            import io.doudou.call.Parallel;
            import io.doudou.data.*;
            import java.util.concurrent.*;

            abstract class Desk implements Rooms, Bookings {
                Database database;
                ExecutorService pool;
                Audit audit;

                static class Audit { Database database; void note() {} }

                abstract Dao<?, Long> rooms();

                void free() { rooms().delete(1L); }

                void await() {
                    CompletableFuture.runAsync(() -> PROGRAM.run(this::free), pool).join();
                }

                %s
            }
            """;

    private static final String ROOMS =
            "@Service public interface Rooms { @Once void postBooking(long id); void postNote(long"
                    + " id); }";

    private static final String BOOKINGS =
            "public interface Bookings { record Booked(long id) {} @Topic(\"booked\") void"
                    + " booked(Booked event); }";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    void book() { database.transaction(() -> { await(); }); }
                    public void postBooking(long id) { await(); }
                    public void booked(Booked event) { await(); }
                    Object listeners() { return BookingsTopics.onBooked(_ -> await()).queue("desk").once(); }
                    public void postBooking(long id) { pool.execute(() -> PROGRAM.run(this::free)); }
                    public void postBooking(long id) { Runnable task = () -> PROGRAM.run(this::free); pool.execute(task); }
                    public void postBooking(long id) { try { pool.invokeAll(java.util.List.of(() -> PROGRAM.call(() -> rooms().delete(id)))); } catch (InterruptedException _) {} }
                    public void postBooking(long id) { CompletableFuture.supplyAsync(() -> 1, pool).thenRun(() -> PROGRAM.run(this::free)); }
                    public void postBooking(long id) { database.transaction(() -> { await(); }); }
                    public void postBooking(long id) { CompletableFuture.runAsync(() -> PROGRAM.run(audit::note)).join(); }
                    public void postBooking(long id) { java.util.List.of(1).parallelStream().forEach(_ -> PROGRAM.run(this::free)); }
                    """)
    void aTaskThatItStartsMayNotWrite(String method) {
        assertThat(compile("0.8.0", method))
                .singleElement()
                .asString()
                .matches("ERROR .* starts this task.*");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    public void postNote(long id) { await(); }
                    public void postBooking(long id) { database.afterCommit(this::await); }
                    public void postBooking(long id) { PROGRAM.run(this::free); pool.execute(() -> {}); }
                    public void postBooking(long id) { PROGRAM.run(this::free); java.util.List.<Runnable>of().forEach(pool::execute); }
                    public void postBooking(long id) { CompletableFuture.runAsync(() -> PROGRAM.run(rooms()::countAll)).join(); }
                    public void booked(Booked event) { CompletableFuture.runAsync(() -> PROGRAM.run(this::free), Parallel.on(pool)).join(); }
                    """)
    void otherTasksAreRight(String method) {
        assertThat(compile("0.8.0", method)).isEmpty();
    }

    @Test
    void earlierDefaultsWarn() {
        assertThat(compile("0.7.0", "public void postBooking(long id) { await(); }"))
                .singleElement()
                .asString()
                .matches("WARNING .*0.8.0 on.");
    }

    private static List<String> compile(String defaults, String method) {
        var files =
                Map.of(
                        "desk.Desk",
                        DESK.formatted(method),
                        "desk.Rooms",
                        ROOMS,
                        "desk.Bookings",
                        BOOKINGS);
        return Sources.compile(false, files, "-Adoudou.defaults=" + defaults).problems();
    }
}
