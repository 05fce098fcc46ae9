package io.doudou.benchmarks;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Measures the framework's cost per request, startup time and memory, compared with the raw engine
 * and with a hand-written Vert.x web service, and the reload time after a source change.
 *
 * <p>Starts each server in its own process, loads it over loopback, and prints one line per server
 * and scenario, then each result as {@code key=value}. A key that ends in {@code ratio} compares
 * with the raw engine, one that ends in {@code peer} with the Vert.x web service. {@code --only}
 * selects scenarios.
 */
final class Bench {

    /** Management pages and metrics are on, as they would be in production. */
    static final Map<String, String> SERVICE =
            Map.of("GDD_HOST", "127.0.0.1", "GDD_MANAGE_ENABLE", "true");

    private static final List<String> QUESTIONS = List.of("post", "get", "gateway", "start");

    private final Plan plan;
    private final Loader loader;
    private final List<String> questions;
    private final Report report = new Report();

    private Bench(Plan plan, Loader loader, List<String> questions) {
        this.plan = plan;
        this.loader = loader;
        this.questions = questions;
    }

    static void run(List<String> arguments) throws IOException {
        var bench =
                new Bench(Plan.of(arguments), Loader.best(), Parts.selected(arguments, QUESTIONS));
        bench.http();
        bench.report.end(arguments, bench.loader);
    }

    private void http() throws IOException {
        if (questions.contains("post") || questions.contains("get")) {
            requests();
        }
        if (questions.contains("gateway")) {
            gateway();
        }
        if (questions.contains("start")) {
            starts();
        }
    }

    private void requests() {
        try (var floor = ServerProcess.start("floor", Map.of());
                var ours = ServerProcess.start("users", SERVICE);
                var peer = ServerProcess.peer("users", Map.of())) {
            report.key("http.rss.mb", ours.residentMb());
            if (questions.contains("post")) {
                compare("post", Ask.postPage(), floor, ours, peer);
            }
            if (questions.contains("get")) {
                compare("get", Ask.getUser(), floor, ours, peer);
            }
        }
    }

    private void gateway() {
        try (var upstream = ServerProcess.start("floor", Map.of())) {
            var address = new HashMap<>(SERVICE);
            address.put("USERSVC", "http://" + upstream.address());
            try (var floor = ServerProcess.start("floor-gateway", address);
                    var ours = ServerProcess.start("gateway", address);
                    var peer = ServerProcess.peer("gateway", address)) {
                var figures = compare("gateway", Ask.getUser(), floor, ours, peer);
                report.key("http.gateway.us", figures.cpuMicrosPerRequest());
            }
        }
    }

    /** Reports all three servers, and returns Doudou's results. */
    private Figures compare(
            String question, Ask ask, ServerProcess floor, ServerProcess ours, ServerProcess peer) {
        report.tell(question);
        var sides =
                List.of(
                        new Comparison.Side(question + " floor", floor),
                        new Comparison.Side(question + " generated", ours),
                        new Comparison.Side(question + " Vert.x web", peer));
        var figures = new Comparison(loader, ask).measure(sides, plan);
        figures.forEach(each -> report.line("%s", each.line()));
        var own = figures.get(1);
        var cpu = own.cpuMicrosPerRequest();
        report.key("http." + question + ".ratio", cpu / figures.get(0).cpuMicrosPerRequest());
        report.key("http." + question + ".peer", cpu / figures.get(2).cpuMicrosPerRequest());
        report.key("http." + question + ".p99.peer", own.p99Ms() / figures.get(2).p99Ms());
        return own;
    }

    private void starts() throws IOException {
        var time = new StartTime(plan);
        report.key("http.start.ms", time.plainMs());
        report.key("http.start.aot.ms", time.cachedMs());
        report.key("http.reload.s", ReloadTime.medianSeconds());
    }
}
