package io.doudou.cli.trace;

import io.doudou.cli.cluster.Printable;
import io.doudou.cli.events.EventTables;
import io.doudou.cli.shell.Terminal;
import io.doudou.cli.shell.TextTable;
import io.doudou.codec.tree.Json;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Prints traces for people. Their text comes from others, and stays text. */
public final class TraceText {

    private static final int BAR_CHARS = 24;

    /** The width of the bar and the duration, before the name of a step. */
    private static final String MARGIN = " ".repeat(BAR_CHARS + 16);

    private static final int DEPTH_MAX = 20;

    /** The most lines of a statement, an error or a log message. */
    private static final int LINES_MAX = 12;

    private final Terminal terminal;

    public TraceText(Terminal terminal) {
        this.terminal = terminal;
    }

    /** Prints the lists of traces in the members {@code failed} and {@code slow}. */
    public void lists(Json lists) {
        list("Failed", lists.at("failed"));
        terminal.blank();
        list("Slowest", lists.at("slow"));
        missing(lists.at("slow"));
    }

    private void list(String title, Json page) {
        var rows = page.at("traces").elements().stream().map(TraceText::row).toList();
        terminal.line(rows.isEmpty() ? title + ": none" : title + ":");
        if (!rows.isEmpty()) {
            var titles = List.of("Trace", "Time", "Service", "Request", "Status", "ms", "Error");
            new TextTable(titles, rows).print(terminal);
        }
    }

    private static List<String> row(Json trace) {
        return Stream.of(
                        trace.at("traceId").text(),
                        EventTables.seconds(trace.at("time").text()),
                        trace.at("service").text(),
                        trace.at(trace.has("route") ? "route" : "name").text(),
                        trace.at("status").text(),
                        String.format(Locale.ROOT, "%.1f", number(trace, "duration")),
                        trace.at("error").text())
                .map(EventTables::cell)
                .toList();
    }

    /** Prints each step of a trace with a bar for its time, and then the cause. */
    public void waterfall(Json trace) {
        var request = trace.has("requestId") ? ", request " + trace.at("requestId").text() : "";
        var time = EventTables.seconds(trace.at("time").text());
        terminal.line(
                terminal.bold(
                        Printable.of(
                                "Trace " + trace.at("traceId").text() + request + ", " + time)));
        for (var span : trace.at("spans").elements()) {
            var indent = "  ".repeat(Math.clamp((long) number(span, "depth"), 0, DEPTH_MAX));
            step(span, indent, number(trace, "duration"));
            details(span, MARGIN + indent + "  ");
            for (var gap : trace.at("gaps").elements()) {
                if (gap.at("spanId").equals(span.at("spanId"))) {
                    lines(MARGIN + indent + "  ", "missing: " + gap.at("message").text());
                }
            }
        }
        terminal.blank();
        terminal.line(terminal.bold(Printable.of("Cause: " + trace.at("cause", "message").text())));
        if (trace.at("cause").has("line")) {
            terminal.line(Printable.of("  at " + trace.at("cause", "line").text()));
        }
        trace.at("others").elements().forEach(this::other);
        missing(trace);
    }

    private void other(Json trace) {
        var outcome =
                trace.has("status")
                        ? "status " + trace.at("status").text()
                        : trace.at("failed").isTrue() ? "failed" : "ok";
        terminal.line(
                Printable.of(
                        "Another trace has this request id: %s, %s, %s"
                                .formatted(
                                        trace.at("traceId").text(),
                                        EventTables.seconds(trace.at("time").text()),
                                        outcome)));
    }

    private void step(Json span, String indent, double total) {
        var what = span.at(span.has("route") ? "route" : "name").text();
        var target =
                span.has("target")
                        ? " -> " + span.at("target").text().replaceFirst("^\\w+:", "")
                        : "";
        var title =
                span.at("service").text()
                        + ": "
                        + what
                        + (span.at("kind").text().equals("receive") ? "" : target);
        var status = span.has("status") ? "  " + span.at("status").text() : "";
        var code = span.has("faultCode") ? " " + span.at("faultCode").text() : "";
        var isFailed = span.at("failed").isTrue();
        var marks = (isFailed ? "  failed" : "") + (span.at("cause").isTrue() ? "  <- cause" : "");
        var line =
                String.format(
                        Locale.ROOT,
                        "|%s| %8.1f ms  %s%s",
                        bar(span, total),
                        number(span, "duration"),
                        indent,
                        Printable.of(title + status + code) + marks);
        terminal.line(isFailed ? terminal.red(line) : line);
    }

    private static String bar(Json span, double total) {
        double scale = total > 0 ? BAR_CHARS / total : 0;
        int from = Math.clamp((long) (number(span, "start") * scale), 0, BAR_CHARS - 1);
        int width = Math.clamp(Math.round(number(span, "duration") * scale), 1, BAR_CHARS - from);
        return " ".repeat(from) + "=".repeat(width) + " ".repeat(BAR_CHARS - from - width);
    }

    private void details(Json span, String indent) {
        lines(indent, span.at("statement").text());
        if (span.has("runs")) {
            lines(
                    indent,
                    String.format(
                            Locale.ROOT,
                            "%s times, %.1f ms in all",
                            span.at("runs").text(),
                            number(span, "self")));
        }
        lines(indent, span.at("invalid").text());
        for (var log : span.at("logs").elements()) {
            lines(
                    indent,
                    log.at("level").text().toUpperCase(Locale.ROOT)
                            + " "
                            + log.at("message").text());
        }
        lines(indent, span.at("error").text());
    }

    private void lines(String indent, String text) {
        text.lines()
                .limit(LINES_MAX)
                .forEach(line ->
                        terminal.line(
                                indent + terminal.dim(Printable.of(line.replace('\t', ' ')))));
    }

    /** Programs in other languages never answer, and are not worth a warning. */
    private void missing(Json page) {
        for (var node : page.at("missing").elements()) {
            if (!node.at("reason").text().equals("foreign")) {
                terminal.warning(
                        Printable.of(
                                node.at("node").text()
                                        + " "
                                        + node.at("services")
                                        + " is missing: "
                                        + node.at("message").text()));
            }
        }
        if (page.has("registryProblem")) {
            terminal.warning(Printable.of(page.at("registryProblem").text()));
        }
    }

    private static double number(Json json, String member) {
        return json.at(member).isNumber() ? Double.parseDouble(json.at(member).text()) : 0;
    }
}
