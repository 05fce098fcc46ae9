package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import org.h2.engine.SessionLocal;
import org.h2.jdbc.JdbcConnection;
import org.h2.mvstore.MVStore;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;

/** Opens an H2 file as a kill would leave it, many times, while transactions commit. */
class H2CrashImageTest {

    private static final int IMAGES = 400;
    private static final int WRITERS = 4;

    @TempDir private Path folder;
    private volatile boolean isOver;

    @Test
    @Tag("thorough")
    void noImageHasAPartOfATransaction() throws Exception {
        // Without the retention the file stays small enough to copy.
        try (var database = Database.at("jdbc:h2:" + folder.resolve("db") + ";RETENTION_TIME=0")) {
            run(database, "create table a(id int primary key, k int)", "create index a_k on a(k)");
            run(database, "create table b(id int primary key)");
            var store = database.jdbc(H2CrashImageTest::store);
            var writers =
                    IntStream.range(0, WRITERS)
                            .mapToObj(id ->
                                    Bounded.started(
                                            Thread.ofPlatform().daemon(),
                                            Executors.callable(() -> write(database, id))))
                            .toList();
            try {
                for (int i = 0; i < IMAGES; i++) {
                    var image = Files.createDirectory(folder.resolve("image" + i));
                    store.executeFilestoreOperation(() -> copy(image));
                    var counts = counts(image);
                    Files.delete(image.resolve("db.mv.db"));
                    assertThat(counts)
                            .as("rows of a, its index and b")
                            .containsOnly(counts.getFirst());
                }
            } finally {
                isOver = true;
            }
            for (var writer : writers) {
                Bounded.result(writer);
            }
        }
    }

    private void write(Database database, int id) {
        for (int i = 0; !isOver; i++) {
            var insert = "insert into a values (%d, %d)".formatted(id, i);
            database.transaction(() -> run(database, insert, "insert into b values (" + id + ")"));
            database.transaction(() ->
                    run(
                            database,
                            "delete from a where id = " + id,
                            "delete from b where id = " + id));
        }
    }

    private static void run(Database database, String... statements) {
        for (var sql : statements) {
            database.jdbc(connection -> {
                try (var statement = connection.createStatement()) {
                    return statement.execute(sql);
                }
            });
        }
    }

    private static MVStore store(Connection connection) throws SQLException {
        var session = (SessionLocal) connection.unwrap(JdbcConnection.class).getSession();
        return session.getDatabase().getStore().getMvStore();
    }

    private void copy(Path image) {
        try {
            Files.copy(folder.resolve("db.mv.db"), image.resolve("db.mv.db"));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private List<Integer> counts(Path image) {
        var query =
                """
                select (select count(id) from a use index () where id + 0 >= 0),
                    (select count(k) from a use index (a_k) where k >= 0),
                    (select count(id) from b where id + 0 >= 0)\
                """;
        try (var database = Database.at("jdbc:h2:" + image.resolve("db") + ";MAX_COMPACT_TIME=0")) {
            return database.jdbc(connection -> {
                try (var statement = connection.createStatement();
                        var row = statement.executeQuery(query)) {
                    row.next();
                    return List.of(row.getInt(1), row.getInt(2), row.getInt(3));
                }
            });
        }
    }
}
