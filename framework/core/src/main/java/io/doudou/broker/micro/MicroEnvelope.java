package io.doudou.broker.micro;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;

/** Tells go-micro's envelope from other JSON: it has {@code Header}, {@code Body}, and no more. */
public final class MicroEnvelope {

    private static final byte[] HEADER = "\"Header\"".getBytes(US_ASCII);
    private static final byte[] BODY = "\"Body\"".getBytes(US_ASCII);

    private MicroEnvelope() {}

    /** Whether JSON begins as an envelope does. */
    public static boolean isPossible(byte[] json) {
        return json.length > 0 && json[0] == '{' && (has(json, 1, HEADER) || has(json, 1, BODY));
    }

    /** Checks only the members' names; the parser checks their values. */
    public static boolean matches(byte[] json) {
        if (!isPossible(json)) {
            return false;
        }
        int second = nextMember(json, 1);
        return has(json, second, has(json, 1, HEADER) ? BODY : HEADER)
                && nextMember(json, second) == json.length;
    }

    /** Where the name of the outer object's next member begins; the length if there is none. */
    private static int nextMember(byte[] json, int from) {
        int depth = 0;
        var isAfterComma = false;
        for (int i = from; i < json.length; i++) {
            switch (json[i]) {
                case '{', '[' -> depth++;
                case '}', ']' -> depth--;
                case ',' -> isAfterComma = depth == 0;
                case '"' -> {
                    if (isAfterComma) {
                        return i;
                    }
                    i = endOfString(json, i);
                }
                default -> {}
            }
        }
        return json.length;
    }

    private static int endOfString(byte[] json, int quote) {
        int end = quote + 1;
        while (end < json.length && json[end] != '"') {
            end += json[end] == '\\' ? 2 : 1;
        }
        return end;
    }

    private static boolean has(byte[] json, int at, byte[] name) {
        int end = Math.min(json.length, at + name.length);
        return Arrays.equals(json, at, end, name, 0, name.length);
    }
}
