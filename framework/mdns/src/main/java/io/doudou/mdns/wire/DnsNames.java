package io.doudou.mdns.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.List;

/**
 * DNS names as text: labels in UTF-8 (RFC 6762, 16), each followed by a dot. A dot or a backslash
 * within a label is escaped with a backslash.
 */
public final class DnsNames {

    private DnsNames() {}

    /** Whether the text can be sent as a name. */
    public static boolean isName(String name) {
        try {
            labels(name);
            return true;
        } catch (IllegalArgumentException wrong) {
            return false;
        }
    }

    /**
     * The bytes of its labels, from left to right.
     *
     * @throws IllegalArgumentException when a label is empty, or a label or the name too long
     */
    static List<byte[]> labels(String name) {
        var labels = new ArrayList<byte[]>();
        int bytes = 1;
        for (int at = 0; at < name.length(); ) {
            int end = end(name, at);
            var label = unescaped(name.substring(at, end)).getBytes(UTF_8);
            bytes += 1 + label.length;
            if (label.length == 0
                    || label.length > DnsLimits.LABEL_BYTES_MAX
                    || bytes > DnsLimits.NAME_BYTES_MAX) {
                throw wrong(name);
            }
            labels.add(label);
            at = end + 1;
        }
        return labels;
    }

    /** One label as text. */
    static String escaped(String label) {
        return label.indexOf('.') < 0 && label.indexOf('\\') < 0
                ? label
                : label.replace("\\", "\\\\").replace(".", "\\.");
    }

    /** The position of the dot after a label. */
    static int end(String name, int from) {
        for (int i = from; i < name.length(); i++) {
            if (name.charAt(i) == '.') {
                return i;
            }
            if (name.charAt(i) == '\\') {
                i++;
            }
        }
        throw wrong(name);
    }

    private static String unescaped(String label) {
        if (label.indexOf('\\') < 0) {
            return label;
        }
        var text = new StringBuilder();
        for (int i = 0; i < label.length(); i++) {
            i += label.charAt(i) == '\\' ? 1 : 0;
            text.append(label.charAt(i));
        }
        return text.toString();
    }

    private static IllegalArgumentException wrong(String name) {
        return new IllegalArgumentException(
                "\"%s\" is not a DNS name: it needs labels of 1 to %s bytes, each followed by a dot, and at most %s bytes in total"
                        .formatted(name, DnsLimits.LABEL_BYTES_MAX, DnsLimits.NAME_BYTES_MAX));
    }
}
