package io.doudou.benchmarks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the framework's cost per request, startup time and memory, compared with the raw engine
 * and with a hand-written Vert.x web service, and the reload time after a source change.
 *
 * <p>Starts each server in its own process, loads it over loopback, and prints one line per server
 * and scenario, then each result as {@code key=value}. A key that ends in {@code ratio} is Doudou's
 * cost divided by that of the server that it names. {@code --only} selects scenarios.
 */
record Bench(Plan plan, LoadGenerator generator, List<String> scenarios, Report report) {

    /** Management pages and metrics are on, as they would be in production. */
    static final Map<String, String> SERVICE =
            Map.of("GDD_HOST", "127.0.0.1", "GDD_MANAGE_ENABLE", "true");

    private static final List<String> SCENARIOS = List.of("post", "get", "gateway", "start");

    /** The raw engine, Doudou, and Vert.x Web on virtual threads and on event loops. */
    private static final List<String> SIDES = List.of("baseline", "doudou", "vertx", "loops");

    static void run(List<String> arguments) throws IOException {
        var scenarios = Parts.selected(arguments, SCENARIOS);
        var bench = new Bench(Plan.of(arguments), LoadGenerator.best(), scenarios, new Report());
        bench.report.line("the load comes from %s", bench.generator.name());
        if (arguments.contains(AgainstBench.FLAG)) {
            bench.against(AgainstBench.of(arguments, bench.generator, bench.report));
        } else {
            bench.http();
        }
        bench.report.end(arguments);
    }

    private void against(AgainstBench other) throws IOException {
        var requests = new LinkedHashMap<String, BenchRequest>();
        requests.put("post", BenchRequest.postPage());
        requests.put("get", BenchRequest.getUser());
        requests.keySet().retainAll(scenarios);
        other.compare(requests);
    }

    private void http() throws IOException {
        if (scenarios.contains("post") || scenarios.contains("get")) {
            requests();
        }
        if (scenarios.contains("gateway")) {
            gateway();
        }
        if (scenarios.contains("start")) {
            starts();
        }
    }

    private void requests() {
        try (var baseline = ServerProcess.start("baseline", Map.of());
                var ours = ServerProcess.start("users", SERVICE);
                var peer = ServerProcess.peer("users", Map.of());
                var onLoops = ServerProcess.peer("users", Map.of("EVENT_LOOPS", "true"))) {
            if (scenarios.contains("post")) {
                compare("post", BenchRequest.postPage(), baseline, ours, peer, onLoops);
            }
            if (scenarios.contains("get")) {
                compare("get", BenchRequest.getUser(), baseline, ours, peer, onLoops);
            }
        }
    }

    private void gateway() {
        try (var upstream = ServerProcess.start("baseline", Map.of())) {
            var address = new HashMap<>(SERVICE);
            address.put("USERSVC", "http://" + upstream.address());
            try (var baseline = ServerProcess.start("baseline-gateway", address);
                    var ours = ServerProcess.start("gateway", address);
                    var peer = ServerProcess.peer("gateway", address)) {
                compare("gateway", BenchRequest.getUser(), baseline, ours, peer);
            }
        }
    }

    /**
     * @param servers in the order of {@link #SIDES}; the last may be missing
     */
    private void compare(String scenario, BenchRequest request, ServerProcess... servers) {
        report.progress(scenario);
        var sides = new ArrayList<Comparison.Side>();
        for (var server : servers) {
            sides.add(new Comparison.Side(SIDES.get(sides.size()), server));
        }
        var results = new Comparison(generator, request).measure(sides, plan);
        var own = results.get(SIDES.indexOf("doudou"));
        for (var each : results) {
            var name = "http." + scenario + "." + each.name();
            report.line("%-8s %s", scenario, each.line());
            report.result(name + ".us", each.cpuMicrosPerRequest());
            report.result(name + ".p99.ms", each.p99Ms());
            report.result(name + ".ratio", own.cpuMicrosPerRequest() / each.cpuMicrosPerRequest());
        }
    }

    private void starts() throws IOException {
        new StartTime(plan, report).measure();
        report.result("http.reload.s", ReloadTime.medianSeconds());
    }
}
