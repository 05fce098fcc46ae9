package io.doudou.management.console;

import io.doudou.codec.tree.Json;

import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * The step that explains a trace: its deepest failure or refusal, or else the one that took the
 * time.
 *
 * @param kind {@code failure}, {@code refusal} or {@code time}
 */
record Cause(Step step, String kind, String message) {

    private static final int ERROR_CHARS_MAX = 300;

    /** As in the choice of the traces that a node keeps. */
    private static final long SLOW_MICROS = 25_000;

    /** So many runs of a statement are a loop. */
    private static final int LOOP_RUNS = 10;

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

    /** Where the 4xx of the first step came from. */
    static Optional<Cause> ofRefusal(List<Step> steps) {
        var first = steps.getFirst();
        if (!first.isRefused()) {
            return Optional.empty();
        }
        if (first.text("status").equals("499")) {
            return Optional.of(
                    new Cause(
                            first,
                            "refusal",
                            "The client left before the response. " + ofTime(steps).message()));
        }
        return steps.stream()
                .filter(step -> step.text("status").equals(first.text("status")))
                .max(
                        Comparator.comparingInt((Step step) -> step.depth)
                                .thenComparingLong(Step::end))
                .map(step -> new Cause(step, "refusal", refusal(step)));
    }

    private static String refusal(Step step) {
        var code = (step.text("status") + " " + step.text("faultCode")).strip();
        var invalid = step.attribute("invalid");
        return step.title()
                + " was refused with "
                + code
                + (invalid.isEmpty() ? "" : ": " + invalid);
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
        var total = " of " + rounded(Step.micros(steps)) + " ms";
        var crowded =
                steps.stream().max(Comparator.comparingLong(Step::droppedMicros)).orElseThrow();
        if (crowded.droppedMicros() > ownMicros(most)) {
            return new Cause(
                    crowded,
                    "time",
                    "%s steps below %s, too many to keep, took %s%s"
                            .formatted(
                                    crowded.text("droppedSpans"),
                                    crowded.title(),
                                    rounded(crowded.droppedMicros()),
                                    total));
        }
        return loopIn(step)
                .map(loop ->
                        new Cause(
                                loop,
                                "time",
                                "%s ms, and the loop around it %s%s"
                                        .formatted(
                                                took(List.of(loop)),
                                                rounded(loop.duration),
                                                total)))
                .orElseGet(() -> new Cause(step, "time", took(most) + total));
    }

    /**
     * Building statements and reading their rows is the method's time, but the loop explains it.
     */
    private static Optional<Step> loopIn(Step step) {
        return step.children.stream()
                .filter(child -> child.runs() >= LOOP_RUNS && 2 * child.duration >= step.duration)
                .max(Comparator.comparingLong(Step::runs));
    }

    private static String took(List<Step> same) {
        long runs = same.stream().mapToLong(Step::runs).sum();
        return same.getFirst().title()
                + (runs == 1 ? "" : ", " + runs + " times,")
                + " took "
                + rounded(ownMicros(same));
    }

    private static long ownMicros(List<Step> steps) {
        return steps.stream().mapToLong(Step::ownMicros).sum();
    }

    private static String rounded(long micros) {
        return Figures.millis(micros).setScale(1, RoundingMode.HALF_UP).toPlainString();
    }

    Json json() {
        return Json.object()
                .put("spanId", step.id)
                .put("kind", kind)
                .put("message", message)
                .putIfNotEmpty("line", step.line);
    }
}
