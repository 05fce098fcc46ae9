package io.doudou.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.data.Transaction.Isolation;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.time.Duration;
import java.util.List;

/** A setting of a nested transaction holds, or causes a warning. */
@Isolated("counts the lines of a logger that all tests share")
class NestedTermsTest {

    @Test
    void onlySettingsThatDoNotHoldAreReportedAndOnlyOnce() {
        var strict =
                Transaction.PLAIN
                        .isolated(Isolation.SERIALIZABLE)
                        .within(Duration.ofMinutes(5))
                        .attempts(2);
        try (var database = Databases.open(Dialect.H2, Book.class);
                var log = new LogLines(Database.class)) {
            var books = BookDao.of(database);
            var book = Book.of("Dune", "Herbert", "12.50");
            database.transaction(
                    strict,
                    () -> {
                        database.transaction(
                                strict.readOnly(), () -> books.count(BookTable.BOOK.STARS.lt(2)));
                        books.insert(book);
                    });
            assertThat(own(log)).isEmpty();

            for (int i = 0; i < 2; i++) {
                database.transaction(
                        () -> database.transaction(strict.readOnly(), () -> books.delete(1L)));
            }
            assertThat(own(log))
                    .satisfiesExactly(
                            line -> assertThat(line).contains("SERIALIZABLE"),
                            line -> assertThat(line).contains("timeout"),
                            line -> assertThat(line).contains("not retried"),
                            line -> assertThat(line).contains("read-only transaction writes"));
        }
    }

    /** Other tests log at the same time. */
    private static List<String> own(LogLines log) {
        return log.records().stream()
                .filter(line -> line.getLongThreadID() == Thread.currentThread().threadId())
                .map(line -> line.getMessage())
                .toList();
    }
}
