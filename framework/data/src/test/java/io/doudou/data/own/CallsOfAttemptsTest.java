package io.doudou.data.own;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The compiler names a call with {@code @Once} that a second attempt would get wrong. */
class CallsOfAttemptsTest {

    private static final String BANK =
            """
            @Service public interface Bank {
                record Charge(String order, long cents) {}
                record Receipt(long id, boolean approved) {}
                @Once @Post("/charges") Receipt charge(Charge charge);
                @Once @Post("/keyed") Receipt keyed(@Header("Idempotency-Key") String key, Charge charge);
                @Delete("/charges/{id}") void refund(long id);
                long getBalance();
            }
            """;

    private static final String SHOP =
            """
            @Service public interface Shop {
                record Order(long id, long cents) {}
                @Once @Post("/orders") void place(long cents);
                @Put("/orders/{cents}") void pay(long cents);
                @Post("/plain") void plain(long cents);
                @Once @Put("/keyed/{cents}") void payOnce(long cents);
            }
            """;

    private static final String ROW =
            """
            @Table public record OrderRow(@Id @GeneratedValue long id, long cents) {
                Shop.Order toOrder() { return new Shop.Order(id, cents); }
            }
            """;

    private static final String EVENTS =
            "public interface Events { @Topic(\"placed\") void placed(Shop.Order order); }";

    private static final String TILL =
            """
            import io.doudou.data.inbox.Inbox;
            import io.doudou.fault.*;
            import shop.Bank.Charge;

            abstract class Till implements Shop {
                Bank bank; BankClient client; OrderRowDao orders; Clock clock; Events events; Cashier cashier; Helpers.Rows rows;
                io.doudou.http.ServiceClient raw; io.doudou.data.Database database;
                record Basket(UUID id, long cents) { static Basket of(UUID id, long cents) { return new Basket(id, cents); } }
                abstract boolean reserve();
                abstract long priceAt(Instant time);
                private String newId() { return "o-" + UUID.randomUUID(); }
                private void giveBack(long id) { bank.refund(id); }
                private void require(boolean it) { if (!it) throw new Error(); }
                private void fail() { throw new IllegalStateException(); }
                final java.util.concurrent.atomic.AtomicLong numbers = null;
                @SuppressWarnings("doudou") private void waived() { bank.charge(new Charge(newId(), 1)); if (!reserve()) { giveBack(1); fail(); } }
                public void %s(long cents) {
            %s
                }
            }
            """;

    private static final String CASHIER =
            """
            class Cashier {
                Bank bank;
                void take() { bank.charge(new Bank.Charge(UUID.randomUUID().toString(), 1)); }
                void take(String order, long cents) { bank.charge(new Bank.Charge(order, cents)); }
                void giveBack() { bank.refund(1); }
                boolean sell(boolean left) { take("o", 1); if (!left) { giveBack(); return false; } return true; }
                void listen() { EventsTopics.onPlaced(this::onPlaced); }
                void onPlaced(Shop.Order order) { %s }
            }
            """;

    private static final String HELPERS =
            """
            class Helpers {
                interface Rows { OrderRow save(OrderRow row); }
                record Stored(OrderRowDao dao) implements Rows { public OrderRow save(OrderRow row) { return dao.insert(row); } }
                record Draft(String code, long cents) {
                    static Draft create(long price) { return new Draft(nextId(), price); }
                    String label() { return "o-" + code; }
                }
                static Optional<Boolean> sell(Cashier cashier) { return Optional.of(cashier.sell(true)); }
                abstract static class Fake implements Bank { public Receipt charge(Charge it) { return new Receipt(System.nanoTime(), true); } }
                static String nextId() { return UUID.randomUUID().toString(); }
                static String text(Object value) { return value.toString(); }
                static String endless(String text) { return text.isEmpty() ? text : endless(text + 1); }
            }
            """;

