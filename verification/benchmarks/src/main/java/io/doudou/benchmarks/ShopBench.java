package io.doudou.benchmarks;

import com.nimbusds.jose.JOSEException;

import io.doudou.benchmarks.ShopLoad.Period;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Measures a whole order, from the gateway to {@code PAID}, in the shops that {@code
 * dev/pack-shops} has built. One shop runs at a time, on a PostgreSQL of its own with fsync and a
 * delay.
 *
 * @param periodsMax ends the warm-up although the JIT compilers still work
 */
record ShopBench(Report report, int periodsMax, Map<String, Double> figures) {

    private static final Path PACKED =
            Path.of("verification/benchmarks/target/shops/current").toAbsolutePath();
    private static final List<String> PARTS =
            List.of("http", "one", "small", "start", "rabbitmq", "spring", "receivers");
    private static final Duration DELAY = Duration.ofMillis(1);
    private static final Duration PERIOD = Duration.ofSeconds(15);
    private static final Duration LONG_PERIOD = Duration.ofSeconds(30);
    private static final int UNPAID_MAX = 100;

    private static final int STARTS = 3;

    /** Seven minutes. */
    private static final int FIRST_PERIODS = 14;

    /** A warm figure is the median of so many last periods. */
    private static final int WARM_PERIODS = 3;

    /** The part of the machine's time at which the JIT compilers count as resting. */
    private static final double COMPILING_MAX = 0.05;

    static void run(List<String> arguments) throws IOException {
        var bench =
                new ShopBench(
                        new Report(),
                        arguments.contains("--quick") ? FIRST_PERIODS + 4 : 40,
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
            case "http" -> measure(part, DoudouShop.packed(PACKED, http));
            case "one" -> measure(part, new OneProcessShop(PACKED, ServerProcess.JVM));
            case "small" -> measureSmallMachine();
            case "start" -> {
                result("http.start.ms", slowestStart(DoudouShop.packed(PACKED, http)));
                result("one.start.ms", slowestStart(new OneProcessShop(PACKED, ServerProcess.JVM)));
            }
            case "receivers" -> new WaitingReceivers(report, DELAY).measure();
            default -> {
                try (var broker =
                        SystemProcess.start(SystemKind.RABBITMQ, "", report).orElseThrow()) {
                    measure(
                            part,
                            part.equals("spring")
                                    ? new SpringShop(broker.address())
                                    : DoudouShop.packed(
                                            PACKED,
                                            Map.of(
                                                    "GDD_BROKER",
                                                    "rabbitmq",
                                                    "GDD_RABBITMQ_ADDRESS",
                                                    broker.address())));
                }
            }
        }
    }

    private void measure(String name, RunningShop.Launch launch) throws IOException, JOSEException {
        try (var shop = new RunningShop(DELAY)) {
            shop.start(launch);
            var load = new ShopLoad(shop);
            var periods = untilWarm(name, load);
            var warm = last(periods);
            double rate = median(warm, Period::perSecond);
            result(name + ".orders", rate);
            result(
                    name + ".first.orders",
                    periods.stream()
                            .limit(FIRST_PERIODS)
                            .mapToDouble(Period::perSecond)
                            .average()
                            .orElseThrow());
            for (var cost : warm.getFirst().costs().keySet()) {
                result(name + "." + cost, median(warm, it -> it.costs().getOrDefault(cost, 0.0)));
            }
            result(name + ".jit.percent", 100 * median(warm, Period::compiling));
            result(
                    name + ".mb",
                    shop.services().stream().mapToDouble(ServerProcess::residentMb).sum());
            shop.awaitPayments();
            long firstId = load.lastId() + 1;
            load.atRate(0.7 * rate, PERIOD);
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
            result(name + ".overload.ratio", load.atRate(3 * rate, PERIOD).perSecond() / rate);
        }
    }

    /** Loads the shop for its first minutes, and then until its JIT compilers rest. */
    private List<Period> untilWarm(String name, ShopLoad load) throws IOException {
        var periods = new ArrayList<Period>();
        while (periods.size() < FIRST_PERIODS
                || (periods.size() < periodsMax
                        && median(last(periods), Period::compiling) > COMPILING_MAX)) {
            var period = load.atCapacity(LONG_PERIOD, UNPAID_MAX);
            periods.add(period);
            report.progress(
                    "%s: %.0f orders a second, %.1f ms of CPU for each, %.0f %% for the JIT"
                            .formatted(
                                    name,
                                    period.perSecond(),
                                    period.cpuMillis(),
                                    100 * period.compiling()));
        }
        return periods;
    }

    private static List<Period> last(List<Period> periods) {
        return periods.subList(periods.size() - WARM_PERIODS, periods.size());
    }

    private static double median(List<Period> periods, ToDoubleFunction<Period> figure) {
        return periods.stream().mapToDouble(figure).sorted().toArray()[periods.size() / 2];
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

    /**
     * Overloads one process whose JVM sees little memory, while its JIT compiler needs some too.
     */
    private void measureSmallMachine() throws IOException, JOSEException {
        try (var shop = new RunningShop(DELAY)) {
            shop.start(new OneProcessShop(PACKED, OneProcessShop.SMALL_MACHINE));
            var load = new ShopLoad(shop);
            load.atCapacity(LONG_PERIOD.multipliedBy(2), UNPAID_MAX);
            double rate = load.atCapacity(PERIOD, UNPAID_MAX).perSecond();
            double offered = 3 * figures.getOrDefault("one.orders", rate);
            result("small.offered", offered);
            result("small.orders", load.atRate(offered, LONG_PERIOD.multipliedBy(2)).perSecond());
            shop.awaitPayments();
            result("small.peak.mb", shop.service("gateway").peakResidentMb());
        }
    }

    /** The median time until the slowest program listens, with the migrations of a new database. */
    private static double slowestStart(RunningShop.Launch launch)
            throws IOException, JOSEException {
        var millis = new ArrayList<Long>();
        for (int i = 0; i < STARTS; i++) {
            try (var shop = new RunningShop(DELAY)) {
                shop.start(launch);
                millis.add(
                        shop.services().stream()
                                .mapToLong(it -> it.startTime().toMillis())
                                .max()
                                .orElseThrow());
            }
        }
        return millis.stream().sorted().toList().get(STARTS / 2);
    }

    private void compare() {
        ratio("spring.ratio", "http.orders", "spring.orders");
        ratio("rabbitmq.spring.ratio", "rabbitmq.orders", "spring.orders");
        ratio("first.spring.ratio", "http.first.orders", "spring.first.orders");
        ratio("database.ratio", "http.database.cpu.ms", "spring.database.cpu.ms");
        ratio("memory.ratio", "http.mb", "spring.mb");
        ratio("one.spring.ratio", "one.orders", "spring.orders");
        ratio("one.memory.ratio", "one.mb", "spring.mb");
        ratio("one.start.ratio", "one.start.ms", "http.start.ms");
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
