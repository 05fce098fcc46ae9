package io.doudou.cli.table;

import static java.util.stream.Collectors.joining;

import io.doudou.cli.project.Failure;
import io.doudou.data.DatabaseAddress;
import io.doudou.data.Dialect;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * An empty database of the same kind as the project's, which exists during one task: in memory for
 * H2 and SQLite, else on the project's server. A schema would not do, because migrations may name
 * theirs.
 */
record ScratchDatabase(ProjectTables tables) {

    /** The settings that decide how H2 reads SQL; the others concern its file. */
    private static final Pattern H2_SETTING =
            Pattern.compile(
                    "(?i)(MODE|DATABASE_TO_\\w+|CASE_INSENSITIVE_IDENTIFIERS|NON_KEYWORDS|IGNORECASE)=.*");

    private static final Pattern POSTGRES_DATABASE =
            Pattern.compile("^(jdbc:postgresql:(?://[^/?]*/)?)[^?]*");

    <T> T use(ProjectTables.Work<T> work) {
        var url = tables.address().url();
        var name = "doudou_scratch_" + UUID.randomUUID().toString().substring(0, 8);
        return switch (Dialect.ofUrl(url)) {
            case H2 -> at("jdbc:h2:mem:" + name + h2Settings(url)).withConnection(work);
            case SQLITE ->
                    at("jdbc:sqlite::memory:")
                            .withConnection(connection -> sqlite(connection, work));
            case MARIADB, MYSQL -> tables.withConnection(server -> mySql(server, name, work));
            case POSTGRES -> tables.withConnection(server -> postgres(server, name, work));
        };
    }

    private static String h2Settings(String url) {
        return Stream.of(url.split(";"))
                .filter(H2_SETTING.asMatchPredicate())
                .map(setting -> ";" + setting)
                .collect(joining());
    }

    private <T> T sqlite(Connection connection, ProjectTables.Work<T> work) throws SQLException {
        if (tables.address().url().matches("(?i).*[?&]foreign_keys=(true|on|1)\\b.*")) {
            execute(connection, "pragma foreign_keys = on");
        }
        return work.on(connection);
    }

    private <T> T mySql(Connection server, String name, ProjectTables.Work<T> work)
            throws SQLException {
        var collation = texts(server, "select @@collation_database").getFirst();
        create(server, name + " collate " + collation);
        try {
            return tables.withConnection(connection -> {
                execute(connection, "use " + name);
                return work.on(connection);
            });
        } finally {
            execute(server, "drop database " + name);
        }
    }

    private <T> T postgres(Connection server, String name, ProjectTables.Work<T> work)
            throws SQLException {
        var schema = Objects.requireNonNullElse(server.getSchema(), "public");
        var url = POSTGRES_DATABASE.matcher(tables.address().url()).replaceFirst("$1" + name);
        create(server, name);
        try {
            return at(url).withConnection(connection -> {
                if (!texts(connection, "select current_database()").equals(List.of(name))) {
                    throw new Failure(
                            tables.address()
                                    + " leads to one database whatever its name:"
                                    + " connect to the server directly");
                }
                execute(
                        connection,
                        "create schema if not exists " + Dialect.POSTGRES.quoted(schema));
                return work.on(connection);
            });
        } finally {
            // A pooler keeps its connections open.
            execute(server, "drop database " + name + " with (force)");
        }
    }

    private void create(Connection server, String definition) {
        try {
            execute(server, "create database " + definition);
        } catch (SQLException refused) {
            throw new Failure(
                    "cannot create a scratch database beside %s to replay the migrations in: %s%n"
                                    .formatted(tables.address(), refused.getMessage())
                            + "Let this user create databases, or name another server: --env"
                            + " .env.NAME",
                    refused);
        }
    }

    private ProjectTables at(String url) {
        var address =
                new DatabaseAddress(url, tables.address().user(), tables.address().password());
        return new ProjectTables(tables.records(), address, tables.libraries());
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (var statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /** The first column of each row. */
    static List<String> texts(Connection connection, String query) throws SQLException {
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(query)) {
            var texts = new ArrayList<String>();
            while (rows.next()) {
                texts.add(rows.getString(1));
            }
            return texts;
        }
    }
}
