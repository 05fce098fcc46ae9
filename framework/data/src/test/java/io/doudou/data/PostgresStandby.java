package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.DatabaseServer;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.ServerProcess;

import java.io.IOException;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** A real standby, which follows a PostgreSQL server by streaming replication. */
public final class PostgresStandby implements AutoCloseable {

    private static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

    private final ServerProcess process = new ServerProcess("standby");
    private final String data = process.folder().resolve("data").toString();
    private final int port = FreePort.find();

    /** Returns when the primary confirms only the commits that the standby has. */
    public PostgresStandby(int primaryPort) throws IOException, InterruptedException, SQLException {
        var folder = process.folder().toString();
        if (IS_ROOT) {
            process.run(List.of("chown", "postgres", folder));
        }
        process.run(
                command(
                        "pg_basebackup",
                        "--host=127.0.0.1",
                        "--port=" + primaryPort,
                        "--username=postgres",
                        "--write-recovery-conf",
                        "--checkpoint=fast",
                        "--no-sync"));
        process.begin(command("postgres", "-p", "" + port, "-k", folder, "-h", "127.0.0.1", "-F"));
        process.await(() -> holds(port, "pg_is_in_recovery()"));
        try (var connection = DriverManager.getConnection(url(primaryPort));
                var statement = connection.createStatement()) {
            statement.execute("alter system set synchronous_standby_names = '*'");
            statement.execute("select pg_reload_conf()");
        }
        process.await(() -> holds(primaryPort, "sync_state = 'sync' from pg_stat_replication"));
    }

    public int port() {
        return port;
    }

    public void promote() {
        assertThat(holds(port, "pg_promote()")).as(process::log).isTrue();
    }

    private static boolean holds(int port, String condition) {
        try (var connection = DriverManager.getConnection(url(port));
                var statement = connection.createStatement();
                var row = statement.executeQuery("select " + condition)) {
            return row.next() && row.getBoolean(1);
        } catch (SQLException notYet) {
            return false;
        }
    }

    private static String url(int port) {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres?user=postgres";
    }

    private List<String> command(String program, String... arguments) throws IOException {
        var command =
                new ArrayList<String>(
                        IS_ROOT ? List.of("runuser", "-u", "postgres", "--") : List.of());
        var path = DatabaseServer.POSTGRES.require().toRealPath().resolveSibling(program);
        command.addAll(List.of(path.toString(), "-D", data));
        command.addAll(List.of(arguments));
        return command;
    }

    @Override
    public void close() throws IOException {
        try (process) {
            Bounded.output(command("pg_ctl", "stop", "--mode=immediate"));
        }
    }
}
