package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.management.recording.History;
import io.doudou.management.recording.Recording;
import io.doudou.management.recording.Span;
import io.doudou.management.recording.Traffic;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Joins the last hour of a service from its nodes and its callers. The callers remember the
 * requests of nodes that are gone, and the calls that reached none.
 */
final class HistoryView {

    /** Errors after this long without any are a new incident. */
    private static final long CALM_SECONDS = 300;

    private HistoryView() {}

    /** What this node knows of a service. */
    static Json ofNode(Recording recording, String service) {
        return Json.object()
                .put("served", steps(recording.history(Span.Kind.REQUEST, service)))
                .put("called", steps(recording.history(Span.Kind.CALL, service)))
                .putAll(NodeEvents.ofNode(recording, service));
    }

    private static List<Json> steps(Map<Long, Traffic> history) {
        var steps = new ArrayList<Json>();
        history.forEach((second, traffic) ->
                steps.add(
                        Json.object().put("at", second).put("traffic", Figures.forPeer(traffic))));
        return steps;
    }

    static Json of(String service, Gathered all, Instant now) {
        long end = now.getEpochSecond();
        long start = (end / History.STEP_SECONDS - History.STEPS + 1) * History.STEP_SECONDS;
        var served = sum(all, "served");
        var called = sum(all, "called");
        var samples = new ArrayList<Json>();
        var failing = new ArrayList<Long>();
        for (long at = start; at <= end; at += History.STEP_SECONDS) {
            var traffic =
                    joined(
                            served.getOrDefault(at, Traffic.NONE),
                            called.getOrDefault(at, Traffic.NONE),
                            Math.min(end - at + 1, History.STEP_SECONDS));
            samples.add(Json.object().put("at", at).putAll(Figures.forUser(traffic)));
            if (traffic.errors() > 0) {
                failing.add(at);
            }
        }
        var silent =
                all.of(service).answers().stream()
                        .filter(each -> Untrusted.number(each.content(), "startMicros") == 0)
                        .map(Answer::node);
        return Json.object()
                .put("samples", samples)
                .put("events", NodeEvents.of(service, all, start))
                .put("withoutHistory", Json.texts(silent.toList()))
                .putAll(incident(failing, start, end));
    }

    private static Map<Long, Traffic> sum(Gathered all, String member) {
        var sums = new HashMap<Long, Traffic>();
        for (var answer : all.answers()) {
            Untrusted.list(answer.content(), member).stream()
                    .limit(History.STEPS)
                    .forEach(step ->
                            sums.merge(
                                    Untrusted.number(step, "at"),
                                    Figures.traffic(step),
                                    Traffic::plus));
        }
        return sums;
    }

    /** Both sides count most requests, so the larger number is the nearer one. */
    private static Traffic joined(Traffic served, Traffic called, long seconds) {
        long count = Math.max(served.count(), called.count());
        return new Traffic(
                count,
                Math.max(served.errors(), called.errors()),
                (double) count / seconds,
                served.buckets());
    }

    /** The latest run of steps with errors. */
    private static Json incident(List<Long> failing, long start, long end) {
        if (failing.isEmpty()) {
            return Json.object();
        }
        int first = failing.size() - 1;
        while (first > 0 && failing.get(first) - failing.get(first - 1) <= CALM_SECONDS) {
            first--;
        }
        long last = Math.min(end, failing.getLast() + History.STEP_SECONDS);
        return Json.object()
                .put("errorsFrom", Instant.ofEpochSecond(failing.get(first)).toString())
                .put("errorsUntil", Instant.ofEpochSecond(last).toString())
                .put("errorsMayBeOlder", failing.get(first) - start < CALM_SECONDS);
    }
}
