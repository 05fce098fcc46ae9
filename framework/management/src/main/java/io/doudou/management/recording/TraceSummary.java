package io.doudou.management.recording;

/**
 * The part of a trace that began with one request, delivery or job on this node.
 *
 * @param isRoot whether the trace began here; of the summaries of one trace, a list shows that one,
 *     or else the earliest
 * @param failed whether the first span failed
 * @param spans how many spans this part has
 * @param cause the type and message of the innermost failure in this part; empty without one
 * @param refusal the invalid fields or the fault code of a 4xx; else empty
 */
public record TraceSummary(
        String traceId,
        String requestId,
        boolean isRoot,
        Span.Kind kind,
        String service,
        String name,
        String route,
        long startMicros,
        long durationMicros,
        int status,
        boolean failed,
        int spans,
        String cause,
        String refusal) {}
