package io.doudou.data;

import static io.doudou.data.BookTable.BOOK;
import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.EarlierDao.earlier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.schema.Tables;
import io.doudou.fault.Answered;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jooq.Condition;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** The behaviour of generated DAOs, on every database. */
@SuppressWarnings("deprecation") // The methods that skip absent values.
abstract class DaoContract {

    private static final String HOSTILE =
            "'; DROP TABLE t_book; -- \" ` \\ % _ \u00e4 \ud83d\udcd6";

    /** More nanoseconds than a {@code long} has. */
    private static final Duration LONG = Duration.ofDays(200_000);

    @AutoClose private Database database;
    private BookDao books;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database = Databases.open(dialect, Book.class, Loan.class, Sample.class);
        books = BookDao.of(database);
    }

    @Test
    void aRecordComesBackAsItWasStoredWithTheKeyThatTheDatabaseGenerated() {
        var dune = books.insert(Book.of("Dune", "Herbert", "12.50"));
        assertThat(dune.id()).isPositive();
        assertThat(books.get(dune.id())).contains(dune);
        assertThat(books.get(dune.id() + 1)).isEmpty();
    }

    @Test
    void aNodeIsReadyOnlyWithTheTablesAndColumnsOfItsDaos() {
        var _ = LabelDao.of(database);
        Runnable check = () -> database.tables().require(database.statements());
        assertThatThrownBy(check::run)
                .hasMessageContainingAll("lacks the table label:", "doudou ddl migration");

        database.jooq().execute("create table label (code varchar(3), version int, later int)");
        assertThatThrownBy(check::run).hasMessageContaining("lacks the column label.text:");

        database.jooq().execute("alter table label add column text varchar(9)");
        check.run();
    }

    @Test
    void manyRecordsAreInsertedTogetherInTheirOrder() {
        var rows =
                IntStream.range(0, 1530)
                        .mapToObj(i -> Book.of("Book " + i, "Somebody", "1.00"))
                        .toList();
        var inserted = books.insertAll(rows);
        assertThat(inserted)
                .extracting(Book::title)
                .isEqualTo(rows.stream().map(Book::title).toList());
        assertThat(books.select(noCondition(), BOOK.ID.asc())).isEqualTo(inserted);
        assertThat(books.insertAll(List.of())).isEmpty();
    }

    @Test
    void anUpdateIncrementsTheVersionAndRejectsAStaleOne() {
        var dune = books.insert(Book.of("Dune", "Herbert", "12.50"));
        var renamed = books.update(dune.withTitle("Dune Messiah")).orElseThrow();
        assertThat(renamed.version()).isEqualTo(dune.version() + 1);
        assertThat(books.get(dune.id())).contains(renamed);
        assertThatExceptionOfType(StaleRow.class).isThrownBy(() -> books.update(dune));
        assertThat(books.delete(dune.id())).isTrue();
        assertThat(books.delete(dune.id())).isFalse();
        assertThat(books.update(renamed)).isEmpty();
    }

    @Test
    void conditionsOrdersAndPagesSelectRows() {
        books.insertAll(
                List.of(
                        Book.of("Dune", "Herbert", "12.50"),
                        Book.of("Emma", "Austen", "9.99"),
                        Book.of("Persuasion", "Austen", "8.00")));
        assertThat(books.select(BOOK.AUTHOR.eq("Austen"), BOOK.PRICE.asc()))
                .extracting(Book::title)
                .containsExactly("Persuasion", "Emma");
        var page =
                books.page(BOOK.PRICE.lt(new BigDecimal("12.50")), Page.of(2, 1), BOOK.TITLE.asc());
        assertThat(page.items()).extracting(Book::title).containsExactly("Persuasion");
        assertThat(page.total()).isEqualTo(2);
        assertThat(page.hasNext()).isFalse();
        assertThat(books.select(BOOK.CREATED_AT.eq(Instant.parse("2026-01-31T10:00:00.123456Z"))))
                .hasSize(3);
        assertThat(books.select(BOOK.GENRE.eq(Book.Genre.CRIME))).isEmpty();
        assertThat(database.jooq().renderInlined(DSL.val(null, BOOK.PUBLISHED))).isEqualTo("null");
        assertThat(books.select(BOOK.TITLE.in(List.of()))).isEmpty();
        assertThat(books.deleteWhere(BOOK.AUTHOR.eq("Austen"))).isEqualTo(2);
    }

    @Test
    void anyTextIsStoredAndFoundAsItIs() {
        var hostile = books.insert(Book.of(HOSTILE, "somebody", "1.00"));
        assertThat(books.select(BOOK.TITLE.eq(HOSTILE))).containsExactly(hostile);
        assertThat(books.update(hostile.withTitle(HOSTILE + HOSTILE))).isPresent();
        assertThat(books.deleteWhere(BOOK.TITLE.contains(HOSTILE))).isOne();
    }

    @Test
    void aTransactionIsDoneAsAWholeOrNotAtAll() {
        var dune = books.insert(Book.of("Dune", "Herbert", "12.50"));
        Database.Action<RuntimeException> work =
                () -> {
                    books.delete(dune.id());
                    assertThat(books.count(noCondition())).isZero();
                    throw new IllegalStateException("changed my mind");
                };
        assertThatIllegalStateException().isThrownBy(() -> database.transaction(work));
        assertThat(books.get(dune.id())).contains(dune);
    }

    @Test
    void aFailedNestedTransactionRollsBackOnlyItself() {
        Database.Action<RuntimeException> nested =
                () -> {
                    books.insert(Book.of("Emma", "Austen", "1"));
                    books.insert(Book.of("Dune", "Nobody", "1"));
                };
        database.transaction(() -> {
            books.insert(Book.of("Dune", "Herbert", "12.50"));
            assertThatExceptionOfType(ConstraintViolated.class)
                    .isThrownBy(() -> database.transaction(nested));
        });
        assertThat(books.select(noCondition())).extracting(Book::title).containsExactly("Dune");
    }

    @Test
    void aValueThatDoesNotFitIsRefusedByName() {
        assertThatExceptionOfType(ValueRefused.class)
                .isThrownBy(() -> books.insert(Book.of("x".repeat(101), "somebody", "1.00")))
                .withMessageContaining("title")
                .withMessageContaining("100 characters");
        assertThatExceptionOfType(ValueRefused.class)
                .isThrownBy(() -> books.insert(Book.of("Dune", "Herbert", "12.505")))
                .withMessageContaining("price");
    }

    @Test
    void aStoredDocumentIsReadThoughItBreaksAConstraint() {
        Tables.update(database, Parcel.class);
        var parcels = ParcelDao.of(database);
        var parcel = new Parcel(1, new Parcel.Content(7, List.of(Book.Genre.CRIME)));
        assertThatExceptionOfType(ValueRefused.class).isThrownBy(() -> parcels.insert(parcel));
        var content = DSL.val(parcel.content(), ParcelTable.PARCEL.CONTENT);
        database.jooq().execute("insert into parcel (id, content) values (1, {0})", content);
        assertThat(parcels.get(1)).contains(parcel);
        if (dialect == Dialect.SQLITE) {
            database.jooq().execute("update parcel set content = replace(content, 'CRIME', 'ODE')");
            assertThatExceptionOfType(DatabaseException.class)
                    .isThrownBy(() -> parcels.get(1))
                    .withMessageContaining("genres[0]");
        }
    }

    @Test
    void aKeyMayHaveSeveralColumns() {
        var loans = LoanDao.of(database);
        loans.insert(new Loan(1, 7, 14));
        loans.insert(new Loan(2, 7, 28));
        assertThat(loans.get(new LoanDao.Key(2, 7))).contains(new Loan(2, 7, 28));
        assertThat(loans.update(new Loan(2, 7, 30))).contains(new Loan(2, 7, 30));
        assertThat(loans.delete(new LoanDao.Key(1, 7))).isTrue();
        assertThat(loans.count(noCondition())).isOne();
    }

    @Test
    void aStatementMayHaveNothingToSet() {
        var loans = LoanDao.of(database);
        var loan = loans.insert(new Loan(1, 7, 14));
        assertThat(earlier(database, loans).updatePresent(new Loan(1, 7, 0))).isPresent();
        assertThat(earlier(database, loans).updatePresent(new Loan(2, 7, 0))).isEmpty();
        assertThat(loans.select(noCondition())).containsExactly(loan);

        Tables.update(database, Ticket.class);
        var tickets = TicketDao.of(database);
        var ticket = tickets.insert(new Ticket(0));
        assertThat(tickets.update(ticket)).contains(ticket);
        assertThat(tickets.insertAll(Collections.nCopies(51, new Ticket(0))))
                .hasSize(51)
                .doesNotHaveDuplicates();
    }

    @Test
    void anUpsertChangesTheRowThatIsThereAndAddsOneThatIsNot() {
        var dune = books.upsert(Book.of("Dune", "Herbert", "12.50"));
        assertThat(dune.id()).isPositive();
        // The same ISBN, which is unique, and no key.
        var cheaper = books.upsert(Book.of("Dune", "Frank Herbert", "9.00"));
        assertThat(cheaper.id()).isEqualTo(dune.id());
        assertThat(books.get(dune.id())).contains(cheaper);
        assertThat(cheaper.author()).isEqualTo("Frank Herbert");
        var renamed = books.upsert(cheaper.withTitle("Dune Messiah"));
        assertThat(books.select(noCondition())).containsExactly(renamed);

        // Columns that the record leaves unset keep their values: here the author.
        var titled =
                earlier(database, books)
                        .upsertPresent(Book.of("Dune", "", "0").withTitle("Children of Dune"));
        assertThat(titled.title()).isEqualTo("Children of Dune");
        assertThat(titled.author()).isEqualTo("Frank Herbert");
        assertThat(titled.price()).isEqualByComparingTo("9");
    }

    @Test
    void aPartialUpsertIncrementsTheVersion() {
        var dune = books.insert(Book.of("Dune", "Herbert", "12.50"));
        assertThat(books.upsertPresent(dune.withTitle("Dune Messiah")).version()).isOne();
        assertThatExceptionOfType(StaleRow.class).isThrownBy(() -> books.update(dune));
    }

    @Test
    void anUpsertNeverChangesARowThatItDoesNotMatch() {
        Tables.update(database, Account.class);
        var accounts = AccountDao.of(database);
        var ada = accounts.upsert(new Account(0, "ada@example.org", "ada"));
        var bob = accounts.upsert(new Account(0, "bob@example.org", "bob"));
        for (var clashing :
                List.of(
                        new Account(0, bob.mail(), "ada"),
                        new Account(0, "eve@example.org", "ada"),
                        new Account(bob.id(), bob.mail(), "ada"),
                        new Account(99, "eve@example.org", "ada"))) {
            assertThatExceptionOfType(ConstraintViolated.class)
                    .as("%s", clashing)
                    .isThrownBy(() -> accounts.upsert(clashing))
                    .matches(violated -> violated.rule() == ConstraintViolated.Rule.UNIQUE);
        }
        var withoutMail = accounts.upsert(new Account(0, null, "eve"));
        assertThat(accounts.select(noCondition())).containsExactlyInAnyOrder(ada, bob, withoutMail);
    }

    @Test
    void manyRowsAreChangedByACondition() {
        books.insertAll(
                List.of(
                        Book.of("Emma", "Austen", "9.99"),
                        Book.of("Persuasion", "Austen", "8.00")));
        var loans = LoanDao.of(database);
        loans.insertAll(List.of(new Loan(1, 7, 14), new Loan(2, 7, 28), new Loan(3, 8, 14)));
        assertThat(loans.updateWhere(LoanTable.LOAN.BOOK_ID.eq(7L), new Loan(0, 0, 30)))
                .isEqualTo(2);
        assertThat(loans.get(new LoanDao.Key(2, 7))).contains(new Loan(2, 7, 30));
        assertThat(loans.get(new LoanDao.Key(3, 8))).contains(new Loan(3, 8, 14));
        assertThat(earlier(database, loans).updatePresentWhere(allRows(), new Loan(0, 0, 0)))
                .isZero();
    }

    @Test
    void anUnstorableValueIsRejectedBeforeItIsSent() {
        var book = Book.of("Dune", "Herbert", "12.50");
        assertRefused("created_at", () -> books.insert(changed(book, Instant.MAX, List.of())));
        assertRefused("duration", () -> count(SampleTable.SAMPLE.DURATION.gt(LONG)));
        assertRefused("title", () -> books.insert(book.withTitle("half \ud83d")));
        if (dialect == Dialect.POSTGRES) {
            assertRefused("title", () -> books.insert(book.withTitle("a\0b")));
            assertRefused(
                    "tags", () -> books.insert(changed(book, book.createdAt(), List.of("\\\0"))));
            assertThat(books.select(books.containing("a\0b"))).isEmpty();
        }
        if (dialect.isMySql()) {
            assertRefused("fine", () -> count(SampleTable.SAMPLE.FINE.eq(Double.NaN)));
            assertRefused("date", () -> count(SampleTable.SAMPLE.DATE.lt(LocalDate.MAX)));
        }
        var tags = List.of("\\u0000", "%", "\"", "\ud83d\udcd6");
        var kept = books.insert(changed(book, book.createdAt(), tags));
        assertThat(books.get(kept.id())).contains(kept);
    }

    private long count(Condition condition) {
        return SampleDao.of(database).count(condition);
    }

    private static void assertRefused(String column, ThrowingCallable work) {
        assertThatExceptionOfType(ValueRefused.class)
                .isThrownBy(work)
                .satisfies(refused -> assertThat(refused.column()).isEqualTo(column));
    }

    private static Book changed(Book book, Instant createdAt, List<String> tags) {
        return new Book(
                book.id(),
                book.title(),
                book.isbn(),
                book.author(),
                book.published(),
                book.price(),
                createdAt,
                book.genre(),
                tags,
                book.pages(),
                book.stars(),
                book.publisher(),
                book.version());
    }

    @Test
    void anInvalidPageIsAClientError() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Page.of(0, 20))
                .satisfies(refused ->
                        assertThat(((Answered) refused).fault().status()).isEqualTo(400));
    }

    @Test
    void rowsAreStreamedLazily() {
        books.insertAll(
                IntStream.range(0, 1200)
                        .mapToObj(i -> Book.of("Book " + (1000 + i), "Somebody", "1.00"))
                        .toList());
        try (var all = books.stream(BOOK.AUTHOR.eq("Somebody"), BOOK.TITLE.asc())) {
            assertThat(all.next()).extracting(Book::title).isEqualTo("Book 1000");
            // Other statements can run while the stream is open.
            assertThat(books.count(noCondition())).isEqualTo(1200);
            assertThat(all).hasSize(1199);
            assertThat(all.next()).isNull();
        }
    }

    @Test
    @Tag("thorough")
    void aListMayBeLongerThanTheParametersOfTheDatabase() {
        var dune = books.insert(Book.of("Dune", "Herbert", "12.50"));
        var ids = LongStream.range(0, 70_000).boxed().toList();
        assertThat(books.select(BOOK.ID.in(ids))).containsExactly(dune);
        var instants =
                LongStream.range(0, dialect == Dialect.SQLITE ? 20_000 : 70_000)
                        .mapToObj(second -> dune.createdAt().plusSeconds(second))
                        .toList();
        assertThat(books.select(BOOK.CREATED_AT.in(instants))).containsExactly(dune);
    }

    @Test
    void everyTypeComesBackAsItWas() {
        var samples = SampleDao.of(database);
        boolean isExact = dialect != Dialect.SQLITE;
        var instant = Instant.parse("2026-03-29T01:30:00.000001Z");
        var sample =
                new Sample(
                        UUID.fromString("6f1c1f9e-5b1b-4a53-9d9e-3c1d0c1f0a11"),
                        true,
                        (byte) -128,
                        Short.MIN_VALUE,
                        Integer.MAX_VALUE,
                        Long.MIN_VALUE,
                        1.5f,
                        0.1,
                        'ß',
                        "long ".repeat(20_000),
                        new BigDecimal(isExact ? "-12345678901234567890.12" : "-1234567890123.12"),
                        new BigDecimal("0.0000000001"),
                        new BigInteger(
                                isExact ? "12345678901234567890123456789012345678" : "-123456789"),
                        instant,
                        LocalDate.of(1, 1, 1),
                        LocalTime.of(23, 59, 59, 999_999_000),
                        // This time does not exist in Berlin: daylight saving time skips it.
                        LocalDateTime.of(2026, 3, 29, 2, 30),
                        instant.atOffset(ZoneOffset.UTC),
                        instant.atZone(ZoneOffset.UTC),
                        Duration.ofMillis(-90_001),
                        Book.Genre.CRIME,
                        List.of(new Book.Publisher("a \"quoted\" name", null)),
                        Set.of(7),
                        Map.of("price", new BigDecimal("1.25")),
                        new Book.Publisher("'; --", "Zürich"),
                        OptionalLong.of(-1),
                        OptionalDouble.empty(),
                        null,
                        null,
                        null,
                        null,
                        null);
        samples.insert(sample);
        assertThat(samples.get(sample.id())).contains(sample);
        assertThat(samples.update(sample)).contains(sample);
        var table = SampleTable.SAMPLE;
        assertThat(
                        samples.count(
                                table.INSTANT
                                        .eq(sample.instant())
                                        .and(table.DATE.eq(sample.date()))
                                        .and(table.DATE_TIME.eq(sample.dateTime()))
                                        .and(table.ID.eq(sample.id()))
                                        .and(table.DURATION.lt(Duration.ZERO))
                                        .and(table.LETTER.eq('ß'))
                                        .and(table.YES.eq(true))
                                        .and(table.NO_INT.isNull())))
                .isOne();
    }

    @Test
    void anEmptyPageStillSaysHowManyRowsThereAre() {
        books.insert(Book.of("Dune", "Herbert", "12.50"));
        var page = books.page(noCondition(), Page.of(1, 0));
        assertThat(page.items()).isEmpty();
        assertThat(page.total()).isOne();
    }
}
