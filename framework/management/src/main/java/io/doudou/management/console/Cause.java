package io.doudou.management.console;

import io.doudou.codec.tree.Json;

import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The step that explains a trace: its deepest failure, or else the one that took the time.
 *
 * @param kind {@code failure} or {@code time}
 */
record Cause(Step step, String kind, String message) {

    private static final int ERROR_CHARS_MAX = 300;

    /** As in the choice of the traces that a node keeps. */
    private static final long SLOW_MICROS = 25_000;

    /**
     * The deepest failure. One that has reached the top goes before one that a retry has mended.
     */
    static Optional<Cause> ofFailure(List<Step> steps) {
        return steps.stream()
                .filter(Step::failed)
                .max(
                        Comparator.comparing((Step step) -> step.failedToTheTop)
                                .thenComparingInt(step -> step.depth)
                                .thenComparingLong(Step::end))
                .map(step -> new Cause(step, "failure", step.title() + " failed" + why(step)));
    }

    private static String why(Step step) {
        if (step.span.has("error")) {
            return ": " + Untrusted.cut(step.span.at("error").text(), ERROR_CHARS_MAX);
        }
        return step.span.has("status") ? " with status " + step.text("status") : "";
    }

    /** Of a slow request, only the steps that it has waited for count; else later events too. */
    static Cause ofTime(List<Step> steps) {
        var isSlow = steps.getFirst().duration >= SLOW_MICROS;
        return longest(steps.stream().filter(step -> !isSlow || !step.isDetached).toList());
    }

    /**
     * The step with the most time of its own. Repeats of one step, as in a loop, count together.
     */
    private static Cause longest(List<Step> steps) {
        var repeats = new LinkedHashMap<List<String>, List<Step>>();
        for (var step : steps) {
            var sql = step.span.at("attributes", "sql").text();
            var same = List.of(step.text("kind"), step.title(), sql);
            repeats.computeIfAbsent(same, _ -> new ArrayList<>()).add(step);
        }
        var most =
                repeats.values().stream()
                        .max(Comparator.comparingLong(Cause::ownMicros))
                        .orElseThrow();
        var step = most.stream().max(Comparator.comparingLong(Step::ownMicros)).orElseThrow();
        var times = most.size() == 1 ? "" : ", " + most.size() + " times,";
        var message =
                "%s%s took %s of %s ms"
                        .formatted(
                                step.title(),
                                times,
                                rounded(ownMicros(most)),
                                rounded(Step.micros(steps)));
        return new Cause(step, "time", message);
    }

    private static long ownMicros(List<Step> steps) {
        return steps.stream().mapToLong(Step::ownMicros).sum();
    }

    private static String rounded(long micros) {
        return Figures.millis(micros).setScale(1, RoundingMode.HALF_UP).toPlainString();
    }

    Json json() {
        return Json.object().put("spanId", step.id).put("kind", kind).put("message", message);
    }
}
