package io.doudou.management.recording;

/**
 * A search for traces. Empty text matches everything. One span must meet all conditions.
 *
 * @param text a whole trace id or request id, or a part of a route, name or fault code
 * @param service the service that did the work
 * @param target the service, outside API, topic or database at the other end
 * @param name the whole name of a method, topic or job
 * @param status {@code 404} or {@code 5xx}
 * @param limit the most results
 * @param sinceMicros the earliest start, since 1970
 */
public record TraceQuery(
        View view,
        String text,
        String service,
        String target,
        String name,
        String status,
        int limit,
        long sinceMicros) {

    /** A search at any time. */
    public TraceQuery(
            View view,
            String text,
            String service,
            String target,
            String name,
            String status,
            int limit) {
        this(view, text, service, target, name, status, limit, Long.MIN_VALUE);
    }

    /** Which traces are listed, and in which order. */
    public enum View {
        /** All, the latest first. */
        RECENT,
        /** All, the slowest first. */
        SLOW,
        /** Those with a failed span, the latest first. */
        FAILED
    }

    /** A search without conditions. */
    public static TraceQuery of(View view, int limit) {
        return new TraceQuery(view, "", "", "", "", "", limit);
    }
}
