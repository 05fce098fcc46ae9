package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The kinds of record components that suit an SQL type, the most convenient first. Many SQL types
 * have values that their usual Java type lacks, such as the time 30:15:00; a {@code String} holds
 * nearly all of them.
 */
final class ComponentKinds {

    /** Begins the kind of a list, which that of its elements follows. */
    static final String LIST = "LIST_OF_";

    private static final Map<String, String> ELEMENTS =
            Map.of(
                    "text[]",
                    "STRING",
                    "character varying[]",
                    "STRING",
                    "boolean[]",
                    "BOOLEAN",
                    "smallint[]",
                    "SHORT",
                    "integer[]",
                    "INT",
                    "bigint[]",
                    "LONG",
                    "uuid[]",
                    "UUID");

    private static final Kind TEXT = Kind.always("STRING");

    /** The digits of a second that a column type writes. */
    private static final int SECOND_DIGITS = 6;

    private static final int FLOAT_BITS = 24;

    private static final String DAY = "[0-9][0-9][0-9][0-9]-[01][0-9]-[0-3][0-9]";
    private static final String MINUTE = "[0-2][0-9]:[0-5][0-9]";

    private ComponentKinds() {}

    /**
     * A kind of component.
     *
     * @param name as in {@link RecordDescription.Column#kind}
     * @param misfit an SQL condition on the value {@code c}, true if reading and writing it would
     *     fail or change it; empty if the kind holds every value
     * @param needsEvidence whether it is chosen only for a column that has values
     */
    record Kind(String name, String misfit, boolean needsEvidence) {

        static Kind always(String name) {
            return unless(name, "");
        }

        static Kind unless(String name, String misfit) {
            return new Kind(name, misfit, false);
        }
    }

    static List<Kind> of(Dialect dialect, ColumnDefinition column) {
        var type = SqlType.of(column.type());
        return switch (dialect) {
            case H2 -> h2(type);
            case MARIADB, MYSQL -> mySql(type, column.fallback());
            case POSTGRES -> list(column.type()).orElseGet(() -> postgres(type));
            case SQLITE -> sqlite(type, column.fallback());
        };
    }

    private static List<Kind> h2(SqlType type) {
        if (type.name().startsWith("time") && type.size(0) > SECOND_DIGITS) {
            return List.of(TEXT);
        }
        var special = "cast(c as varchar) in ('NaN', 'Infinity', '-Infinity')";
        return switch (type.name()) {
            case "tinyint" -> only("BYTE");
            case "float" ->
                    orText(
                            type.size(0) > 0 && type.size(0) <= FLOAT_BITS ? "FLOAT" : "DOUBLE",
                            special);
            case "real" -> orText("FLOAT", special);
            case "double precision" -> orText("DOUBLE", special);
            case "decfloat" -> orText("DECIMAL", special);
            case "date" -> only("LOCAL_DATE");
            case "time" -> only("LOCAL_TIME");
            case "timestamp" -> only("LOCAL_DATE_TIME");
            // H2 stores the offset, which an instant lacks.
            case "timestamp with time zone" ->
                    orText(
                            "INSTANT",
                            "extract(timezone_hour from c) <> 0"
                                    + " or extract(timezone_minute from c) <> 0");
            case "binary", "binary varying", "binary large object", "java_object" -> only("BYTES");
            default -> standard(type);
        };
    }

    /** The kinds of an array whose elements have a plain Java type. */
    private static Optional<List<Kind>> list(String sqlType) {
        var misfit =
                "case when array_ndims(c) > 1 or array_lower(c, 1) <> 1 then true else"
                        + " array_position(c, null) is not null end";
        return Optional.ofNullable(ELEMENTS.get(sqlType.replaceFirst("\\(\\d+\\)", "")))
                .map(element -> orText(LIST + element, misfit));
    }

    private static List<Kind> postgres(SqlType type) {
        // JSON has none of these, so no service could return them as numbers.
        var special = "c::text in ('NaN', 'Infinity', '-Infinity')";
        return switch (type.name()) {
            case "real" -> orText("FLOAT", special);
            case "double precision" -> orText("DOUBLE", special);
            case "numeric" -> orText("DECIMAL", special);
            case "date" -> orText("LOCAL_DATE", "not isfinite(c)");
            case "time without time zone" -> orText("LOCAL_TIME", "c = '24:00:00'");
            case "timestamp without time zone" -> orText("LOCAL_DATE_TIME", "not isfinite(c)");
            case "timestamp with time zone" -> orText("INSTANT", "not isfinite(c)");
            case "bytea" -> only("BYTES");
            default -> standard(type);
        };
    }

