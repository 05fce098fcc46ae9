package io.doudou.benchmarks;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * A PostgreSQL server with fsync for the services of a shop, which reach it through {@link
 * RoundTrips}.
 */
final class ShopDatabase implements AutoCloseable {

    private final Path folder = Files.createTempDirectory("bench-shop-");
    private final int port = LowPorts.find();
    private final RoundTrips proxy;

    ShopDatabase(Duration delay) throws IOException {
        if (isRoot()) {
            Programs.run(new ProcessBuilder("chown", "postgres", folder.toString()));
        }
        run(
                "initdb",
                "-U",
                "postgres",
                "--auth=trust",
                "-E",
                "UTF8",
                "--locale=C.UTF-8",
                "--no-sync");
        run(
                "pg_ctl",
                "start",
                "-l",
                folder.resolve("log").toString(),
                "-o",
                "-p %s -k %s -h 127.0.0.1 -c track_commit_timestamp=on -c shared_preload_libraries=pg_stat_statements"
                        .formatted(port, folder));
        this.proxy = new RoundTrips(port, delay);
        try (var server = session("postgres")) {
            Stream.of("catalog", "orders", "payments")
                    .forEach(it -> server.run("create database " + it));
            server.run("create extension pg_stat_statements");
        }
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    private void run(String program, String... arguments) throws IOException {
        var command =
                new ArrayList<String>(
                        isRoot() ? List.of("runuser", "-u", "postgres", "--") : List.of());
        command.addAll(
                List.of(
                        programs().resolve(program).toString(),
                        "-D",
                        folder.resolve("data").toString()));
        command.addAll(List.of(arguments));
        Programs.run(
                new ProcessBuilder(command)
                        .directory(folder.toFile())
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD));
    }

    private static Path programs() throws IOException {
        var all = Path.of("/usr/lib/postgresql");
        if (!Files.isDirectory(all)) {
            throw new IllegalStateException("PostgreSQL is missing; dev/tools installs it");
        }
        try (var versions = Files.list(all)) {
            return versions.max(Comparator.naturalOrder()).orElseThrow().resolve("bin");
        }
    }

    String url(String database) {
        return "jdbc:postgresql://127.0.0.1:%s/%s?user=postgres&sslmode=disable"
                .formatted(proxy.port(), database);
    }

    long roundTrips() {
        return proxy.count();
    }

    /** The server, which has a child for each connection. */
    ProcessHandle process() throws IOException {
        var pid = Files.readAllLines(folder.resolve("data/postmaster.pid")).getFirst();
        return ProcessHandle.of(Long.parseLong(pid)).orElseThrow();
    }

    /** How many statements have used the tables of an outbox, or have set its limits. */
    double outboxStatements() throws IOException {
        try (var server = session("postgres")) {
            return server.number(
                    "select coalesce(sum(calls), 0) from pg_stat_statements where query ~ 'outbox|^"
                            + " *select set_config'");
        }
    }

    /** Opens a connection beside the proxy. */
    Session session(String database) throws IOException {
        var psql =
                new ProcessBuilder(
                        programs().resolve("psql").toString(),
                        "-XqAt",
                        "-v",
                        "ON_ERROR_STOP=1",
                        "-h",
                        "127.0.0.1",
                        "-p",
                        "" + port,
                        "-U",
                        "postgres",
                        database);
        return new Session(psql.redirectError(ProcessBuilder.Redirect.INHERIT).start());
    }

    /** A connection of the benchmark itself. Not thread-safe. */
    record Session(Process psql) implements AutoCloseable {

        void run(String statement) {
            number(statement + "; select 0");
        }

        /** The one value of a query. */
        double number(String query) {
            try {
                psql.outputWriter().append(query).append(";\n").flush();
                return Double.parseDouble(
                        Objects.requireNonNull(psql.inputReader().readLine(), query));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }

        @Override
        public void close() {
            psql.destroy();
        }
    }

    @Override
    public void close() throws IOException {
        proxy.close();
        run("pg_ctl", "stop", "-m", "immediate");
        Programs.delete(folder);
    }
}
