package io.doudou.management.console;

import io.doudou.codec.tree.Json;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/** A span at its place in the waterfall of a trace. Not thread-safe. */
final class Step {

    private static final int ATTRIBUTES_MAX = 32;

    /** The attributes that readers get as members of their own, or not at all. */
    private static final Set<String> INTERPRETED =
            Set.of(
                    "sql",
                    "line",
                    "invalid",
                    "wait",
                    "runs",
                    "totalMicros",
                    "longestMicros",
                    "droppedMicros");

    final String node;
    final Json span;
    final String id;
    final long duration;
    final List<Step> children = new ArrayList<>();

    /** By the clock of its node. */
    final long recordedStart;

    /** What is added to the times of its node, whose clock may differ from its caller's. */
    long skew;

    int depth;

    /** The line of the program that it names, or else a failed step above it on its node. */
    String line;

    /** Whether it and all steps above it have failed. */
    boolean failedToTheTop;

    /** Whether it belongs to an event that went on after the step above it had ended. */
    boolean isDetached;

    Step(String node, Json span) {
        this.node = node;
        this.span = span;
        this.id = Untrusted.name(span, "spanId");
        this.duration = Untrusted.count(span, "durationMicros");
        this.recordedStart = Untrusted.number(span, "startMicros");
        this.failedToTheTop = failed();
        this.line = attribute("line");
    }

    String text(String member) {
        return Untrusted.name(span, member);
    }

    boolean is(String kind) {
        return span.at("kind").text().equals(kind);
    }

    boolean failed() {
        return span.at("failed").isTrue();
    }

    long start() {
        return recordedStart + skew;
    }

    long end() {
        return start() + duration;
    }

    /** The time from the first start of these steps to their last end. */
    static long micros(List<Step> steps) {
        return steps.stream().mapToLong(Step::end).max().orElseThrow()
                - steps.stream().mapToLong(Step::start).min().orElseThrow();
    }

    /** Places it below its parent. A request that lies outside its call is moved to the middle. */
    void placeBelow(Step parent) {
        parent.children.add(this);
        depth = parent.depth + 1;
        failedToTheTop = failed() && parent.failedToTheTop;
        if (node.equals(parent.node)) {
            skew = parent.skew;
            line = line.isEmpty() && failed() ? parent.line : line;
        } else {
            alignWith(parent);
        }
        var isEvent = is("publish") || is("receive");
        isDetached = parent.isDetached || (isEvent && end() > parent.end());
    }

    private void alignWith(Step parent) {
        var isAnswered = is("server") && parent.span.has("status") && duration <= parent.duration;
        if (isAnswered && (start() < parent.start() || end() > parent.end())) {
            skew = parent.start() + (parent.duration - duration) / 2 - recordedStart;
        } else if (start() < parent.start()) {
            skew = parent.start() - recordedStart;
        }
    }

    /** How often its statement ran. With several runs, it lasts from the first to the last. */
    long runs() {
        return Math.max(1, Untrusted.count(span.at("attributes"), "runs"));
    }

    String attribute(String name) {
        return Untrusted.text(span.at("attributes"), name);
    }

    /** The time of the children that were not kept. */
    long droppedMicros() {
        return Math.min(duration, Untrusted.count(span.at("attributes"), "droppedMicros"));
    }

    boolean isRefused() {
        return Untrusted.number(span, "status") / 100 == 4;
    }

    /** The time in which none of its children ran; of several runs, their sum. */
    long ownMicros() {
        if (runs() > 1) {
            return Untrusted.count(span.at("attributes"), "totalMicros");
        }
        long own = duration - droppedMicros();
        long covered = start();
        for (var child : children.stream().sorted(Comparator.comparingLong(Step::start)).toList()) {
            if (child.runs() > 1) {
                own -= child.ownMicros();
                continue;
            }
            long end = Math.min(child.end(), end());
            own -= Math.max(0, end - Math.max(covered, child.start()));
            covered = Math.max(covered, end);
        }
        return Math.max(0, own);
    }

    /** What it did, in a few words. */
    String title() {
        var route = text("route");
        var what = route.isEmpty() || !is("server") ? text("name") : route;
        return text("service")
                + ": "
                + (is("client") ? "the call " + what + " to " + Edges.name(text("target")) : what);
    }

    Json.Members json(long traceStart) {
        var json =
                Untrusted.copy(
                        span,
                        "spanId",
                        "parentId",
                        "service",
                        "kind",
                        "name",
                        "route",
                        "target",
                        "status",
                        "faultCode",
                        "error",
                        "stackTrace");
        json.put("node", node).put("depth", depth).put("failed", failed());
        json.put("start", Figures.millis(start() - traceStart));
        json.put("duration", Figures.millis(duration)).put("self", Figures.millis(ownMicros()));
        var attributes = span.at("attributes");
        var names =
                attributes.members().keySet().stream().filter(name -> !INTERPRETED.contains(name));
        json.putAll(Untrusted.copy(attributes, "line", "invalid"));
        if (attributes.has("wait")) {
            json.put("kind", "wait");
        }
        if (runs() > 1) {
            json.put("runs", runs())
                    .put("longest", Figures.millis(Untrusted.count(attributes, "longestMicros")));
        }
        json.putIfNotEmpty("statement", Untrusted.text(attributes, "sql"));
        json.put(
                "attributes",
                Untrusted.copy(attributes, names.limit(ATTRIBUTES_MAX).toArray(String[]::new)));
        var logs = new ArrayList<Json>();
        for (var line : Untrusted.list(span, "logs")) {
            long time = Untrusted.number(line, "timeMicros");
            logs.add(
                    Untrusted.copy(line, "level", "logger", "message")
                            .put("time", Figures.time(time))
                            .put("at", Figures.millis(time + skew - traceStart)));
        }
        return json.put("logs", logs);
    }
}
