package io.doudou.data.own;

import static io.doudou.data.own.FolderSheetTable.FOLDER_SHEET;
import static io.doudou.data.own.FolderTable.FOLDER;
import static io.doudou.data.own.LegacyTable.LEGACY;
import static io.doudou.data.own.MemoTable.MEMO;
import static io.doudou.data.own.ShirtTable.SHIRT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.ValueRefused;
import io.doudou.data.own.Kind.Money;
import io.doudou.data.own.Kind.OrderId;
import io.doudou.data.own.Legacy.Grade;
import io.doudou.data.own.Legacy.Place;
import io.doudou.data.own.Legacy.Size;
import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Planner;
import io.doudou.data.schema.RecordDescription;
import io.doudou.data.schema.Tables;
import io.doudou.stream.progress.WriterSources;

import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/** Generated keys, times of writes, arrays, converters and absent records, on each database. */
@SuppressWarnings("deprecation") // The methods that skip absent values.
abstract class EverydayColumnsContract {

    private static final Instant START = Instant.parse("2026-11-22T09:30:00Z");
    private static final Instant LATER = START.plusSeconds(60);

    @Parameter private Dialect dialect;

    @AutoClose private Database database;

    private Instant now = START;

    @BeforeEach
    void open() {
        database = Databases.withDefaults("0.5.0", Databases.create(dialect));
        database.useClock(() -> now);
        Tables.update(database, Memo.class, Folder.class, FolderSheet.class, Legacy.class);
    }

    @Test
    void eachKindOfInsertMakesAKeyAndBothTimes() {
        var memos = MemoDao.of(database);
        var given = new UUID(1, 2);

        var all = new ArrayList<>(memos.insertAll(List.of(Memo.of("a", 0), Memo.of("b", 0))));
        all.add(memos.insert(new Memo(given, "c", 0, Instant.EPOCH, Instant.EPOCH)));
        all.add(memos.insertIfAbsent(Memo.of("d", 0)).orElseThrow());
        all.add(memos.upsert(Memo.of("e", 0)));
        all.add(memos.upsertPresent(Memo.of("f", 1)));

        assertThat(memos.selectAll(MEMO.TITLE)).isEqualTo(all);
        assertThat(all).extracting(Memo::id).doesNotContainNull().contains(given);
        assertThat(all).flatExtracting(Memo::createdAt, Memo::changedAt).containsOnly(START);
        assertThatExceptionOfType(ValueRefused.class)
                .isThrownBy(() -> memos.insert(Memo.of(null, 0)));
    }

    @Test
    void eachKindOfUpdateSetsOnlyTheTimeOfTheChange() {
        var memos = MemoDao.of(database);
        var id = memos.insert(Memo.of("a", 0)).id();
        IntFunction<Memo> with = views -> new Memo(id, "a", views, null, null);
        List<IntConsumer> updates =
                List.of(
                        views -> memos.update(with.apply(views)),
                        views -> memos.updatePresent(with.apply(views)),
                        views -> memos.updateColumns(with.apply(views), List.of(MEMO.VIEWS)),
                        views -> memos.upsert(with.apply(views)),
                        views -> memos.upsert(Memo.of("a", views)),
                        views -> memos.upsertPresent(Memo.of("a", views)),
                        views -> memos.updateWhere(MEMO.ID.eq(id), with.apply(views)),
                        views -> memos.updatePresentWhere(MEMO.ID.eq(id), with.apply(views)),
                        views ->
                                memos.updateColumnsWhere(
                                        MEMO.ID.eq(id), with.apply(views), List.of(MEMO.VIEWS)),
                        views -> memos.updating().set(MEMO.VIEWS, views).execute());

        for (int views = 1; views <= updates.size(); views++) {
            now = START.plusSeconds(views);
            updates.get(views - 1).accept(views);
            assertThat(memos.selectAll()).containsExactly(new Memo(id, "a", views, START, now));
        }
    }

    @Test
    void onlyTheChildrenThatChangeGetANewTime() {
        var folders = FolderDao.of(database);
        var folder =
                folders.insert(
                        new Folder(
                                null,
                                null,
                                List.of(FolderSheet.of(null, "a"), FolderSheet.of(null, "b"))));
        var second = folder.sheet().getLast();
        now = LATER;

        var changed = new FolderSheet(second.id(), null, "b", 4, null, null);
        var updated =
                folders.update(
                                new Folder(
                                        folder.id(),
                                        null,
                                        List.of(
                                                folder.sheet().getFirst(),
                                                changed,
                                                FolderSheet.of(null, "c"))))
                        .orElseThrow();

        assertThat(folders.get(folder.id())).contains(updated);
        assertThat(updated.changedAt()).isEqualTo(LATER);
        assertThat(updated.sheet())
                .extracting(FolderSheet::createdAt)
                .containsExactly(START, START, LATER);
        assertThat(updated.sheet())
                .extracting(FolderSheet::changedAt)
                .containsExactly(START, LATER, LATER);
    }

