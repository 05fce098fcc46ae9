package io.doudou.postgres;

import io.doudou.wiring.local.TestDatabases;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** The databases of {@code TestSystem}, on one temporary server that lasts as long as the JVM. */
public final class PostgresOfTests implements TestDatabases {

    /** For the service loader. */
    public PostgresOfTests() {}

    @Override
    public String create() {
        return create("");
    }

    @Override
    public String createAsInProduction() {
        return create(SharedServer.SORTED_BY_LANGUAGE);
    }

    private static String create(String options) {
        var name = "test_" + UUID.randomUUID().toString().replace("-", "");
        return execute("create database " + name + " " + options, name);
    }

    @Override
    public void drop(String url) {
        var name = url.replaceFirst(".*/(test_\\p{XDigit}+)\\?.*", "$1");
        var _ = execute("drop database " + name + " with (force)", name);
    }

    /** Returns the URL of the database that the statement is about. */
    private static String execute(String sql, String database) {
        try {
            var server = Started.SERVER.join();
            try (var connection = DriverManager.getConnection(server.adminUrl("postgres"));
                    var statement = connection.createStatement()) {
                statement.execute(sql);
            }
            return server.url(database);
        } catch (IOException | SQLException | CompletionException failure) {
            throw new IllegalStateException(
                    "the PostgreSQL of the tests has failed: " + failure.getMessage(), failure);
        }
    }

    /** A future, so that each test gets the reason of a failed start. */
    private static final class Started {

        static final CompletableFuture<SharedServer> SERVER = start();

        private static CompletableFuture<SharedServer> start() {
            try {
                var folder = Files.createTempDirectory("doudou-postgres");
                var server =
                        SharedServer.use(
                                folder,
                                Binaries.of(
                                        PostgresOfTests.class.getClassLoader(), System.getenv()),
                                false);
                Runtime.getRuntime().addShutdownHook(new Thread(() -> remove(server, folder)));
                return CompletableFuture.completedFuture(server);
            } catch (IOException failure) {
                return CompletableFuture.failedFuture(failure);
            }
        }

        private static void remove(SharedServer server, Path folder) {
            try {
                server.close();
                Folders.delete(folder);
            } catch (IOException left) {
                // The system clears its folder for temporary files.
            }
        }
    }
}
