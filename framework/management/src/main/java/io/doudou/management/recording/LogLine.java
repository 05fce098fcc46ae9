package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * A recorded log line.
 *
 * @param nanos since the recording began
 */
record LogLine(long nanos, int severity, String logger, String message) {

    private static final int CHARS_MAX = 1000;
    private static final int OWN_BYTES = 64;

    /** The framework, drivers and HTTP libraries log paths, headers, parameters and rows. */
    private static final Pattern QUOTING_LOGGERS =
            Pattern.compile(
                    "(io\\.(doudou|netty)|com\\.mysql|jdk\\.httpclient|sun\\.net\\.www"
                            + "|org\\.(apache\\.(hc|http)|h2|hibernate|jdbi|jooq|mariadb"
                            + "|postgresql|sqlite))\\.");

    static boolean isRecorded(String logger) {
        return !QUOTING_LOGGERS.matcher(logger).lookingAt();
    }

    static LogLine of(
            Recorder recorder,
            int severity,
            String logger,
            Supplier<String> message,
            @Nullable Throwable cause) {
        return new LogLine(
                recorder.nanos(),
                severity,
                Texts.name(logger),
                text(recorder.failures(), message, cause));
    }

    private static String text(
            Failures failures, Supplier<String> message, @Nullable Throwable cause) {
        try {
            if (cause == null) {
                return Texts.message(message.get(), CHARS_MAX);
            }
            var failure = failures.of(cause, false);
            var start = Texts.message(failures.without(cause, message.get()), CHARS_MAX);
            return start + "\n" + failure.type() + ": " + failure.message();
        } catch (RuntimeException broken) {
            return "(the message cannot be formatted)";
        }
    }

    int bytes() {
        return OWN_BYTES + Texts.bytes(logger) + Texts.bytes(message);
    }

    Span.Log read(long originMicros) {
        return new Span.Log(originMicros + nanos / 1000, level(), logger, message);
    }

    private String level() {
        if (severity >= System.Logger.Level.WARNING.getSeverity()) {
            return severity >= System.Logger.Level.ERROR.getSeverity() ? "error" : "warn";
        }
        if (severity >= System.Logger.Level.INFO.getSeverity()) {
            return "info";
        }
        return severity >= System.Logger.Level.DEBUG.getSeverity() ? "debug" : "trace";
    }
}
