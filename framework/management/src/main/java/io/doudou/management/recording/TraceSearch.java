package io.doudou.management.recording;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/** Finds the traces that match a query. */
record TraceSearch(TraceQuery query, long originMicros) {

    List<TraceSummary> in(Collection<TracePart> parts) {
        var text = query.text().strip().toLowerCase(Locale.ROOT);
        var byTrace = new HashMap<String, TracePart>();
        for (var part : parts) {
            var hasId = text.isEmpty() || hasId(part, query.text().strip());
            if (part.spans().stream()
                    .anyMatch(span -> matches(span) && (hasId || mentions(span, text)))) {
                byTrace.merge(part.traceId(), part, this::preferred);
            }
        }
        return byTrace.values().stream()
                .sorted(Comparator.comparingLong(this::rank).reversed())
                .limit(Math.max(0, query.limit()))
                .map(this::summary)
                .toList();
    }

    /** Whether this is the request id of a part, its trace id, or that of its export. */
    static boolean hasId(TracePart part, String id) {
        if (id.isEmpty()) {
            return false;
        }
        return part.requestId.equals(id)
                || (id.length() == 32
                        && (part.traceId().equalsIgnoreCase(id)
                                || part.spans().stream()
                                        .anyMatch(
                                                span ->
                                                        span.exportedTraceId.equalsIgnoreCase(
                                                                id))));
    }

    private boolean matches(LiveSpan span) {
        var key = span.site.key();
        return (query.view() != TraceQuery.View.FAILED || span.isFailed())
                && isOrAny(query.service(), key.service())
                && isOrAny(query.target(), key.target())
                && isOrAny(query.name(), key.name())
                && hasStatus(span);
    }

    private static boolean isOrAny(String wanted, String actual) {
        return wanted.isEmpty() || wanted.equals(actual);
    }

    private boolean hasStatus(LiveSpan span) {
        return isOrAny(query.status(), Integer.toString(span.status()))
                || query.status().equalsIgnoreCase(span.status() / 100 + "xx");
    }

    private static boolean mentions(LiveSpan span, String text) {
        return Stream.of(span.site.key().route(), span.site.key().name(), span.faultCode())
                .anyMatch(each -> each.toLowerCase(Locale.ROOT).contains(text));
    }

    /** Of two parts of one trace, the slower one in a list of slow traces, else the earlier. */
    private TracePart preferred(TracePart one, TracePart other) {
        var isSlowView = query.view() == TraceQuery.View.SLOW;
        return (rank(one) > rank(other)) == isSlowView ? one : other;
    }

    private long rank(TracePart part) {
        var first = part.first();
        return query.view() == TraceQuery.View.SLOW ? first.latencyNanos() : first.startNanos;
    }

    private TraceSummary summary(TracePart part) {
        var first = part.first();
        var key = first.site.key();
        var cause = part.cause();
        return new TraceSummary(
                part.traceId(),
                part.requestId,
                first.parentId == 0,
                key.kind(),
                key.service(),
                key.name(),
                key.route(),
                originMicros + first.startNanos / 1000,
                first.latencyNanos() / 1000,
                first.status(),
                first.isFailed(),
                part.spans().size(),
                cause == null ? "" : describe(cause));
    }

    private static String describe(LiveSpan cause) {
        return cause.failure()
                .map(
                        each ->
                                each.message().isEmpty()
                                        ? each.type()
                                        : each.type() + ": " + each.message())
                .orElseGet(() -> (cause.status() + " " + cause.faultCode()).strip());
    }
}
