package io.doudou.management.recording;

import io.doudou.call.RecordedStep;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Supplier;

/**
 * The latest warnings and errors of the process outside of requests, deliveries and jobs.
 * Thread-safe.
 */
final class BackgroundLog implements RecordedStep {

    private static final int LINES_MAX = 20;

    private final Recorder recorder;

    // Guarded by this.
    private final ArrayDeque<LogLine> lines = new ArrayDeque<>();

    BackgroundLog(Recorder recorder) {
        this.recorder = recorder;
    }

    /** It is in no trace. */
    @Override
    public String header() {
        return "";
    }

    @Override
    public void log(
            int severity, String logger, Supplier<String> message, @Nullable Throwable thrown) {
        if (LogLine.isRecorded(logger)) {
            add(LogLine.of(recorder, severity, logger, message, thrown));
        }
    }

    private synchronized void add(LogLine line) {
        if (lines.size() == LINES_MAX) {
            lines.remove();
        }
        lines.add(line);
    }

    synchronized List<Span.Log> read() {
        long origin = recorder.originMicros();
        return lines.stream().map(line -> line.read(origin)).toList();
    }
}
