package io.doudou.data;

import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.EarlierDao.earlier;
import static io.doudou.data.EssayTable.ESSAY;
import static io.doudou.data.MomentTable.MOMENT;
import static io.doudou.data.ShelfTable.SHELF;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.schema.Tables;

import org.jooq.Field;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A write changes the row that it means, exactly as it reports, or it throws. */
@SuppressWarnings("deprecation") // The methods that skip absent values.
abstract class FaithfulWritesContract {

    @AutoClose private Database database;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database = Databases.open(dialect);
    }

    @Test
    void theKeyOfADeletedRowIsNotGeneratedAgain() {
        Tables.update(database, Shelf.class);
        var shelves = ShelfDao.of(database);
        var deleted = shelves.insert(new Shelf(0, "crime"));
        shelves.delete(deleted.id());
        var next = shelves.insert(new Shelf(0, "poetry"));
        assertThat(shelves.update(deleted)).isEmpty();
        assertThat(shelves.select(noCondition())).containsExactly(next);
    }

    @Test
    void anUpsertOfAnOutdatedRecordIsRefused() {
        Tables.update(database, Label.class, Book.class);
        var labels = earlier(database, LabelDao.of(database));
        labels.upsert(new Label("new", "fresh", 0));
        var first = labels.upsert(new Label("new", "first", 0));
        var second = labels.upsert(new Label("new", "second", first.version()));
        assertThat(second).isEqualTo(new Label("new", "second", 2));
        assertThatExceptionOfType(StaleRow.class).isThrownBy(() -> labels.upsert(first));
        assertThatExceptionOfType(StaleRow.class).isThrownBy(() -> labels.upsertPresent(first));
        assertThat(labels.upsertPresent(new Label("new", "", 2)))
                .isEqualTo(new Label("new", "second", 3));
        assertThat(labels.upsert(new Label("new", "fresh", 0)))
                .isEqualTo(new Label("new", "fresh", 4));

        var books = BookDao.of(database);
        var dune = books.upsert(books.insert(Book.of("Dune", "Herbert", "12.50")));
        var renamed = books.upsert(dune.withTitle("Dune Messiah"));
        assertThatExceptionOfType(StaleRow.class).isThrownBy(() -> books.upsert(dune));
        books.delete(dune.id());
        books.insert(Book.of("Dune", "Another", "1"));
        assertThatExceptionOfType(ConstraintViolated.class).isThrownBy(() -> books.upsert(renamed));
    }

    @Test
    void aStrictDaoRefusesCallsThatWouldLoseAValue() {
        Tables.update(database, Label.class);
        var labels = LabelDao.of(database);
        var read = labels.upsert(new Label("a", "100", 0));
        var later = labels.upsert(new Label("a", "150", 0));
        var empty = new Label("a", "", 1);
        database.transaction(() -> {
            assertThatExceptionOfType(StaleRow.class).isThrownBy(() -> labels.upsert(read));
            assertThatIllegalArgumentException().isThrownBy(() -> labels.updatePresent(empty));
            assertThatIllegalArgumentException().isThrownBy(() -> labels.upsertPresent(empty));
            assertThatIllegalArgumentException()
                    .isThrownBy(() -> labels.updatePresentWhere(allRows(), empty));
            assertThatExceptionOfType(IllegalStateException.class)
                    .isThrownBy(() -> labels.stream(noCondition()));
        });
        assertThat(labels.get("a")).contains(later);
    }

    @Test
    void anUpdateOfNamedColumnsStoresEmptyValuesAndKeepsTheOthers() {
        Tables.update(database, Essay.class);
        var essays = EssayDao.of(database);
        essays.insert(new Essay(1, "summary", "body"));
        var values = new Essay(1, "", "new");
        assertThat(essays.updateColumns(values, List.of(ESSAY.SUMMARY)))
                .contains(new Essay(1, "", "body"));
        essays.updateColumnsWhere(ESSAY.ID.eq(1), new Essay(0, "other", ""), List.of(ESSAY.BODY));
        assertThat(essays.get(1)).contains(new Essay(1, "", ""));
        assertThatIllegalArgumentException()
                .isThrownBy(() -> essays.updateColumns(values, List.of(ESSAY.ID)));
    }

    @Test
    void anUpsertSaysThatItDoesNotMatchBySeveralUniqueColumns() {
        Tables.update(database, Seat.class);
        var seats = SeatDao.of(database);
        seats.upsert(new Seat(0, 1, 1));
        assertThatExceptionOfType(ConstraintViolated.class)
                .isThrownBy(() -> seats.upsert(new Seat(0, 1, 1)))
                .withMessageContaining("find the row first");
    }

    @Test
    void aKeyThatNoRowCanHaveFindsNothing() {
        Tables.update(database, Label.class);
        var labels = LabelDao.of(database);
        var label = labels.insert(new Label("abc", "", 0));
        for (var key : List.of("abcd", "a\0c", "a\ud83d")) {
            assertThat(labels.get(key)).isEmpty();
            assertThat(database.transaction(() -> labels.lock(key))).isEmpty();
            assertThat(labels.delete(key)).isFalse();
        }
        assertThat(labels.select(noCondition())).containsExactly(label);
    }

    @Test
    void aYearIsStoredExactlyOrRefused() {
        Tables.update(database, Moment.class);
        var moments = MomentDao.of(database);
        for (int year : new int[] {-5000, -4713, -4712, 1, 9999, 10_000, 294_276, 6_000_000}) {
            var time = LocalDateTime.of(year, 1, 1, 0, 0);
            boolean fits =
                    dialect == Dialect.H2
                            || (dialect == Dialect.POSTGRES && year >= -4712 && year <= 294_276)
                            || (year >= 0 && year <= 9999);
            check(moments, new Moment(1, time.toLocalDate(), null, null), fits);
            check(moments, new Moment(1, null, time, null), fits);
            check(moments, new Moment(1, null, null, time.atOffset(ZoneOffset.UTC)), fits);
        }
        boolean hasInfinity = dialect == Dialect.POSTGRES;
        check(moments, new Moment(1, null, null, OffsetDateTime.MAX), hasInfinity);
        check(moments, new Moment(1, null, null, OffsetDateTime.MIN), hasInfinity);
        var ends = new Moment(1, LocalDate.MAX, LocalDateTime.MIN, null);
        check(moments, ends, hasInfinity || dialect == Dialect.H2);
    }

    @Test
    void theYearZeroComesBackOrIsRefused() {
        Tables.update(database, Moment.class);
        var moments = MomentDao.of(database);
        for (int day : new int[] {28, 29}) {
            var time = LocalDateTime.of(0, 2, day, 10, 0);
            boolean fits = day == 28 || dialect.isEmbedded();
            check(moments, new Moment(1, time.toLocalDate(), null, null), fits);
            check(moments, new Moment(1, null, time, null), fits);
            check(moments, new Moment(1, null, null, time.atOffset(ZoneOffset.UTC)), fits);
        }
    }

    @Test
    void aVersionDoesNotOverflow() {
        Tables.update(database, Label.class);
        var labels = LabelDao.of(database);
        var last = labels.insert(new Label("a", "last", Integer.MAX_VALUE));
        List<Runnable> writes =
                List.of(
                        () -> labels.update(last),
                        () -> labels.upsert(new Label("a", "fresh", 0)),
                        () -> labels.updateWhere(allRows(), last),
                        () -> labels.updateWhere(LabelTable.LABEL.CODE.like("a"), last));
        for (var write : writes) {
            assertThatExceptionOfType(DatabaseException.class).isThrownBy(write::run);
        }
        assertThat(labels.get("a")).contains(last);
    }

    @Test
    void aShortVersionCountsToItsEnd() {
        Tables.update(database, Tally.class);
        var tallies = TallyDao.of(database);
        var first = tallies.insert(new Tally(1, 0, (short) (Short.MAX_VALUE - 1)));
        var last = tallies.update(first).orElseThrow();
        assertThat(last.version()).isEqualTo(Short.MAX_VALUE);
        assertThatExceptionOfType(DatabaseException.class).isThrownBy(() -> tallies.update(last));
        assertThat(tallies.get(1)).contains(last);
    }

    @Test
    void pagesSortTextsWithALongCommonPrefix() {
        Tables.update(database, Essay.class);
        var essays = EssayDao.of(database);
        for (int id = 1; id <= 4; id++) {
            var text = "x".repeat(1000) + (9 - id);
            essays.insert(new Essay(id, text, text));
        }
        for (var column : List.of(EssayTable.ESSAY.SUMMARY, EssayTable.ESSAY.BODY)) {
            assertThat(essays.page(noCondition(), Page.of(1, 2), column).items())
                    .extracting(Essay::id)
                    .containsExactly(4, 3);
            assertThat(walk(essays, column)).extracting(Essay::id).containsExactly(4, 3, 2, 1);
        }
        if (dialect.isMySql()) {
            essays.updateWhere(allRows(), new Essay(0, "", "x".repeat(9000)));
            assertThatExceptionOfType(PageRefused.class)
                    .isThrownBy(() -> walk(essays, EssayTable.ESSAY.BODY))
                    .withMessageContaining("max_sort_length");
        }
    }

    @Test
    void aCursorVisitsEachConstantOfAnEnumByName() {
        Tables.update(database, Blank.class);
        var blank = BlankTable.BLANK;
        var genres = List.of(Book.Genre.values());
        for (var genre : genres) {
            var insert = database.jooq().insertInto(blank, blank.ID, blank.GENRE);
            insert.values(genres.indexOf(genre), genre).execute();
        }
        assertThat(walk(BlankDao.of(database), blank.GENRE))
                .map(row -> String.valueOf(row.genre()))
                .hasSameSizeAs(genres)
                .doesNotHaveDuplicates()
                .isSorted();
    }

    private static <R> List<R> walk(Dao<R, ?> dao, Field<?> order) {
        var rows = new ArrayList<R>();
        var cursor = Optional.of("");
        while (cursor.isPresent() && rows.size() < 100) {
            var page = dao.pageAfter(noCondition(), cursor.get(), 1, order);
            rows.addAll(page.items());
            cursor = page.next();
        }
        return rows;
    }

    private static void check(MomentDao moments, Moment moment, boolean fits) {
        if (fits) {
            assertThat(moments.insert(moment)).isEqualTo(moment);
            assertThat(moments.get(1)).contains(moment);
            moments.delete(1);
        } else {
            assertThatExceptionOfType(ValueRefused.class)
                    .as("%s", moment)
                    .isThrownBy(() -> moments.insert(moment));
        }
    }

    @Test
    void aConditionDropsNanosecondsAsAWriteDoes() {
        Tables.update(database, Moment.class);
        var moments = MomentDao.of(database);
        var time = LocalDateTime.of(2030, 1, 1, 0, 0, 0, 1);
        moments.insert(new Moment(1, null, time, null));
        assertThat(moments.count(MOMENT.LOCAL.eq(time))).isOne();
        assertThat(moments.count(MOMENT.LOCAL.ge(time))).isOne();
        assertThat(moments.count(MOMENT.LOCAL.lt(time))).isZero();
    }

    @Test
    void aSearchIgnoresTheCaseOfAllLetters() {
        Tables.update(database, Shelf.class);
        var shelves = ShelfDao.of(database);
        var coffee = shelves.insert(new Shelf(0, "Café [*?]"));
        var capitals = shelves.insert(new Shelf(0, "CAFÉS [ab]"));
        shelves.insert(new Shelf(0, "tea"));
        assertThat(shelves.select(shelves.containing("fÉ"), SHELF.ID))
                .containsExactly(coffee, capitals);
        assertThat(shelves.select(shelves.containing("É [*?]"))).containsExactly(coffee);
        assertThat(shelves.select(shelves.containing("é*"))).isEmpty();
    }

    @Test
    void valuesThatTheDatabaseTakesForEqualAllGetTheirRows() {
        var type =
                switch (dialect) {
                    case H2 -> "varchar_ignorecase(9)";
                    case SQLITE -> "varchar(9) collate nocase";
                    case MARIADB, MYSQL -> "varchar(9) collate utf8mb4_general_ci";
                    case POSTGRES -> "char(9)";
                };
        execute("create table book_shelf (id bigint primary key, name " + type + ")");
        execute("insert into book_shelf values (1, 'Ada')");
        var shelves = ShelfDao.of(database);
        var ada = shelves.get(1L).orElseThrow();
        var names = List.of(dialect == Dialect.POSTGRES ? "Ada" : "ada", ada.name());
        assertThat(shelves.selectGrouped(SHELF.NAME, names).values())
                .containsExactly(List.of(ada), List.of(ada));
    }

    @Test
    void anInsertThatATriggerSkipsIsRefused() {
        Tables.update(database, Score.class);
        if (!skipNegativeScores()) {
            return;
        }
        var scores = ScoreDao.of(database);
        var kept = scores.insert(new Score(0, 1));
        for (var skipped : List.of(new Score(0, -1), new Score(9, -1), new Score(kept.id(), -1))) {
            assertSkipped(() -> scores.insert(skipped));
            assertSkipped(() -> scores.insertAll(List.of(new Score(0, 2), skipped)));
            assertSkipped(() -> scores.upsert(skipped));
        }
        assertThat(scores.select(noCondition())).containsExactly(kept);
    }

    /** Triggers of the other databases cannot skip a row. */
    private boolean skipNegativeScores() {
        var trigger = "create trigger skip before insert on score ";
        if (dialect == Dialect.SQLITE) {
            execute(trigger + "when new.points < 0 begin select raise(ignore); end");
        } else if (dialect == Dialect.POSTGRES) {
            execute(
                    "create function skip() returns trigger language plpgsql as $$ begin if"
                            + " new.points < 0 then return null; end if; return new; end $$");
            execute(trigger + "for each row execute function skip()");
        }
        return dialect == Dialect.SQLITE || dialect == Dialect.POSTGRES;
    }

    private static void assertSkipped(Runnable write) {
        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(write::run)
                .withMessageContaining("skipped a row of score");
    }

    private void execute(String sql) {
        database.jooq().execute(sql);
    }
}
