package io.doudou.data;

import static io.doudou.data.Conditions.allRows;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.jooq.impl.DSL.noCondition;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Each test starts with the same database content. */
class RolledBackTest {

    private static final Database DATABASE = Databases.open(Dialect.H2, Book.class);
    private static final BookDao BOOKS = BookDao.of(DATABASE);

    @RegisterExtension final RolledBack rolledBack = RolledBack.of(DATABASE);

    @BeforeAll
    static void insertABook() {
        BOOKS.insert(Book.of("Dune", "Herbert", "12.50"));
    }

    @AfterAll
    static void close() {
        assertThat(BOOKS.count(noCondition())).isOne();
        DATABASE.close();
    }

    @RepeatedTest(2)
    void changesAreRolledBackBetweenTests() throws InterruptedException {
        assertThat(BOOKS.count(noCondition())).isOne();
        DATABASE.transaction(() -> BOOKS.insert(Book.of("Emma", "Austen", "9.99")));
        // Inserts on another thread, as a request handler does.
        var handler =
                Thread.ofVirtual().start(() -> BOOKS.insert(Book.of("Ivanhoe", "Scott", "7")));
        Bounded.join(handler);
        Database.Action<RuntimeException> failing =
                () -> {
                    BOOKS.deleteWhere(allRows());
                    throw new IllegalStateException("no");
                };
        assertThatIllegalStateException().isThrownBy(() -> DATABASE.transaction(failing));
        assertThat(BOOKS.count(noCondition())).isEqualTo(3);
        assertThat(BOOKS.deleteWhere(allRows())).isEqualTo(3);
    }

    @Test
    void closingAStreamKeepsWhatWasWrittenWhileItWasOpen() {
        try (var all = BOOKS.stream(noCondition())) {
            assertThat(all.next()).isNotNull();
            BOOKS.insert(Book.of("Emma", "Austen", "9.99"));
        }
        assertThat(BOOKS.count(noCondition())).isEqualTo(2);
    }
}