    private static List<Kind> mySql(SqlType type, String fallback) {
        if (fallback.contains("0000-00-00") && type.is("date", "datetime", "timestamp")) {
            return List.of(TEXT);
        }
        var zeroDate = "concat(c) like '%-00%'";
        return switch (type.name()) {
            case "tinyint" -> {
                var number = Kind.always(type.isUnsigned() ? "SHORT" : "BYTE");
                yield isFlag(type, fallback)
                        ? List.of(Kind.unless("BOOLEAN", "c not in (0, 1)"), number)
                        : List.of(number);
            }
            case "smallint" -> only(type.isUnsigned() ? "INT" : "SHORT");
            case "mediumint" -> only("INT");
            case "int" -> only(type.isUnsigned() ? "LONG" : "INT");
            case "bigint" -> only(type.isUnsigned() ? "BIG_INTEGER" : "LONG");
            case "year" -> only("SHORT");
            case "float" -> only("FLOAT");
            case "double" -> only("DOUBLE");
            case "date" -> orText("LOCAL_DATE", zeroDate);
            case "datetime" -> orText("LOCAL_DATE_TIME", zeroDate);
            case "timestamp" -> orText("INSTANT", zeroDate);
            case "time" -> orText("LOCAL_TIME", "concat(c) like '-%' or hour(c) > 23");
            default ->
                    type.name()
                                    .matches(
                                            "\\w*(blob|binary|point|linestring|polygon)|bit|vector"
                                                    + "|geom\\w+")
                            ? only("BYTES")
                            : standard(type);
        };
    }

    private static boolean isFlag(SqlType type, String fallback) {
        return (type.is("boolean", "bool") || (type.is("tinyint") && type.size(0) == 1))
                && fallback.matches("(?i)'?[01]'?|true|false|null|");
    }

    private static List<Kind> standard(SqlType type) {
        return only(
                switch (type.name()) {
                    case "boolean" -> "BOOLEAN";
                    case "smallint" -> "SHORT";
                    case "integer" -> "INT";
                    case "bigint" -> "LONG";
                    case "decimal", "numeric" -> "DECIMAL";
                    case "uuid" -> "UUID";
                    default -> "STRING";
                });
    }

    /** The type of an SQLite column only suggests what it holds; all its numbers have 64 bits. */
    private static List<Kind> sqlite(SqlType type, String fallback) {
        var name = type.name();
        var whole = Kind.unless("LONG", "typeof(c) <> 'integer'");
        var real = Kind.unless("DOUBLE", "typeof(c) <> 'real' or abs(c) = 9e999");
        var bytes = Kind.unless("BYTES", "typeof(c) <> 'blob'");
        var kinds = new ArrayList<Kind>();
        if (isFlag(type, fallback)) {
            kinds.add(Kind.unless("BOOLEAN", whole.misfit() + " or c not in (0, 1)"));
        }
        if (name.contains("int") || isFlag(type, fallback)) {
            kinds.add(whole);
        } else if (name.contains("blob")) {
            kinds.add(bytes);
        } else if (name.matches(".*(real|floa|doub).*")) {
            kinds.add(real);
        } else if (type.is("decimal", "numeric")) {
            kinds.add(sqliteDecimal(type));
        } else if (fallback.isEmpty() || fallback.equalsIgnoreCase("null") || type.is("date")) {
            kinds.addAll(sqliteTexts(type));
        }
        // Only a column with a type turns the text of a number into that number again.
        boolean isUntyped = type.is("", "any") || name.contains("blob");
        kinds.add(Kind.unless("STRING", isUntyped ? "typeof(c) <> 'text'" : "typeof(c) = 'blob'"));
        kinds.addAll(List.of(whole, real, bytes));
        return kinds;
    }

    private static Kind sqliteDecimal(SqlType type) {
        var misfit =
                "typeof(c) not in ('integer', 'real') or cast(printf('%.15g', c) as real) <> c";
        var digits =
                " or round(c, %s) <> c or abs(c * 1.0) >= 1e%s"
                        .formatted(type.size(1), type.size(0) - type.size(1));
        return Kind.unless("DECIMAL", type.size(0) > 0 ? misfit + digits : misfit);
    }

    /**
     * SQLite compares times as texts, so a time component suits only a column whose values are
     * spelled as that component writes them. SQLite's own functions spell them differently.
     */
    private static List<Kind> sqliteTexts(SqlType type) {
        var instant = DAY + "T" + MINUTE + ":[0-5][0-9]." + "[0-9]".repeat(SECOND_DIGITS) + "Z";
        var uuid = "x".repeat(8) + "-xxxx".repeat(3) + "-" + "x".repeat(12);
        return switch (type.name()) {
            case "date" -> List.of(Kind.unless("LOCAL_DATE", "date(c, '+0 days') is not c"));
            case "time" -> List.of(new Kind("LOCAL_TIME", unlikeLocalTime(""), true));
            case "datetime", "timestamp" ->
                    List.of(
                            new Kind("INSTANT", "c not glob '" + instant + "'", true),
                            new Kind("LOCAL_DATE_TIME", unlikeLocalTime(DAY + "T"), true));
            case "uuid" ->
                    List.of(
                            Kind.unless(
                                    "UUID",
                                    "typeof(c) <> 'text' or c not glob '%s'"
                                            .formatted(uuid.replace("x", "[0-9a-f]"))));
            default -> List.of();
        };
    }

    /** Java omits zero seconds, and writes a fraction in groups of three digits. */
    private static String unlikeLocalTime(String start) {
        return """
        not (c glob '%1$s' or (c glob '%1$s:[0-5][0-9]' and c not glob '*:00')
            or ((c glob '%1$s:[0-5][0-9].%2$s' or c glob '%1$s:[0-5][0-9].%2$s%2$s')
                and c not glob '*000'))\
        """
                .formatted(start + MINUTE, "[0-9]".repeat(3));
    }

    private static List<Kind> only(String kind) {
        return List.of(Kind.always(kind));
    }

    private static List<Kind> orText(String kind, String misfit) {
        return List.of(Kind.unless(kind, misfit), TEXT);
    }
}
