package io.doudou.cli.table;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Dialect;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.process.Processes;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** The schema and rows of a database as its own tools print them, as sorted lines. */
final class DatabaseDump {

    private static final RequiredTool PG_DUMP = new RequiredTool("pg_dump", "dev/tools");
    private static final RequiredTool MARIADB_DUMP = new RequiredTool("mariadb-dump", "dev/tools");

    /** Builds a query for the rows of each table. */
    private static final String SQLITE_ROWS =
            """
            select printf('select %Q || %s from "%w"', m.name, group_concat(
                printf(''' '' || quote("%w") || hex("%w")', c.name, c.name), ' || '), m.name)
            from sqlite_master m, pragma_table_info(m.name) c where m.type = 'table' group by m.name
            """;

    /** Builds a query for each float column, of which a dump has only six digits. */
    private static final String MYSQL_FLOATS =
            """
            select concat('select `', column_name, '` * 1e0 from `', table_name, '` where `',
                column_name, '` is not null')
            from information_schema.columns where table_schema = database() and data_type = 'float'
            """;

    private DatabaseDump() {}

    static List<String> of(String url) throws SQLException, IOException, InterruptedException {
        var lines = new ArrayList<String>();
        try (var connection = DriverManager.getConnection(url)) {
            switch (Dialect.ofUrl(url)) {
                case H2 -> lines.addAll(query(connection, "script simple nopasswords"));
                case SQLITE -> {
                    lines.addAll(query(connection, "select quote(sql) from sqlite_master"));
                    lines.addAll(queryEach(connection, SQLITE_ROWS));
                }
                case POSTGRES -> lines.addAll(postgres(server(url)));
                case MARIADB, MYSQL -> {
                    lines.addAll(mySql(server(url)));
                    lines.addAll(queryEach(connection, MYSQL_FLOATS));
                }
            }
        }
        return lines.stream().sorted().toList();
    }

    private static URI server(String url) {
        return URI.create(url.substring("jdbc:".length()));
    }

    private static List<String> postgres(URI server) throws IOException, InterruptedException {
        // The key of the lines that guard a restore is random.
        return run(PG_DUMP.require().toString(), server.toString()).stream()
                .filter(line -> !line.matches("\\\\(un)?restrict .*"))
                .toList();
    }

    private static List<String> mySql(URI server) throws IOException, InterruptedException {
        return run(
                MARIADB_DUMP.require().toString(),
                "--no-defaults",
                "--host=" + server.getHost(),
                "--port=" + server.getPort(),
                "--user=root",
                "--skip-ssl",
                "--skip-comments",
                "--skip-extended-insert",
                "--hex-blob",
                server.getPath().substring(1));
    }

    private static List<String> run(String... command) throws IOException, InterruptedException {
        var file = Files.createTempFile("doudou-dump-", "");
        try {
            var result = Processes.run(new ProcessBuilder(command), file);
            assertThat(result.status()).as(result.output()).isZero();
            // This charset tells all bytes apart.
            return Files.readString(file, StandardCharsets.ISO_8859_1).lines().toList();
        } finally {
            Files.delete(file);
        }
    }

    private static List<String> queryEach(Connection connection, String queries)
            throws SQLException {
        var lines = new ArrayList<String>();
        for (var sql : query(connection, queries)) {
            lines.addAll(query(connection, sql));
        }
        return lines;
    }

    private static List<String> query(Connection connection, String sql) throws SQLException {
        var lines = new ArrayList<String>();
        try (var statement = connection.createStatement();
                var rows = statement.executeQuery(sql)) {
            while (rows.next()) {
                lines.add(rows.getString(1));
            }
        }
        return lines;
    }
}