    @Test
    void aChildsDaoWritesIfItsOwnerHasNoVersion() {
        var folders = FolderDao.of(database);
        var sheets = FolderSheetDao.of(database);
        var id = folders.insert(new Folder(null, null, List.of(FolderSheet.of(null, "a")))).id();

        sheets.updating().set(FOLDER_SHEET.STOCK, FOLDER_SHEET.STOCK.minus(1)).execute();
        sheets.insert(FolderSheet.of(id, "b"));

        assertThat(folders.get(id).orElseThrow().sheet())
                .extracting(FolderSheet::stock)
                .containsExactly(4, 5);
    }

    @Test
    void keysComeFromTheNamedSequenceAndPassThoseOfAnImport() {
        var folders = FolderDao.of(database);
        var empty = new Folder(null, null, List.of());
        boolean hasSequence = dialect == Dialect.H2 || dialect == Dialect.POSTGRES;

        assertThat(folders.insertAll(List.of(empty, empty)))
                .extracting(it -> it.id().value())
                .containsExactly(1L, hasSequence ? 51L : 2L);
        folders.insert(new Folder(new OrderId(1000), null, List.of()));
        assertThat(folders.insert(empty).id().value()).isGreaterThan(1000);

        if (hasSequence) {
            database.jooq().execute("drop sequence folder_seq");
            Tables.update(database, Folder.class);
            long last = folders.selectAll(FOLDER.ID.desc()).getFirst().id().value();
            assertThat(folders.insert(empty).id().value()).isEqualTo(last + 1);
        }
    }

    @Test
    void theTablesMatchTheirRecords() {
        var records =
                Stream.of(Memo.class, Folder.class, Legacy.class)
                        .map(EverydayColumnsContract::description)
                        .toList();

        var plan =
                database.jdbc(it ->
                        new Planner(Catalog.of(it), new Planner.Terms(true, Map.of()))
                                .plan(RecordDescription.parseAll(records)));

        assertThat(plan.changes()).isEmpty();
    }

    @Test
    void columnsOfOtherProgramsKeepTheirForm() {
        var rows = LegacyDao.of(database);
        var full = legacy(1, Optional.of(new Place("Graz", 0, null)));
        var absent = legacy(2, Optional.empty());

        assertThat(rows.insertAll(List.of(full, absent))).containsExactly(full, absent);

        assertThat(
                        rows.select(
                                LEGACY.GRADE.eq(Grade.BEST).and(LEGACY.SIZE.eq(Size.SMALL)),
                                LEGACY.ID))
                .containsExactly(full, absent);
        assertThat(database.jooq().selectFrom(LEGACY).orderBy(LEGACY.ID).fetchInto(Legacy.class))
                .containsExactly(full, absent);
        assertThat(
                        database.jooq()
                                .fetchSingle(
                                        "select size, grade, debt, words, city, since from legacy"
                                                + " where id = 2")
                                .intoList())
                .map(String::valueOf)
                .containsExactly("0", "20", "-3", "a,b", "null", "2026-11");
        assertThat(
                        rows.pageAfter(
                                        DSL.noCondition(),
                                        rows.pageAfter(DSL.noCondition(), "", 1, LEGACY.GRADE)
                                                .next()
                                                .orElseThrow(),
                                        1,
                                        LEGACY.GRADE)
                                .items())
                .containsExactly(absent);
        assertThatExceptionOfType(ValueRefused.class)
                .isThrownBy(() -> rows.insert(legacy(3, Optional.of(new Place(null, 1, null)))));
    }

    @Test
    void aStoredValueThatItsTypeRefusesIsNamed() {
        var rows = LegacyDao.of(database);
        rows.insert(legacy(1, Optional.empty()));
        database.jooq().execute("update legacy set grade = 15");

        assertThatExceptionOfType(StatementRefused.class)
                .isThrownBy(rows::selectAll)
                .withMessageContainingAll("grade", "15");
    }

