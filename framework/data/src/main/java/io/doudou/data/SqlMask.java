package io.doudou.data;

import io.doudou.data.sql.SqlScanner;
import io.doudou.data.sql.SqlScanner.Kind;

import java.util.Set;

/**
 * Replaces the literals and comments of a statement with question marks. Numbers in DDL stay,
 * because they are sizes.
 */
final class SqlMask {

    private static final Set<String> DDL = Set.of("create", "alter", "drop", "comment", "truncate");

    private final String sql;

    private final SqlScanner scanner;
    private final boolean keepsNumbers;

    private SqlMask(String sql, Dialect dialect, boolean keepsNumbers) {
        this.sql = sql;

        this.scanner = new SqlScanner(sql, dialect.product());
        this.keepsNumbers = keepsNumbers;
    }

    static String of(String sql, Dialect dialect) {
        var mask = new SqlMask(sql, dialect, DDL.contains(SqlInspector.operation(sql)));
        return mask.masked();
    }

    private String masked() {
        var masked = new StringBuilder();
        for (int at = 0, end; at < sql.length(); at = end) {
            var token = scanner.token(at);
            boolean isNumber = Character.isDigit(sql.charAt(at)) && !keepsNumbers;
            end = isNumber ? endOfNumber(at) : token.end();
            if (isNumber || token.kind() == Kind.STRING) {
                masked.append('?');
            } else if (token.kind() == Kind.COMMENT) {
                masked.append(sql.charAt(end - 1) == '\n' ? "/* ? */\n" : "/* ? */");
            } else {
                masked.append(sql, at, end);
            }
        }
        return masked.toString();
    }

    private int endOfNumber(int start) {
        int at = scanner.endOfWord(start);
        while (at < sql.length() && continuesNumber(at)) {
            at = scanner.endOfWord(at + 1);
        }
        return at;
    }

    private boolean continuesNumber(int at) {
        char next = sql.charAt(at);
        var isExponent = Character.toLowerCase(sql.charAt(at - 1)) == 'e';
        return next == '.' || (isExponent && (next == '+' || next == '-'));
    }
}
