package io.doudou.http.text;

import io.doudou.fault.Fault;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** Percent-encoding of text in URLs and forms (RFC 3986, 2.1), in both directions. */
public final class Percent {

    private static final String HEX = "0123456789ABCDEF";

    private Percent() {}

    /**
     * Encodes everything but unreserved characters, so that the text is safe as a path segment, a
     * query name or value, and in a form.
     */
    public static String encode(String text) {
        var plain = 0;
        while (plain < text.length() && isUnreserved(text.charAt(plain))) {
            plain++;
        }
        return plain == text.length() ? text : encodeFrom(text, plain);
    }

    /** Encodes each segment of a path, and keeps the slashes between them. */
    public static String encodePath(String path) {
        return encode(path).replace("%2F", "/");
    }

    private static String encodeFrom(String text, int plain) {
        var out = new StringBuilder(text.length() + 16).append(text, 0, plain);
        for (var octet : text.substring(plain).getBytes(StandardCharsets.UTF_8)) {
            if (octet > 0 && isUnreserved((char) octet)) {
                out.append((char) octet);
            } else {
                out.append('%').append(HEX.charAt(octet >> 4 & 15)).append(HEX.charAt(octet & 15));
            }
        }
        return out.toString();
    }

    private static boolean isUnreserved(char c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '-'
                || c == '.'
                || c == '_'
                || c == '~';
    }

    /**
     * Decodes a part of a path, strictly. A plus sign is not changed.
     *
     * @throws Fault 400 when the encoding is broken, no UTF-8, or holds a NUL, which file systems
     *     and databases treat as a terminator
     */
    public static String decodePath(String part) {
        var text = isPlain(part, false) ? part : decode(part, false);
        if (text.indexOf('\0') >= 0) {
            throw broken("The path contains a NUL character.");
        }
        return text;
    }

    /**
     * Decodes a name or value of a query or form, strictly. A plus sign becomes a blank. A NUL is a
     * character like others here, as it is in JSON.
     */
    public static String decodeForm(String part) {
        return isPlain(part, true) ? part : decode(part, true);
    }

    private static boolean isPlain(String part, boolean plusIsBlank) {
        for (int i = 0; i < part.length(); i++) {
            var c = part.charAt(i);
            if (c == '%' || c >= 0x80 || (c == '+' && plusIsBlank)) {
                return false;
            }
        }
        return true;
    }

    private static String decode(String part, boolean plusIsBlank) {
        var out = ByteBuffer.allocate(part.length());
        for (int i = 0; i < part.length(); i++) {
            var c = part.charAt(i);
            if (c == '%') {
                out.put(octet(part, i));
                i += 2;
            } else {
                out.put((byte) (c == '+' && plusIsBlank ? ' ' : c));
            }
        }
        return utf8(out.flip());
    }

    private static byte octet(String part, int at) {
        var high = at + 2 < part.length() ? Character.digit(part.charAt(at + 1), 16) : -1;
        var low = high < 0 ? -1 : Character.digit(part.charAt(at + 2), 16);
        if (low < 0) {
            throw broken("Invalid percent-encoding at \"" + part.substring(at) + "\".");
        }
        return (byte) (high << 4 | low);
    }

    private static String utf8(ByteBuffer octets) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(octets).toString();
        } catch (CharacterCodingException notUtf8) {
            throw broken("The percent-encoded text is not UTF-8.");
        }
    }

    private static Fault broken(String detail) {
        return new Fault(400, "encoding.broken", detail);
    }
}
