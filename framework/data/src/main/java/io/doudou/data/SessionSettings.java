package io.doudou.data;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Tells by its text which settings an SQL statement changes beyond its transaction. */
final class SessionSettings {

    /** The name for the current schema or catalog. */
    static final String SCHEMA = "search_path";

    /** The name for a setting that the text does not name plainly. */
    static final String OTHER = "";

    private static final String AUTHORIZATION = "session_authorization";

    private static final String BLANKS = "(?is)(?:\\s++|--[^\\n]*+|/\\*.*?\\*/)*+";

    private static final Pattern SET =
            Pattern.compile(BLANKS + "(?:use\\b|set\\s++(session\\s++)?+\"?([\\w.@]*+))");

    private static final Pattern READ_ONLY =
            Pattern.compile(BLANKS + "(?:set|begin|start)\\b.*read[\\s_]only");

    /** The name if it is a literal, and the last argument if it says that the change is local. */
    private static final Pattern SET_CONFIG =
            Pattern.compile(
                    "(?i)\\bset_config\\s*+\\(\\s*+(?:'([\\w.]++)'\\s*+(?=,))?((?:(?:'[^']*+'|\\([^()]*+\\)|[^'(),])*+,){2}\\s*+true\\s*+\\))?");

    private SessionSettings() {}

    /** The names, in lower case. Settings that a routine changes are not seen. */
    static List<String> changedBy(String sql, Dialect dialect) {
        var set = SET.matcher(sql);
        if (set.lookingAt()) {
            var word = set.group(2) == null ? SCHEMA : set.group(2).toLowerCase(Locale.ROOT);
            var names = named(word, set.group(1) != null, dialect);
            // Most of H2's settings are those of the whole database.
            return dialect.isEmbedded() && !names.contains(SCHEMA) ? List.of() : names;
        }
        if (dialect != Dialect.POSTGRES
                || !(sql.contains("set_config") || sql.contains("SET_CONFIG"))) {
            return List.of();
        }
        return SET_CONFIG
                .matcher(sql)
                .results()
                .filter(call -> call.group(2) == null)
                .map(call -> call.group(1) == null ? OTHER : call.group(1).toLowerCase(Locale.ROOT))
                .toList();
    }

    private static List<String> named(String word, boolean isOfSession, Dialect dialect) {
        return switch (word) {
            case "schema" -> List.of(SCHEMA);
            case "authorization" -> List.of(AUTHORIZATION);
            case "time" -> List.of("timezone");
            case "names" -> List.of("client_encoding");
            case "characteristics", "xml" -> List.of(OTHER);
            case "local" -> dialect == Dialect.POSTGRES ? List.of() : List.of(word);
            case "transaction" -> isOfSession && dialect.isMySql() ? List.of(word) : List.of();
            case "constraints", "global", "persist", "password", "statement" -> List.of();
            // One @ begins a variable of the user's, which is no setting.
            default -> word.lastIndexOf('@') == 0 ? List.of() : List.of(word);
        };
    }

    /** Schemas, roles and the custom variables that row-level security reads. */
    static boolean maySelectTenant(String name) {
        return List.of(SCHEMA, AUTHORIZATION, OTHER, "role").contains(name)
                || (name.contains(".") && !name.startsWith("@"));
    }

    static boolean asksForReadOnly(String sql) {
        return READ_ONLY.matcher(sql).lookingAt();
    }
}
