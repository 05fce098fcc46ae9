package io.doudou.codec.binary;

import io.doudou.codec.FieldKind;
import io.doudou.codec.FieldShape;
import io.doudou.codec.MessageShape;
import io.doudou.fault.Malformed;

import java.util.Set;

/**
 * The range of {@code uint32} and {@code fixed32}, which is smaller than that of their Java type. A
 * negative {@code int}, such as a checksum, stands for its 32 bits, as in Google's library.
 */
final class Unsigned32 {

    private static final long MAX = 0xFFFF_FFFFL;
    private static final int DIGITS_OF_MAX = 10;
    private static final String RULE = " must be from 0 to " + MAX;

    private Unsigned32() {}

    static boolean is(FieldKind kind) {
        return kind == FieldKind.UINT32 || kind == FieldKind.FIXED32;
    }

    static boolean fits(long value) {
        return value >= 0 && value <= MAX;
    }

    /**
     * Returns a value that is about to be written.
     *
     * @throws IllegalArgumentException when it is outside the range
     */
    static long checked(FieldShape field, long value) {
        if (value < Integer.MIN_VALUE || value > MAX) {
            throw new IllegalArgumentException("the field " + field.name() + RULE);
        }
        return value & MAX;
    }

    /**
     * Returns a JSON number that was received.
     *
     * @throws Malformed when it is outside the range
     */
    static String checked(FieldShape field, String number) {
        var value = Double.parseDouble(number);
        if (value < Integer.MIN_VALUE || value > MAX) {
            throw new Malformed("the field " + field.name() + RULE);
        }
        return number;
    }

    /** Whether a message, or one within it, has such a field. */
    static boolean isIn(MessageShape message, Set<MessageShape> seen) {
        return seen.add(message)
                && message.fields().stream()
                        .anyMatch(field ->
                                field.kind() == FieldKind.MESSAGE
                                        ? isIn(field.message(), seen)
                                        : is(field.kind()));
    }

    /** Whether any number of a document, in quotes or not, may be outside the range. */
    static boolean mayBeExceededIn(byte[] json) {
        for (int i = 1; i < json.length; i++) {
            var isStart = json[i] == '-' || isDigit(json[i]);
            if (isStart && precedesValue(json[i - 1]) && mayExceed(json, i)) {
                return true;
            }
        }
        return false;
    }

    private static boolean precedesValue(byte octet) {
        return ":,[\" \t\r\n".indexOf(octet) >= 0;
    }

    /** Only a number with many digits or an exponent can. */
    private static boolean mayExceed(byte[] json, int from) {
        int end = endOfDigits(json, from + 1);
        if (end - from >= DIGITS_OF_MAX) {
            return true;
        }
        if (end < json.length && json[end] == '.') {
            end = endOfDigits(json, end + 1);
        }
        return end < json.length && (json[end] == 'e' || json[end] == 'E');
    }

    private static int endOfDigits(byte[] json, int from) {
        int end = from;
        while (end < json.length && isDigit(json[end])) {
            end++;
        }
        return end;
    }

    private static boolean isDigit(byte octet) {
        return octet >= '0' && octet <= '9';
    }
}
