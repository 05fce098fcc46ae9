package io.doudou.data.own;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The sources of a shop that calls a bank. A test supplies the body of one method. */
final class TillProgram {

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

    static final String CASHIER =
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

    static final String KEYED = "BankClient.of(raw.withIdempotencyKey(%s)).charge(null);";
    static final String CHARGE = "var paid = bank.charge(new Charge(\"o\", cents)); ";

    private TillProgram() {}

    static List<String> compile(String defaults, String method, List<String> blocks) {
        return Sources.compile(false, files(method, blocks), "-Adoudou.defaults=" + defaults)
                .problems();
    }

    /** One class that is called comes before its caller, and one after it. */
    static Map<String, String> files(String method, List<String> blocks) {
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
