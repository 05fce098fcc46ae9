package io.doudou.benchmarks;

import java.io.IOException;
import java.util.List;

/** A PostgreSQL server with an almost empty database, which a second JVM starts and deletes. */
record PostgresProcess(Process host, String url) implements AutoCloseable {

    static final String DATA_JAR =
            "verification/benchmarks/data/target/doudou-benchmarks-data-0.8.0-SNAPSHOT.jar";

    static PostgresProcess start() throws IOException {
        var command =
                ServerProcess.java(List.of(), List.of("-cp", DATA_JAR, "databench.PostgresHost"));
        var host =
                new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT).start();
        var url = host.inputReader().readLine();
        if (url == null) {
            throw new IllegalStateException("PostgreSQL did not start; dev/tools installs it");
        }
        return new PostgresProcess(host, url);
    }

    void execute(String sql) throws IOException {
        Programs.run(new ProcessBuilder("psql", "-Xq", "-c", sql, url.substring("jdbc:".length())));
    }

    @Override
    public void close() throws IOException {
        host.getOutputStream().close();
        host.onExit().join();
    }
}
