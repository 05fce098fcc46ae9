package io.doudou.cli.table;

import io.doudou.data.Dialect;
import io.doudou.data.RequiredColumns;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A column whose values a new table may have to take over. A comment in the migration marks the
 * place of the SQL, which only the user can write.
 */
record PendingCopy(String table, String column, String successor) {

    private static final Pattern WARNING =
            Pattern.compile("^the new table (.+) is empty; if it replaces (.+)\\.([^.]+), copy ");
    private static final Pattern COMMENT =
            Pattern.compile("(?m)^-- copy the values of (.+)\\.([^.\\r\\n]+) into (.+) here;");

    /** Those that a plan warns of. */
    static List<PendingCopy> among(List<String> warnings) {
        return warnings.stream()
                .flatMap(it -> WARNING.matcher(it).results())
                .map(it -> new PendingCopy(it.group(2), it.group(3), it.group(1)))
                .toList();
    }

    /** Those whose comment a migration has. */
    static Stream<PendingCopy> in(String script) {
        return COMMENT.matcher(script)
                .results()
                .map(it -> new PendingCopy(it.group(1), it.group(2), it.group(3)));
    }

    String comment() {
        return """
        -- copy the values of %s.%s into %s here; guides/relations.md has an example.
        -- If they are not needed there, delete this comment.
        """
                .formatted(table, column, successor);
    }

    /** Whether the column is still there after the migrations, and none of them fills the table. */
    boolean isOpen(List<String> scripts, Connection replayed, Dialect dialect) throws SQLException {
        return new RequiredColumns(table, List.of(column)).missingIn(replayed, dialect).isEmpty()
                && scripts.stream()
                        .flatMap(it -> SqlScript.statements(it, dialect).stream())
                        .noneMatch(it -> fillsSuccessor(it.words()));
    }

    private boolean fillsSuccessor(List<String> words) {
        var name = successor.substring(successor.lastIndexOf('.') + 1);
        return words.contains("into") && words.stream().anyMatch(name::equalsIgnoreCase);
    }

    String warning(String file) {
        return "no migration copies the values of %s.%s into %s, so they are lost when that column is dropped; add the SQL at the comment in %s, or delete that comment"
                .formatted(table, column, successor, file);
    }
}
