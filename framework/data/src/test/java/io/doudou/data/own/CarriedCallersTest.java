package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;

/** The compiler names a carried caller, which may look like the program's own work at run time. */
class CarriedCallersTest {

    private static final String CHECKOUT =
            """
            import io.doudou.call.*;
            import java.util.concurrent.*;

            abstract class Checkout {
                ExecutorService pool;
                Runnable work;
                Caller kept;

                record Order(Caller buyer) {}

                void charge(Caller given, Order order) {
                    var user = Caller.current();
            %s
                }
            }
            """;

    @Test
    void aCallerThatIsCarriedIntoATaskIsAnError() {
        var problems =
                compile(
                        "0.7.0",
                        "pool.execute(() -> user.run(work));",
                        "CompletableFuture.supplyAsync(() -> user.call(() -> 1));",
                        "work = () -> user.run(work);",
                        "work = new Runnable() { public void run() { user.run(work); } };",
                        "List.of(work).parallelStream().forEach(user::run);",
                        "new ArrayList<Runnable>().add(() -> user.run(work));",
                        "pool.execute(() -> Caller.PROGRAM.run(() -> user.run(work)));",
                        "kept = CallScope.current().caller(); this.kept.run(work);");

        assertThat(problems).hasSize(8).allMatch(it -> it.matches("ERROR .* by hand.*Parallel.*"));
    }

    @ParameterizedTest
    @CsvSource({"0.8.0, ERROR .* by hand.*", "0.7.0, WARNING .*0.8.0 on."})
    void soIsOneInAParameterARecordOrACopy(String defaults, String problem) {
        var problems =
                compile(
                        defaults,
                        "pool.execute(() -> given.run(work));",
                        "CompletableFuture.runAsync(() -> order.buyer().run(work));",
                        "var buyer = order.buyer(); new Thread(() -> buyer.run(work));",
                        "var copy = user; pool.execute(() -> copy.run(work));");

        assertThat(problems).hasSize(4).allMatch(it -> it.matches(problem));
    }

    @Test
    void aCallerOnItsOwnThreadOrForTheProgramsWorkIsRight() {
        assertThat(
                        compile(
                                "0.8.0",
                                "given.run(work);",
                                "Parallel.on(pool).execute(() -> order.buyer().run(work));",
                                "pool.execute(() -> Caller.PROGRAM.run(() -> given.run(work)));",
                                "var queue = new ArrayDeque<Order>();",
                                "new Thread(() -> { var next = queue.pop(); next.buyer().run(work);"
                                        + " });",
                                "var ada = Caller.named(\"ada\");",
                                "pool.execute(() -> ada.run(work));",
                                "for (var each : List.of(ada)) pool.execute(() -> each.run(work));",
                                "List.of(ada).forEach(it -> pool.execute(() -> it.run(work)));",
                                "Caller.PROGRAM.run(() -> user.run(work));",
                                "List.of(work).forEach(user::run);",
                                "Parallel.on(pool).execute(() -> user.run(work));",
                                "pool.execute(() -> user.run(() -> Caller.PROGRAM.run(work)));",
                                "pool.execute(() -> Caller.named(\"ada\").run(work));",
                                "pool.execute(() -> user.name());",
                                "work = () -> { var own = Caller.current(); own.run(work); };",
                                "var scope = CallScope.current();",
                                "pool.execute(() -> scope.call(() -> 1));"))
                .isEmpty();
    }

    @Test
    void aTestMayGiveItsTasksACallerInAParameter() {
        var test = CHECKOUT.formatted("pool.execute(() -> given.run(work));");
        var files = Map.of("shop.Checkout", "import org.junit.jupiter.api.Test;\n" + test);

        assertThat(Sources.compile(false, files, "-Adoudou.defaults=0.8.0").problems()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"0.8.0, ERROR .*callers with equals", "0.7.0, WARNING .*0.8.0 on."})
    void theProgramIsComparedWithEquals(String defaults, String problem) {
        var problems =
                compile(
                        defaults,
                        "boolean isOwn = user == Caller.PROGRAM;",
                        "isOwn = kept != given;",
                        "isOwn = given == null;",
                        "isOwn = Caller.PROGRAM.equals(user) || user == Caller.UNKNOWN;");

        assertThat(problems).hasSize(2).allMatch(it -> it.matches(problem));
    }

    @Test
    void earlierDefaultsWarn() {
        assertThat(compile("0.6.0", "pool.execute(() -> user.run(work));"))
                .hasSize(1)
                .allMatch(it -> it.matches("WARNING .*0.7.0 on."));
    }

    private static List<String> compile(String defaults, String... lines) {
        var files = Map.of("shop.Checkout", CHECKOUT.formatted(String.join("\n", lines)));
        return Sources.compile(false, files, "-Adoudou.defaults=" + defaults).problems();
    }
}
