package io.doudou.management.console;

import io.doudou.codec.tree.Json;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Joins the spans of all nodes to one trace, and names the parts that it lacks. */
final class Waterfall {

    /** The most spans of a trace. */
    private static final int SPANS_MAX = 5000;

    private static final int OTHERS_MAX = 10;

    private final String traceId;
    private final Gathered all;
    private final Map<String, Step> byId = new HashMap<>();

    /** Depth first, and children by their start. */
    private final List<Step> steps = new ArrayList<>();

    private long omitted;

    Waterfall(String traceId, Gathered all) {
        this.traceId = traceId;
        this.all = all;
        all.answers().forEach(this::add);
        var byStart =
                byId.values().stream()
                        .sorted(
                                Comparator.comparingLong((Step step) -> step.recordedStart)
                                        .thenComparing(step -> step.id))
                        .toList();
        var byParent = byStart.stream().collect(Collectors.groupingBy(it -> it.text("parentId")));
        var placed = new HashSet<Step>();
        byParent.getOrDefault("", List.of()).forEach(root -> place(root, byParent, placed));
        byStart.stream().filter(this::isOrphan).forEach(step -> place(step, byParent, placed));
        // Only spans that name each other as parents are left.
        byStart.forEach(step -> place(step, byParent, placed));
    }

    /**
     * The trace that an id stands for; of several with one request id, the latest that failed, or
     * else the latest.
     */
    static Optional<String> traceOf(String id, Gathered all) {
        return all.answers().stream()
                .flatMap(answer -> Untrusted.list(answer.content(), "spans").stream())
                .max(
                        Comparator.comparing((Json span) -> span.at("traceId").text().equals(id))
                                .thenComparing(span -> span.at("failed").isTrue())
                                .thenComparing(span -> Untrusted.number(span, "status") >= 400)
                                .thenComparingLong(span -> Untrusted.number(span, "startMicros")))
                .map(span -> Untrusted.name(span, "traceId"));
    }

    /** The first span of each other trace that the nodes have found for a request id. */
    static List<Json> others(String traceId, Gathered all) {
        var firsts = new LinkedHashMap<String, Json>();
        all.answers().stream()
                .flatMap(answer -> Untrusted.list(answer.content(), "spans").stream())
                .sorted(Comparator.comparingLong(span -> Untrusted.number(span, "startMicros")))
                .forEach(span -> firsts.putIfAbsent(Untrusted.name(span, "traceId"), span));
        firsts.remove(traceId);
        return firsts.sequencedValues().reversed().stream()
                .limit(OTHERS_MAX)
                .<Json>map(span ->
                        Untrusted.copy(span, "traceId", "status", "failed")
                                .put("time", Figures.time(Untrusted.number(span, "startMicros"))))
                .toList();
    }

    private void add(Answer answer) {
        omitted += Untrusted.count(answer.content(), "omitted");
        for (var span : Untrusted.list(answer.content(), "spans")) {
            var step = new Step(answer.node(), span);
            if (byId.size() == SPANS_MAX) {
                omitted++;
            } else if (step.text("traceId").equals(traceId) && !step.id.isEmpty()) {
                byId.putIfAbsent(step.id, step);
            }
        }
    }

    private boolean isOrphan(Step step) {
        return !step.text("parentId").isEmpty() && !byId.containsKey(step.text("parentId"));
    }

    private void place(Step root, Map<String, List<Step>> byParent, Set<Step> placed) {
        var open = new ArrayDeque<Step>();
        if (placed.add(root)) {
            open.push(root);
        }
        while (!open.isEmpty()) {
            var step = open.pop();
            steps.add(step);
            for (var child : byParent.getOrDefault(step.id, List.of()).reversed()) {
                if (placed.add(child)) {
                    child.placeBelow(step);
                    open.push(child);
                }
            }
        }
    }

    boolean isEmpty() {
        return steps.isEmpty();
    }

    Json json() {
        long start = steps.stream().mapToLong(Step::start).min().orElseThrow();
        var slowest = Cause.ofTime(steps);
        var failure = Cause.ofFailure(steps);
        var cause = failure.or(() -> Cause.ofRefusal(steps)).orElse(slowest);
        var spans =
                steps.stream()
                        .map(step -> step.json(start).put("cause", step.equals(cause.step())));
        return Json.object()
                .put("traceId", traceId)
                .putIfNotEmpty("requestId", steps.getFirst().text("requestId"))
                .put("time", Figures.time(start))
                .put("duration", Figures.millis(Step.micros(steps)))
                .put("failed", failure.isPresent())
                .put("cause", cause.json())
                .put("slowest", slowest.json())
                .put("spans", spans.toList())
                .put("gaps", gaps());
    }

    private List<Json> gaps() {
        var gaps = new ArrayList<Json>();
        for (var step : steps) {
            gaps(step).forEach(message -> gaps.add(gap(step, message)));
        }
        if (omitted > 0) {
            gaps.add(gap(steps.getFirst(), omitted + " more spans are too many to show."));
        }
        return gaps;
    }

    private List<String> gaps(Step step) {
        var gaps = new ArrayList<String>();
        if (isOrphan(step)) {
            gaps.add(
                    "The caller's part is missing: it is still running, was not recorded, or is"
                            + " gone.");
        }
        var target = step.text("target");
        var hasReached = step.span.has("status") || step.span.at("attributes").has("node");
        if (step.is("client")
                && step.children.isEmpty()
                && target.startsWith(Edges.SERVICE)
                && hasReached) {
            var service = Edges.name(target);
            gaps.add(service + " has no spans of this call. " + whyNoSpans(service, step));
        }
        long spans = Untrusted.count(step.span, "droppedSpans");
        if (spans > 0) {
            gaps.add(spans + " more spans below this one were not kept.");
        }
        long logs = Untrusted.count(step.span, "droppedLogs");
        if (logs > 0) {
            gaps.add(logs + " more log lines were not kept.");
        }
        return gaps;
    }

    private String whyNoSpans(String service, Step call) {
        var called = Peer.id(call.span.at("attributes", "node").text());
        var nodes = all.of(service);
        var missing =
                nodes.missing().stream()
                        .filter(node -> called.map(node.peer().id()::equals).orElse(true))
                        .findFirst();
        if (missing.isPresent()) {
            return missing.get().peer().id() + ": " + missing.get().message();
        }
        var answer =
                nodes.answers().stream()
                        .filter(node -> called.map(node.node()::equals).orElse(true))
                        .findFirst();
        if (answer.isEmpty()) {
            return called.orElse("Its node")
                    + " is no longer in the registry, and its spans are gone.";
        }
        return answer.get().json().at("recording").isTrue()
                ? "The call is still running or did not arrive, or newer spans have displaced them."
                : "It records none; see GDD_MANAGE_RECORD.";
    }

    private static Json gap(Step step, String message) {
        return Json.object().put("spanId", step.id).put("message", message);
    }
}
