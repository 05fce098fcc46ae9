package io.doudou.management.recording;

/**
 * A job, as this node knows it. Times are in microseconds since 1970, and 0 if there is none.
 *
 * @param schedule in words or as a cron expression
 * @param lastStartMicros of the last run on this node that has ended
 * @param lastTraceId the trace of that run; empty without one
 */
public record JobState(
        String name,
        String service,
        String schedule,
        boolean isRunning,
        long lastStartMicros,
        long lastDurationMicros,
        boolean lastFailed,
        String lastTraceId,
        long nextMicros) {}
