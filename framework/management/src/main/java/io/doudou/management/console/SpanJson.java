package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.management.recording.Span;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the spans of this node for the node that draws their trace. */
final class SpanJson {

    /** Leaves space for the seal within the limit of a response, at three bytes a character. */
    private static final int CHARS_MAX = PeerHttp.RESPONSE_BYTES_MAX / 5;

    private SpanJson() {}

    static Json ofNode(List<Span> spans) {
        var kept = new ArrayList<Json>();
        long chars = 0;
        for (var span : spans) {
            var json = span(span);
            chars += json.compact().length();
            if (chars > CHARS_MAX || kept.size() == Untrusted.ELEMENTS_MAX) {
                break;
            }
            kept.add(json);
        }
        return Json.object().put("spans", kept).put("omitted", spans.size() - kept.size());
    }

    private static Json span(Span span) {
        var json = Json.object().put("traceId", span.traceId()).put("spanId", span.id());
        json.putIfNotEmpty("parentId", span.parentId())
                .putIfNotEmpty("requestId", span.requestId());
        json.put("kind", kind(span.kind())).put("service", span.service()).put("name", span.name());
        json.putIfNotEmpty("route", span.route()).putIfNotEmpty("target", target(span));
        json.put("startMicros", span.startMicros()).put("durationMicros", span.durationMicros());
        if (span.status() > 0) {
            json.put("status", span.status());
        }
        json.put("failed", span.failed()).putIfNotEmpty("faultCode", span.faultCode());
        span.failure().ifPresent(failure -> json.putAll(failure(failure)));
        json.put("attributes", Json.of(new TreeMap<>(span.attributes())));
        json.put("logs", span.logs().stream().map(SpanJson::log).toList());
        return json.put("droppedSpans", span.droppedSpans()).put("droppedLogs", span.droppedLogs());
    }

    static String kind(Span.Kind kind) {
        return switch (kind) {
            case REQUEST -> "server";
            case CALL -> "client";
            case PUBLICATION -> "publish";
            case DELIVERY -> "receive";
            case JOB -> "job";
            case STATEMENT -> "sql";
        };
    }

    /** The id of the vertex at the other end. */
    private static String target(Span span) {
        var isOutside = "true".equals(span.attributes().get("outside"));
        return switch (span.kind()) {
            case REQUEST, JOB -> "";
            case CALL -> (isOutside ? "outside:" : Edges.SERVICE) + span.target();
            case PUBLICATION, DELIVERY -> "topic:" + span.target();
            case STATEMENT -> "database:" + span.target();
        };
    }

    private static Json failure(Span.Failure failure) {
        var parts = Stream.of(failure.type(), failure.message()).filter(part -> !part.isEmpty());
        return Json.object()
                .putIfNotEmpty("error", parts.collect(Collectors.joining(": ")))
                .putIfNotEmpty("stackTrace", failure.stackTrace());
    }

    static Json log(Span.Log line) {
        return Json.object()
                .put("timeMicros", line.timeMicros())
                .put("level", line.level())
                .put("logger", line.logger())
                .put("message", line.message());
    }
}
