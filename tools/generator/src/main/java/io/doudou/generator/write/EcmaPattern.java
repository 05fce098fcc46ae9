package io.doudou.generator.write;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Translates a Java regular expression for JSON Schema, which uses ECMA-262 syntax and unanchored
 * matching. Java-only constructs are not translated: a wrong pattern in a document is worse than
 * none.
 */
final class EcmaPattern {

    /**
     * A character that {@link String#isBlank} does not take for white space. ECMA's white space has
     * no-break spaces and lacks four separators; Python's also has U+0085. The last three
     * characters are not escaped, because Go and ECMA have no escape for them in common.
     */
    static final String NOT_BLANK = "[^\\s\\x1C-\\x1F]|[\\x85\\xA0\u2007\u202F\uFEFF]";

    private static final Pattern ESCAPE =
            Pattern.compile(
                    "\\\\(?:[dDwWsSbBtnrf]|x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|[pP]\\{[CLMNPSZ][a-z]?}"
                            + "|[^a-zA-Z0-9])");
    private static final Pattern CHARACTER_CLASS =
            Pattern.compile("\\[\\^?(?:" + ESCAPE + "|(?!&&)[^\\[\\]\\\\])+]");
    private static final Pattern GROUP =
            Pattern.compile("\\((?:\\?(?::|=|!|<[a-zA-Z=!])|(?!\\?))|\\)");
    private static final Pattern QUANTIFIER =
            Pattern.compile("(?:[*+?]|\\{[0-9]+(?:,[0-9]*)?})\\??(?!\\+)");
    private static final Pattern PLAIN = Pattern.compile("[^\\[\\](){}*+?\\\\]");

    private static final Pattern COMMON =
            Pattern.compile(
                    "(?:%s|%s|%s|%s|%s)*+"
                            .formatted(ESCAPE, CHARACTER_CLASS, GROUP, QUANTIFIER, PLAIN));

    private EcmaPattern() {}

    /** The pattern that matches exactly the texts that {@code regexp} matches as a whole. */
    static Optional<String> ofWhole(String regexp) {
        return COMMON.matcher(regexp).matches() ? Optional.of(anchored(regexp)) : Optional.empty();
    }

    private static String anchored(String regexp) {
        if (regexp.contains("|")) {
            return "^(?:" + regexp + ")$";
        }
        var start = regexp.startsWith("^") ? "" : "^";
        var end = regexp.endsWith("$") && !regexp.endsWith("\\$") ? "" : "$";
        return start + regexp + end;
    }
}
