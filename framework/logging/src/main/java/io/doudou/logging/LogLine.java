package io.doudou.logging;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoField;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.logging.Level;

/**
 * One log line, with its text and JSON formats. Immutable.
 *
 * @param logger name of the logger
 * @param message complete, as the user's program wrote it
 * @param trace the stack trace (each line terminated); empty without a failure
 * @param thrown the failure itself, for outputs that format it themselves
 * @param call the call that the line belongs to
 * @param access the access log values; empty on other lines
 * @param fields the structured fields: numbers, booleans and strings
 */
public record LogLine(
        Instant time,
        Level level,
        String logger,
        String message,
        String trace,
        Optional<Throwable> thrown,
        LogCall call,
        Optional<AccessLine> access,
        Map<String, Object> fields) {

    /** Members of JSON lines that a field of the program cannot replace. */
    private static final Set<String> RESERVED_NAMES =
            Set.of(
                    "time",
                    "level",
                    "logger",
                    "requestId",
                    "traceId",
                    "spanId",
                    "caller",
                    "message",
                    "error");

    /**
     * For people: time, level, logger, request id, message on one line; a stack trace below. Tabs
     * stay, all other control characters are escaped.
     */
    public String text(ZoneId zone, boolean coloured) {
        var line = new StringBuilder(160);
        time(line, LocalDateTime.ofInstant(time, zone)).append(' ');
        line.append(coloured ? colour() : "").append(levelPadded()).append(coloured ? OFF : "");
        line.append(' ').append(coloured ? DIM : "");
        LogText.append(line, call.program().isEmpty() ? "" : call.program() + " ");
        LogText.append(line, shortLogger());
        var id = call.requestId();
        LogText.append(line, id.isEmpty() ? "" : " [" + id + "]");
        line.append(coloured ? OFF : "").append(": ");
        return LogText.append(line, messageWithFields()).append('\n').append(trace).toString();
    }

    /** The message for outputs that have no fields. */
    public String messageWithFields() {
        return LogFields.appendTo(message, fields);
    }

    /** {@code 2026-11-22 09:30:00.123}, without the JDK's formatter, which is slow to start. */
    private static StringBuilder time(StringBuilder line, LocalDateTime time) {
        line.append(time.toLocalDate()).append(' ');
        digits(line, time.getHour(), 2).append(':');
        digits(line, time.getMinute(), 2).append(':');
        digits(line, time.getSecond(), 2).append('.');
        return digits(line, time.get(ChronoField.MILLI_OF_SECOND), 3);
    }

    private static StringBuilder digits(StringBuilder line, int number, int count) {
        var text = Integer.toString(number);
        return line.append("0".repeat(count - text.length())).append(text);
    }

    /** For machines: one JSON object. */
    public String json() {
        var line = new StringBuilder(200).append('{');
        member(line, "time", time.toString());
        member(line, "level", levelName(level));
        member(line, "logger", logger);
        call.fields().forEach((name, value) -> member(line, name, value));
        access.ifPresentOrElse(
                request -> access(line, request), () -> member(line, "message", message));
        fields.forEach((name, value) -> field(line, name, value));
        if (!trace.isEmpty()) {
            member(line, "error", trace);
        }
        return line.append("}\n").toString();
    }

    private static void access(StringBuilder line, AccessLine request) {
        member(line, "message", request.method() + " " + request.url() + " " + request.status());
        member(line, "remoteAddress", request.remoteAddress());
        member(line, "method", request.method());
        member(line, "url", request.url());
        line.append(",\"status\":").append(request.status());
        line.append(",\"bytes\":").append(request.bytes());
        line.append(",\"durationMs\":").append(request.millis());
    }

    private void field(StringBuilder line, String name, Object value) {
        boolean isTaken =
                RESERVED_NAMES.contains(name)
                        || (name.equals(LogCall.PROGRAM) && !call.program().isEmpty());
        var jsonName = isTaken ? name + "_" : name;
        if (value instanceof String text) {
            member(line, jsonName, text);
        } else {
            line.append(",\"");
            escape(line, jsonName);
            line.append("\":").append(value);
        }
    }

    private static final String OFF = "\u001b[0m";
    private static final String DIM = "\u001b[2m";

    private String colour() {
        if (level.intValue() >= Level.SEVERE.intValue()) {
            return "\u001b[31m";
        }
        if (level.intValue() >= Level.WARNING.intValue()) {
            return "\u001b[33m";
        }
        return level.intValue() >= Level.INFO.intValue() ? "\u001b[32m" : "\u001b[36m";
    }

    private String levelPadded() {
        return (levelName(level).toUpperCase(java.util.Locale.ROOT) + "     ").substring(0, 5);
    }

    /** The name of this level in log lines. */
    public static String levelName(Level level) {
        var value = level.intValue();
        if (value >= Level.SEVERE.intValue()) {
            return "error";
        }
        if (value >= Level.WARNING.intValue()) {
            return "warn";
        }
        if (value >= Level.INFO.intValue()) {
            return "info";
        }
        return value >= Level.FINE.intValue() ? "debug" : "trace";
    }

    private String shortLogger() {
        return logger.substring(logger.lastIndexOf('.') + 1);
    }

    /**
     * The message with {@code parameters[0]} in the place of {@code {0}}. Unlike {@link
     * java.text.MessageFormat}, it writes port 6060 as 6060 and leaves apostrophes alone.
     */
    static String interpolate(String message, Object @Nullable [] parameters) {
        if (parameters == null || parameters.length == 0) {
            return message;
        }
        var out = new StringBuilder(message.length() + 32);
        for (int i = 0; i < message.length(); i++) {
            var index = placeholder(message, i);
            if (index >= 0 && index < parameters.length) {
                out.append(LogText.of(parameters[index]));
                i += 2;
            } else {
                out.append(message.charAt(i));
            }
        }
        return out.toString();
    }

    /** The index of a placeholder such as {@code {3}} at {@code from}; out of range if none. */
    private static int placeholder(String message, int from) {
        return from + 2 < message.length()
                        && message.charAt(from) == '{'
                        && message.charAt(from + 2) == '}'
                ? message.charAt(from + 1) - '0'
                : -1;
    }

    private static void member(StringBuilder out, String name, String value) {
        out.append(out.length() == 1 ? "\"" : ",\"");
        escape(out, name);
        out.append("\":\"");
        escape(out, value);
        out.append('"');
    }

    private static void escape(StringBuilder out, String text) {
        for (int i = 0; i < text.length(); i++) {
            escape(out, text.charAt(i));
        }
    }

    private static void escape(StringBuilder out, char c) {
        if (c == '"' || c == '\\') {
            out.append('\\').append(c);
        } else if (LogText.isControl(c) || Character.isSurrogate(c)) {
            LogText.appendEscaped(out, c);
        } else {
            out.append(c);
        }
    }
}
