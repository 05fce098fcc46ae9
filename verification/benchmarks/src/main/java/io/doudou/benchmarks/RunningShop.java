package io.doudou.benchmarks;

import com.nimbusds.jose.JOSEException;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/**
 * The gateway, catalog, orders and payments of one shop, with their database and the issuer of
 * their logins.
 */
final class RunningShop implements AutoCloseable {

    static final List<String> SERVICES = List.of("catalog", "payments", "orders", "gateway");

    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final BenchRequest ORDER =
            new BenchRequest(
                    "POST",
                    "/orders",
                    "{\"items\":[{\"productId\":1,\"quantity\":2},{\"productId\":2,\"quantity\":1}]}");

    private final ShopDatabase database;
    private final TokenIssuer issuer = TokenIssuer.start();
    private final String login = "Authorization: Bearer " + issuer.token("ada");
    private final Map<String, ServerProcess> services = new LinkedHashMap<>();
    private final ShopDatabase.Session orders;
    private long paidUpTo;

    /** How the programs of a shop are started. */
    interface Launch {

        /** In the order of their starts. Customers call the one that is named gateway. */
        default List<String> programs() {
            return SERVICES;
        }

        List<String> command(String service);

        /** The variables of a service, which may name those that run already. */
        Map<String, String> environment(String service, RunningShop shop);
    }

    RunningShop(Duration delay) throws IOException, JOSEException {
        this.database = new ShopDatabase(delay);
        this.orders = database.session("orders");
    }

    /** Returns when an order has been paid. */
    void start(Launch launch) throws IOException {
        for (var service : launch.programs()) {
            services.put(
                    service,
                    ServerProcess.program(
                            service,
                            launch.command(service),
                            launch.environment(service, this),
                            BenchRequest.NONE));
        }
        try (var catalog = database.session("catalog")) {
            catalog.run(
                    "insert into t_product (id, name, price) values (1, 'Green tea', 4.50), (2,"
                            + " 'Teapot', 32.00) on conflict do nothing");
        }
        await(this::tryOrder);
        awaitPayments();
    }

    private boolean tryOrder() {
        try (var customer = customer(PATIENCE)) {
            order(customer);
            return true;
        } catch (IOException notYet) {
            return false;
        }
    }

    PlainConnection customer(Duration timeout) throws IOException {
        return new PlainConnection(service("gateway").port(), timeout);
    }

    /** Places an order of two items, with a token and a new key. */
    void order(PlainConnection customer) throws IOException {
        customer.exchange(
                ORDER.bytes(
                        service("gateway").port(), login, "Idempotency-Key: " + UUID.randomUUID()));
    }

    /** The number of orders that are not paid yet. Reads only recent rows. */
    long unpaid() {
        paidUpTo =
                (long)
                        orders.number(
                                "select coalesce(min(id) filter (where state <> 'PAID'), max(id), %1$s + 200) - 200 from t_order where id >= %1$s"
                                        .formatted(paidUpTo));
        return (long)
                orders.number(
                        "select count(*) from t_order where id >= %s and state <> 'PAID'"
                                .formatted(paidUpTo));
    }

    void awaitPayments() {
        await(() -> unpaid() == 0);
    }

    private void await(BooleanSupplier condition) {
        long end = System.nanoTime() + PATIENCE.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - end > 0) {
                throw new IllegalStateException("the shop does not work:\n" + logs());
            }
            Pause.of(Duration.ofMillis(50));
        }
    }

    /** The round trips of each of so many orders, one at a time, beyond so many in each second. */
    double roundTripsOfOrders(int count, Duration pause, double idle) throws IOException {
        long before = database.roundTrips();
        long start = System.nanoTime();
        try (var customer = customer(PATIENCE)) {
            for (int i = 0; i < count; i++) {
                order(customer);
                awaitPayments();
                Pause.of(pause);
            }
        }
        return (database.roundTrips() - before - idle * (System.nanoTime() - start) / 1e9) / count;
    }

    /** In a second. The time is a multiple of the usual intervals. */
    double idleRoundTrips() {
        Pause.of(Duration.ofSeconds(2));
        long before = database.roundTrips();
        Pause.of(Duration.ofSeconds(10));
        return (database.roundTrips() - before) / 10.0;
    }

    ShopDatabase database() {
        return database;
    }

    ShopDatabase.Session orders() {
        return orders;
    }

    String issuer() {
        return issuer.url();
    }

    ServerProcess service(String name) {
        return Objects.requireNonNull(services.get(name), name);
    }

    Collection<String> names() {
        return services.keySet();
    }

    Collection<ServerProcess> services() {
        return services.values();
    }

    String logs() {
        return services().stream().map(ServerProcess::output).collect(Collectors.joining("\n"));
    }

    @Override
    public void close() throws IOException {
        try (database;
                issuer;
                orders) {
            List.copyOf(services()).reversed().forEach(ServerProcess::close);
        }
    }
}
