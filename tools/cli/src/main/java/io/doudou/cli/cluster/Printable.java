package io.doudou.cli.cluster;

import java.util.HexFormat;
import java.util.stream.Stream;

/**
 * Masks control characters in text from other machines, because a terminal would act on them, for
 * example by clearing the screen or injecting input.
 */
public final class Printable {

    private Printable() {}

    /** Replaces each unprintable character with a question mark. */
    public static String of(String text) {
        var printable = new StringBuilder();
        text.codePoints().map(c -> isPrintable(c) ? c : '?').forEach(printable::appendCodePoint);
        return printable.toString();
    }

    /** As {@link #of}, but keeps the tabs that indent source code and stack traces. */
    public static String withTabs(String line) {
        return String.join("\t", Stream.of(line.split("\t", -1)).map(Printable::of).toList());
    }

    /** Writes such characters in JSON as escapes, which programs read as the same text. */
    public static String json(String json) {
        var printable = new StringBuilder();
        for (int i = 0; i < json.length(); i++) {
            var c = json.charAt(i);
            if (Character.isSurrogate(c) || isPrintable(c)) {
                printable.append(c);
            } else {
                printable.append("\\u").append(HexFormat.of().toHexDigits(c));
            }
        }
        return printable.toString();
    }

    private static boolean isPrintable(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT, // Including those that reverse the writing direction.
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED ->
                    false;
            default -> true;
        };
    }
}
