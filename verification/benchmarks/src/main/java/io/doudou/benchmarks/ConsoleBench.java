package io.doudou.benchmarks;

import java.io.IOException;
import java.util.List;

/** Measures what the console costs. {@code --only} selects parts. */
final class ConsoleBench {

    private static final List<String> PARTS = List.of("cpu", "memory", "page");

    private ConsoleBench() {}

    static void run(List<String> arguments) throws IOException {
        var parts = Parts.selected(arguments, PARTS);
        var report = new Report();
        var cost = new ConsoleCost(Plan.of(arguments), LoadGenerator.best(), report);
        if (parts.contains("cpu")) {
            cost.cpu();
        }
        if (parts.contains("memory")) {
            cost.memory();
        }
        if (parts.contains("page")) {
            new ConsolePageTime(Plan.of(arguments), report).measure();
        }
        report.end(arguments);
    }
}
