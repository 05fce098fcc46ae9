package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/** The compiler names the tasks without a context that look like the program's own at run time. */
class PlainTasksTest {

    private static final String CHECKOUT =
            """
            import io.doudou.call.*;
            import java.util.concurrent.*;

            abstract class Checkout implements Bank {
                Bank bank;
                ExecutorService pool;
                Runnable work;
                Caller kept;

                public void charge(int cents) {
                    var user = Caller.current();
            %s
                }

                public void note(int cents) { pool.execute(() -> bank.charge(cents)); }

                void later() { pool.execute(() -> bank.charge(1)); }
            }
            """;

    private static final String BANK =
            "@Service public interface Bank { @Once void charge(int cents); void note(int cents);"
                    + " }";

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
    void aCallThatEachAttemptWouldRepeatIsAnError() {
        var problems =
                compile(
                        "0.7.0",
                        "pool.submit(() -> bank.charge(cents));",
                        "CompletableFuture.runAsync(() -> bank.charge(cents));",
                        "new Thread(() -> bank.charge(cents)).start();",
                        "List.of(1).parallelStream().forEach(bank::charge);",
                        "later();");

        assertThat(problems).hasSize(5).allMatch(it -> it.matches("ERROR .* would repeat.*"));
    }

    @Test
    void aCallWithItsKeyOrWithoutOnceIsRight() {
        assertThat(
                        compile(
                                "0.7.0",
                                "bank.charge(cents);",
                                "CompletableFuture.runAsync(() -> bank.charge(1),"
                                        + " Parallel.executor());",
                                "pool.execute(() -> Caller.PROGRAM.run(() -> bank.charge(1)));",
                                "pool.execute(() -> bank.note(cents));",
                                "List.of(work).forEach(pool::execute);"))
                .isEmpty();
    }

    @Test
    void earlierDefaultsWarn() {
        assertThat(compile("0.6.0", "pool.execute(() -> user.run(work));", "later();"))
                .hasSize(2)
                .allMatch(it -> it.matches("WARNING .*0.7.0 on."));
    }

    private static List<String> compile(String defaults, String... lines) {
        var files =
                Map.of(
                        "shop.Checkout",
                        CHECKOUT.formatted(String.join("\n", lines)),
                        "shop.Bank",
                        BANK);
        return Sources.compile(false, files, "-Adoudou.defaults=" + defaults).problems();
    }
}
