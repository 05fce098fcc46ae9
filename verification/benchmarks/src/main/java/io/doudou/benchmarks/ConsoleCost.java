package io.doudou.benchmarks;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures what recording for the console costs a node. The baseline is the same program with its
 * management pages and request metrics, and {@code GDD_MANAGE_RECORD=false}.
 *
 * <p>{@code console.cpu.ratio} is the larger ratio of two: for the cheapest request there is, and
 * for one that calls another service. {@code console.memory.mb} is the additional live heap after
 * the traffic of {@link ConsoleFlood}.
 */
record ConsoleCost(Plan plan, LoadGenerator generator, Report report) {

    private static final double MB = 1 << 20;

    void cpu() {
        double served = ratio("get", "users", Map.of());
        try (var upstream = ServerProcess.start("baseline", Map.of())) {
            double calling =
                    ratio("call", "gateway", Map.of("USERSVC", "http://" + upstream.address()));
            report.result("console.cpu.ratio", Math.max(served, calling));
        }
    }

    private double ratio(String scenario, String server, Map<String, String> settings) {
        report.progress("processor time: " + scenario);
        try (var off = start(server, settings, false);
                var on = start(server, settings, true)) {
            var sides = List.of(new Comparison.Side("off", off), new Comparison.Side("on", on));
            // Twice the usual warm-up, because the JIT is still at work after one.
            sides.forEach(side ->
                    generator.run(side.server().port(), BenchRequest.getUser(), plan.warm()));
            var results = new Comparison(generator, BenchRequest.getUser()).measure(sides, plan);
            for (var each : results) {
                report.line("%-8s %s", scenario, each.line());
                report.result(
                        "console." + scenario + "." + each.name() + ".us",
                        each.cpuMicrosPerRequest());
            }
            double ratio =
                    results.getLast().cpuMicrosPerRequest()
                            / results.getFirst().cpuMicrosPerRequest();
            report.result("console." + scenario + ".ratio", ratio);
            return ratio;
        }
    }

    void memory() {
        report.progress("memory");
        report.result(
                "console.memory.mb", Math.max(0, floodedBytes(true) - floodedBytes(false)) / MB);
    }

    private double floodedBytes(boolean records) {
        try (var server = start("console-flood", Map.of(), records)) {
            var load =
                    generator.run(server.port(), BenchRequest.get(ConsoleFlood.PATH), plan.warm());
            double bytes = RetainedMemory.liveBytes(server);
            report.line(
                    "%-8s %-3s %.1f MB of live heap after %d requests",
                    "flood", records ? "on" : "off", bytes / MB, load.requests());
            return bytes;
        }
    }

    private static ServerProcess start(
            String server, Map<String, String> settings, boolean records) {
        var all = new HashMap<>(Bench.SERVICE);
        all.putAll(settings);
        all.put("GDD_MANAGE_RECORD", Boolean.toString(records));
        return ServerProcess.start(server, all);
    }
}
