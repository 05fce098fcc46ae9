package io.doudou.management.recording;

import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** Finds the traces that match a query. */
record TraceSearch(TraceQuery query, long originMicros) {

    List<TraceSummary> in(Collection<TracePart> parts) {
        var byTrace = new HashMap<String, TracePart>();
        matching(parts).forEach(part -> byTrace.merge(part.traceId(), part, this::preferred));
        return byTrace.values().stream()
                .sorted(Comparator.comparingLong(this::rank).reversed())
                .limit(Math.max(0, query.limit()))
                .map(this::summary)
                .toList();
    }

    /** The kinds of failures among the matching parts, the most frequent first. */
    List<FailureGroup> groups(SpanStore store, long nowNanos) {
        var latest = new HashMap<Long, TracePart>();
        matching(store.all())
                .filter(part -> part.cause() != null)
                .sorted(Comparator.comparingLong(part -> part.first().startNanos))
                .forEach(part -> latest.put(FailureCounts.kind(part), part));
        long sinceNanos = (Math.max(originMicros, query.sinceMicros()) - originMicros) * 1000;
        return latest.values().stream()
                .map(part -> group(part, store.failures().like(part, sinceNanos, nowNanos)))
                .filter(group -> group.count() > 0)
                .sorted(Comparator.comparingLong(FailureGroup::count).reversed())
                .limit(Math.max(0, query.limit()))
                .toList();
    }

    private FailureGroup group(TracePart part, FailureCounts.Count count) {
        var cause = Objects.requireNonNull(part.cause());
        var key = cause.site.key();
        var type = cause.failure().map(Span.Failure::type).orElse("" + cause.status());
        var isPassedOn = key.kind() == Span.Kind.CALL && cause.status() >= 500;
        var line = cause.line().isEmpty() ? part.first().line() : cause.line();
        return new FailureGroup(
                summary(part),
                String.join(" ", type, key.name(), key.target()),
                line,
                isPassedOn ? key.target() + " " + key.name() : "",
                count.failures(),
                originMicros + count.firstNanos() / 1000);
    }

    private Stream<TracePart> matching(Collection<TracePart> parts) {
        var text = query.text().strip().toLowerCase(Locale.ROOT);
        return parts.stream()
                .filter(part ->
                        originMicros + part.first().startNanos / 1000 >= query.sinceMicros())
                .filter(part -> matches(part, text));
    }

    private boolean matches(TracePart part, String text) {
        var hasId = text.isEmpty() || hasId(part, query.text().strip());
        return part.spans().stream()
                .anyMatch(span -> matches(span) && (hasId || mentions(span, text)));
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
                                        .anyMatch(span ->
                                                span.exportedTraceId.equalsIgnoreCase(id))));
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
                cause == null ? "" : describe(cause),
                refusal(first));
    }

    private static String refusal(LiveSpan first) {
        if (first.status() / 100 != 4) {
            return "";
        }
        return first.detail.isEmpty() ? first.faultCode() : first.detail;
    }

    private static String describe(LiveSpan cause) {
        return cause.failure()
                .map(each ->
                        each.message().isEmpty()
                                ? each.type()
                                : each.type() + ": " + each.message())
                .orElseGet(() -> (cause.status() + " " + cause.faultCode()).strip());
    }
}
