package io.doudou.mcp;

import io.doudou.codec.tree.Json;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the console's JSON as short lines, which cost a model a fraction of the tokens. */
final class ConsoleText {

    private static final int CHARS_MAX = 16_000;
    private static final int VALUE_CHARS_MAX = 500;
    private static final int STACK_LINES_MAX = 8;
    private static final int DEPTH_MAX = 20;

    /** In a longer trace, only the steps that failed or caused the delay are shown. */
    private static final int SPANS_MAX = 60;

    private final StringBuilder text = new StringBuilder();
    private int omitted;

    /** Begins with the nodes that did not answer, because they may be the reason. */
    private ConsoleText(Json gathered) {
        for (var node : gathered.at("missing").elements()) {
            line(
                    0,
                    "missing node "
                            + value(node, "node")
                            + fields(node, "services", "reason", "message"));
        }
        if (gathered.has("restricted")) {
            line(0, value(gathered, "restricted"));
        }
    }

    static String map(Json map) {
        var out = new ConsoleText(map);
        for (var vertex : map.at("vertices").elements()) {
            out.line(
                    0,
                    value(vertex, "id") + fields(vertex, "health", "nodesUp", "nodes", "versions"));
        }
        for (var edge : map.at("edges").elements()) {
            var p99 = edge.has("p99") ? " p99=" + value(edge, "p99") + "ms" : "";
            out.line(
                    0,
                    value(edge, "from")
                            + " -> "
                            + value(edge, "to")
                            + fields(edge, "calls", "errors")
                            + p99);
        }
        return out.or("No service is running.");
    }

    static String traces(Json list) {
        var out = new ConsoleText(list);
        list.at("traces")
                .elements()
                .forEach(row ->
                        out.line(
                                0,
                                value(row, "time")
                                        + " id="
                                        + value(row, "traceId")
                                        + " "
                                        + step(row)));
        return out.or("No request matches.");
    }

    static String trace(Json trace) {
        var out = new ConsoleText(trace);
        out.line(0, "trace " + value(trace, "traceId") + fields(trace, "requestId", "time"));
        if (trace.has("cause")) {
            out.line(0, "cause: " + value(trace.at("cause"), "message"));
        }
        trace.at("gaps").elements().forEach(gap -> out.line(0, "gap: " + value(gap, "message")));
        var spans = trace.at("spans").elements();
        for (var span : spans) {
            if (spans.size() <= SPANS_MAX
                    || span.at("failed").isTrue()
                    || span.at("cause").isTrue()) {
                out.span(span);
            } else {
                out.omitted++;
            }
        }
        return out.or("");
    }

    static String logs(Json list, List<Json> traces) {
        var out = new ConsoleText(list);
        for (var trace : traces) {
            for (var span : trace.at("spans").elements()) {
                if (!span.at("logs").elements().isEmpty()) {
                    out.line(
                            0,
                            value(trace, "time")
                                    + " id="
                                    + value(trace, "traceId")
                                    + " "
                                    + step(span));
                    span.at("logs").elements().forEach(log -> out.log(1, log));
                }
            }
        }
        return out.or("The matching requests have no log lines.");
    }

    private void span(Json span) {
        int depth =
                span.at("depth").isNumber()
                        ? Math.clamp(Long.parseLong(span.at("depth").text()), 0, DEPTH_MAX)
                        : 0;
        line(depth, step(span) + fields(span, "target", "statement", "runs", "invalid", "line"));
        span.at("logs").elements().forEach(log -> log(depth + 1, log));
    }

    private static String step(Json span) {
        var failed = span.at("failed").isTrue() ? " FAILED" : "";
        return "%s: %s %sms%s%s"
                .formatted(
                        value(span, "service"),
                        value(span, span.has("route") ? "route" : "name"),
                        value(span, "duration"),
                        failed,
                        fields(span, "status", "error"));
    }

    private void log(int depth, Json log) {
        var all =
                (log.at("message").text() + "\n" + log.at("exception").text())
                        .strip()
                        .lines()
                        .map(String::strip)
                        .toList();
        for (int i = 0; i < all.size(); i++) {
            if (i == 0) {
                line(
                        depth,
                        "log "
                                + value(log, "level")
                                + " "
                                + value(log, "logger")
                                + ": "
                                + shortened(all.get(i)));
            } else if (i < STACK_LINES_MAX || all.get(i).startsWith("Caused by")) {
                line(depth + 1, "| " + shortened(all.get(i)));
            }
        }
    }

    private static String fields(Json object, String... names) {
        return Stream.of(names)
                .filter(object::has)
                .map(name -> " " + name + "=" + value(object, name))
                .collect(Collectors.joining());
    }

    private static String value(Json object, String name) {
        return object.has(name) ? shortened(object.at(name).toString()) : "";
    }

    /** A text of a program must not look like further lines. */
    private static String shortened(String value) {
        var start =
                value.length() <= VALUE_CHARS_MAX
                        ? value
                        : value.substring(0, VALUE_CHARS_MAX) + "...";
        return start.replaceAll("(?:\\R|\\p{Cntrl})+", " ");
    }

    private void line(int depth, String line) {
        if (text.length() < CHARS_MAX) {
            text.repeat("  ", depth).append(line).append('\n');
        } else {
            omitted++;
        }
    }

    private String or(String nothing) {
        return text.isEmpty()
                ? nothing
                : text + (omitted == 0 ? "" : omitted + " more lines are left out.\n");
    }
}
