package io.doudou.management.console;

import io.doudou.codec.Scalar;
import io.doudou.codec.tree.Json;
import io.doudou.http.Input;
import io.doudou.management.recording.Recording;
import io.doudou.management.recording.TraceQuery;
import io.doudou.management.recording.TraceSummary;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/** Searches the traces of a node, and joins the results of all nodes to one row for each trace. */
final class TraceList {

    private static final int ROWS_DEFAULT = 50;
    private static final int ROWS_MAX = 500;
    private static final Pattern STATUS = Pattern.compile("|[1-5]([0-9]{2}|xx)");

    /** The part of a trace on one node. */
    private record Part(String node, Json json) {

        long start() {
            return Untrusted.number(json, "startMicros");
        }

        long duration() {
            return Untrusted.number(json, "durationMicros");
        }
    }

    private TraceList() {}

    /** Reads the search from a request, as the arguments of a question. */
    static Json search(Input input, Instant now) {
        var kind = Console.text(input, "kind");
        var view = kind.isEmpty() ? "RECENT" : kind.toUpperCase(Locale.ROOT);
        input.check("kind", view(view).isPresent(), "must be recent, slow or failed");
        var status = Console.text(input, "status");
        input.check("status", STATUS.matcher(status).matches(), "must be like 404 or 5xx");
        int max = Objects.requireNonNullElse(input.query("max").optional(Scalar.INT), ROWS_DEFAULT);
        input.check("max", max >= 1 && max <= ROWS_MAX, "must be 1 to " + ROWS_MAX);
        var id = Console.text(input, "id");
        var search = Json.object().put("view", view).put("status", status).put("max", max);
        search.put("text", id.isEmpty() ? Console.text(input, "route") : id);
        search.put("service", Console.text(input, "service"));
        search.put("name", Console.text(input, "name"));
        search.putAll(edge(Console.text(input, "from"), Console.text(input, "to")));
        search.put("node", Console.text(input, "node"));
        var minutes = input.query("minutes").optional(Scalar.INT);
        if (minutes != null) {
            input.check("minutes", minutes >= 1, "must be at least 1");
            search.put("sinceMicros", now.minusSeconds(60L * minutes).toEpochMilli() * 1000);
        }
        input.throwIfInvalid();
        return search;
    }

    /** A service records the edges that it begins, and those from topics. */
    private static Json edge(String from, String to) {
        var json = Json.object();
        if (from.startsWith(Edges.SERVICE)) {
            return json.put("service", Edges.name(from)).put("target", Edges.name(to));
        }
        json.putIfNotEmpty("target", Edges.name(from));
        return json.putIfNotEmpty(
                to.startsWith(Edges.SERVICE) ? "service" : "target", Edges.name(to));
    }

    private static Optional<TraceQuery.View> view(String name) {
        return Arrays.stream(TraceQuery.View.values())
                .filter(it -> it.name().equals(name))
                .findFirst();
    }

    /** The results on this node. */
    static Json ofNode(Recording recording, Json search) {
        var query =
                new TraceQuery(
                        view(search.at("view").text()).orElse(TraceQuery.View.RECENT),
                        Untrusted.name(search, "text"),
                        Untrusted.name(search, "service"),
                        Untrusted.name(search, "target"),
                        Untrusted.name(search, "name"),
                        Untrusted.name(search, "status"),
                        max(search),
                        Untrusted.number(search, "sinceMicros"));
        var json =
                Json.object()
                        .put(
                                "traces",
                                recording.search(query).stream().map(TraceList::part).toList());
        return query.view() == TraceQuery.View.FAILED
                ? json.put(
                        "groups",
                        recording.failures(query).stream().map(FailureGroups::ofNode).toList())
                : json;
    }

    private static int max(Json search) {
        return Math.clamp(Untrusted.number(search, "max"), 1, ROWS_MAX);
    }

    static Json part(TraceSummary part) {
        var json = Json.object().put("traceId", part.traceId());
        json.putIfNotEmpty("requestId", part.requestId()).put("root", part.isRoot());
        json.put("kind", SpanJson.kind(part.kind())).put("service", part.service());
        json.put("name", part.name()).putIfNotEmpty("route", part.route());
        json.put("startMicros", part.startMicros()).put("durationMicros", part.durationMicros());
        if (part.status() > 0) {
            json.put("status", part.status());
        }
        return json.put("failed", part.failed())
                .putIfNotEmpty("error", part.cause())
                .putIfNotEmpty("refusal", part.refusal());
    }

    static Json of(Gathered all, Json search) {
        var byTrace = new HashMap<String, List<Part>>();
        var node = Untrusted.name(search, "node");
        long since = Untrusted.number(search, "sinceMicros");
        var answers =
                all.answers().stream()
                        .filter(each -> node.isEmpty() || each.node().equals(node))
                        .toList();
        for (var answer : answers) {
            for (var part : Untrusted.list(answer.content(), "traces")) {
                byTrace.computeIfAbsent(Untrusted.name(part, "traceId"), _ -> new ArrayList<>())
                        .add(new Part(answer.node(), part));
            }
        }
        // Older nodes do not search by time.
        byTrace.values().removeIf(parts -> parts.stream().allMatch(part -> part.start() < since));
        var rootFirst =
                Comparator.comparing((Part part) -> !part.json().at("root").isTrue())
                        .thenComparingLong(Part::start);
        byTrace.values().forEach(parts -> parts.sort(rootFirst));
        var isSlow = search.at("view").text().equals(TraceQuery.View.SLOW.name());
        Comparator<List<Part>> order =
                Comparator.comparingLong(
                        it -> isSlow ? it.getFirst().duration() : it.getFirst().start());
        var rows = byTrace.values().stream().sorted(order.reversed()).limit(max(search));
        var json = Json.object().put("traces", rows.map(TraceList::row).toList());
        json.put("nodes", Json.texts(all.answers().stream().map(Answer::node).toList()));
        var isFailed = search.at("view").text().equals(TraceQuery.View.FAILED.name());
        return isFailed ? json.put("groups", FailureGroups.of(answers, since)) : json;
    }

    /** Of the parts with a failure, the one that began last is the deepest. */
    private static Json row(List<Part> parts) {
        var first = parts.getFirst();
        var row =
                Untrusted.copy(
                        first.json(),
                        "traceId",
                        "requestId",
                        "kind",
                        "service",
                        "name",
                        "route",
                        "status");
        row.put("node", first.node()).put("time", Figures.time(first.start()));
        row.put("duration", Figures.millis(first.duration()));
        row.put("failed", parts.stream().anyMatch(part -> part.json().at("failed").isTrue()));
        parts.stream()
                .filter(part -> part.json().has("error"))
                .max(Comparator.comparingLong(Part::start))
                .ifPresent(part ->
                        row.put("error", Untrusted.text(part.json(), "error"))
                                .put("errorService", Untrusted.name(part.json(), "service")));
        parts.forEach(part -> row.putAll(Untrusted.copy(part.json(), "refusal")));
        return row;
    }
}
