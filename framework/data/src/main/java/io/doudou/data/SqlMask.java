package io.doudou.data;

import java.util.Set;
import java.util.regex.Pattern;

/**
 * Replaces the literals of a statement with question marks. Numbers in DDL stay, because they are
 * sizes. Not a regular expression, which would overflow the stack on a long literal.
 */
final class SqlMask {

    private static final Set<String> DDL = Set.of("create", "alter", "drop", "comment", "truncate");

    private static final Pattern DOLLAR_QUOTE = Pattern.compile("\\$(?:[a-zA-Z_]\\w*+)?\\$");

    private final String sql;
    private final boolean isMySql;
    private final boolean keepsNumbers;
    private final StringBuilder masked = new StringBuilder();

    private SqlMask(String sql, Dialect dialect) {
        this.sql = sql;
        this.isMySql = dialect.isMySql();
        this.keepsNumbers = DDL.contains(SqlInspector.operation(sql));
    }

    static String of(String sql, Dialect dialect) {
        var mask = new SqlMask(sql, dialect);
        for (int at = 0; at < sql.length(); ) {
            int commentEnd = mask.commentEnd(at);
            at = commentEnd > at ? mask.comment(at, commentEnd) : mask.token(at, sql.length());
        }
        return mask.masked.toString();
    }

    /** The end of the comment that begins here; {@code at} if none does. */
    private int commentEnd(int at) {
        if (sql.startsWith("/*", at)) {
            return after("*/", at + 2, sql.length());
        }
        var isLine =
                isMySql
                        ? sql.startsWith("-- ", at) || sql.charAt(at) == '#'
                        : sql.startsWith("--", at);
        return isLine ? after("\n", at, sql.length()) : at;
    }

    /** An apostrophe in a comment must not be taken for the start of the next literal. */
    private int comment(int from, int end) {
        for (int at = from; at < end; ) {
            at = token(at, end);
        }
        return end;
    }

    /** Appends the token that begins here, and returns its end. */
    private int token(int at, int limit) {
        char first = sql.charAt(at);
        if (first == '\'' || (first == '"' && isMySql)) {
            return hide(quotedEnd(at, limit, isMySql));
        }
        if (first == '"' || first == '`') {
            return keep(at, quotedEnd(at, limit, false));
        }
        if (!isMySql && sql.regionMatches(true, at, "e'", 0, 2)) {
            return hide(quotedEnd(at + 1, limit, true));
        }
        if (first == '$' && !isMySql) {
            var tag = DOLLAR_QUOTE.matcher(sql).region(at, limit);
            if (tag.lookingAt()) {
                return hide(after(tag.group(), tag.end(), limit));
            }
        }
        if (Character.isDigit(first) && !keepsNumbers) {
            return hide(numberEnd(at, limit));
        }
        return keep(at, Math.max(at + 1, wordEnd(at, limit)));
    }

    private int quotedEnd(int from, int limit, boolean hasEscapes) {
        char quote = sql.charAt(from);
        int at = from + 1;
        while (at < limit) {
            char next = sql.charAt(at);
            var isDoubled = next == quote && at + 1 < limit && sql.charAt(at + 1) == quote;
            if (next == quote && !isDoubled) {
                return at + 1;
            }
            at += isDoubled || (hasEscapes && next == '\\') ? 2 : 1;
        }
        return limit;
    }

    private int numberEnd(int from, int limit) {
        int at = wordEnd(from, limit);
        while (at < limit && continuesNumber(at)) {
            at = wordEnd(at + 1, limit);
        }
        return at;
    }

    private boolean continuesNumber(int at) {
        char next = sql.charAt(at);
        var isExponent = Character.toLowerCase(sql.charAt(at - 1)) == 'e';
        return next == '.' || (isExponent && (next == '+' || next == '-'));
    }

    private int wordEnd(int from, int limit) {
        int at = from;
        while (at < limit && isOfWord(sql.charAt(at))) {
            at++;
        }
        return at;
    }

    private static boolean isOfWord(char character) {
        return Character.isLetterOrDigit(character) || character == '_' || character == '$';
    }

    private int after(String end, int from, int limit) {
        int found = sql.indexOf(end, from, limit);
        return found < 0 ? limit : found + end.length();
    }

    private int hide(int end) {
        masked.append('?');
        return end;
    }

    private int keep(int from, int end) {
        masked.append(sql, from, end);
        return end;
    }
}
