package io.doudou.data.own;

import static io.doudou.data.own.TillProgram.CHARGE;
import static io.doudou.data.own.TillProgram.KEYED;
import static io.doudou.data.own.TillProgram.compile;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The compiler names a call with {@code @Once} that a second attempt would get wrong. */
class CallsOfAttemptsTest {

    @Test
    void aCallThatIsUndoneBeforeAThrowIsAnError() {
        var refund = "{ bank.refund(paid.id()); throw new IllegalStateException(); }";
        var wrong =
                List.of(
                        CHARGE + "try { reserve(); } catch (Fault f) " + refund,
                        CHARGE + "if (!reserve()) " + refund,
                        "try { "
                                + CHARGE
                                + "reserve(); } catch (Fault f) { giveBack(1); throw f; }",
                        "try { " + CHARGE + "} catch (Unknown f) { client.refund(1); throw f; }",
                        "cashier.take(\"o\", 1); if (!reserve()) { cashier.giveBack(); throw new"
                                + " Error(); }",
                        CHARGE + "if (!reserve()) { bank.refund(1); fail(); }",
                        "if (!cashier.sell(true)) throw new Error();",
                        "if (cents > 0) { if (cashier.sell(true)) return; throw new Error(); }",
                        "Helpers.sell(cashier).orElseThrow();",
                        "require(cashier.sell(true));",
                        "switch (String.valueOf(cashier.sell(true))) { case \"true\" -> {} default"
                                + " -> throw new Error(); }",
                        "var done = false; try { done = reserve(); } finally { if (!done)"
                                + " bank.refund(1); }");

        assertThat(compile("0.8.0", "place", wrong))
                .hasSize(wrong.size())
                .allMatch(it -> it.matches("ERROR .* may undo an earlier call.*"));
        assertThat(compile("0.8.0", "plain", wrong)).isEmpty();
    }

    @Test
    void otherCallsBeforeAThrowAreRight() {
        var refund = "{ bank.refund(1); throw new IllegalStateException(); }";
        var right =
                List.of(
                        "if (!reserve()) " + refund,
                        "try { " + CHARGE + "} catch (Fault declined) " + refund,
                        CHARGE + "if (!paid.approved()) " + refund,
                        CHARGE + "if (!reserve()) { bank.refund(1); return; }",
                        CHARGE + "if (!reserve()) { bank.getBalance(); throw new Error(); }",
                        CHARGE + "if (!reserve()) { bank.charge(null); throw new Error(); }",
                        "if (!cashier.sell(true)) return; if (!reserve()) throw new Error();",
                        "var sold = Helpers.sell(cashier); if (sold.isEmpty()) return;"
                                + " sold.orElseThrow();",
                        "orders.get(cashier.sell(true) ? 1L : 2L).orElseThrow(Error::new);",
                        "switch (String.valueOf(cashier.sell(true))) { case \"true\", \"false\" ->"
                                + " {} default -> throw new IllegalStateException(); }",
                        CHARGE + "try { reserve(); } finally { bank.refund(1); }",
                        "try { cashier.take(\"o\", 1); } catch (Fault declined) " + refund);

        for (var each : right) {
            assertThat(compile("0.8.0", "place", List.of(each))).as(each).isEmpty();
        }
    }

    @Test
    void anIdempotentMethodNeedsOnceOrAKey() {
        assertThat(compile("0.8.0", "pay", List.of(CHARGE, "cashier.take();")))
                .hasSize(2)
                .allMatch(it -> it.matches("ERROR .* Till.pay, .* give that method @Once.*"));
        assertThat(compile("0.8.0", "payOnce", List.of(CHARGE))).isEmpty();
        assertThat(
                        compile(
                                "0.8.0",
                                "pay",
                                List.of(
                                        "bank.keyed(\"k\", null); bank.refund(1);",
                                        "BankClient.of(raw.withIdempotencyKey(\"k\")).charge(null);",
                                        "events.placed(null);")))
                .isEmpty();
    }

    @Test
    void aJobNeedsAKey() {
        var job = "io.doudou.job.Job.of(\"bill\", null, () -> { %s });";
        var calls = List.of(CHARGE, "cashier.take();", KEYED.formatted("\"invoice-17\""));

        assertThat(compile("0.8.0", "plain", calls.stream().map(job::formatted).toList()))
                .hasSize(2)
                .allMatch(it -> it.matches("ERROR .* a job makes this call.*"));
    }

    @Test
    void theKeyOfAJobMayHaveTheDateButNoRandomNumberOrInstant() {
        var job = "io.doudou.job.Job.of(\"bill\", null, () -> { " + KEYED + " });";
        var keys = List.of("newId()", "\"rent-\" + Instant.now()", "\"rent-\" + YearMonth.now()");

        assertThat(compile("0.8.0", "plain", keys.stream().map(job::formatted).toList()))
                .hasSize(2)
                .allMatch(it -> it.matches(".* this key has the (UUID|Instant).*"));
    }
}
