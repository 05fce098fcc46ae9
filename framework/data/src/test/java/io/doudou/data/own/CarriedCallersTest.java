package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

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

                void charge() {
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
                        "kept = CallScope.current().caller(); this.kept.run(work);");

        assertThat(problems).hasSize(7).allMatch(it -> it.matches("ERROR .* by hand.*Parallel.*"));
    }

    @Test
    void aCallerOnItsOwnThreadOrForTheProgramsWorkIsRight() {
        assertThat(
                        compile(
                                "0.7.0",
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
