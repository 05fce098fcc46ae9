package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The compiler names a callback that could run for the user who completes a shared future. */
class ForeignStagesTest {

    private static final String DESK =
            """
            import static java.util.concurrent.CompletableFuture.*;
            import io.doudou.call.*;
            import io.doudou.data.*;
            import java.util.concurrent.*;

            abstract class Desk {
                final ExecutorService kept = Parallel.executor();
                CompletableFuture<Long> cached;
                abstract Dao<?, Long> rooms();
                abstract CompletionStage<Long> rate();
                abstract java.util.function.Function<Long, Object> step();
                Audit audit;
                Store store;
                Pipe pipe;
                Archive archive;
                Parser parser;

                static class Ledger { Database database; }
                static class Audit { Ledger ledger; Object note(long id) { return id; } }
                static class Pipe { java.util.List<Store> steps; Object run(long id) { return id; } }
                static class Parser { static Object load(Dao<?, Long> dao, long id) { return id; } Parser next; String form; Object parse(long id) { return id; } }
                interface Store { Object load(long id); }

                CompletableFuture<Long> load(long id) {
                    var loaded = supplyAsync(() -> { return id; }, kept);
                    return loaded;
                }

                CompletableFuture<Long> again(long id) { return again(id); }

                void book(Database database, Prices prices, CompletableFuture<Long> given) {
                    var own = supplyAsync(() -> 1L, Parallel.executor());
            %s
                }

                Object read(long id) { return rooms().get(id); }
            }
            """;

    private static final String PRICES = "@Service public interface Prices { long of(long room); }";

    @Test
    void aCallbackOnAFutureFromElsewhereIsAnError() {
        var problems =
                compile(
                        "0.7.0",
                        "cached.thenApply(this::read);",
                        "rate().thenApply(it -> it + 1).thenAccept(prices::of);",
                        "var local = cached; local.whenComplete((_, _) -> Caller.current());",
                        "own.thenCombine(given, (_, _) -> Tenant.current());",
                        "own.thenCompose(_ -> cached).handle((it, _) -> read(it));",
                        "allOf(own, cached).thenRun(() -> read(1));",
                        "cached.thenApply(audit::note);",
                        "allOf(new CompletableFuture<?>[] {cached}).thenRun(() -> read(1));",
                        "var either = own; either = cached; either.thenApply(this::read);",
                        "var dao = rooms(); cached.thenApply(it -> Parser.load(dao, it));",
                        "cached.thenApply(pipe::run);",
                        "cached.thenApply(archive::keep);",
                        "cached.thenApply(_ -> Users.me());",
                        "Runnable later = () -> read(1); cached.thenRun(later);",
                        "cached.thenApply(store::load);",
                        "cached.thenCompose(it -> supplyAsync(() -> it, Parallel.executor()));",
                        "own.orTimeout(1, TimeUnit.DAYS).thenApply(this::read);",
                        "again(1).thenApply(this::read);",
                        "database.transaction(() -> own.thenApply(this::read).join());");

        assertThat(problems).hasSize(19).allMatch(it -> it.matches("ERROR .* another user: .*"));
        assertThat(problems.getFirst()).contains("thenApplyAsync(..., Parallel.executor())");
    }

    @ParameterizedTest
    @CsvSource({"0.8.0, ERROR .* another user: .*", "0.7.0, WARNING .*0.8.0 on."})
    void soIsOneThatAMethodReturnsOrThatAsksInAnotherModule(String defaults, String problem) {
        var problems =
                compile(
                        defaults,
                        "cached.thenApply(step());",
                        "cached.thenApply(_ -> program.CurrentUser.name());");

        assertThat(problems).hasSize(2).allMatch(it -> it.matches(problem));
    }

    @Test
    void anExecutorFromAnotherPlaceIsAnError() {
        assertThat(
                        compile(
                                "0.7.0",
                                "own.thenApplyAsync(this::read, kept);",
                                "var alias = kept; cached.thenApplyAsync(audit::note, alias);",
                                "var outer = Parallel.executor(); Tenant.ALL.run(() ->"
                                        + " cached.thenApplyAsync(this::read, outer));"))
                .hasSize(3)
                .allMatch(it -> it.matches("ERROR .* an executor from another place .*"));
    }

    @Test
    void ownFuturesCallbacksWithoutAContextAndThoseWithParallelAreRight() {
        assertThat(
                        compile(
                                "0.8.0",
                                "own.thenApply(step());",
                                "cached.thenApply(java.util.function.Function.identity());",
                                "cached.thenApply(org.assertj.core.util.Strings::quote);",
                                "own.thenApply(it -> it + 1).thenApply(this::read);",
                                "own.thenCombine(supplyAsync(() -> 2L, kept), (a, b) -> read(a +"
                                        + " b));",
                                "own.thenCompose(it -> completedFuture(it)).thenApply(this::read);",
                                "CompletableFuture.allOf(own, own).thenRun(() -> read(1));",
                                "cached.thenApply(it -> it * 2).thenApplyAsync(it -> it, kept);",
                                "cached.thenApplyAsync(prices::of,"
                                        + " Parallel.on(kept)).thenApply(this::read);",
                                "var scope = CallScope.current(); cached.thenApply(it ->"
                                        + " scope.call(() -> read(it)));",
                                "cached.thenApply(parser::parse);",
                                "load(1).thenCompose(this::load).thenApply(audit::note);",
                                "try (var near = Parallel.executor()) {"
                                        + " cached.thenApplyAsync(audit::note, near); }",
                                "cached.thenApplyAsync(audit::note, delayedExecutor(1,"
                                        + " TimeUnit.DAYS, Parallel.executor()));",
                                "read(cached.join());"))
                .isEmpty();
    }

    @Test
    void theDefaultsOfTheLastReleaseWarn() {
        assertThat(compile("0.6.0", "cached.thenApply(this::read);"))
                .singleElement()
                .asString()
                .matches("WARNING .*doudou.defaults 0.7.0 on\\)");
    }

    private static List<String> compile(String defaults, String... lines) {
        var files =
                new TreeMap<>(
                        Map.of(
                                "desk.Archive",
                                "interface Archive { Object keep(long id); }",
                                "desk.Desk",
                                DESK.formatted(String.join("\n", lines)),
                                "desk.Users",
                                "class Users { static Object me() { return"
                                        + " io.doudou.call.Caller.current(); } }",
                                "desk.Prices",
                                PRICES));
        return Sources.compile(false, files, "-Adoudou.defaults=" + defaults).problems();
    }
}
