package io.doudou.contract;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The types of members, such as {@code list<Order>?}, and how two of them relate. */
public final class TypeNames {

    private static final Pattern CONTAINER =
            Pattern.compile("(list|set|map|map-by-[^<>]+|stream|change)<(.+)>\\??");

    /** The keys of a map, unless they are strings: {@code map-by-int<Order>}. */
    private static final Pattern KEYS = Pattern.compile("map-by-([^<>]+)<");

    private static final int DEPTH_MAX = 100;

    /** Follows a number that is a string in JSON. */
    private static final String AS_TEXT = "-as-text";

    /** In each list, a type has all values of those before it. */
    private static final List<List<String>> WIDENINGS =
            List.of(
                    List.of(
                            "byte",
                            "short",
                            "int",
                            "long",
                            "clamped-long",
                            "big-integer",
                            "decimal"),
                    List.of("float", "double"));

    private static final Set<String> VARINTS =
            Set.of("byte", "short", "int", "long", "clamped-long");
    private static final Set<String> STRINGS =
            Set.of(
                    "string",
                    "char",
                    "decimal",
                    "big-integer",
                    "uuid",
                    "instant",
                    "local-date",
                    "local-time",
                    "local-date-time",
                    "offset-date-time",
                    "zoned-date-time",
                    "date-time",
                    "duration",
                    "year-month",
                    "uri");
    private static final Set<String> OTHERS =
            Set.of("boolean", "float", "double", "bytes", "any", "raw", "file", "void");

    private TypeNames() {}

    /** The type without containers and question marks. */
    static String innermost(String type) {
        int start = type.lastIndexOf('<') + 1;
        int end = type.length();
        while (end > start && "?>".indexOf(type.charAt(end - 1)) >= 0) {
            end--;
        }
        return type.substring(start, end);
    }

    /** Whether it, or each of its elements, is a whole number. */
    public static boolean isWhole(String type) {
        return VARINTS.contains(scalar(type)) || scalar(type).equals("big-integer");
    }

    static boolean isFloating(String type) {
        return scalar(type).equals("float") || scalar(type).equals("double");
    }

    static boolean isNumber(String type) {
        return isWhole(type) || isFloating(type) || scalar(type).equals("decimal");
    }

    private static String scalar(String type) {
        return innermost(type).replace(AS_TEXT, "");
    }

    static boolean isKnown(String type, Section section) {
        var rest = type;
        var container = CONTAINER.matcher(rest);
        for (int depth = 0; depth < DEPTH_MAX && container.reset(rest).matches(); depth++) {
            rest = container.group(2);
        }
        return isKnownName(nonNull(rest).replace(AS_TEXT, ""), section)
                && KEYS.matcher(type).results().allMatch(key -> isKnownName(key.group(1), section));
    }

    private static boolean isKnownName(String name, Section section) {
        return VARINTS.contains(name)
                || STRINGS.contains(name)
                || OTHERS.contains(name)
                || section.type(name).isPresent();
    }

    /** The type of a member with {@code record}, {@code enum} or {@code sealed} for a Java name. */
    public static String anonymous(Member member, Section section) {
        var keyed =
                KEYS.matcher(member.type())
                        .replaceAll(key ->
                                section.type(key.group(1)).isPresent() ? "map-by-enum<" : "$0");
        return section.typeOf(member)
                .map(type -> withInnermost(keyed, Words.of(type.kind())))
                .orElse(keyed);
    }

    /** The types that a type consists of: the innermost, and then the keys of its maps. */
    public static List<String> parts(String type) {
        return Stream.concat(
                        Stream.of(innermost(type)),
                        KEYS.matcher(type).results().map(key -> key.group(1)))
                .toList();
    }

    private static String withInnermost(String type, String name) {
        int start = type.lastIndexOf('<') + 1;
        return type.substring(0, start) + name + type.substring(start + innermost(type).length());
    }

    /** Whether one {@link #anonymous} type reads every value of another, in every encoding. */
    public static boolean reads(String reader, String writer) {
        return inProtobuf(reader).equals(inProtobuf(writer)) && includes(reader, writer);
    }

    /**
     * Whether the reader is a string that takes every value of a single number, flag or the like.
     */
    public static boolean readsAsText(String reader, String writer) {
        var name = scalar(writer);
        boolean isPlain = isNumber(name) || name.equals("boolean") || STRINGS.contains(name);
        return isPlain && includes(reader, withInnermost(writer, "string"));
    }

    private static boolean includes(String reader, String writer) {
        if (writer.endsWith("?") && !reader.endsWith("?")) {
            return false;
        }
        var outer = CONTAINER.matcher(reader);
        var other = CONTAINER.matcher(writer);
        if (outer.matches() && other.matches()) {
            boolean fits =
                    outer.group(1).equals(other.group(1))
                            || (outer.group(1).equals("list") && other.group(1).equals("set"));
            return fits && includes(outer.group(2), other.group(2));
        }
        var wide = nonNull(reader);
        var narrow = nonNull(writer);
        return wide.equals(narrow)
                || WIDENINGS.stream()
                        .anyMatch(each ->
                                each.contains(narrow) && each.indexOf(narrow) < each.indexOf(wide));
    }

    /** Equal for {@link #anonymous} types that protobuf writes in the same way. */
    public static String inProtobuf(String type) {
        var name = scalar(type);
        var family = VARINTS.contains(name) ? "long" : STRINGS.contains(name) ? "string" : name;
        return withInnermost(nonNull(type), family).replace("set<", "list<");
    }

    public static String nonNull(String type) {
        return type.endsWith("?") ? type.substring(0, type.length() - 1) : type;
    }
}
