package io.doudou.data;

import static io.doudou.data.BookTable.BOOK;
import static io.doudou.data.DraftTable.DRAFT;
import static io.doudou.data.ScoreTable.SCORE;
import static io.doudou.data.TaskTable.TASK;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.data.schema.Tables;
import io.doudou.fault.Answered;
import io.doudou.fault.Fault;
import io.doudou.option.Settings;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jooq.OrderField;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/** Slices, keyset paging, single rows, locks and groups, on every database. */
abstract class QueriesContract {

    private static final int PAGE_SIZE_MAX = 50;

    @AutoClose private Database database;
    private ScoreDao scores;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database =
                Database.of(
                        Settings.none()
                                .with(DatabaseOptions.URL, Databases.create(dialect))
                                .with(DatabaseOptions.PAGE_SIZE_MAX, PAGE_SIZE_MAX));
        Tables.update(database, Score.class);
        scores = ScoreDao.of(database);
    }

    private List<Score> insert(int... points) {
        return scores.insertAll(IntStream.of(points).mapToObj(each -> new Score(0, each)).toList());
    }

    @Test
    void aSliceHasALimitAndAnOffset() {
        var all = insert(1, 1, 0, 1, 1);
        for (var where : List.of(noCondition(), SCORE.POINTS.plus(1).gt(0))) {
            assertThat(scores.slice(where, 2, 1, SCORE.POINTS)).isEqualTo(all.subList(0, 2));
            assertThat(scores.slice(where, 9, 3)).isEqualTo(all.subList(3, 5));
            assertThat(scores.slice(where, 0, 0)).isEmpty();
            assertThat(scores.slice(where, 1, 3_000_000_000L)).isEmpty();
        }
    }

    @Test
    void aPageOutsideOfTheLimitsIsAClientError() {
        var all = noCondition();
        assertThat(scores.page(all, Page.of(1, PAGE_SIZE_MAX)).items()).isEmpty();
        assertRefused(() -> scores.page(all, Page.of(1, PAGE_SIZE_MAX + 1)));
        assertRefused(() -> scores.slice(all, PAGE_SIZE_MAX + 1, 0));
        assertRefused(() -> scores.slice(all, -1, 0));
        assertRefused(() -> scores.slice(all, 1, -1));
        assertRefused(() -> scores.pageAfter(all, "", PAGE_SIZE_MAX + 1));
        assertRefused(() -> scores.pageAfter(all, "", 0));
    }

    private static void assertRefused(ThrowingCallable call) {
        assertThatIllegalArgumentException()
                .isThrownBy(call)
                .satisfies(refused ->
                        assertThat(((Answered) refused).fault().status()).isEqualTo(400));
    }

    @Test
    void cursorsLeadThroughTheRowsInTheOrderOfAnyColumn() {
        Tables.update(database, Task.class);
        var tasks = TaskDao.of(database);
        var all = tasks.insertAll(IntStream.range(0, 14).mapToObj(Task::number).toList());
        for (var field :
                List.of(
                        TASK.LIST,
                        TASK.TITLE,
                        TASK.STATE,
                        TASK.DUE,
                        TASK.COST,
                        TASK.DONE,
                        TASK.OWNER)) {
            for (var sorted :
                    List.of(
                            field.asc(),
                            field.desc(),
                            field.asc().nullsLast(),
                            field.desc().nullsLast())) {
                var whole = tasks.pageAfter(noCondition(), "", 14, sorted, TASK.COST.desc());
                assertThat(whole.items()).containsExactlyInAnyOrderElementsOf(all);
                assertThat(whole.next()).isEmpty();
                assertThat(follow(tasks, sorted, TASK.COST.desc()))
                        .as("%s", sorted)
                        .isEqualTo(whole.items());
            }
        }
        assertThat(follow(tasks, TASK.DUE)).isEqualTo(tasks.slice(noCondition(), 14, 0, TASK.DUE));
    }

    private static <R> List<R> follow(Dao<R, ?> dao, OrderField<?>... order) {
        var seen = new ArrayList<R>();
        var cursor = Optional.of("");
        while (cursor.isPresent() && seen.size() < PAGE_SIZE_MAX) {
            var page = dao.pageAfter(noCondition(), cursor.get(), 3, order);
            seen.addAll(page.items());
            cursor = page.next();
        }
        return seen;
    }

    @Test
    void cursorsFollowTimesThatTheDatabaseWrote() {
        Tables.update(database, Task.class);
        var tasks = TaskDao.of(database);
        tasks.insertAll(IntStream.range(0, 7).mapToObj(Task::number).toList());
        database.jooq().execute("update task set due = current_timestamp");
        assertThat(follow(tasks, TASK.DUE.asc())).hasSize(7);
        assertThat(follow(tasks, TASK.DUE.desc())).hasSize(7);
    }

    @Test
    void aCursorOutlastsItsRowAndRowsBeforeIt() {
        var all = insert(1, 2, 2, 2, 3, 9);
        var where = SCORE.POINTS.lt(9);
        var cursor = scores.pageAfter(where, "", 2, SCORE.POINTS).next().orElseThrow();
        scores.deleteWhere(SCORE.ID.le(all.get(1).id()));
        insert(0);
        assertThat(scores.pageAfter(where, cursor, 9, SCORE.POINTS).items())
                .isEqualTo(all.subList(2, 5));
    }

    @Test
    void aCursorOfAnotherOrderOrADamagedOneIsAClientError() {
        insert(1, 2);
        var all = noCondition();
        var cursor = scores.pageAfter(all, "", 1, SCORE.POINTS).next().orElseThrow();
        assertRefused(() -> scores.pageAfter(all, cursor, 1, SCORE.POINTS.desc()));
        for (var damaged : List.of("x", cursor + ".", cursor + "!", cursor + "AAAA")) {
            assertRefused(() -> scores.pageAfter(all, damaged, 1, SCORE.POINTS));
        }
        assertRefused(() -> scores.pageAfter(all, "", 1, SCORE.POINTS.plus(1)));
        assertRefused(() -> BookDao.of(database).pageAfter(all, "", 1, BOOK.TAGS));
        assertRefused(() -> SampleDao.of(database).pageAfter(all, "", 1, SampleTable.SAMPLE.ROUGH));
    }

    @Test
    void findGivesTheOnlyRowThatMatches() {
        var all = insert(1, 2, 2);
        assertThat(scores.find(SCORE.POINTS.eq(1))).contains(all.getFirst());
        assertThat(scores.find(SCORE.POINTS.plus(1).eq(9))).isEmpty();
        assertThatIllegalStateException().isThrownBy(() -> scores.find(SCORE.POINTS.eq(2)));
    }

    @Test
    void aLockLosesNoConcurrentUpdate() throws Exception {
        long id = insert(0).getFirst().id();
        Callable<Optional<Score>> increment =
                () ->
                        database.transaction(() ->
                                scores.update(
                                        new Score(id, scores.lock(id).orElseThrow().points() + 1)));
        for (int round = 0; round < 10; round++) {
            Bounded.all(Thread.ofPlatform().daemon(), Collections.nCopies(4, increment));
        }
        assertThat(scores.get(id)).contains(new Score(id, 40));
        assertThat(database.transaction(() -> scores.lock(id + 1))).isEmpty();
        assertThatIllegalStateException().isThrownBy(() -> scores.lock(id));
    }

    @Test
    void rowsAreGroupedByTheValuesOfAColumn() {
        var all = insert(1, 2, 1, 3);
        assertThat(scores.selectGrouped(SCORE.POINTS, List.of(2, 7, 1, 2), SCORE.ID.desc()))
                .containsExactly(
                        Map.entry(2, List.of(all.get(1))),
                        Map.entry(7, List.of()),
                        Map.entry(1, List.of(all.get(2), all.get(0))));
        assertThat(scores.selectGrouped(SCORE.POINTS, List.of())).isEmpty();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> scores.selectGrouped(BOOK.ID, List.of(1L)));
    }

    @Test
    void aGroupHasTheRowsThatTheDatabaseTakesForEqual() {
        Tables.update(database, Book.class);
        var books = BookDao.of(database);
        var dune = books.insert(Book.of("Dune", "Herbert", "12.50"));
        var price = new BigDecimal("12.5");
        assertThat(books.selectGrouped(BOOK.PRICE, List.of(price)))
                .containsExactly(Map.entry(price, List.of(dune)));
    }

    @Test
    void anInsertMayLeaveColumnsToTheirDefaults() {
        Tables.update(database, Draft.class);
        var drafts = DraftDao.of(database);
        var given = new Draft(0, "Ada", 0, "open");
        assertThat(drafts.insert(given, List.of(DRAFT.STATE)).state()).isEqualTo("new");
        assertThat(drafts.insert(given, List.of()).state()).isEqualTo("open");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> drafts.insert(given, List.of(DRAFT.ID)));
    }

    @Test
    void callersSearchAndSortOnlyTheColumnsThatAreShown() {
        Tables.update(database, Draft.class);
        var drafts = DraftDao.of(database);
        drafts.insert(new Draft(0, "Ada", 0, "open"));
        var shown = List.of(DRAFT.ID, DRAFT.STATE);
        assertThat(drafts.select(drafts.containing("PEN", shown), drafts.ordered("-state", shown)))
                .hasSize(1);
        assertThat(drafts.select(drafts.containing("Ada", shown))).isEmpty();
        assertThatExceptionOfType(Fault.class)
                .isThrownBy(() -> drafts.ordered("author", shown))
                .withMessageContaining("only id, state.");
    }
}
