package io.doudou.contract;

import java.util.ArrayDeque;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Queue;

/** The words of a line of a contract. Quotes and backslashes keep any text within one word. */
public final class Words {

    private static final String PLAIN_SIGNS = "_$.,:-/<>?*";
    private static final int HEX_DIGITS = 4;

    private Words() {}

    public static String of(Enum<?> keyword) {
        return keyword.name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** The text, in quotes if it needs them. */
    public static String of(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!Character.isLetterOrDigit(text.charAt(i))
                    && PLAIN_SIGNS.indexOf(text.charAt(i)) < 0) {
                return quoted(text);
            }
        }
        return text.isEmpty() ? quoted(text) : text;
    }

    public static String quoted(String text) {
        var quoted = new StringBuilder("\"");
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '"' || c == '\\') {
                quoted.append('\\').append(c);
            } else if ((c >= ' ' && c <= '~') || Character.isLetterOrDigit(c)) {
                quoted.append(c);
            } else {
                quoted.append("\\u").append(HexFormat.of().toHexDigits(c));
            }
        }
        return quoted.append('"').toString();
    }

    /** Splits a line at spaces, and removes the quotes. */
    static Queue<String> split(String line) {
        var words = new ArrayDeque<String>();
        int at = 0;
        while (at < line.length()) {
            if (Character.isWhitespace(line.charAt(at))) {
                at++;
            } else {
                var word = new StringBuilder();
                at = readWord(line, at, word);
                words.add(word.toString());
            }
        }
        return words;
    }

    private static int readWord(String line, int start, StringBuilder word) {
        boolean isQuoted = false;
        int at = start;
        while (at < line.length() && (isQuoted || !Character.isWhitespace(line.charAt(at)))) {
            char c = line.charAt(at++);
            if (c == '"') {
                isQuoted = !isQuoted;
            } else if (c == '\\') {
                at = readEscape(line, at, word);
            } else {
                word.append(c);
            }
        }
        if (isQuoted) {
            throw new IllegalArgumentException("a quote is not closed");
        }
        return at;
    }

    private static int readEscape(String line, int at, StringBuilder word) {
        if (line.startsWith("\"", at) || line.startsWith("\\", at)) {
            word.append(line.charAt(at));
            return at + 1;
        }
        int end = at + 1 + HEX_DIGITS;
        if (!line.startsWith("u", at) || end > line.length()) {
            throw new IllegalArgumentException("a backslash must be doubled");
        }
        word.append((char) HexFormat.fromHexDigits(line, at + 1, end));
        return end;
    }
}
