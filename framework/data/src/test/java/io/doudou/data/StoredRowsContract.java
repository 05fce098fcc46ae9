package io.doudou.data;

import static io.doudou.data.BookTable.BOOK;
import static io.doudou.data.EarlierDao.earlier;
import static io.doudou.data.PaymentTable.PAYMENT;
import static io.doudou.data.ScoreTable.SCORE;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.schema.Tables;

import org.jooq.exception.MappingException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Phaser;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The records that a DAO or a jOOQ query returns are the rows of the table, on every database. */
@SuppressWarnings("deprecation") // The methods that skip absent values.
abstract class StoredRowsContract {

    @AutoClose private Database database;
    private ScoreDao scores;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database = Databases.open(dialect, Score.class);
        scores = ScoreDao.of(database);
    }

    @Test
    void pagesShowEachRowOnceThoughSortValuesAreEqual() {
        var all =
                scores.insertAll(
                        IntStream.range(0, 300).mapToObj(i -> new Score(0, i % 3)).toList());
        var descending = Comparator.comparing(Score::points).thenComparing(Score::id).reversed();
        // jOOQ renders the second condition.
        for (var where : List.of(noCondition(), SCORE.POINTS.plus(1).gt(0))) {
            var seen = new ArrayList<Score>();
            for (int number = 1; number <= 15; number++) {
                seen.addAll(scores.page(where, Page.of(number, 20), SCORE.POINTS.desc()).items());
            }
            assertThat(seen).hasSameElementsAs(all).isSortedAccordingTo(descending);
        }
        scores.update(new Score(all.getFirst().id(), 9));
        assertThat(scores.page(noCondition(), Page.of(1, 300)).items())
                .isSortedAccordingTo(Comparator.comparing(Score::id));
    }

    @Test
    void writesReturnValuesAsPreciseAsTheirColumns() {
        Tables.update(database, Payment.class);
        var payments = PaymentDao.of(database);
        var inserted = payments.insert(payment(0, "12.5"));
        assertThat(payments.get(inserted.id())).contains(inserted);
        var updated = payments.update(payment(inserted.id(), "1E+2"));
        assertThat(updated).isEqualTo(payments.get(inserted.id()));
        var batch = payments.insertAll(Collections.nCopies(51, payment(0, "3.000")));
        assertThat(payments.select(PAYMENT.ID.ne(inserted.id()), PAYMENT.ID)).isEqualTo(batch);
    }

    private static Payment payment(long id, String amount) {
        var time = OffsetDateTime.parse("2026-01-01T10:00:00.123456789+02:00");
        return new Payment(
                id,
                new BigDecimal(amount),
                -0.0,
                time.toInstant(),
                time,
                time.atZoneSameInstant(ZoneId.of("Asia/Tokyo")),
                time.toLocalDateTime(),
                time.toLocalTime());
    }

    @Test
    void writesReturnTheColumnsThatTheyLeaveOut() {
        Tables.update(database, Draft.class);
        var drafts = DraftDao.of(database);
        var batch = drafts.insertAll(Collections.nCopies(201, new Draft(0, "Ada", 0, "open")));
        assertThat(drafts.select(noCondition(), DraftTable.DRAFT.ID)).isEqualTo(batch);
        long id = batch.getFirst().id();
        assertThat(drafts.update(new Draft(id, "Eve", 1, "done")))
                .contains(new Draft(id, "Ada", 1, "done"));
    }

    @Test
    void aPartialUpdateReturnsTheWholeRow() {
        var score = scores.insert(new Score(0, 5));
        assertThat(earlier(database, scores).updatePresent(new Score(score.id(), 0)))
                .contains(score);
    }

    @Test
    void writesReturnWhatAnSqlTypeMadeOfAValue() {
        Tables.update(database, Reading.class);
        var readings = ReadingDao.of(database);
        var level = new BigDecimal("1.26");
        var stored = new ArrayList<Reading>();
        stored.add(readings.insert(new Reading(1, 1, level)));
        stored.addAll(
                readings.insertAll(List.of(new Reading(2, 1, level), new Reading(1, 2, level))));
        assertThat(readings.select(noCondition())).containsExactlyInAnyOrderElementsOf(stored);
        assertThat(readings.update(new Reading(1, 1, level.negate())))
                .isEqualTo(readings.get(new ReadingDao.Key(1, 1)));
    }

    @Test
    void aJooqQueryGivesTheRecordsOfTheTable() {
        Tables.update(database, Book.class, Payment.class);
        var dune = BookDao.of(database).insert(Book.of("Dune", "Herbert", "12.50"));
        var jooq = database.jooq();
        assertThat(jooq.selectFrom(BOOK).fetchInto(Book.class)).containsExactly(dune);
        assertThat(jooq.selectFrom(BOOK.as("b")).fetchInto(Book.class)).containsExactly(dune);
        assertThat(jooq.selectFrom(jooq.selectFrom(BOOK).asTable("b")).fetchInto(Book.class))
                .containsExactly(dune);
        var paid = PaymentDao.of(database).insert(payment(0, "1"));
        assertThat(jooq.selectFrom(PAYMENT).fetchSingleInto(Payment.class)).isEqualTo(paid);
    }

    @Test
    void aJoinGivesEachRecordTheColumnsOfItsOwnTable() {
        Tables.update(database, Ticket.class);
        var score = scores.insert(new Score(1, 5));
        var ticket = TicketDao.of(database).insert(new Ticket(77));
        var row = database.jooq().select().from(SCORE).crossJoin(TicketTable.TICKET).fetchSingle();
        assertThat(row.into(Score.class)).isEqualTo(score);
        assertThat(row.into(Ticket.class)).isEqualTo(ticket);
    }

    @Test
    void plainSqlGivesRecordsByTheNamesOfItsColumns() {
        var score = scores.insert(new Score(0, 5));
        assertThat(database.jooq().fetch("select points, id from score").into(Score.class))
                .containsExactly(score);
        assertThatExceptionOfType(MappingException.class)
                .isThrownBy(() ->
                        database.jooq()
                                .fetch("select 1.5 as points, id from score")
                                .into(Score.class))
                .withMessageContaining("points");
    }

    @Test
    void aQueryThatLacksAColumnOrHasItTwiceGivesNoRecord() {
        scores.insertAll(List.of(new Score(1, 5), new Score(2, 6)));
        var jooq = database.jooq();
        assertThatExceptionOfType(MappingException.class)
                .isThrownBy(() -> jooq.select(SCORE.ID).from(SCORE).fetchInto(Score.class))
                .withMessageContaining("points");
        var next = SCORE.as("next");
        var pair = jooq.select().from(SCORE).join(next).on(next.ID.gt(SCORE.ID)).fetchSingle();
        assertThatExceptionOfType(MappingException.class)
                .isThrownBy(() -> pair.into(Score.class))
                .withMessageContaining("more than once");
        assertThat(pair.into(next).into(Score.class)).isEqualTo(new Score(2, 6));
    }

    @Test
    void generatedKeysContinueAfterAKeyThatWasGiven() {
        scores.insert(new Score(1, 0));
        assertThat(scores.insert(new Score(0, 0)).id()).isGreaterThan(1);
        var batch = scores.insertAll(List.of(new Score(20, 0), new Score(10, 0), new Score(0, 0)));
        assertThat(batch.getLast().id()).isGreaterThan(20);
        scores.upsert(new Score(100, 0));
        scores.insert(new Score(50, 0));
        assertThat(scores.insert(new Score(0, 0)).id()).isGreaterThan(100);
    }

    @Test
    void aGivenKeyCommitsNothing() {
        Database.Action<RuntimeException> work =
                () -> {
                    scores.insert(new Score(0, 0));
                    scores.insert(new Score(10, 0));
                    throw new IllegalStateException("changed my mind");
                };
        assertThatIllegalStateException().isThrownBy(() -> database.transaction(work));
        assertThat(scores.count(noCondition())).isZero();
    }

    @Test
    void concurrentUpsertsOfANewRowAllSucceed() throws Exception {
        Tables.update(database, Loan.class);
        var loans = LoanDao.of(database);
        var together = new Phaser(4);
        Callable<Boolean> writer =
                () -> {
                    try {
                        for (int user = 0; user < 100; user++) {
                            together.awaitAdvanceInterruptibly(
                                    together.arrive(), Bounded.SECONDS, TimeUnit.SECONDS);
                            loans.upsert(new Loan(user, 1, 14));
                        }
                        return true;
                    } finally {
                        together.arriveAndDeregister();
                    }
                };
        Bounded.all(Thread.ofPlatform().daemon(), Collections.nCopies(4, writer));
        assertThat(loans.count(noCondition())).isEqualTo(100);
    }
}
