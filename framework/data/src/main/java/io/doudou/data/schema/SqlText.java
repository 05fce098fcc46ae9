package io.doudou.data.schema;

import io.doudou.data.Dialect;
import io.doudou.data.sql.SqlScanner;
import io.doudou.data.sql.SqlScanner.Kind;

import java.util.ArrayList;
import java.util.List;

/**
 * Splits SQL into tokens: words, quoted identifiers, strings, and whole parenthesized groups.
 * Comments are skipped, except those that MySQL executes.
 */
final class SqlText {

    private static final String QUOTES = "'\"`";

    private final String sql;
    private final SqlScanner scanner;
    private final boolean isMySql;

    private SqlText(String sql, Dialect dialect) {
        this.sql = sql;
        this.scanner = new SqlScanner(sql, dialect.product());
        this.isMySql = ColumnSql.isMySql(dialect);
    }

    /** A token, and the index at which it starts. */
    record Token(String text, int start) {

        int end() {
            return start + text.length();
        }

        boolean is(String word) {
            return text.equalsIgnoreCase(word);
        }
    }

    static List<Token> tokens(String sql, Dialect dialect) {
        var text = new SqlText(sql, dialect);
        var tokens = new ArrayList<Token>();
        for (int at = 0, end; at < sql.length(); at = end) {
            end = text.endOfPart(at);
            if (!text.isSkipped(at)) {
                tokens.add(new Token(sql.substring(at, end), at));
            }
        }
        return tokens;
    }

    /** The texts of the tokens. */
    static List<String> parts(String sql, Dialect dialect) {
        return tokens(sql, dialect).stream().map(Token::text).toList();
    }

    /** Splits at the commas outside parentheses; the items keep their white space and comments. */
    static List<String> items(String sql, Dialect dialect) {
        var items = new ArrayList<String>();
        int from = 0;
        for (var token : tokens(sql, dialect)) {
            if (token.is(",")) {
                items.add(sql.substring(from, token.start()));
                from = token.end();
            }
        }
        items.add(sql.substring(from));
        return items;
    }

    /** The first parenthesized group. */
    static Token group(String sql, Dialect dialect) {
        return tokens(sql, dialect).stream()
                .filter(token -> token.text().startsWith("("))
                .findFirst()
                .orElse(new Token("()", sql.length()));
    }

    /** The names in {@code (a, b(10) desc)}, without what follows each. */
    static List<String> names(String group, Dialect dialect) {
        return items(inner(group), dialect).stream()
                .map(item -> name(parts(item, dialect).getFirst()))
                .toList();
    }

    /** A name without its quotes. */
    static String name(String quoted) {
        char quote = quoted.charAt(0);
        return QUOTES.indexOf(quote) < 0 && quote != '['
                ? quoted
                : quoted.substring(1, quoted.length() - 1)
                        .replace("" + quote + quote, String.valueOf(quote));
    }

    /** The text that a MySQL literal stands for. */
    static String text(String literal) {
        var text = new StringBuilder();
        for (int i = 1; i < literal.length() - 1; i++) {
            char character = literal.charAt(i);
            if (character == '\\' && i < literal.length() - 2) {
                char next = literal.charAt(++i);
                text.append(next == 'n' ? '\n' : next == 'r' ? '\r' : next == 't' ? '\t' : next);
            } else {
                text.append(character);
                i += character == '\'' ? 1 : 0;
            }
        }
        return text.toString();
    }

    /** Removes the enclosing parentheses. */
    static String inner(String brackets) {
        return brackets.substring(1, brackets.length() - 1).strip();
    }

    private boolean isSkipped(int at) {
        return scanner.token(at).isBlank() && !(isMySql && sql.startsWith("/*", at));
    }

    private int endOfPart(int start) {
        var token = scanner.token(start);
        char first = sql.charAt(start);
        if (token.kind() == Kind.SIGN && (first == '(' || first == '[')) {
            return endOfBrackets(start, first == '(' ? ')' : ']');
        }
        return token.kind() == Kind.WORD || first == '.' ? endOfDottedWord(start) : token.end();
    }

    private int endOfBrackets(int start, char closing) {
        int at = start + 1;
        while (at < sql.length() && sql.charAt(at) != closing) {
            at = endOfPart(at);
        }
        return Math.min(at + 1, sql.length());
    }

    private int endOfDottedWord(int start) {
        int at = scanner.endOfWord(start);
        while (sql.startsWith(".", at)) {
            at = scanner.endOfWord(at + 1);
        }
        return at;
    }
}
