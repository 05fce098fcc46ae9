package io.doudou.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * Compares the CPU time of a request with that of another commit, in one run.
 *
 * <p>Two JVMs with the same code differ by a few percent, because the JIT compiler decides
 * differently in each. So each commit gets several, and the result is the ratio of their means.
 *
 * @param otherJar the benchmark jar of the other commit's checkout
 */
record AgainstBench(Path otherJar, LoadGenerator generator, Report report) {

    static final String FLAG = "--against";

    private static final String JAR = "verification/benchmarks/target/doudou-benchmarks.jar";
    private static final int JVMS = 5;
    private static final Duration SLICE = Duration.ofSeconds(1);
    private static final int SLICES = 15;
    private static final int WARM_ROUNDS_MAX = 40;

    /** A JVM is warm when its JIT compiler takes less than this share of its CPU time. */
    private static final double COMPILING_MAX = 0.03;

    /** For the checkout that follows {@link #FLAG}. */
    static AgainstBench of(List<String> arguments, LoadGenerator generator, Report report) {
        var at = arguments.indexOf(FLAG) + 1;
        var jar = Path.of(at < arguments.size() ? arguments.get(at) : "", JAR).toAbsolutePath();
        if (at == arguments.size() || !Files.exists(jar)) {
            throw new IllegalArgumentException(
                    FLAG + " takes another checkout, in which dev/bench has built " + JAR);
        }
        return new AgainstBench(jar, generator, report);
    }

    /** Measures the requests, by the name of their scenario. */
    void compare(Map<String, BenchRequest> requests) throws IOException {
        var sides = new ArrayList<Comparison.Side>();
        try {
            for (int i = 0; i < JVMS; i++) {
                sides.add(new Comparison.Side("this", ServerProcess.start("users", Bench.SERVICE)));
                sides.add(new Comparison.Side("other", startOther()));
            }
            for (var each : requests.entrySet()) {
                warm(sides, each.getValue());
                report.progress(each.getKey());
                var comparison = new Comparison(generator, each.getValue());
                print(each.getKey(), comparison.measure(sides, SLICES, SLICE));
            }
        } finally {
            sides.forEach(side -> side.server().close());
        }
    }

    /** All JVMs get the same load, in turns, so that their compilers work side by side. */
    private void warm(List<Comparison.Side> sides, BenchRequest request) throws IOException {
        for (int round = 0; round < WARM_ROUNDS_MAX; round++) {
            var before = new ArrayList<ThreadTimes>();
            for (var side : sides) {
                before.add(ThreadTimes.of(side.server().pid()));
            }
            sides.forEach(side -> generator.run(side.server().port(), request, SLICE));
            double most = 0;
            for (int i = 0; i < sides.size(); i++) {
                var spent = ThreadTimes.of(sides.get(i).server().pid()).since(before.get(i));
                most = Math.max(most, (double) spent.compiling() / spent.total());
            }
            report.progress("compiling takes up to %.0f %% of the CPU time".formatted(100 * most));
            if (most < COMPILING_MAX) {
                return;
            }
        }
        report.line("the JIT compiler is still at work, and its time counts");
    }

    private ServerProcess startOther() throws IOException {
        var program = List.of("-jar", ServiceJar.beside(otherJar).toString());
        var command = ServerProcess.java(ServerProcess.JVM, program, "users");
        return ServerProcess.program("other", command, Bench.SERVICE, BenchRequest.getUser());
    }

    private void print(String scenario, List<ServerResults> results) {
        results.forEach(each -> report.line("%-8s %s", scenario, each.line()));
        var name = "http." + scenario + ".against";
        report.result(name + ".ratio", ratio(results, ServerResults::cpuMicrosPerRequest));
        report.result(name + ".p99.ratio", ratio(results, ServerResults::p99Ms));
    }

    private static double ratio(
            List<ServerResults> results, ToDoubleFunction<ServerResults> value) {
        return sum(results, "this", value) / sum(results, "other", value);
    }

    private static double sum(
            List<ServerResults> results, String side, ToDoubleFunction<ServerResults> value) {
        return results.stream().filter(each -> each.name().equals(side)).mapToDouble(value).sum();
    }
}
