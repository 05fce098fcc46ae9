package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * What a running shop has used so far.
 *
 * @param totals by the name of the figure, such as {@code database.cpu.ms}
 */
record ShopCosts(Map<String, Double> totals) {

    static final String CPU = "cpu.ms";
    static final String COMPILING = "jit.cpu.ms";

    private static final double MILLIS_PER_TICK = 10;

    static ShopCosts of(RunningShop shop) throws IOException {
        var totals = new LinkedHashMap<String, Double>();
        totals.put(CPU, cpuMillisOfOthers());
        double compiling = 0;
        for (var name : shop.names()) {
            var service = shop.service(name);
            totals.put(name + "." + CPU, cpuMillis(service.pid()));
            compiling += ThreadTimes.of(service.pid()).compiling() / 1e6;
        }
        totals.put(COMPILING, compiling);
        var server = shop.database().process();
        totals.put(
                "database." + CPU,
                cpuMillis(server.pid())
                        + server.children().mapToDouble(it -> cpuMillis(it.pid())).sum());
        totals.put("loaded.trips", (double) shop.database().roundTrips());
        totals.put("outbox.statements", shop.database().outboxStatements());
        return new ShopCosts(totals);
    }

    /** The costs since then, for each of so many orders. */
    Map<String, Double> since(ShopCosts earlier, double orders) {
        var each = new LinkedHashMap<>(totals);
        each.replaceAll((name, now) -> (now - earlier.totals.getOrDefault(name, 0.0)) / orders);
        return each;
    }

    /** User and system time, with that of the children that have ended. */
    private static double cpuMillis(long pid) {
        try {
            var stat = Files.readString(Path.of("/proc/" + pid + "/stat"));
            return ticks(stat.substring(stat.lastIndexOf(')') + 2), 11, 12, 13, 14);
        } catch (IOException ended) {
            // Its parent has its time now.
            return 0;
        }
    }

    /** That of the whole machine but this process, so that a broker counts too. */
    private static double cpuMillisOfOthers() throws IOException {
        return ticks(Files.readAllLines(Path.of("/proc/stat")).getFirst(), 1, 2, 3)
                - ProcessHandle.current().info().totalCpuDuration().orElseThrow().toMillis();
    }

    private static double ticks(String line, int... columns) {
        var values = line.split(" +", -1);
        return IntStream.of(columns).mapToLong(i -> Long.parseLong(values[i])).sum()
                * MILLIS_PER_TICK;
    }
}
