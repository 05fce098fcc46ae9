package io.doudou.management.recording;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * One step of a trace. Text that does not apply is empty.
 *
 * @param traceId 32 hexadecimal digits
 * @param id 16 hexadecimal digits
 * @param parentId empty for the first span of a trace; the parent may be on another node, or gone
 * @param service the service that did the work
 * @param name the method, topic or job; of a statement, its operation and table
 * @param target the service, outside API, topic or database at the other end
 * @param route the verb and the pattern of the path: {@code GET /books/{id}}
 * @param startMicros since 1970, by the clock of this node
 * @param status of the response; 0 without one
 * @param attributes details for the reader, such as {@code sql}, {@code node} and {@code attempt}
 * @param droppedSpans how many spans below this one were not kept, because of a limit
 * @param droppedLogs how many of its log lines were not kept
 */
public record Span(
        String traceId,
        String id,
        String parentId,
        String requestId,
        Kind kind,
        String service,
        String name,
        String target,
        String route,
        long startMicros,
        long durationMicros,
        int status,
        boolean failed,
        String faultCode,
        Optional<Failure> failure,
        Map<String, String> attributes,
        List<Log> logs,
        int droppedSpans,
        int droppedLogs) {

    /** The kinds of work. */
    public enum Kind {
        REQUEST,
        CALL,
        PUBLICATION,
        DELIVERY,
        JOB,
        STATEMENT
    }

    /**
     * An exception; a fault has no stack trace.
     *
     * @param line the innermost line of the program, as in a stack trace
     */
    public record Failure(String type, String message, String stackTrace, String line) {}

    /**
     * A log line.
     *
     * @param level {@code trace}, {@code debug}, {@code info}, {@code warn} or {@code error}
     */
    public record Log(long timeMicros, String level, String logger, String message) {}
}
