package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.call.SpanRecorder;
import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Statement logging, tracing and transaction timeouts. */
@Isolated("counts the lines of a logger that all tests share")
class StatementsTest {

    private static final Logger LOG = Logger.getLogger(StatementLog.class.getName());

    @ParameterizedTest
    @EnumSource(names = "H2")
    void theLogHasEachStatementWithTimeAndRowsAndWithoutValues(Dialect dialect) {
        var lines =
                logged(
                        Settings.none()
                                .with(DatabaseOptions.URL, Databases.create(dialect))
                                .with(DatabaseOptions.SQL_LOG, true));
        assertThat(lines)
                .anyMatch(line -> line.matches("[\\d.]+ ms, 1 row: insert into .t_book.*"))
                .anyMatch(line -> line.matches("[\\d.]+ ms, 2 rows: insert into .t_book.*"))
                .anyMatch(line -> line.matches("(?s)[\\d.]+ ms, 3 rows: select .*t_book.*"))
                .anyMatch(line -> line.matches("(?s)[\\d.]+ ms, 1 row: delete .*t_book.*"))
                .anyMatch(line -> line.matches("(?s)[\\d.]+ ms, failed, SQL state .*: insert .*"))
                .noneMatch(line -> line.contains("Dune") || line.contains("Emma"));
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = "POSTGRES")
    void theLogHasEachStatementWithTimeAndRowsAndWithoutValuesOnAServer(Dialect dialect) {
        theLogHasEachStatementWithTimeAndRowsAndWithoutValues(dialect);
    }

    @Test
    void theLogHasValuesWhereThatWasAskedFor() {
        var lines =
                logged(
                        Settings.none()
                                .with(DatabaseOptions.URL, Databases.create(Dialect.H2))
                                .with(DatabaseOptions.SQL_LOG, true)
                                .with(DatabaseOptions.SQL_LOG_VALUES, true));
        assertThat(lines)
                .anyMatch(line -> line.matches("(?s).*insert .* with 'Dune', 'isbn of Dune', .*"));
    }

    private static List<String> logged(Settings settings) {
        try (var database = Database.of(settings)) {
            Tables.update(database, Book.class);
            try (var log = new LogLines(StatementLog.class)) {
                LOG.setLevel(Level.INFO);
                useBooks(database);
                return log.records().stream().map(new SimpleFormatter()::formatMessage).toList();
            }
        }
    }

    private static void useBooks(Database database) {
        var books = BookDao.of(database);
        var dune = books.insert(Book.of("Dune", "Herbert", "12.50"));
        books.insertAll(
                List.of(Book.of("Emma", "Austen", "9.99"), Book.of("Persuasion", "Austen", "8")));
        assertThat(books.select(noCondition())).hasSize(3);
        assertThatExceptionOfType(ConstraintViolated.class).isThrownBy(() -> books.insert(dune));
        assertThat(books.delete(dune.id())).isTrue();
    }

    @Test
    void statementsOfAnyKindAreSpans() {
        var spans = new ArrayList<String>();
        var attributes = new ArrayList<Map<String, String>>();
        SpanRecorder recorder =
                (name, known) -> {
                    spans.add(name);
                    attributes.add(known);
                    return new SpanRecorder.Span() {
                        @Override
                        public void failed(Throwable failure) {
                            spans.add("failed");
                        }

                        @Override
                        public void close() {
                            spans.add("ended");
                        }
                    };
                };
        try (var database = Databases.open(Dialect.H2, Book.class)) {
            database.recordSpans(recorder);
            var books = BookDao.of(database);
            books.insert(Book.of("Dune", "Herbert", "12.50"));
            books.count(BookTable.BOOK.TITLE.eq("Dune"));
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> database.jooq().execute("delete from nothing where id = 7"));
        }
        assertThat(spans)
                .containsExactly(
                        "insert t_book",
                        "ended",
                        "select t_book",
                        "ended",
                        "delete nothing",
                        "failed",
                        "ended");
        assertThat(attributes.getLast())
                .containsEntry("db.system.name", "h2database")
                .containsEntry("db.query.text", "delete from nothing where id = ?");
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void aTransactionEndsAtItsTimeout(Dialect dialect) {
        try (var database = Databases.open(dialect, Book.class)) {
            var books = BookDao.of(database);
            var terms = Transaction.PLAIN.within(Duration.ofMillis(300));
            Database.Action<RuntimeException> work =
                    () -> {
                        books.insert(Book.of("Dune", "Herbert", "12.50"));
                        database.jdbc(each -> each.createStatement().execute(endless(dialect)));
                    };

            assertThatExceptionOfType(TransactionTimedOut.class)
                    .isThrownBy(() -> database.transaction(terms, work))
                    .withMessageContaining("300 ms");
            assertThat(books.count(noCondition())).isZero();
            database.transaction(
                    Transaction.PLAIN.within(Duration.ofMinutes(1)),
                    () -> books.insert(Book.of("Emma", "Austen", "9.99")));
            assertThat(books.count(noCondition())).isOne();
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aTransactionEndsAtItsTimeoutOnAServer(Dialect dialect) {
        aTransactionEndsAtItsTimeout(dialect);
    }

    /** A query that runs far longer than any timeout here. */
    private static String endless(Dialect dialect) {
        return switch (dialect) {
            case POSTGRES -> "select pg_sleep(60)";
            case MARIADB, MYSQL -> "select sleep(60) from t_book";
            case H2 ->
                    "select count(*) from system_range(1, 1000000) a, system_range(1, 1000000) b"
                            + " where a.x + b.x = 1";
            case SQLITE ->
                    "with recursive n(x) as (select 1 union all select x + 1 from n where x > 0)"
                            + " select count(*) from n";
        };
    }

    @Test
    void afterCommitActionsRunOnlyAfterACommit() {
        try (var database = Database.at(Databases.create(Dialect.H2))) {
            var done = new ArrayList<String>();
            database.afterCommit(() -> done.add("at once"));
            database.transaction(() -> {
                database.afterCommit(() -> done.add("committed"));
                assertThatExceptionOfType(IllegalStateException.class)
                        .isThrownBy(() -> database.transaction(() -> fail(database, done)));
                assertThat(done).containsExactly("at once");
            });
            assertThatExceptionOfType(IllegalStateException.class)
                    .isThrownBy(() -> database.transaction(() -> fail(database, done)));
            assertThat(done).containsExactly("at once", "committed");
        }
    }

    private static void fail(Database database, List<String> done) {
        database.afterCommit(() -> done.add("undone"));
        throw new IllegalStateException("changed my mind");
    }
}
