package io.doudou.openapi;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Converts descriptions in Markdown and some HTML to Javadoc lines. */
final class JavaDoc {

    private static final Pattern ITEM =
            Pattern.compile("^\\s*(?:[-*+]|\\d{1,2}[.)])\\s+(?=\\S)", Pattern.MULTILINE);

    /** Markdown line prefixes that are dropped: headings, quotations and fences. */
    private static final Pattern MARK =
            Pattern.compile("^\\s*(?:#{1,6}\\s|(?:>\\s?)+|```.*)", Pattern.MULTILINE);

    private static final Pattern BREAK = Pattern.compile("(?i)</?(?:br|h\\d|p|tr)\\s*/?>");
    private static final Pattern TAG =
            Pattern.compile("(?i)</?(?:a|b|code|div|em|i|li|ol|pre|span|strong|ul)\\b[^<>]*>");

    private static final Pattern BOLD = Pattern.compile("\\*\\*([^*\\s][^*]*)\\*\\*");
    private static final Pattern LINK =
            Pattern.compile("\\[([^\\[\\]]+)]\\((https?:(?:[^\\s()]|\\([^\\s()]*\\))+)\\)");

    /** A code span that cannot end a comment, start a tag, or contain a Unicode escape. */
    private static final Pattern CODE = Pattern.compile("`((?:(?!\\*/)[^`{}@\\\\])+)`");

    /** A full stop that does not end an abbreviation such as "e.g.". */
    private static final Pattern SENTENCE_END = Pattern.compile("\\.(?<!\\.\\w\\.)(?=\\s+\\p{Lu})");

    /** An ampersand that begins no entity. */
    private static final Pattern AMPERSAND = Pattern.compile("&(?!#?\\w+;)");

    private static final Pattern LINE_BREAK = Pattern.compile("\\R");
    private static final Pattern EMPTY_LINE = Pattern.compile("\\R\\s*\\R");

    private JavaDoc() {}

    /**
     * The lines for a description.
     *
     * @param tag the prefix: a parameter tag with its name, or empty
     * @param width the maximum line length
     */
    static List<String> lines(String tag, String description, int width) {
        var lines = new ArrayList<String>();
        var begin = tag;
        boolean isInList = false;
        for (var block : blocks(description)) {
            var item = ITEM.matcher(block);
            boolean isItem = item.lookingAt();
            if (isItem && !isInList) {
                lines.add((begin + "<ul>").replace("<p>", ""));
            } else if (!isItem && isInList) {
                lines.add("</ul>");
            }
            if (!isItem && !lines.isEmpty()) {
                lines.add("");
            }
            lines.addAll(
                    isItem
                            ? wrapped(
                                    "  <li>" + inline(block.substring(item.end())), width, "      ")
                            : wrapped(begin + inline(block), width, ""));
            begin = "<p>";
            isInList = isItem;
        }
        if (isInList) {
            lines.add("</ul>");
        }
        return lines;
    }

    /** The first sentence of a description. */
    static String summary(String description) {
        var first = blocks(description).stream().findFirst().orElse("");
        var end = SENTENCE_END.matcher(first);
        return end.find() ? first.substring(0, end.end()) : first;
    }

    /** Paragraphs and items of lists. */
    private static List<String> blocks(String description) {
        var text = replaced(printable(description), '<', BREAK, "\n\n");
        if (text.isEmpty()) {
            return List.of();
        }
        if (text.indexOf('\n') < 0 && Character.isLetter(text.charAt(0))) {
            return List.of(text.strip());
        }
        var separated = ITEM.matcher(MARK.matcher(text).replaceAll("")).replaceAll("\n\n$0");
        return separated.isBlank() ? List.of() : List.of(EMPTY_LINE.split(separated.strip()));
    }

    /** Replaces control characters by spaces, except for line breaks. */
    private static String printable(String text) {
        if (isPrintableAscii(text)) {
            return text;
        }
        return SourceFile.CONTROL
                .matcher(LINE_BREAK.matcher(text).replaceAll("\n"))
                .replaceAll(found -> found.group().equals("\n") ? "\n" : " ");
    }

    private static boolean isPrintableAscii(String text) {
        for (int i = 0; i < text.length(); i++) {
            char each = text.charAt(i);
            if (each > '~' || (each < ' ' && each != '\n')) {
                return false;
            }
        }
        return true;
    }

    /** Replaces a pattern that begins with this character, which is much quicker to look for. */
    private static String replaced(String text, char first, Pattern pattern, String replacement) {
        return text.indexOf(first) < 0 ? text : pattern.matcher(text).replaceAll(replacement);
    }

    private static String inline(String markdown) {
        var text = replaced(replaced(markdown, '[', LINK, "$1 ($2)"), '*', BOLD, "$1");
        if (text.indexOf('`') < 0) {
            return escaped(text);
        }
        var written = new StringBuilder();
        var code = CODE.matcher(text);
        int end = 0;
        for (; code.find(); end = code.end()) {
            written.append(escaped(text.substring(end, code.start())));
            written.append("{@code ").append(code.group(1)).append('}');
        }
        return written.append(escaped(text.substring(end))).toString();
    }

    private static String escaped(String text) {
        return replaced(replaced(text, '<', TAG, ""), '&', AMPERSAND, "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("*/", "*&#47;")
                .replace("\\", "&#92;")
                .replace("@", "&#64;");
    }

    /** Wraps text, and indents all lines but the first. */
    static List<String> wrapped(String text, int width, String indent) {
        var lines = new ArrayList<String>();
        var line = new StringBuilder();
        boolean isBlank = true;
        for (var word : words(text.stripTrailing())) {
            if (!isBlank && line.length() + word.length() >= width) {
                lines.add(line.toString());
                line.replace(0, line.length(), indent);
                isBlank = true;
            }
            line.append(isBlank ? "" : " ").append(word);
            isBlank &= word.isBlank();
        }
        lines.add(line.toString());
        return lines;
    }

    /** Splits text at white space. The first word keeps the space before it. */
    private static List<String> words(String text) {
        var words = new ArrayList<String>();
        int begin = 0;
        for (int i = 1; i < text.length(); i++) {
            boolean isSpace = isSpace(text.charAt(i));
            boolean followsSpace = isSpace(text.charAt(i - 1));
            if (isSpace && !followsSpace) {
                words.add(text.substring(begin, i));
            } else if (followsSpace && !isSpace && !words.isEmpty()) {
                begin = i;
            }
        }
        words.add(text.substring(begin));
        return words;
    }

    private static boolean isSpace(char character) {
        return character == ' ' || (character >= '\t' && character <= '\r');
    }
}