    private static final String OBJECTS =
            """
            class Things {
                static class Entity { final String id = UUID.randomUUID().toString(); }
                static class Sale extends Entity { long cents; Sale(long price) { cents = price; } }
                static class Bean {
                    String id = UUID.randomUUID().toString(); long cents; Instant paidAt;
                    Bean() {}
                    Bean(String code) { this.id = code; }
                    String getId() { return id; }
                    void setId(String it) { id = it; }
                    long getCents() { return cents; }
                    Bean setCents(long it) { cents = it; return this; }
                    void setPaidAt(Instant it) { paidAt = it; }
                    Bank.Charge toCharge() { return new Bank.Charge(id, cents); }
                }
                record Ticket(String code, long cents) {
                    Ticket(long price) { this(UUID.randomUUID().toString(), price); }
                }
                record Timed(long cents, Instant at) { Bank.Charge toCharge() { return new Bank.Charge("o", cents); } }
                static class Given { final String id; Given(String id) { this.id = id != null ? id : UUID.randomUUID().toString(); } }
                static class Else { final Object id; Else(Object id) { this.id = Objects.requireNonNullElse(id, UUID.randomUUID()); } }
                static String keyOrNew(String key) { return key != null ? key : UUID.randomUUID().toString(); }
                static class Slip {
                    String order = UUID.randomUUID().toString();
                    Slip order(String it) { order = it; return this; }
                    Bank.Charge build() { return new Bank.Charge(order, 1); }
                }
                record Stamp(Bean bean) { static String of(Bean it) { return String.valueOf(new Stamp(it)); } }
                static class Payer { Bank bank; Payer(String order) { bank.charge(new Bank.Charge(order, 1)); } }
            }
            """;

    private static final String RETURNING =
            "var t = OrderRowTable.ORDER_ROW; var added ="
                    + " database.jooq().insertInto(t).set(t.CENTS, cents).%s; ";

    private static final String KEYED = "BankClient.of(raw.withIdempotencyKey(%s)).charge(null);";
    private static final String SAVE = "var row = rows.save(new OrderRow(0, cents)); ";
    private static final String INSERT = "var row = orders.insert(new OrderRow(0, cents)); ";
    private static final String CHARGE = "var paid = bank.charge(new Charge(\"o\", cents)); ";

    @Test
    void aChangingArgumentIsAnError() {
        var wrong =
                List.of(
                        charge("UUID.randomUUID().toString()", "cents"),
                        charge("newId()", "cents").replace("bank.", "client."),
                        charge("\"o\"", "clock.millis()"),
                        charge("\"%s\".formatted(Instant.now())", "cents"),
                        INSERT + charge("\"o\" + row.id()", "cents"),
                        INSERT + "var o = row.toOrder(); " + charge("String.valueOf(o.id())", "1"),
                        "var b = Basket.of(UUID.randomUUID(), 1); " + charge("\"\" + b.id()", "1"),
                        "var id = database.transaction(() -> orders.insert(new OrderRow(0,"
                                + " 1)).id()); "
                                + charge("\"o\"", "id"),
                        "for (var row : orders.insertAll(List.of())) " + charge("\"\"", "row.id()"),
                        charge("Helpers.nextId()", "cents"),
                        charge("Helpers.text(Instant.now())", "cents"),
                        charge("Helpers.Draft.create(cents).label()", "cents"),
                        SAVE + charge("\"o\" + row.id()", "cents"),
                        INSERT + "cashier.take(\"o\" + row.id(), cents);",
                        KEYED.formatted("newId()"),
                        charge("\"o\"", "numbers.incrementAndGet()"),
                        "var all = new ArrayList<OrderRow>(); "
                                + INSERT
                                + "all.add(row); for (var it : all) "
                                + charge("\"o\"", "it.id()"),
                        "var text = new StringBuilder(); text.append(newId()); "
                                + charge("text.toString()", "1"),
                        INSERT + KEYED.formatted("\"order-\" + row.id()"),
                        "cashier.take();");

        assertThat(compile("0.8.0", "place", wrong))
                .hasSize(wrong.size())
                .allMatch(it -> it.matches("ERROR .* of \\w+.java:\\d+, which differs in each .*"))
                .anyMatch(it -> it.contains("Cashier.java") && it.contains("UUID.randomUUID()"));
        assertThat(compile("0.7.0", "place", wrong))
                .hasSize(wrong.size())
                .allMatch(it -> it.matches("WARNING .*0.8.0 on."));
        assertThat(compile("0.8.0", "plain", wrong)).isEmpty();
    }

