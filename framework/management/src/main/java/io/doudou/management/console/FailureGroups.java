package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.management.recording.FailureGroup;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Adds up the failures of all nodes by kind. */
final class FailureGroups {

    private static final int GROUPS_MAX = 50;

    private FailureGroups() {}

    /** For the node that adds them up. */
    static Json ofNode(FailureGroup group) {
        return TraceList.part(group.latest())
                .copy()
                .put("group", group.kind())
                .putIfNotEmpty("line", group.line())
                .putIfNotEmpty("passedOnFrom", group.passedOnFrom())
                .put("count", group.count())
                .put("firstMicros", group.firstMicros());
    }

    /** The most frequent first, without those that only pass on the error of another one. */
    static List<Json> of(List<Answer> answers, long sinceMicros) {
        var all =
                answers.stream()
                        .flatMap(FailureGroups::reported)
                        .filter(each -> Untrusted.number(each, "startMicros") >= sinceMicros)
                        .toList();
        var failing =
                all.stream()
                        .filter(each -> each.at("failed").isTrue())
                        .collect(
                                Collectors.toMap(
                                        each ->
                                                Untrusted.name(each, "service")
                                                        + " "
                                                        + Untrusted.name(each, "name"),
                                        each -> Untrusted.count(each, "count"),
                                        Long::sum));
        return all.stream()
                .filter(each -> !isExplained(each, failing))
                .collect(
                        Collectors.groupingBy(
                                each ->
                                        Untrusted.copy(
                                                        each, "service", "name", "route", "status",
                                                        "group", "line")
                                                .compact(),
                                TreeMap::new,
                                Collectors.toList()))
                .values()
                .stream()
                .map(FailureGroups::row)
                .sorted(Comparator.comparingLong((Json row) -> -Untrusted.number(row, "count")))
                .limit(GROUPS_MAX)
                .toList();
    }

    /** Whether the called method reports most of these failures itself; its node may be gone. */
    private static boolean isExplained(Json group, Map<String, Long> failuresByMethod) {
        long own = failuresByMethod.getOrDefault(Untrusted.name(group, "passedOnFrom"), 0L);
        return 2 * own > Untrusted.count(group, "count");
    }

    /** An older node counts nothing, so each trace that it has kept is one failure. */
    private static Stream<Json> reported(Answer answer) {
        var counts = answer.content().has("groups");
        return Untrusted.list(answer.content(), counts ? "groups" : "traces").stream()
                .filter(each -> each.has("traceId"))
                .map(each -> (counts ? each.copy() : single(each)).put("node", answer.node()));
    }

    private static Json.Members single(Json trace) {
        return trace.copy()
                .put("group", Untrusted.name(trace, "error").split(":", 2)[0])
                .put("count", 1)
                .put("atLeast", true)
                .put("firstMicros", Untrusted.number(trace, "startMicros"));
    }

    private static Json row(List<Json> same) {
        var latest =
                same.stream()
                        .max(
                                Comparator.comparingLong(
                                        each -> Untrusted.number(each, "startMicros")))
                        .orElseThrow();
        long first =
                same.stream()
                        .mapToLong(each -> Untrusted.number(each, "firstMicros"))
                        .min()
                        .orElseThrow();
        var nodes = same.stream().map(each -> each.at("node").text()).distinct().sorted();
        return Untrusted.copy(
                        latest, "traceId", "service", "name", "route", "status", "error", "line",
                        "atLeast")
                .put("count", same.stream().mapToLong(each -> Untrusted.count(each, "count")).sum())
                .put("first", Figures.time(first))
                .put("last", Figures.time(Untrusted.number(latest, "startMicros")))
                .put("nodes", Json.texts(nodes.toList()));
    }
}
