package io.doudou.data.own;

import static io.doudou.data.own.TillProgram.CASHIER;
import static io.doudou.data.own.TillProgram.CHARGE;
import static io.doudou.data.own.TillProgram.KEYED;
import static io.doudou.data.own.TillProgram.compile;
import static io.doudou.data.own.TillProgram.files;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.List;

/** The compiler names an argument of a call with {@code @Once} that changes between attempts. */
class ChangingArgumentsTest {

    private static final String RETURNING =
            "var t = OrderRowTable.ORDER_ROW; var added ="
                    + " database.jooq().insertInto(t).set(t.CENTS, cents).%s; ";
    private static final String SAVE = "var row = rows.save(new OrderRow(0, cents)); ";
    private static final String INSERT = "var row = orders.insert(new OrderRow(0, cents)); ";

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

    private static String charge(String order, String cents) {
        return "bank.charge(new Charge(" + order + ", " + cents + "));";
    }
}
