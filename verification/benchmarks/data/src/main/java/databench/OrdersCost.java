package databench;

import databench.Measurement.Work;

import io.doudou.data.Database;
import io.doudou.data.schema.Tables;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import javax.sql.DataSource;

/**
 * Measures records with children beside JDBC, Hibernate and Spring Data JDBC, on the same rows.
 *
 * @param results takes each line for the table of results
 */
record OrdersCost(Database database, int rounds, Consumer<String> results) {

    private static final String KEY = "data.postgres.orders.";
    private static final int ORDERS = 100;
    private static final int MANY = 100_000;

    /** The JIT compiler optimizes code that runs once in a change only after so many of them. */
    private static final int WARMING_CHANGES = 15_000;

    void measure(String url, DataSource pool) throws Exception {
        Tables.update(database, Order.class);
        var dao = new DaoOrders(OrderDao.of(database));
        insert(dao, 10 * ORDERS);
        try (var hibernate = new HibernateOrders(url);
                var spring = new SpringDataOrders(pool)) {
            var libraries = new LinkedHashMap<String, OrderAccess>();
            libraries.put("doudou", dao);
            libraries.put("jdbc", new JdbcOrders(pool));
            libraries.put("hibernate", hibernate);
            libraries.put("spring", spring);
            compare("load", libraries, new Work<>(10, (each, _) -> load(each, ORDERS)));
            for (var library : libraries.values()) {
                warmChanges(library);
            }
            compare("change", libraries, new Work<>(ORDERS, (each, i) -> each.changeLine(i + 1)));
        }
        measureGrowth(dao);
    }

    private void insert(DaoOrders dao, int orders) {
        dao.orders().insertAll(IntStream.range(0, orders).mapToObj(Order::number).toList());
        database.jooq().execute("analyze");
    }

    private static void load(OrderAccess library, int orders) throws Exception {
        int lines = library.load(orders);
        if (lines != orders * Order.LINES) {
            throw new IllegalStateException(library + " has loaded " + lines + " lines");
        }
    }

    private static void warmChanges(OrderAccess library) throws Exception {
        for (int i = 0; i < WARMING_CHANGES; i++) {
            library.changeLine(1 + i % ORDERS);
        }
    }

    /** Prints the DAO's cost relative to each other library. */
    private void compare(String name, Map<String, OrderAccess> libraries, Work<OrderAccess> work)
            throws Exception {
        var medians = Measurement.compare(libraries, work, () -> {}, rounds);
        var own = medians.remove("doudou");
        medians.forEach((library, other) -> {
            var key = KEY + name + "." + library;
            results.accept("%s.cpu=%.2f".formatted(key, own.cpu() / other.cpu()));
            results.accept("%s.time=%.2f".formatted(key, own.time() / other.time()));
            System.out.printf("%s.p99=%.2f%n", key, own.p99() / other.p99());
        });
    }

    /** The time for each order among many, relative to that among a tenth of them. */
    private void measureGrowth(DaoOrders dao) throws Exception {
        insert(dao, MANY - 10 * ORDERS);
        double growth = secondsToLoad(dao, MANY) / secondsToLoad(dao, MANY / 10) / 10;
        results.accept(KEY + "growth=%.2f".formatted(growth));
    }

    private static double secondsToLoad(DaoOrders dao, int orders) throws Exception {
        long fastest = Long.MAX_VALUE;
        for (int round = 0; round < 3; round++) {
            long begun = System.nanoTime();
            load(dao, orders);
            fastest = Math.min(fastest, System.nanoTime() - begun);
        }
        return fastest / 1e9;
    }
}
