package io.doudou.benchmarks;

import com.nimbusds.jose.JOSEException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures a whole order, from the gateway to {@code PAID}, in the shops that {@code
 * dev/pack-shops} has built. One shop runs at a time, on a PostgreSQL of its own with fsync and a
 * delay.
 *
 * @param warmUpMax ends the warm-up although the JIT compilers still work
 */
record ShopBench(Report report, Duration warmUpMax, Map<String, Double> figures) {

    private static final Path PACKED =
            Path.of("verification/benchmarks/target/shops").toAbsolutePath();
    private static final List<String> PARTS =
            List.of("http", "rabbitmq", "earlier", "spring", "receivers");
    private static final Duration DELAY = Duration.ofMillis(1);
    private static final Duration PERIOD = Duration.ofSeconds(15);
    private static final int UNPAID_MAX = 100;

    /** The part of the machine's time at which the JIT compilers count as resting. */
    private static final double COMPILING_MAX = 0.05;

    static void run(List<String> arguments) throws IOException {
        var bench =
                new ShopBench(
                        new Report(),
                        Duration.ofMinutes(arguments.contains("--quick") ? 4 : 20),
                        new HashMap<>());
        try {
            for (var part : Parts.selected(arguments, PARTS)) {
                bench.run(part);
            }
        } catch (JOSEException failure) {
            throw new IllegalStateException(failure);
        }
        bench.compare();
        bench.report.end(arguments);
    }

    private void run(String part) throws IOException, JOSEException {
        var http = Map.of("GDD_BROKER", "http");
        switch (part) {
            case "http" -> measure(part, DoudouShop.packed(PACKED.resolve("current"), http));
            case "earlier" -> measure(part, DoudouShop.packed(PACKED.resolve("earlier"), http));
            case "receivers" -> new WaitingReceivers(report, DELAY).measure();
            default -> {
                try (var broker =
                        SystemProcess.start(SystemKind.RABBITMQ, "", report).orElseThrow()) {
                    measure(
                            part,
                            part.equals("spring")
                                    ? trainedSpring(broker.address())
                                    : DoudouShop.packed(
                                            PACKED.resolve("current"),
                                            Map.of(
                                                    "GDD_BROKER",
                                                    "rabbitmq",
                                                    "GDD_RABBITMQ_ADDRESS",
                                                    broker.address())));
                }
            }
        }
    }

    private SpringShop trainedSpring(String broker) throws IOException, JOSEException {
        if (!RunningShop.SERVICES.stream().map(SpringShop::cache).allMatch(Files::exists)) {
            report.progress("spring: trains its AOT caches");
            try (var shop = new RunningShop(DELAY)) {
                shop.start(new SpringShop(broker, true));
                new ShopLoad(shop).atCapacity(PERIOD, UNPAID_MAX);
                shop.awaitPayments();
                for (var service : shop.services()) {
                    service.process().destroy();
                    Programs.awaitExit(service.process());
                }
            }
        }
        return new SpringShop(broker, false);
    }

    private void measure(String name, RunningShop.Launch launch) throws IOException, JOSEException {
        try (var shop = new RunningShop(DELAY)) {
            shop.start(launch);
            var load = new ShopLoad(shop);
            warmUp(name, load);
            var full = load.atCapacity(PERIOD, UNPAID_MAX);
            result(name + ".orders", full.perSecond());
            result(name + ".cpu.ms", full.cpuMillis());
            result(name + ".loaded.trips", full.roundTrips());
            result(name + ".jit.percent", 100 * full.compiling());
            result(
                    name + ".mb",
                    shop.services().stream().mapToDouble(ServerProcess::residentMb).sum());
            shop.awaitPayments();
            long firstId = load.lastId() + 1;
            load.atRate(0.7 * full.perSecond(), PERIOD);
            shop.awaitPayments();
            result(name + ".p99.ms", load.p99Millis(firstId));
            double idle = shop.idleRoundTrips();
            result(name + ".idle.trips", idle);
            result(
                    name + ".alone.trips",
                    shop.roundTripsOfOrders(20, Duration.ofMillis(250), idle));
            if (name.equals("http")) {
                measureGrowth(load);
            }
            result(
                    name + ".overload.ratio",
                    load.atRate(3 * full.perSecond(), PERIOD).perSecond() / full.perSecond());
        }
    }

    private void warmUp(String name, ShopLoad load) throws IOException {
        long end = System.nanoTime() + warmUpMax.toNanos();
        for (double compiling = 1; compiling > COMPILING_MAX && System.nanoTime() - end < 0; ) {
            var period = load.atCapacity(PERIOD, UNPAID_MAX);
            compiling = period.compiling();
            report.progress(
                    "%s: %.0f orders a second, %.0f %% for the JIT"
                            .formatted(name, period.perSecond(), 100 * compiling));
        }
    }

    private void measureGrowth(ShopLoad load) throws IOException {
        double few = load.withBacklog(320).cpuMillis();
        result("backlog.ratio", load.withBacklog(3200).cpuMillis() / few);
        double before = load.atCapacity(PERIOD, UNPAID_MAX).cpuMillis();
        load.shop().awaitPayments();
        multiplyRows(load.shop());
        result("stored.ratio", load.atCapacity(PERIOD, UNPAID_MAX).cpuMillis() / before);
        load.shop().awaitPayments();
    }

    /** The copies of a row get negative ids. */
    private static void multiplyRows(RunningShop shop) throws IOException {
        var copies = ", generate_series(1, 9) as copy";
        var keys =
                "insert into doudou_inbox select sha256(key_hash || int4send(copy)), fingerprint,"
                        + " result, expires_at, 1 from doudou_inbox"
                        + copies;
        shop.orders()
                .run(
                        "insert into t_order (id, customer, total, state) select -10 * id - copy,"
                                + " customer, total, state from t_order"
                                + copies);
        shop.orders()
                .run(
                        "insert into t_order_lines select (json_populate_record(l,"
                                + " json_build_object('order_id', -10 * order_id - copy))).* from"
                                + " t_order_lines l"
                                + copies);
        shop.orders().run(keys + "; vacuum analyze");
        try (var payments = shop.database().session("payments")) {
            payments.run(
                    "insert into t_payment (order_id, customer, amount, approved) select -10 *"
                            + " order_id - copy, customer, amount, approved from t_payment"
                            + copies);
            payments.run(keys + "; vacuum analyze; checkpoint");
        }
    }

    private void compare() {
        ratio("earlier.ratio", "http.orders", "earlier.orders");
        ratio("spring.ratio", "http.orders", "spring.orders");
        ratio("rabbitmq.spring.ratio", "rabbitmq.orders", "spring.orders");
        ratio("memory.ratio", "http.mb", "spring.mb");
    }

    private void ratio(String name, String ours, String theirs) {
        var one = figures.get(ours);
        var other = figures.get(theirs);
        if (one != null && other != null) {
            result(name, one / other);
        }
    }

    private void result(String name, double value) {
        figures.put(name, value);
        report.progress("%s is %.2f".formatted(name, value));
        report.result("shop." + name, value);
    }
}
