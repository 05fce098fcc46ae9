package io.doudou.data;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.ConstraintViolated.Rule;
import io.doudou.data.Transaction.Isolation;
import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;
import io.doudou.testkit.DatabaseServer;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;

/** Database failures map to exceptions that tell the caller how to recover. */
class FailuresTest {

    /** The MySQL of these tests is too old to enforce a check. */
    @Test
    void mySqlReportsAViolatedCheckWithoutTheUsualState() {
        var failure =
                new SQLException("Check constraint 'stock_chk_1' is violated.", "HY000", 3819);

        assertThat(Failures.inTransaction(failure))
                .isInstanceOfSatisfying(
                        ConstraintViolated.class,
                        it -> assertThat(it.rule()).isEqualTo(ConstraintViolated.Rule.CHECK));
    }

    @ParameterizedTest
    @EnumSource(names = {"H2", "SQLITE"})
    void aViolatedConstraintIsNamed(Dialect dialect) {
        try (var database = Databases.open(dialect, Book.class, Review.class)) {
            var book = BookDao.of(database).insert(Book.of("Dune", "Herbert", "12.50"));
            var reviews = ReviewDao.of(database);
            var first = reviews.insert(new Review(0, book.id(), "Ada", 5, "ignored"));
            assertThat(first.answer()).isEqualTo("none");

            var twice = violation(() -> reviews.insert(new Review(0, book.id(), "Ada", 4, "")));
            assertThat(twice.rule()).isEqualTo(Rule.UNIQUE);
            var unknown = violation(() -> reviews.insert(new Review(0, -1, "Ada", 4, "")));
            assertThat(unknown.rule()).isEqualTo(Rule.FOREIGN_KEY);
            // SQLite names columns in place of an index, and no foreign key.
            if (dialect != Dialect.SQLITE) {
                assertThat(twice.constraint()).isEqualToIgnoringCase("review_author");
                assertThat(unknown.constraint()).isEqualToIgnoringCase("review_book");
            }
            // This MySQL version parses check constraints, but ignores them.
            if (dialect != Dialect.MYSQL) {
                var stars = violation(() -> reviews.insert(new Review(0, book.id(), "Bob", 6, "")));
                assertThat(stars.rule()).isEqualTo(Rule.CHECK);
                assertThat(stars.constraint()).isEqualToIgnoringCase("review_stars");
            }
            BookDao.of(database).delete(book.id());
            assertThat(reviews.count(noCondition())).isZero();
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aViolatedConstraintIsNamedOnAServer(Dialect dialect) {
        aViolatedConstraintIsNamed(dialect);
    }

    private static ConstraintViolated violation(Runnable insert) {
        return catchThrowableOfType(ConstraintViolated.class, insert::run);
    }

    @Tag("system")
    @Test
    void aLostConnectionRollsBackAndThePoolRecovers() {
        try (var server = DatabaseServer.postgres();
                var database = Database.at(server.newDatabase())) {
            Tables.update(database, Book.class);
            var books = BookDao.of(database);
            Database.Action<RuntimeException> work =
                    () -> {
                        books.insert(Book.of("Dune", "Herbert", "12.50"));
                        server.kill();
                        // Later statements and the commit fail too.
                        for (int i = 0; i < 2; i++) {
                            assertThatExceptionOfType(DatabaseUnavailable.class)
                                    .isThrownBy(() -> books.count(noCondition()));
                        }
                    };
            assertThatExceptionOfType(DatabaseUnavailable.class)
                    .isThrownBy(() -> database.transaction(work));
            server.restart();
            assertThat(books.select(noCondition())).isEmpty();

            server.kill();
            assertThatExceptionOfType(DatabaseException.class)
                    .isThrownBy(() -> books.insert(Book.of("Emma", "Austen", "9.99")))
                    .isNotInstanceOf(StatementRefused.class);
            server.restart();
            books.insert(Book.of("Emma", "Austen", "9.99"));
        }
    }

    /** Both transactions read the balance before either writes it, so one of them conflicts. */
    @ParameterizedTest
    @EnumSource(names = "H2")
    void aConflictingTransactionIsRetried(Dialect dialect) throws Exception {
        try (var database = Database.at(Databases.create(dialect))) {
            var sql = database.jooq();
            sql.execute("create table account (balance int)");
            sql.execute("insert into account values (10)");
            var bothHaveRead = new CountDownLatch(2);
            var runs = new AtomicInteger();
            var terms = Transaction.PLAIN.isolated(Isolation.REPEATABLE_READ).attempts(3);
            Callable<Void> deposit =
                    () -> {
                        database.transaction(
                                terms,
                                () -> {
                                    runs.incrementAndGet();
                                    var balance = sql.fetchValue("select balance from account");
                                    bothHaveRead.countDown();
                                    Bounded.await(bothHaveRead);
                                    sql.execute("update account set balance = ? + 1", balance);
                                });
                        return null;
                    };
            Bounded.all(List.of(deposit, deposit));
            assertThat(sql.fetchValue("select balance from account")).isEqualTo(12);
            assertThat(runs).hasValue(3);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = "POSTGRES")
    void aConflictingTransactionIsRetriedOnAServer(Dialect dialect) throws Exception {
        aConflictingTransactionIsRetried(dialect);
    }

    @Test
    void anExhaustedPoolTimesOutAndRecovers() {
        var url = Databases.create(Dialect.H2);
        // The first connection to H2 may take longer than the timeout below.
        try (var database = Database.at(url)) {
            Tables.update(database, Book.class);
        }
        var settings =
                Settings.none()
                        .with(DatabaseOptions.URL, url)
                        .with(DatabaseOptions.CONNECTIONS_MAX, 1)
                        .with(DatabaseOptions.CONNECTION_TIMEOUT, Duration.ofSeconds(2));
        try (var database = Database.of(settings)) {
            eventually(() -> isAvailable(database));
            var books = BookDao.of(database);
            try (var held = books.stream(noCondition())) {
                assertThat(held.next()).isNull();
            }
            try (var _ = books.stream(noCondition())) {
                assertThatExceptionOfType(DatabaseUnavailable.class)
                        .isThrownBy(() -> books.count(noCondition()))
                        .withMessageContaining("2000 ms");
            }
            assertThat(books.count(noCondition())).isZero();
        }
    }

    @Tag("system")
    @Test
    void aProgramStartsWhileItsDatabaseIsDownAndRecovers() {
        try (var server = DatabaseServer.postgres()) {
            var settings =
                    Settings.none()
                            .with(DatabaseOptions.URL, server.newDatabase())
                            .with(DatabaseOptions.CONNECTION_TIMEOUT, Duration.ofSeconds(2));
            server.kill();
            try (var database = Database.of(settings)) {
                assertThatExceptionOfType(DatabaseUnavailable.class)
                        .isThrownBy(() -> database.jooq().selectOne().fetch())
                        .withMessageContaining("127.0.0.1:" + server.port());
                server.restart();
                eventually(() -> isAvailable(database));
            }
        }
    }

    /** On a busy machine a new connection may take longer than a short timeout. */
    private static boolean isAvailable(Database database) {
        try {
            return database.jooq().selectOne().fetch().size() == 1;
        } catch (DatabaseUnavailable notYet) {
            return false;
        }
    }

    @Tag("system")
    @Test
    void aWriteOnALostConnectionHasAnUnknownOutcome() {
        try (var database = Database.at(Databases.create(Dialect.POSTGRES))) {
            var sql = database.jooq();
            sql.execute("create table account (balance int)");
            var change = "insert into account select 1 from pg_terminate_backend(pg_backend_pid())";
            assertThatExceptionOfType(OutcomeUnknown.class).isThrownBy(() -> sql.execute(change));
            assertThat(sql.fetchValue("select count(*) from account")).isEqualTo(0L);

            var query = sql.select(DSL.field("pg_terminate_backend(pg_backend_pid())"));
            assertThatExceptionOfType(OutcomeUnknown.class)
                    .isThrownBy(query::fetch)
                    .matches(it -> it.fault().status() == 500);

            sql.execute("create view outage as " + query.getSQL());
            assertThatExceptionOfType(OutcomeUnknown.class)
                    .isThrownBy(sql.selectFrom("outage")::fetch)
                    .matches(it -> it.fault().status() == 503);
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void aTableInLatin1StoresItsLettersAndRefusesOthers(Dialect dialect) {
        try (var database = Databases.open(dialect, Word.class)) {
            database.jooq().execute("alter table `Order` convert to character set latin1");
            var words = WordDao.of(database);
            var street = new Word("Stra\u00dfe", "\u00e9", null, 1);
            words.insert(street);
            assertThat(words.select(WordTable.WORD.TWO_WORDS.eq("\u00e9"))).containsExactly(street);
            var book = "\ud83d\udcd6";
            assertCallersFault(() -> words.insert(new Word("book", book, null, 1)));
            assertCallersFault(() -> words.select(WordTable.WORD.TWO_WORDS.eq(book)));
            assertCallersFault(() -> words.select(words.containing(book)));
        }
    }

    @Tag("system")
    @ParameterizedTest
    @CsvSource({
        "POSTGRES, set local statement_timeout = 50; select pg_sleep(60)",
        "MARIADB, set statement max_statement_time = 0.05 for select sleep(60)",
        "MYSQL, select /*+ max_execution_time(50) */ 1 from mysql.user where sleep(60)"
    })
    void theServersOwnTimeoutMayBeRetried(Dialect dialect, String sql) {
        try (var database = Database.at(Databases.create(dialect))) {
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> database.transaction(() -> database.jooq().execute(sql)))
                    .satisfies(refused -> assertThat(refused.fault().status()).isEqualTo(503));
        }
    }

    @Test
    void aTransactionThatTheServerEndedAsIdleMayBeRetried() {
        assertThat(Failures.inTransaction(new SQLException("idle", "25P03")))
                .isInstanceOf(DatabaseUnavailable.class);
    }

    /** The server of the tests is older, and has other codes for this. */
    @ParameterizedTest
    @CsvSource({"1270, COERCIBLE, 400", "1270, IMPLICIT, 500", "3988, '', 400"})
    void textThatMySql84CannotCompareIsAClientError(int code, String message, int status) {
        var failure = Failures.ofCommit(new SQLException(message, "HY000", code));

        assertThat(failure.fault().status()).isEqualTo(status);
    }

    @ParameterizedTest
    @EnumSource(names = "H2")
    void anInvalidEnumValueIsAClientError(Dialect dialect) {
        try (var database = Databases.open(dialect, Word.class)) {
            database.jooq()
                    .execute(
                            dialect == Dialect.H2
                                    ? "alter table \"Order\" alter \"Two Words\" enum('a', 'b')"
                                    : "alter table `Order` modify `Two Words` enum('a', 'b')");
            var words = WordDao.of(database);
            assertCallersFault(() -> words.insert(new Word("a", "c", null, 1)));
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL"})
    void anInvalidEnumValueIsAClientErrorOnAServer(Dialect dialect) {
        anInvalidEnumValueIsAClientError(dialect);
    }

    /** SQLite stores numbers of any size. */
    @ParameterizedTest
    @EnumSource(names = "H2")
    void aValueOutOfRangeIsAClientError(Dialect dialect) {
        try (var database = Databases.open(dialect, Book.class, Loan.class)) {
            database.jooq()
                    .alterTable("loan")
                    .alterColumn("days")
                    .set(SQLDataType.SMALLINT.notNull())
                    .execute();
            var loans = LoanDao.of(database);
            var tooLong = new Loan(1, 7, 100_000);
            assertCallersFault(() -> loans.insert(tooLong));
            assertCallersFault(() -> loans.insertAll(List.of(tooLong)));
        }
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aValueOutOfRangeIsAClientErrorOnAServer(Dialect dialect) {
        aValueOutOfRangeIsAClientError(dialect);
    }

    /** Asserts that the database refuses a statement, and that a service responds with 400. */
    static void assertCallersFault(ThrowingCallable work) {
        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(work)
                .satisfies(refused -> assertThat(refused.fault().status()).isEqualTo(400));
    }
}