    @Test
    void anArgumentThatStaysTheSameIsRight() {
        var right =
                List.of(
                        charge("Inbox.currentId().toString()", "cents"),
                        INSERT + charge("\"o\"", "row.cents()"),
                        INSERT + charge("\"o\"", "row.toOrder().cents()"),
                        "var b = Basket.of(UUID.randomUUID(), 1); " + charge("\"\"", "b.cents()"),
                        charge("\"o\"", "priceAt(Instant.now())"),
                        charge("\"o\"", "Instant.now().isAfter(Instant.EPOCH) ? 1 : 2"),
                        "var all = orders.insertAll(List.of()); "
                                + charge(
                                        "\"\" + all.size()",
                                        "all.stream().mapToLong(OrderRow::cents).findFirst().orElse(0)"),
                        "bank.keyed(\"k\", new Charge(newId(), 1));",
                        CHARGE + charge("\"fee\"", "paid.id()"),
                        "var n = new java.util.concurrent.atomic.AtomicLong(); "
                                + charge("\"o\"", "n.incrementAndGet()"),
                        "waived();",
                        "var m = new HashMap<String, String>(); m.put(\"trace\", newId()); "
                                + charge("m.get(\"order\")", "1"),
                        KEYED.formatted("\"order-\" + Inbox.currentId()"),
                        "Helpers.text(Instant.now()); " + charge("Helpers.text(cents)", "cents"),
                        charge("Helpers.endless(\"o\")", "Helpers.Draft.create(cents).cents()"),
                        SAVE + "cashier.take(\"o\", row.cents());",
                        "database.afterCommit(() -> cashier.take(newId(), 1));",
                        "database.afterCommit(() -> cashier.take());");

        assertThat(compile("0.8.0", "place", right)).isEmpty();
    }

    @Test
    void aChangingValueIsFollowedThroughConstructorsAndSetters() {
        var bean = "var b = new Things.Bean(\"o\"); ";

        assertEachChanges(
                charge("new Things.Sale(cents).id", "cents"),
                charge("new Things.Bean().getId()", "cents"),
                charge("new Things.Bean(newId()).getId()", "cents"),
                charge("new Things.Ticket(cents).code()", "cents"),
                charge("\"o\"", "new Things.Bean(\"o\").setCents(clock.millis()).getCents()"),
                "bank.charge(new Things.Bean().setCents(1).toCharge());",
                bean + "b.setId(newId()); " + charge("b.getId()", "1"),
                bean + "b.id = newId(); bank.charge(b.toCharge());",
                bean + "b.setPaidAt(Instant.now()); " + charge("Things.Stamp.of(b)", "1"),
                "var b = new Things.Bean(); b.setCents(1); " + charge("Things.Stamp.of(b)", "1"),
                charge("new Things.Given(newId()).id", "cents"),
                "bank.charge(new Things.Slip().build());",
                "var s = new Things.Slip().order(\"o\"); s.order(newId()); bank.charge(s.build());",
                "bank.charge(new Things.Timed(clock.millis(), null).toCharge());",
                KEYED.formatted("Things.keyOrNew(null)"),
                "new Things.Payer(newId());");
    }

    @Test
    void aFieldThatStaysTheSameOrIsReplacedIsRight() {
        var bean = "var b = new Things.Bean(\"o\"); ";
        var replaced = "var b = new Things.Bean(); b.setId(Inbox.currentId().toString()); ";
        var right =
                List.of(
                        charge("\"o\"", "new Things.Sale(cents).cents"),
                        charge("\"o\"", "new Things.Ticket(cents).cents()"),
                        charge("new Things.Ticket(\"o\", cents).code()", "cents"),
                        bean + "b.setPaidAt(Instant.now()); bank.charge(b.toCharge());",
                        bean + charge("Things.Stamp.of(b)", "1") + "b.setPaidAt(Instant.now());",
                        replaced + charge("b.getId()", "b.getCents()"),
                        replaced + charge("Things.Stamp.of(b)", "1"),
                        charge("new Things.Given(\"o\").id + new Things.Else(1).id", "cents"),
                        "bank.charge(new Things.Slip().order(\"o\").build());",
                        "bank.charge(new Things.Timed(cents, Instant.now()).toCharge());",
                        "new Things.Payer(\"o\");");

        assertThat(compile("0.8.0", "place", right)).isEmpty();
    }

    @Test
    void aGeneratedKeyIsFollowedThroughReturningAndARowThatIsReadAgain() {
        assertEachChanges(
                RETURNING.formatted("returningResult(t.ID).fetchSingle().value1()")
                        + charge("\"o\" + added", "1"),
                RETURNING.formatted("returning().fetchSingle()")
                        + charge("\"o\" + added.get(t.ID)", "1"),
                RETURNING.formatted("returning(t.ID).fetchSingleInto(Long.class)")
                        + charge("\"o\"", "added"),
                INSERT + charge("\"o\"", "orders.get(row.id()).orElseThrow().id()"),
                INSERT + charge("\"o\"", find("cents") + ".id()"),
                INSERT + charge("\"o\"", find("row.id()").replace("CENTS", "ID") + ".id()"),
                INSERT + charge("\"o\"", "orders.update(row).orElseThrow().id()"),
                "orders.insert(new OrderRow(0, cents)); "
                        + charge("\"o\"", find("cents") + ".id()"));
    }

