package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.call.SpanRecorder;
import io.doudou.health.warm.Warmable;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.util.ArrayList;

/** The warm-up of a database, and the databases that a training may open. */
class SampleQueriesTest {

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void theQueriesSucceedChangeNothingAndAreNotTraced(Dialect dialect) throws Exception {
        try (var database = Databases.open(dialect, Book.class)) {
            var books = BookDao.of(database);
            var dune = books.insert(Book.of("Dune", "Herbert", "12.50"));
            var spans = new ArrayList<String>();
            database.recordSpans((name, _) -> {
                spans.add(name);
                return new Ignored();
            });

            warmUp(database);

            assertThat(database.statements().samples()).as("readable").containsOnlyKeys("t_book");
            assertThat(spans).isEmpty();
            assertThat(books.selectAll()).containsExactly(dune);
            assertThat(spans).isNotEmpty();
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"POSTGRES", "MYSQL", "MARIADB"})
    void theSameHoldsOnAServer(Dialect dialect) throws Exception {
        theQueriesSucceedChangeNothingAndAreNotTraced(dialect);
    }

    @Tag("system")
    @Test
    void aQueryOnALockedTableIsCancelled() throws Exception {
        try (var database = Databases.open(Dialect.POSTGRES, Book.class);
                var other = database.independentDataSource().getConnection();
                var lock = other.createStatement()) {
            BookDao.of(database);
            other.setAutoCommit(false);
            lock.execute("lock t_book");

            warmUp(database);

            assertThat(database.statements().samples()).isEmpty();
            other.rollback();
        }
    }

    @Test
    void aMissingTableIsAskedOnlyOnce() throws Exception {
        try (var database = Database.at("jdbc:h2:mem:")) {
            database.ping();
            BookDao.of(database);

            warmUp(database);

            assertThat(database.statements().samples()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "jdbc:h2:mem:a, true",
        "jdbc:h2:file:./data/db;AUTO_SERVER=TRUE, true",
        "jdbc:sqlite:shop.db, true",
        "jdbc:sqlite:../shop.db, false",
        "jdbc:h2:~/shop, false",
        "jdbc:h2:file:/srv/shop, false",
        "jdbc:h2:tcp://db/shop, false",
        "jdbc:postgresql:shop, false",
        "jdbc:mysql://db/shop, false"
    })
    void aTrainingOpensOnlyDatabasesThatEndWithIt(String url, boolean isAllowed) {
        assertThat(TrainingDatabase.isDisposable(url, Path.of("training").toAbsolutePath()))
                .isEqualTo(isAllowed);
    }

    private static void warmUp(Database database) throws Exception {
        ((Warmable) database.checks().getFirst().inspection()).warmUp();
    }

    private record Ignored() implements SpanRecorder.Span {
        @Override
        public void failed(Throwable failure) {}

        @Override
        public void close() {}
    }
}
