package io.doudou.benchmarks;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures what callers see of a node that has just become ready on one core.
 *
 * <p>The parts are {@code single} ({@link ColdStarts} of all {@link ShopContenders}), {@code
 * secured} ({@link ColdSecured}) and {@code replace} ({@link ColdReplacement}). A contender's name
 * selects its share of {@code single}.
 */
record ColdBench(List<String> parts, ColdPlan plan, Report report) {

    private static final List<String> PARTS =
            Stream.concat(Stream.of("single", "secured", "replace"), ShopContenders.NAMES.stream())
                    .toList();

    static void run(List<String> arguments) throws IOException {
        var bench =
                new ColdBench(
                        Parts.selected(arguments, PARTS), ColdPlan.of(arguments), new Report());
        if (!bench.parts.equals(List.of("secured"))) {
            bench.shop();
        }
        if (bench.parts.contains("secured")) {
            bench.secured();
        }
        bench.report.end(arguments);
    }

    private void shop() throws IOException {
        report.progress("packs the service with a database");
        ShopContenders.PROJECT.pack("--db", "postgresql");
        try (var cores = Cores.divide();
                var postgres = PostgresProcess.start()) {
            var contenders = new ShopContenders(cores, postgres, report);
            single(contenders, withWarmNode(contenders));
        }
    }

    /**
     * Returns Doudou's capacity. Warming takes long, so the part {@code replace} shares the node.
     */
    private double withWarmNode(ShopContenders contenders) throws IOException {
        var doudou = contenders.named("doudou");
        var replacement = new ColdReplacement(doudou, ServerProcess.freePort(), plan, report);
        try (var node = replacement.startSeed()) {
            contenders.addItems();
            var capacity = new WarmCapacity(plan, report).of(doudou, node);
            report.result("cold.capacity", capacity);
            if (parts.contains("replace")) {
                replacement.measure(capacity);
            }
            return capacity;
        }
    }

    private void single(ShopContenders contenders, double capacity) throws IOException {
        var figures = new HashMap<String, ColdStarts.Figures>();
        for (var name : ShopContenders.NAMES) {
            if (parts.contains("single") || parts.contains(name)) {
                figures.put(
                        name,
                        new ColdStarts(plan, report).measure(contenders.named(name), capacity));
            }
        }
        var ours = figures.remove("doudou");
        if (ours != null) {
            compare(ours, figures);
        }
    }

    private void compare(ColdStarts.Figures ours, Map<String, ColdStarts.Figures> peers) {
        report.line("failed at 4 %%: %d (aim: 0)", ours.low().failed());
        report.line(
                "seconds until none fails at 12 %%: %.1f (aim: 10)",
                ours.high().secondsUntilNoneFails());
        // A peer without failures counts as one failure, so that the ratio stays a number.
        peers.values().stream()
                .mapToDouble(peer -> (double) Math.max(1, peer.high().failed()))
                .min()
                .ifPresent(best ->
                        ratio(
                                "failed",
                                "failed at 12 %, to the best peer",
                                ours.high().failed() / best,
                                0.2));
        var quarkus = peers.get("quarkus");
        if (quarkus != null) {
            compareFirst(ours.first(), quarkus.first());
        }
    }

    private void compareFirst(ColdStarts.First ours, ColdStarts.First quarkus) {
        ratio("get", "first GET, to Quarkus", ours.getMs() / quarkus.getMs(), 0.25);
        ratio("post", "first POST, to Quarkus", ours.postMs() / quarkus.postMs(), 0.25);
        ratio(
                "response",
                "launch to first database response, to Quarkus",
                ours.responseMs() / quarkus.responseMs(),
                0.5);
    }

    private void ratio(String name, String description, double value, double aim) {
        report.line("%s: %.2f (aim: %s)", description, value, aim);
        report.result("cold." + name + ".ratio", value);
    }

    private void secured() throws IOException {
        report.progress("packs the service with a login");
        ColdSecured.PROJECT.pack("--from=" + ColdSecured.SOURCE, "login");
        try (var cores = Cores.divide()) {
            new ColdSecured(cores, plan, report).measure();
        }
    }
}
