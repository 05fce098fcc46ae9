package io.doudou.data;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/**
 * PgBouncer in transaction mode, in front of a new database. It uses its server connections in
 * turn.
 */
final class PgBouncer implements AutoCloseable {

    private static final RequiredTool PROGRAM = RequiredTool.debian("pgbouncer");

    private static final int SERVER_CONNECTIONS = 8;

    private static final String SETTINGS =
            """
            [databases]
            shop = host=127.0.0.1 port=%s dbname=%s user=%s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %s
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            default_pool_size = %s
            server_round_robin = 1
            """;

    private final int port = FreePort.find();
    private final Process process;

    PgBouncer(Path folder) throws IOException, SQLException {
        this(folder, Databases.create(Dialect.POSTGRES), "postgres");
    }

    /** A pooler that logs in to this database as this user. */
    PgBouncer(Path folder, String url, String user) throws IOException, SQLException {
        var command = new ArrayList<>(List.of(PROGRAM.require().toString()));
        var server = URI.create(url.substring("jdbc:".length()));
        var settings =
                SETTINGS.formatted(
                        server.getPort(),
                        server.getPath().substring(1),
                        user,
                        port,
                        SERVER_CONNECTIONS);
        if (System.getProperty("user.name").equals("root")) {
            command.add("--user=nobody");
        }
        command.add(Files.writeString(folder.resolve("pgbouncer.ini"), settings).toString());
        process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(folder.resolve("pgbouncer.log").toFile())
                        .start();
        Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
        eventually(this::isReady);
        openServerConnections(SERVER_CONNECTIONS);
    }

    private boolean isReady() {
        try (var _ = DriverManager.getConnection(url())) {
            return true;
        } catch (SQLException notYet) {
            return false;
        }
    }

    /** Each open transaction needs one. */
    private void openServerConnections(int count) throws SQLException {
        try (var connection = DriverManager.getConnection(url());
                var statement = connection.createStatement()) {
            statement.execute("begin");
            if (count > 1) {
                openServerConnections(count - 1);
            }
            statement.execute("rollback");
        }
    }

    String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/shop?user=postgres";
    }

    @Override
    public void close() {
        Bounded.kill(process);
    }
}
