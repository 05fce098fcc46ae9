package io.doudou.data;

import io.doudou.data.sql.SqlScanner;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells by its text which settings an SQL statement changes beyond its transaction. */
final class SessionSettings {

    /** The name for the current schema or catalog. */
    static final String SCHEMA = "search_path";

    /** The name for a setting that the text does not name plainly. */
    static final String OTHER = "";

    /** The name for MySQL's {@code lock tables}, which outlasts a commit. */
    static final String TABLE_LOCKS = "table locks";

    private static final String AUTHORIZATION = "session_authorization";

    private static final String BLANKS = "(?is)(?:\\s++|(?:--|#)[^\\n]*+|/\\*.*?\\*/)*+";

    private static final String TARGET = BLANKS + "(session\\s++)?+([\\w.@\"]*+)";

    private static final Pattern SET = Pattern.compile(BLANKS + "(?:use\\b|set\\b" + TARGET + ")");
    private static final Pattern NEXT_TARGET = Pattern.compile("," + TARGET);
    private static final Pattern LOCK = Pattern.compile(BLANKS + "lock\\s++tables?\\b");
    private static final Pattern BLOCK = Pattern.compile(BLANKS + "do\\b");
    private static final Pattern EXECUTED_COMMENT = Pattern.compile("/\\*M?!\\d*+");

    /** A {@code set} that begins a statement, unlike that of an {@code update}. */
    private static final Pattern SET_IN_BLOCK =
            Pattern.compile(
                    "(?i)(?:;|\\b(?:begin|then|else|loop)\\b|\\bexecute\\s*+(?:format\\s*+\\(\\s*+)?')"
                            + BLANKS
                            + "set\\b"
                            + TARGET);

    private static final Pattern READ_ONLY =
            Pattern.compile(BLANKS + "(?:set|begin|start)\\b.*read[\\s_]only");

    /** The name if it is a literal, and the last argument if it says that the change is local. */
    private static final Pattern SET_CONFIG =
            Pattern.compile(
                    "(?i)\\bset_config\"?\\s*+\\(\\s*+(?:'([\\w.]++)'\\s*+(?=,))?((?:(?:'[^']*+'|\\([^()]*+\\)|[^'(),])*+,){2}\\s*+true\\s*+\\))?");

    private SessionSettings() {}

    /** The statements of a text, with those in the comments that MySQL and MariaDB execute. */
    static List<String> statements(String sql, Dialect dialect) {
        var code =
                dialect.isMySql() && sql.contains("/*")
                        ? EXECUTED_COMMENT.matcher(sql).replaceAll(" ")
                        : sql;
        return SqlScript.statements(code, dialect);
    }

    /** The names, in lower case. Settings that a routine changes are not seen. */
    static List<String> changedBy(String sql, Dialect dialect) {
        var set = SET.matcher(sql);
        if (set.lookingAt()) {
            var names = named(set, dialect);
            if (names.isEmpty() && dialect.isMySql() && set.group(2).startsWith("@")) {
                return afterCommas(sql, dialect);
            }
            // Most of H2's settings are those of the whole database.
            return dialect.isEmbedded() && !names.contains(SCHEMA) ? List.of() : names;
        }
        if (dialect != Dialect.POSTGRES) {
            return dialect.isMySql() && LOCK.matcher(sql).lookingAt()
                    ? List.of(TABLE_LOCKS)
                    : List.of();
        }
        return BLOCK.matcher(sql).lookingAt()
                ? Stream.concat(setInBlock(sql), setByFunction(sql).stream()).toList()
                : setByFunction(sql);
    }

    /** The later assignments of a list such as {@code set @old = @@sql_mode, sql_mode = ''}. */
    private static List<String> afterCommas(String sql, Dialect dialect) {
        var names = new ArrayList<String>();
        var scanner = new SqlScanner(sql, dialect.product());
        var target = NEXT_TARGET.matcher(sql);
        int depth = 0;
        for (int at = 0; at < sql.length(); at = scanner.token(at).end()) {
            if (sql.charAt(at) == '(') {
                depth++;
            } else if (sql.charAt(at) == ')') {
                depth--;
            } else if (depth == 0 && target.region(at, sql.length()).lookingAt()) {
                names.addAll(named(target, dialect));
            }
        }
        return names;
    }

    /** A match may be prose in a comment, and PostgreSQL refuses to reset an unknown name. */
    private static Stream<String> setInBlock(String sql) {
        return SET_IN_BLOCK
                .matcher(sql)
                .results()
                .flatMap(set -> named(set, Dialect.POSTGRES).stream())
                .map(name -> maySelectTenant(name) && !name.endsWith(".") ? name : OTHER);
    }

    private static List<String> setByFunction(String sql) {
        if (!sql.contains("set_config") && !sql.contains("SET_CONFIG")) {
            return List.of();
        }
        return SET_CONFIG
                .matcher(sql)
                .results()
                .filter(call -> call.group(2) == null)
                .map(call -> call.group(1) == null ? OTHER : call.group(1).toLowerCase(Locale.ROOT))
                .toList();
    }

    private static List<String> named(MatchResult set, Dialect dialect) {
        var word =
                set.group(2) == null
                        ? SCHEMA
                        : set.group(2).replace("\"", "").toLowerCase(Locale.ROOT);
        boolean isOfSession = set.group(1) != null;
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
