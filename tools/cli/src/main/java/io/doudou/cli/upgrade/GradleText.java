package io.doudou.cli.upgrade;

import io.doudou.cli.edit.FileText;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** One file of a Gradle build, searched without its comments. */
record GradleText(Path path, FileText file) {

    /** Only comments that begin a line, because an address or a glob may look like any other. */
    private static final Pattern COMMENT =
            Pattern.compile("(?m)^[ \\t]*+(?:(?://|#).*|/\\*(?s:.*?)\\*/)");

    private static final int STATEMENT_LINES_MAX = 10;

    List<MatchResult> find(Pattern pattern) {
        return pattern.matcher(code()).results().toList();
    }

    /** A copy with a value in the first group of each match. */
    GradleText with(Pattern pattern, String value) {
        var changed = file;
        for (var match : find(pattern).reversed()) {
            changed = changed.replace(match.start(1), match.end(1), value);
        }
        return new GradleText(path, changed);
    }

    /**
     * The line of a position, and those that continue it: within brackets, after a comma, or in the
     * same table of a catalog.
     */
    String statementAt(int position) {
        var lines = code().substring(file.lineStart(position)).lines().limit(STATEMENT_LINES_MAX);
        var statement = new StringBuilder();
        int depth = 0;
        for (var line : lines.toList()) {
            statement.append(line).append('\n');
            depth += count(line, "({") - count(line, ")}");
            boolean isInTable =
                    isCatalog() && !line.isBlank() && !statement.toString().contains("{");
            if (depth <= 0 && !line.strip().endsWith(",") && !isInTable) {
                break;
            }
        }
        return statement.toString();
    }

    boolean isCatalog() {
        return path.toString().endsWith(".toml");
    }

    /** As {@code file:line}. */
    String position(MatchResult match) {
        return path + ":" + file.lineNumber(match.start());
    }

    private String code() {
        return COMMENT.matcher(file.text())
                .replaceAll(it -> it.group().replaceAll("[^\\r\\n]", " "));
    }

    private static int count(String line, String characters) {
        return (int) line.chars().filter(each -> characters.indexOf(each) >= 0).count();
    }
}
