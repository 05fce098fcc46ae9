package io.doudou.management.recording;

/**
 * The failures of one kind on this node, in the last hour at most.
 *
 * @param latest the last one that was kept
 * @param kind the same on all nodes for the same cause
 * @param line of the program; may be empty
 * @param passedOnFrom the service and the method, with a space between them, whose error response
 *     was the cause; else empty
 * @param firstMicros since 1970
 */
public record FailureGroup(
        TraceSummary latest,
        String kind,
        String line,
        String passedOnFrom,
        long count,
        long firstMicros) {}