    @Test
    void aListIsAnArrayOnPostgresql() {
        var rows = LegacyDao.of(database);
        rows.insert(legacy(1, Optional.empty()));
        if (dialect != Dialect.POSTGRES) {
            assertThat(database.jooq().select(LEGACY.TAGS).from(LEGACY).fetchSingle().value1())
                    .hasSize(4);
            return;
        }
        assertThat(rows.count(DSL.condition("{0} = any({1})", DSL.val("NULL"), LEGACY.TAGS)))
                .isOne();
        assertThat(
                        database.jooq()
                                .select(DSL.arrayAgg(LEGACY.ID).as("ids"))
                                .from(LEGACY)
                                .fetchSingleInto(Ids.class)
                                .ids())
                .containsExactly(1L);
        for (var unfit : List.of("{{1},{2}}", "{1,NULL}", "{1,1}")) {
            database.jooq().execute("update legacy set orders = ?::bigint[]", unfit);
            assertThatExceptionOfType(StatementRefused.class).isThrownBy(rows::selectAll);
        }
    }

    @Test
    void queriesLookThroughValueTypes() {
        LegacyDao.of(database)
                .insertAll(List.of(legacy(1, Optional.empty()), legacy(2, Optional.empty())));
        var jooq = database.jooq();

        var sum = DSL.sum(LEGACY.PRICE.coerce(BigDecimal.class));
        assertThat(
                        jooq.select(sum.as("price"))
                                .from(LEGACY)
                                .fetchSingleInto(Priced.class)
                                .price()
                                .amount())
                .isEqualByComparingTo("14");
        assertThat(jooq.select(LEGACY.PRICE).from(LEGACY).fetchInto(Amount.class))
                .containsOnly(new Amount(new BigDecimal("7.00")));
        assertThat(jooq.select(LEGACY.PRICE.div(2)).from(LEGACY).fetchAny().value1().amount())
                .isEqualByComparingTo("3.5");
        var nested = DSL.multiset(DSL.select(LEGACY.PRICE).from(LEGACY)).as("all");
        assertThat(jooq.select(nested).fetchSingleInto(Prices.class).all())
                .containsOnly(new Priced(new Money(new BigDecimal("7.00"))));
    }

    private static byte[] description(Class<?> record) {
        try (var in =
                record.getResourceAsStream(record.getSimpleName() + RecordDescription.SUFFIX)) {
            return in.readAllBytes();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static Legacy legacy(long id, Optional<Place> place) {
        return new Legacy(
                id,
                Size.SMALL,
                Grade.BEST,
                3,
                List.of("a", "b"),
                Arrays.asList("NULL", null, "{\"a\\,}", ""),
                Set.of(new OrderId(7)),
                place,
                new Money(new BigDecimal("7.00")),
                YearMonth.of(2026, 11));
    }

    record Ids(List<Long> ids) {}

    record Priced(Money price) {}

    record Prices(List<Priced> all) {}

    record Amount(BigDecimal price) {}

    @Test
    void aQueryGivesTheComponentOfAValueTypeAndLosesNoFraction() {
        Tables.update(database, Shirt.class);
        var shirts = ShirtDao.of(database);
        shirts.insert(
                new Shirt(
                        new Kind.OrderId(7),
                        new Shirt.Count(3),
                        new BigDecimal("1.10"),
                        Shirt.Size.SMALL,
                        List.of("red")));
        var jooq = database.jooq();

        assertThat(jooq.select(SHIRT.ID).from(SHIRT).fetchInto(Long.class)).containsExactly(7L);
        assertThat(jooq.select(SHIRT.COUNT).from(SHIRT).fetchSingle(0, int.class)).isEqualTo(3);
        assertThat(jooq.select(SHIRT.COUNT).from(SHIRT).fetch(SHIRT.COUNT, String.class))
                .containsExactly("3");
        assertThat(jooq.select(SHIRT.SIZE.coerce(String.class)).from(SHIRT).fetchSingle().value1())
                .isEqualTo("sm");
        assertThatThrownBy(() ->
                        jooq.select(SHIRT.COUNT.mul(SHIRT.PRICE).as("worth")).from(SHIRT).fetch())
                .hasMessageContaining("fraction");
        assertThatThrownBy(() ->
                        shirts.updating().set(SHIRT.COUNT, SHIRT.COUNT.mul(SHIRT.PRICE)).execute())
                .hasMessageContaining("fraction");
        assertThat(shirts.count(SHIRT.TAGS.contains(List.of("red")))).isOne();
    }

    @Test
    void theStreamOfAWriterEndsWithIt() {
        var memos = MemoDao.of(database);
        memos.insertAll(List.of(Memo.of("a", 0), Memo.of("b", 0)));

        var left = WriterSources.around(() -> memos.stream(DSL.noCondition()));

        assertThatThrownBy(left::next).hasMessage("the source is closed");
    }
}
