package io.doudou.cli.table;

import static io.doudou.cli.table.ScratchDatabase.execute;
import static io.doudou.cli.table.ScratchDatabase.texts;

import io.doudou.cli.project.Failure;
import io.doudou.cli.table.SqlScript.Statement;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Catalog;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Runs migrations in a scratch database. Statements about the server, such as its users, are
 * skipped, and those that name another database are refused. Not thread-safe.
 */
final class Replay {

    /** Begins the message about a statement that has failed. */
    static final String FAILURE = "cannot replay ";

    private static final Pattern OF_SERVER =
            Pattern.compile(
                    "(grant|revoke|flush|set (global|persist|@ @ global)|comment on"
                        + " (database|role)|alter database|(create|create or replace|alter|drop)"
                        + " (role|user|group|system|tablespace|subscription)|alter .* owner to [^"
                        + " ]+$)( .*)?");

    private static final Pattern OF_DATABASES =
            Pattern.compile("(use|attach|(create|create or replace|drop) database) .*");

    private static final Pattern OF_MYSQL_DATABASES =
            Pattern.compile("(create|create or replace|alter|drop) schema .*");

    /** On MySQL a qualified name after these words is that of a database's object. */
    private static final Set<String> BEFORE_OBJECT =
            Set.of(
                    "call",
                    "event",
                    "exists",
                    "function",
                    "procedure",
                    "sequence",
                    "table",
                    "to",
                    "trigger",
                    "view");

    private static final String MYSQL_OBJECTS =
            """
            select lower(schema_name) from information_schema.schemata where schema_name <> database()
            union all
            select lower(concat(table_schema, '.', table_name)) from information_schema.tables
            where table_schema not in (database(), 'information_schema')
            """;

    private final Connection connection;
    private final Dialect dialect;
    private final boolean isMySql;

    /** On MySQL: the other databases of the server, and their tables as {@code shop.book}. */
    private final Set<String> others = new HashSet<>();

    Replay(Connection scratch) throws SQLException {
        this.connection = scratch;
        this.dialect = Catalog.of(scratch).dialect();
        this.isMySql = dialect == Dialect.MARIADB || dialect == Dialect.MYSQL;
        if (isMySql) {
            others.addAll(texts(scratch, MYSQL_OBJECTS));
        }
    }

    /**
     * Runs one migration.
     *
     * @throws Failure if the database refuses a statement
     */
    void run(String name, String script) throws SQLException {
        for (var statement : SqlScript.statements(script, dialect)) {
            var words = String.join(" ", statement.words()).replaceFirst("^/\\*m?!\\d* ", "");
            if (OF_DATABASES.matcher(words).matches()
                    || (isMySql && OF_MYSQL_DATABASES.matcher(words).matches())
                    || namesAnotherDatabase(statement.words())) {
                throw failure(
                        name,
                        statement,
                        "it names a database, and so would change real tables",
                        "Remove the name of the database.");
            }
            if (!OF_SERVER.matcher(words).matches()) {
                run(name, statement);
            }
        }
        if (dialect == Dialect.POSTGRES) {
            // A dump empties the search path.
            execute(connection, "reset all");
        }
    }

    private void run(String name, Statement statement) {
        try {
            execute(connection, statement.sql());
        } catch (SQLException refused) {
            var advice =
                    statement.sql().contains("${")
                            ? "A placeholder ${name} needs the variable FLYWAY_PLACEHOLDERS_NAME."
                            : "If tables are older than the first migration, put their SQL into "
                                    + MigrationFolder.BASELINE
                                    + ".";
            throw new Failure(
                    failure(name, statement, ProjectTables.reason(refused), advice).message(),
                    refused);
        }
    }

    private boolean namesAnotherDatabase(List<String> words) {
        for (int i = 1; i + 2 < words.size(); i++) {
            if (words.get(i + 1).equals(".")
                    && others.contains(words.get(i))
                    && (BEFORE_OBJECT.contains(words.get(i - 1))
                            || words.getFirst().equals("alter")
                            || others.contains(words.get(i) + "." + words.get(i + 2)))) {
                return true;
            }
        }
        return false;
    }

    private static Failure failure(String name, Statement statement, String reason, String advice) {
        return new Failure(
                String.join(
                        "\n",
                        FAILURE + name + " in an empty database: " + reason,
                        statement.sql().indent(4).stripTrailing(),
                        advice));
    }
}
