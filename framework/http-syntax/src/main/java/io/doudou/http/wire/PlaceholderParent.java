package io.doudou.http.wire;

import org.jspecify.annotations.Nullable;

import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * A {@code traceparent} whose sender exports no span. It only gives services of other frameworks a
 * trace id to pass on. Its parent id is the second half of its trace id in reverse, by which a
 * Doudou server knows it.
 */
public final class PlaceholderParent {

    private static final byte[] DIGITS = "0123456789abcdef".getBytes(StandardCharsets.ISO_8859_1);
    private static final int CHARS = 55;
    private static final int TRACE_START = 3;
    private static final int LONG_DIGITS = 16;

    /** The position of the dash between trace id and parent id. */
    private static final int MIRROR = 35;

    private PlaceholderParent() {}

    /** The header for a trace id. */
    public static String of(long high, long low, boolean isSampled) {
        var text = new byte[CHARS];
        text[0] = text[1] = text[CHARS - 2] = '0';
        text[TRACE_START - 1] = text[MIRROR] = text[CHARS - 3] = '-';
        text[CHARS - 1] = DIGITS[isSampled ? 1 : 0];
        for (int i = 0; i < LONG_DIGITS; i++) {
            text[MIRROR - LONG_DIGITS - 1 - i] = DIGITS[(int) (high >>> (4 * i)) & 0xf];
            text[MIRROR - 1 - i] = text[MIRROR + 1 + i] = DIGITS[(int) (low >>> (4 * i)) & 0xf];
        }
        return new String(text, StandardCharsets.ISO_8859_1);
    }

    /**
     * A received header, unless it is a placeholder, which must not decide this node's sampling.
     */
    public static Optional<String> unlessPlaceholder(@Nullable String header) {
        return header == null || matches(header) ? Optional.empty() : Optional.of(header);
    }

    private static boolean matches(String header) {
        if (header.length() != CHARS) {
            return false;
        }
        for (int i = 1; i <= LONG_DIGITS; i++) {
            if (header.charAt(MIRROR - i) != header.charAt(MIRROR + i)) {
                return false;
            }
        }
        // Ids that people type, such as all ones, are their own reverse.
        return !header.regionMatches(MIRROR - LONG_DIGITS, header, MIRROR + 1, LONG_DIGITS);
    }
}
