package io.doudou.management.recording;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/**
 * The value of {@link RecordedStep#HEADER}: {@code TRACE-SPAN} in hexadecimal digits. In a call,
 * {@link KeepRequests} may follow; in a message, a semicolon and the service that published it.
 *
 * @param rest what follows the ids
 */
record TraceHeader(long traceHigh, long traceLow, long spanId, String rest) {

    private static final int CHARS = 49;
    private static final int CHARS_MAX = 512;
    private static final byte[] DIGITS = "0123456789abcdef".getBytes(StandardCharsets.ISO_8859_1);

    /** Null for a missing or invalid value. */
    static @Nullable TraceHeader parse(@Nullable String text) {
        return text == null || text.length() < CHARS || text.length() > CHARS_MAX
                ? null
                : ids(text, 0, text.substring(CHARS));
    }

    /** The ids of a W3C {@code traceparent}; null for a missing or invalid one. */
    static @Nullable TraceHeader ofTraceParent(Optional<String> header) {
        var text = header.orElse("");
        return text.length() < CHARS + 6 || text.startsWith("ff") ? null : ids(text, 3, "");
    }

    private static @Nullable TraceHeader ids(String text, int from, String rest) {
        if (text.charAt(from + 32) != '-'
                || !isHex(text, from, from + 32)
                || !isHex(text, from + 33, from + CHARS)) {
            return null;
        }
        var ids =
                new TraceHeader(
                        number(text, from), number(text, from + 16), number(text, from + 33), rest);
        return (ids.traceHigh | ids.traceLow) == 0 || ids.spanId == 0 ? null : ids;
    }

    static boolean isHex(String text, int from, int end) {
        for (int i = from; i < end; i++) {
            if (!HexFormat.isHexDigit(text.charAt(i))) {
                return false;
            }
        }
        return true;
    }

    /** The 16 digits at this position. */
    static long number(String text, int from) {
        long number = 0;
        for (int i = from; i < from + 16; i++) {
            int digit = text.charAt(i);
            number = number << 4 | ((digit & 0xf) + 9 * (digit >> 6));
        }
        return number;
    }

    static String traceId(long high, long low) {
        return HexFormat.of().toHexDigits(high) + HexFormat.of().toHexDigits(low);
    }

    /** The service that published a message; empty if the header names none. */
    String service() {
        return rest.startsWith(";") ? rest.substring(1) : "";
    }

    String text() {
        var bytes = new byte[CHARS];
        write(traceHigh, bytes, 0);
        write(traceLow, bytes, 16);
        bytes[32] = '-';
        write(spanId, bytes, 33);
        return new String(bytes, StandardCharsets.ISO_8859_1).concat(rest);
    }

    private static void write(long number, byte[] bytes, int from) {
        for (int i = 0; i < 16; i++) {
            bytes[from + i] = DIGITS[(int) (number >>> (60 - 4 * i)) & 0xf];
        }
    }
}
