package io.doudou.cli.table;

import io.doudou.cli.scaffold.StoredType;

import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/** English plurals of table names, many of which are plural already. Words are in lower case. */
final class Plurals {

    private static final Map<String, String> IRREGULAR =
            Map.of(
                    "child", "children",
                    "criterion", "criteria",
                    "half", "halves",
                    "leaf", "leaves",
                    "life", "lives",
                    "man", "men",
                    "person", "people",
                    "quiz", "quizzes",
                    "shelf", "shelves",
                    "woman", "women");

    /** Words that take no plural, and plurals that look like a singular. */
    private static final Pattern UNCHANGED =
            Pattern.compile(
                    ".*(data|meta|media|info)|equipment|feedback|information|staff"
                            + "|(api|cpu|emoji|gpu|kpi|menu|sku|taxi|uri|wiki)s");

    private static final Pattern SINGULAR_WITH_S =
            Pattern.compile(".*(ss|us|is)|alias|atlas|bias|canvas|gas|lens");

    private Plurals() {}

    /** The plural of words that are joined by underscores: {@code order_lines}. */
    static String of(String words) {
        var last = last(words);
        var start = words.substring(0, words.length() - last.length());
        if (isPlural(words)) {
            return words;
        }
        if (last.endsWith("sis")) {
            return start + last.substring(0, last.length() - 2) + "es";
        }
        return start + Objects.requireNonNullElse(IRREGULAR.get(last), StoredType.plural(last));
    }

    static boolean isPlural(String words) {
        var last = last(words);
        return UNCHANGED.matcher(last).matches()
                || IRREGULAR.containsValue(last)
                || (last.endsWith("s") && !SINGULAR_WITH_S.matcher(last).matches());
    }

    private static String last(String words) {
        return words.substring(words.lastIndexOf('_') + 1);
    }
}