    @Test
    void otherColumnsAndOlderRowsAreRight() {
        var right =
                List.of(
                        RETURNING.formatted("returningResult(t.CENTS, t.ID).fetchSingle()")
                                + charge("\"o\" + added.get(t.CENTS)", "added.value1()"),
                        RETURNING.formatted("returning().fetchSingleInto(OrderRow.class)")
                                + charge("\"o\"", "added.cents()"),
                        INSERT + charge("\"o\"", "orders.get(row.id()).orElseThrow().cents()"),
                        INSERT + charge("\"o\"", "orders.get(cents).orElseThrow().id()"),
                        "orders.insert(new OrderRow(0, cents)); "
                                + charge("\"o\"", find("17L") + ".id()"),
                        "if (reserve()) { orders.insert(new OrderRow(0, cents)); return; } "
                                + charge("\"o\"", find("cents") + ".id()"));

        assertThat(compile("0.8.0", "place", right)).isEmpty();
    }

    @Test
    void theClassesOfAnotherModuleAreJudgedByTheirNames() {
        var api = "io.doudou.data.own.OtherModule.";
        var timed = "new " + api + "Order(%s, 1, Instant.now()).toPayment()";
        var bean = "var b = new " + api + "Form(); b.setOrder(%s); b.setAt(Instant.now()); ";

        assertEachChanges(
                charge("\"\" + " + timed.formatted("\"o\"").replace("toPayment", "toString"), "1"),
                charge("\"\" + " + timed.formatted("newId()"), "1"),
                KEYED.formatted(timed.formatted("newId()").replace("toPayment", "asKey")),
                bean.formatted("newId()") + charge("b.getOrder()", "1"));
        var right =
                List.of(
                        charge("\"\" + " + timed.formatted("\"o\""), "1"),
                        bean.formatted("\"o\"") + charge("b.getOrder()", "1"));
        assertThat(compile("0.8.0", "place", right)).isEmpty();
    }

    private static String find(String cents) {
        return "orders.find(OrderRowTable.ORDER_ROW.CENTS.eq(" + cents + ")).orElseThrow()";
    }

    private static void assertEachChanges(String... blocks) {
        assertThat(compile("0.8.0", "place", List.of(blocks)))
                .hasSize(blocks.length)
                .allMatch(it -> it.matches("ERROR .* of \\w+.java:\\d+, which differs in each .*"));
        assertThat(compile("0.7.0", "place", List.of(blocks)))
                .hasSize(blocks.length)
                .allMatch(it -> it.matches("WARNING .*0.8.0 on."));
        assertThat(compile("0.8.0", "plain", List.of(blocks))).isEmpty();
    }

    @Test
    void aReceiverIsCheckedToo() {
        var files = files("plain", List.of());
        files.put(
                "shop.Cashier",
                CASHIER.formatted("bank.charge(new Bank.Charge(\"o\", System.nanoTime()));"));

        assertThat(Sources.compile(false, files, "-Adoudou.defaults=0.8.0").problems())
                .singleElement()
                .asString()
                .contains("System.nanoTime()");
    }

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

    private static String charge(String order, String cents) {
        return "bank.charge(new Charge(" + order + ", " + cents + "));";
    }

    private static List<String> compile(String defaults, String method, List<String> blocks) {
        return Sources.compile(false, files(method, blocks), "-Adoudou.defaults=" + defaults)
                .problems();
    }

    /** One class that is called comes before its caller, and one after it. */
    private static Map<String, String> files(String method, List<String> blocks) {
        var body = blocks.stream().map(it -> "{ " + it + " }").collect(Collectors.joining("\n"));
        var files = new LinkedHashMap<String, String>();
        files.put("shop.Cashier", CASHIER.formatted(""));
        files.put("shop.Till", TILL.formatted(method, body));
        files.putAll(Map.of("shop.Bank", BANK, "shop.Shop", SHOP, "shop.OrderRow", ROW));
        files.put("shop.Events", EVENTS);
        files.put("shop.Helpers", HELPERS);
        files.put("shop.Things", OBJECTS);
        return files;
    }
}
