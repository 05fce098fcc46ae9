package io.doudou.management.recording;

import java.util.Map;

/**
 * The runs of one statement below one span, which take the place of one. The lock of their part
 * guards it.
 */
final class Repeats {

    /** With its line. */
    static final int BYTES = 96 + 4 * Texts.NAME_CHARS_MAX;

    /** So many runs are a loop, whose line is worth reading the stack once. */
    private static final int LOOP_RUNS = 20;

    private long runs = 1;
    private long totalNanos;
    private long longestNanos;
    private String line = "";

    Repeats(long firstNanos) {
        this.totalNanos = firstNanos;
        this.longestNanos = firstNanos;
    }

    /** Called by the thread that has run the statement. */
    void add(long nanos, ProgramCode program) {
        totalNanos += nanos;
        longestNanos = Math.max(longestNanos, nanos);
        if (++runs == LOOP_RUNS) {
            line = program.line(Thread.currentThread().getStackTrace());
        }
    }

    Map<String, String> attributes() {
        return Map.of(
                "runs",
                Long.toString(runs),
                "totalMicros",
                Long.toString(totalNanos / 1000),
                "longestMicros",
                Long.toString(longestNanos / 1000),
                "line",
                line);
    }
}
