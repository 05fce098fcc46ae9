package io.doudou.cli.table;

import io.doudou.data.Dialect;
import io.doudou.data.sql.SqlScanner;
import io.doudou.data.sql.SqlScanner.Kind;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a migration into its statements. A semicolon ends none inside quotes, comments,
 * parentheses or the body of a trigger or routine. Single-use.
 */
final class SqlScript {

    private static final Pattern DELIMITER = Pattern.compile("(?i)delimiter[ \\t]+(\\S+)");
    private static final Pattern EXECUTED_COMMENT = Pattern.compile("/\\*M?!\\d*");
    private static final Set<String> ROUTINES = Set.of("event", "function", "procedure", "trigger");
    private static final Set<String> NOT_ROUTINES = Set.of("index", "table", "view", "(");
    private static final Set<String> UNCOUNTED_BLOCKS = Set.of("if", "loop", "repeat", "while");

    private final String text;
    private final SqlScanner scanner;
    private final boolean isMySql;
    private final List<Statement> statements = new ArrayList<>();
    private final List<String> words = new ArrayList<>();
    private String delimiter = ";";
    private int at;
    private int start;
    private int parentheses;

    private SqlScript(String text, Dialect dialect) {
        this.text = text;
        this.scanner = new SqlScanner(text, dialect.product());
        this.isMySql = dialect == Dialect.MARIADB || dialect == Dialect.MYSQL;
    }

    /**
     * One statement.
     *
     * @param words its keywords, names and signs in lower case, without quotes and strings
     */
    record Statement(String sql, List<String> words) {}

    static List<Statement> statements(String text, Dialect dialect) {
        var script = new SqlScript(text.replaceFirst("^\uFEFF", ""), dialect);
        while (script.at < script.text.length()) {
            script.advance();
        }
        script.finish();
        return script.statements;
    }

    private void advance() {
        if (Character.isWhitespace(text.charAt(at))) {
            at++;
        } else if (text.startsWith(delimiter, at) && (!delimiter.equals(";") || isComplete())) {
            finish();
        } else if (!skipComment() && !(words.isEmpty() && skipClientCommand())) {
            start = words.isEmpty() ? at : start;
            words.add(token().toLowerCase(Locale.ROOT));
        }
    }

    private void finish() {
        boolean hasData = words.contains("stdin") && words.getFirst().equals("copy");
        if (!words.isEmpty() && !hasData) {
            statements.add(new Statement(text.substring(start, at).strip(), List.copyOf(words)));
        }
        at = hasData ? scanner.after("\n\\.", at) : at + delimiter.length();
        words.clear();
        parentheses = 0;
    }

    private boolean isComplete() {
        return parentheses <= 0 && (!isRoutine() || openBlocks() <= 0);
    }

    private boolean isRoutine() {
        return !words.isEmpty()
                && words.getFirst().equals("create")
                && words.stream()
                        .filter(word -> ROUTINES.contains(word) || NOT_ROUTINES.contains(word))
                        .findFirst()
                        .filter(ROUTINES::contains)
                        .isPresent();
    }

    private int openBlocks() {
        int open = 0;
        for (int i = 1; i < words.size(); i++) {
            var word = words.get(i);
            var before = words.get(i - 1);
            if (before.equals(".")) {
                continue;
            }
            if (word.equals("begin") || (word.equals("case") && !before.equals("end"))) {
                open++;
            } else if (word.equals("end")
                    && (i + 1 == words.size() || !UNCOUNTED_BLOCKS.contains(words.get(i + 1)))) {
                open--;
            }
        }
        return open;
    }

    private boolean skipComment() {
        var token = scanner.token(at);
        boolean isSkipped = token.isBlank() && !(isMySql && matcher(EXECUTED_COMMENT).lookingAt());
        at = isSkipped ? token.end() : at;
        return isSkipped;
    }

    /** MySQL's {@code delimiter} and {@code --remark}, and the lines for {@code psql} in a dump. */
    private boolean skipClientCommand() {
        var command = matcher(DELIMITER);
        if (isMySql && command.lookingAt()) {
            delimiter = command.group(1);
        } else if (text.charAt(at) != '\\' && !text.startsWith("--", at)) {
            return false;
        }
        at = scanner.after("\n", at);
        return true;
    }

    /** Reads a token: a quoted name without its quotes, and a string as one quote. */
    private String token() {
        int from = at;
        char first = text.charAt(from);
        var token = scanner.code(from);
        var executed = matcher(EXECUTED_COMMENT);
        at = isMySql && executed.lookingAt() ? executed.end() : token.end();
        parentheses += first == '(' ? 1 : first == ')' ? -1 : 0;
        if (token.kind() == Kind.QUOTED_NAME || first == '"') {
            return text.substring(from + 1, Math.max(from + 1, at - 1));
        }
        // As in "end$$", where the delimiter could be part of the word.
        int cut = token.kind() == Kind.WORD ? text.indexOf(delimiter, from + 1, at) : -1;
        at = cut < 0 ? at : cut;
        return token.kind() == Kind.STRING ? "'" : text.substring(from, at);
    }

    private Matcher matcher(Pattern pattern) {
        return pattern.matcher(text).region(at, text.length());
    }
}
