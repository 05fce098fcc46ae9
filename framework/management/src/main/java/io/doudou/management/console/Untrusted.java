package io.doudou.management.console;

import io.doudou.codec.tree.Json;

import java.util.List;

/** Reads the JSON of other nodes: only known members, of the right type and a bounded size. */
final class Untrusted {

    /** The longest name. */
    static final int NAME_CHARS_MAX = 256;

    /** The longest message, statement or stack trace. */
    static final int TEXT_CHARS_MAX = 16_384;

    /** The most elements of an array. */
    static final int ELEMENTS_MAX = 2000;

    /** Thousands of these add up without an overflow. */
    private static final long COUNT_MAX = 1L << 44;

    /** In microseconds, this is in the year 2255. */
    private static final long NUMBER_MAX = 1L << 53;

    private Untrusted() {}

    static String name(Json json, String member) {
        return cut(json.at(member).text(), NAME_CHARS_MAX);
    }

    static String text(Json json, String member) {
        return cut(json.at(member).text(), TEXT_CHARS_MAX);
    }

    static String cut(String text, int charsMax) {
        if (text.length() <= charsMax) {
            return text;
        }
        var isInPair = Character.isHighSurrogate(text.charAt(charsMax - 1));
        return text.substring(0, isInPair ? charsMax - 1 : charsMax) + "…";
    }

    /** A whole number that is not negative; 0 for anything else. */
    static long number(Json json, String member) {
        try {
            return Math.clamp(Long.parseLong(json.at(member).text()), 0, NUMBER_MAX);
        } catch (NumberFormatException noNumber) {
            return 0;
        }
    }

    /** A number that is added to others. */
    static long count(Json json, String member) {
        return Math.min(number(json, member), COUNT_MAX);
    }

    static List<Json> list(Json json, String member) {
        var all = json.at(member).elements();
        return all.subList(0, Math.min(all.size(), ELEMENTS_MAX));
    }

    /** Copies these members, as far as they are strings, booleans or whole numbers. */
    static Json.Members copy(Json json, String... members) {
        var copy = Json.object();
        for (var member : members) {
            var value = json.at(member);
            if (value instanceof Json.Text) {
                copy.put(member, text(json, member));
            } else if (value.isNumber()) {
                copy.put(member, number(json, member));
            } else if (value instanceof Json.Literal && !value.isNull()) {
                copy.put(member, value.isTrue());
            }
        }
        return copy;
    }

    /** Copies these members of each element of an array. */
    static List<Json.Members> copyEach(Json json, String array, String... members) {
        return list(json, array).stream().map(each -> copy(each, members)).toList();
    }
}
