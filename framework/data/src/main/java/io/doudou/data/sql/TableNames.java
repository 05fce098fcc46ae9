package io.doudou.data.sql;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * Finds the names in SQL that may be tables whose rows it reads or writes. It follows only clauses
 * and parentheses, so it also finds aliases and some keywords, but no column of a select list or
 * condition. An instance is single-use.
 */
public final class TableNames {

    private static final Set<String> BEFORE_TABLES =
            Set.of("from", "join", "straight_join", "into", "table");
    private static final Set<String> BEFORE_VALUES =
            Set.of("select", "where", "set", "having", "values", "returning");

    /** These begin a statement about a table itself, unless it has a query. */
    private static final Set<String> DEFINITIONS =
            Set.of(
                    "alter",
                    "analyze",
                    "create",
                    "describe",
                    "drop",
                    "grant",
                    "optimize",
                    "pragma",
                    "reindex",
                    "rename",
                    "revoke",
                    "show",
                    "vacuum");

    /** A parenthesis after any other word has columns or arguments. */
    private static final Set<String> BEFORE_NESTED_TABLES =
            Set.of(
                    "",
                    "(",
                    ",",
                    "from",
                    "join",
                    "straight_join",
                    "update",
                    "using",
                    "only",
                    "ignore");

    private enum Place {
        TABLES,
        JOIN_CONDITION,
        VALUES
    }

    private final Set<String> names = new HashSet<>();
    private final Deque<Place> outer = new ArrayDeque<>();
    private Place place;
    private String previous = "";
    private boolean isDefinition;

    private TableNames(Place first) {
        this.place = first;
    }

    /** The names in lower case, without schemas, for statements or a part of a from clause. */
    public static Set<String> inStatement(String sql, String product) {
        return new TableNames(Place.TABLES).read(sql, product);
    }

    /** The same for a condition or a value. */
    public static Set<String> inExpression(String sql, String product) {
        return new TableNames(Place.VALUES).read(sql, product);
    }

    private Set<String> read(String sql, String product) {
        var scanner = new SqlScanner(sql, product);
        for (int at = 0; at < sql.length(); ) {
            // MySQL and MariaDB run these comments.
            var token =
                    sql.startsWith("/*!", at) || sql.startsWith("/*M!", at)
                            ? scanner.code(at)
                            : scanner.token(at);
            if (!token.isBlank()) {
                var text = sql.substring(at, token.end()).toLowerCase(Locale.ROOT);
                switch (token.kind()) {
                    case SIGN -> sign(text);
                    case WORD -> word(text);
                    default -> name(text.substring(1, Math.max(1, text.length() - 1)));
                }
                previous = text.equals(";") ? "" : text;
            }
            at = token.end();
        }
        return names;
    }

    private void sign(String sign) {
        switch (sign) {
            case "(" -> {
                outer.push(place);
                place =
                        place == Place.TABLES && BEFORE_NESTED_TABLES.contains(previous)
                                ? Place.TABLES
                                : Place.VALUES;
            }
            case ")" -> place = outer.isEmpty() ? Place.TABLES : outer.pop();
            case "," -> place = place == Place.JOIN_CONDITION ? Place.TABLES : place;
            case ";" -> {
                place = Place.TABLES;
                isDefinition = false;
            }
            default -> {}
        }
    }

    private void word(String word) {
        if (previous.equals(".")) {
            name(word);
        } else if (previous.isEmpty() && DEFINITIONS.contains(word)) {
            isDefinition = true;
            place = Place.VALUES;
        } else if (beginsTables(word)) {
            place = Place.TABLES;
        } else if (BEFORE_VALUES.contains(word) || word.equals("by") || word.equals("update")) {
            place = Place.VALUES;
        } else if (word.equals("on") && place == Place.TABLES) {
            place = Place.JOIN_CONDITION;
        } else {
            name(word);
        }
    }

    private boolean beginsTables(String word) {
        return switch (word) {
            case "update" -> !isDefinition && !previous.equals("key") && !previous.equals("for");
            case "table" -> !isDefinition || previous.equals("as");
            default -> BEFORE_TABLES.contains(word);
        };
    }

    private void name(String name) {
        if (place == Place.TABLES) {
            names.add(name);
        }
    }
}
