package io.doudou.data.schema;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Decides whether every value of one column type fits into another. */
final class TypeChange {

    private static final Pattern TYPE =
            Pattern.compile("([a-z ]+?)\\s*(?:\\(([^)]*)\\))?([a-z ]*)");

    /** In each list, a type holds all values of the types before it. */
    private static final List<List<String>> WIDER =
            List.of(
                    List.of("tinyint", "smallint", "mediumint", "int", "bigint"),
                    List.of("tinyint", "smallint", "integer", "bigint"),
                    List.of("float", "double"),
                    List.of("real", "double precision"),
                    List.of("tinytext", "text", "mediumtext", "longtext"),
                    List.of("varchar", "text", "mediumtext", "longtext"),
                    List.of("varchar", "longtext"),
                    List.of("character varying", "text"),
                    List.of("character varying", "character large object"),
                    List.of("varbinary", "longblob"),
                    List.of("binary varying", "binary large object"),
                    List.of("enum", "varchar"),
                    List.of("json", "jsonb"));

    private TypeChange() {}

    static boolean loses(String from, String to) {
        var old = TYPE.matcher(from);
        var wanted = TYPE.matcher(to);
        if (from.equals(to) || !old.matches() || !wanted.matches()) {
            return !from.equals(to);
        }
        if (!old.group(3).equals(wanted.group(3))) {
            // Unsigned, a time zone, a character set.
            return true;
        }
        if (old.group(1).equals(wanted.group(1))) {
            return old.group(1).equals("enum")
                    ? !constants(wanted.group(2)).containsAll(constants(old.group(2)))
                    : isSmaller(old.group(2), wanted.group(2));
        }
        return WIDER.stream()
                .noneMatch(
                        types ->
                                types.contains(old.group(1))
                                        && types.indexOf(old.group(1))
                                                < types.indexOf(wanted.group(1)));
    }

    private static Set<String> constants(String list) {
        return new HashSet<>(Arrays.asList(list.split(",", -1)));
    }

    /** Whether the new size holds less: {@code 8,2} holds {@code 6,1}; no size means no limit. */
    private static boolean isSmaller(String from, String to) {
        if (to == null || from == null) {
            return to != null;
        }
        var old = numbers(from);
        var wanted = numbers(to);
        int oldScale = old.length > 1 ? old[1] : 0;
        int scale = wanted.length > 1 ? wanted[1] : 0;
        return scale < oldScale || wanted[0] - scale < old[0] - oldScale;
    }

    private static int[] numbers(String text) {
        return Arrays.stream(text.split(",", -1))
                .map(String::strip)
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
