package io.doudou.data.own;

import static io.doudou.data.own.CouponTable.COUPON;
import static io.doudou.data.own.LockerTable.LOCKER;
import static io.doudou.data.own.StockTable.STOCK;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.math.RoundingMode.HALF_UP;

import io.doudou.call.Caller;
import io.doudou.data.Conditions;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StaleRow;
import io.doudou.data.StatementRefused;
import io.doudou.data.ValueRefused;
import io.doudou.data.children.Order;
import io.doudou.data.children.OrderDao;
import io.doudou.data.children.OrderLinesTable;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;

import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.InsertSetMoreStep;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.function.IntFunction;
import java.util.function.ToIntFunction;

/** The rules of a table hold in the statements of jOOQ. */
@Isolated("counts the lines of a logger that all tests share")
abstract class UpdateRulesContract {

    private static final Condition FIRST = STOCK.ID.eq(1L);

    @Parameter private Dialect dialect;
    @AutoClose private Database database;
    private Instant now = Instant.parse("2027-01-02T09:30:00.123456Z");
    private DSLContext jooq;
    private StockDao stocks;
    private Stock first;
    private String url;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        database = Database.at(url);
        database.useClock(() -> now);
        Tables.update(database, Stock.class);
        jooq = database.jooq();
        stocks = StockDao.of(database);
        first =
                stocks.insert(
                        new Stock(
                                1,
                                1,
                                List.of("red", "a,", ",b", "'\"\\%"),
                                Set.of(12, 3),
                                0,
                                null,
                                null));
    }

    private void useDefaults(String release) {
        database.close();
        database = Databases.withDefaults(release, url);
        jooq = database.jooq();
        stocks = StockDao.of(database);
    }

    private List<IntConsumer> updates() {
        var alias = STOCK.as("s");
        List<IntConsumer> all =
                List.of(
                        units -> jooq.update(STOCK).set(STOCK.UNITS, units).where(FIRST).execute(),
                        units -> stocks.updating().set(STOCK.UNITS, units).where(FIRST).execute(),
                        units ->
                                jooq.update(alias)
                                        .set(alias.UNITS, units)
                                        .where(alias.ID.eq(1L))
                                        .execute(),
                        units ->
                                jooq.update(STOCK)
                                        .set(STOCK.UNITS, DSL.when(FIRST, units).otherwise(1))
                                        .where(FIRST)
                                        .execute(),
                        units ->
                                jooq.update(STOCK)
                                        .set(DSL.row(STOCK.UNITS), DSL.row(units))
                                        .where(FIRST)
                                        .execute(),
                        units ->
                                jooq.update(STOCK)
                                        .set(STOCK.UNITS, 0)
                                        .where(STOCK.ID.eq(0L))
                                        .bind(1, units)
                                        .bind(2, 1L)
                                        .execute(),
                        units ->
                                jooq.batch(
                                                jooq.update(STOCK)
                                                        .set(STOCK.UNITS, 0)
                                                        .where(STOCK.ID.eq(0L)))
                                        .bind(5, -1L)
                                        .bind(units, 1L)
                                        .execute(),
                        units ->
                                jooq.batch(
                                                List.of(
                                                        DSL.update(STOCK)
                                                                .set(STOCK.UNITS, units)
                                                                .where(FIRST)))
                                        .execute(),
                        units ->
                                jooq.transaction(it ->
                                        it.dsl()
                                                .update(STOCK)
                                                .set(STOCK.UNITS, units)
                                                .where(FIRST)
                                                .execute()),
                        units ->
                                jooq.insertInto(STOCK)
                                        .set(jooq.fetchSingle(STOCK, FIRST).intoMap())
                                        .set(STOCK.CHANGED_AT, DSL.inline(now, STOCK.CHANGED_AT))
                                        .onDuplicateKeyUpdate()
                                        .set(STOCK.UNITS, units)
                                        .execute(),
                        units ->
                                jooq.insertInto(STOCK)
                                        .set(STOCK.ID, 1L)
                                        .set(STOCK.UNITS, units)
                                        .set(STOCK.TAGS, first.tags())
                                        .set(STOCK.SIZES, first.sizes())
                                        .set(STOCK.VERSION, 0)
                                        .onDuplicateKeyUpdate()
                                        .setAllToExcluded()
                                        .execute());
        // jOOQ's upsert needs MySQL 8.0.19.
        return dialect == Dialect.MYSQL ? all.subList(0, all.size() - 2) : all;
    }

    @Test
    void anUpsertOfATableWithSeveralKeysFillsItsAuditColumns() {
        Tables.update(database, Coupon.class);
        // jOOQ's upsert needs MySQL 8.0.19.
        if (dialect != Dialect.MYSQL) {
            for (int i = 0; i < 2; i++) {
                now = now.plusSeconds(1);
                coupon("a").onDuplicateKeyUpdate().set(COUPON.USES, COUPON.USES.plus(1)).execute();

                assertThat(CouponDao.of(database).selectAll())
                        .singleElement()
                        .extracting(Coupon::uses, Coupon::changedAt)
                        .containsExactly(i + 1, now);
            }
        }
    }

    @Test
    void anUpsertByOneKeyNeverUpdatesTheRowOfAnother() {
        Tables.update(database, Coupon.class);
        coupon("a").set(COUPON.SERIAL, 7L).execute();
        var clash = coupon("b").set(COUPON.SERIAL, 7L).onConflict(COUPON.CODE).doUpdate();

        assertThatThrownBy(clash.set(COUPON.USES, 9)::execute)
                .isInstanceOfAny(StatementRefused.class, ConstraintViolated.class);
        assertThat(CouponDao.of(database).selectAll()).map(Coupon::uses).containsExactly(1);
        if (dialect != Dialect.MYSQL) {
            coupon("a").onConflict(COUPON.CODE).doUpdate().set(COUPON.USES, 2).execute();
            assertThat(CouponDao.of(database).selectAll()).map(Coupon::uses).containsExactly(2);
        }
    }

    @Test
    void anUpsertMeetsNoOtherRowByAValueThatTheDatabaseFillsIn() {
        Tables.update(database, Locker.class);
        var lockers = LockerDao.of(database);
        lockers.insert(new Locker("a", null, 1));
        var insert = jooq.insertInto(LOCKER).set(LOCKER.CODE, "b").set(LOCKER.USES, 1);

        assertThatThrownBy(insert.onConflict(LOCKER.CODE).doUpdate().set(LOCKER.USES, 9)::execute)
                .isInstanceOfAny(StatementRefused.class, ConstraintViolated.class);
        assertThat(lockers.selectAll()).map(Locker::uses).containsExactly(1);
    }

    private InsertSetMoreStep<Record> coupon(String code) {
        return jooq.insertInto(COUPON).set(COUPON.CODE, code).set(COUPON.USES, 1);
    }

    @Test
    void aColumnThatMustNotBeNegativeIsLoweredOnlyBehindAFilterOnIt() {
        useDefaults("0.6.0");
        for (var lowered :
                List.of(
                        STOCK.UNITS.minus(2),
                        STOCK.UNITS.plus(-2),
                        STOCK.UNITS.plus(1).minus(2),
                        STOCK.UNITS.minus(STOCK.VERSION))) {
            assertThatThrownBy(() ->
                            jooq.update(STOCK).set(STOCK.UNITS, lowered).where(FIRST).execute())
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContaining("UNITS.ge(amount)");
        }

        jooq.update(STOCK).set(STOCK.UNITS, STOCK.UNITS.plus(9)).where(FIRST).execute();
        var less = STOCK.UNITS.minus(2);
        stocks.updating().set(STOCK.UNITS, less).where(FIRST).and(STOCK.UNITS.gt(2)).execute();
        database.unchecked(() -> stocks.updating().set(STOCK.UNITS, less).where(FIRST).execute());

        assertThat(stocks.get(1L).orElseThrow().units()).isEqualTo(6);
    }

    @Test
    void theSumOfAnAmountAndItsFeeGuardsBoth() {
        var amount = new BigDecimal("12.30");
        var fee = new BigDecimal("0.40");
        var balance = SavingsTable.SAVINGS.BALANCE;
        Tables.update(database, Savings.class);
        var savings = SavingsDao.of(database);
        savings.insert(new Savings(1, amount.add(fee)));

        savings.updating()
                .set(balance, balance.minus(amount).minus(fee))
                .where(balance.ge(amount.add(fee)))
                .execute();

        // SQLite calculates with doubles.
        assertThat(savings.get(1L).orElseThrow().balance().setScale(2, HALF_UP)).isZero();
    }

    @Test
    void aFilterGuardsASubtractionOnlyIfItLeavesEnough() {
        useDefaults("0.6.0");
        var units = STOCK.UNITS;
        ToIntFunction<Condition> lower =
                filter ->
                        stocks.updating()
                                .set(units, units.minus(5000))
                                .where(FIRST, filter)
                                .execute();

        for (var weak :
                List.of(
                        units.gt(0),
                        units.ge(4999),
                        units.le(5000),
                        units.isNotNull(),
                        units.ge(5000).or(FIRST))) {
            assertThatThrownBy(() -> lower.applyAsInt(weak))
                    .as("%s", weak)
                    .hasMessageContaining("UNITS.ge(amount)");
        }
        for (var safe :
                List.of(
                        units.gt(4999),
                        units.ge(5000),
                        units.minus(5000).ge(0),
                        STOCK.VERSION.eq(-1))) {
            assertThat(lower.applyAsInt(safe)).as("%s", safe).isZero();
        }
    }

    @Test
    void eachUpdateRaisesTheVersionOnceAndFillsTheAuditColumns() {
        int count = 0;
        for (var update : updates()) {
            int units = ++count;
            var actor = "o'\\" + units;
            now = now.plusSeconds(1);
            Caller.named(actor).run(() -> update.accept(units));
            assertThat(stocks.get(1L))
                    .contains(new Stock(1, units, first.tags(), first.sizes(), units, now, actor));
        }
        assertThatThrownBy(() -> stocks.update(first)).isInstanceOf(StaleRow.class);
    }

    @Test
    void anExampleWithoutValuesIsNoFilter() {
        for (var empty : List.of(DSL.condition(Map.of()), DSL.condition(jooq.newRecord(STOCK)))) {
            assertThatThrownBy(() -> stocks.deleteWhere(empty)).hasMessageContaining("allRows()");
        }
        assertThat(stocks.deleteWhere(DSL.condition(Map.of(STOCK.ID, 1L)))).isOne();
    }

    @Test
    void anEmptyListOrTextIsNoFilter() {
        var text = STOCK.CHANGED_BY;
        var none = List.<Long>of();
        for (var empty :
                List.of(
                        DSL.condition("1=1"),
                        STOCK.ID.notIn(none),
                        DSL.not(STOCK.ID.in(none)),
                        DSL.row(STOCK.ID, STOCK.UNITS).notIn(List.of()),
                        STOCK.ID.eq(7L).or(STOCK.ID.notIn(none)),
                        STOCK.TAGS.contains(List.of()),
                        text.contains(""),
                        text.containsIgnoreCase(""),
                        text.startsWith(""),
                        text.startsWithIgnoreCase(""),
                        text.endsWith(""),
                        text.endsWithIgnoreCase(""),
                        text.like("%%"),
                        text.likeIgnoreCase("%"))) {
            assertThatThrownBy(() -> stocks.deleteWhere(empty), "%s", empty)
                    .hasMessageContaining("allRows()");
            assertThatThrownBy(jooq.update(STOCK).set(STOCK.UNITS, 2).where(empty)::execute)
                    .hasMessageContaining("allRows()");
            assertThat(stocks.deleteWhere(empty.and(STOCK.ID.eq(2L)))).isZero();
        }
        for (var filter :
                List.of(
                        STOCK.ID.in(none),
                        STOCK.ID.notIn(1L),
                        text.contains("%"),
                        text.eq(""),
                        DSL.row(STOCK.ID, STOCK.UNITS).in(List.of()))) {
            assertThat(stocks.deleteWhere(filter)).isZero();
        }
        assertThat(stocks.deleteWhere(STOCK.ID.notIn(none).and(Conditions.allRows()))).isOne();
    }

    @Test
    void earlierDefaultsRefuseAnEmptyListTooBecauseItFoundNothingThen() {
        try (var earlier = Databases.withDefaults("0.5.0", url)) {
            assertThatThrownBy(
                            () -> StockDao.of(earlier).deleteWhere(STOCK.TAGS.contains(List.of())))
                    .hasMessageContaining("allRows()");
        }
        assertThat(stocks.countAll()).isOne();
    }

    @Test
    void anInsertWithoutAVersionBeginsAtZero() {
        var insert =
                jooq.insertInto(STOCK)
                        .set(STOCK.UNITS, 1)
                        .set(STOCK.TAGS, first.tags())
                        .set(STOCK.SIZES, first.sizes());

        insert.set(STOCK.ID, 2L).execute();
        insert.set(STOCK.ID, 3L).set(STOCK.VERSION, 7).execute();

        assertThat(stocks.selectAll(STOCK.ID)).map(Stock::version).containsExactly(0, 0, 7);
    }

    @Test
    void aContextOfTheProgramsOwnMayReadButMustSayThatItWrites() {
        var own = DSL.using(database.dataSource(), jooq.dialect());
        var update = own.update(STOCK).set(STOCK.UNITS, 2).where(FIRST);
        List<Runnable> writes =
                List.of(
                        update::execute,
                        own.batch(List.of(update))::execute,
                        own.insertInto(STOCK).set(STOCK.ID, 2L)::execute,
                        () -> database.jdbc(it -> DSL.using(it, jooq.dialect()).execute(update)));

        assertThat(writes)
                .allSatisfy(it ->
                        assertThatThrownBy(it::run).hasStackTraceContaining("use database.jooq()"));
        assertThat(own.fetchCount(STOCK, STOCK.UNITS.eq(1))).isOne();
        assertThat(database.unchecked(() -> update.execute())).isOne();
        assertThat(DSL.using(jooq.configuration()).execute(update)).isOne();
        assertThat(stocks.get(1L).map(Stock::version)).contains(1);
        try (var earlier = Databases.withDefaults("0.5.0", url);
                var log = new LogLines("io.doudou.data")) {
            var _ = StockDao.of(earlier);
            assertThat(DSL.using(earlier.dataSource(), jooq.dialect()).execute(update)).isOne();
            assertThat(log.with("DSLContext of your own")).hasSize(1);
        }
    }

    @Test
    void anUpdateMaySetThemItself() {
        now = now.plusSeconds(1);
        jooq.update(STOCK)
                .set(STOCK.VERSION, STOCK.VERSION)
                .set(STOCK.CHANGED_AT, first.changedAt())
                .where(FIRST)
                .execute();
        assertThat(stocks.get(1L)).contains(first);
    }

    @Test
    void constraintsHoldForBoundValues() {
        assertThat(updates())
                .allSatisfy(update ->
                        assertThatThrownBy(() -> update.accept(-5))
                                .isInstanceOf(ValueRefused.class));
        assertThat(stocks.get(1L)).contains(first);
        assertThat(
                        stocks.updating()
                                .set(STOCK.UNITS, STOCK.UNITS.minus(-5))
                                .where(STOCK.UNITS.gt(-1))
                                .execute())
                .isOne();
    }

    /** Each inserts a row whose id and units are its argument. */
    private List<IntConsumer> inserts() {
        var columns = List.of(STOCK.ID, STOCK.UNITS, STOCK.TAGS, STOCK.SIZES, STOCK.VERSION);
        IntFunction<List<?>> row = id -> List.of((long) id, id, first.tags(), first.sizes(), 0);
        return List.of(
                id -> jooq.insertInto(STOCK, columns).values(row.apply(id)).execute(),
                id ->
                        jooq.insertInto(STOCK, columns)
                                .values(row.apply(100))
                                .values(row.apply(id))
                                .execute(),
                id ->
                        database.unchecked(() ->
                                jooq.insertInto(STOCK)
                                        .set(STOCK.ID, (long) id)
                                        .set(STOCK.UNITS, id)
                                        .set(STOCK.TAGS, first.tags())
                                        .set(STOCK.SIZES, first.sizes())
                                        .set(STOCK.VERSION, 0)
                                        .onDuplicateKeyIgnore()
                                        .execute()),
                id ->
                        jooq.batch(jooq.insertInto(STOCK, columns).values(row.apply(0)))
                                .bind(row.apply(id).toArray())
                                .execute());
    }

    @Test
    void eachInsertFillsTheAuditColumnsAndKeepsTheConstraints() {
        int count = 1;
        for (var insert : inserts()) {
            int id = ++count;
            now = now.plusSeconds(1);
            assertThatThrownBy(() -> insert.accept(-5)).isInstanceOf(ValueRefused.class);
            Caller.named("o'\\" + id).run(() -> insert.accept(id));

            assertThat(stocks.get((long) id))
                    .contains(new Stock(id, id, first.tags(), first.sizes(), 0, now, "o'\\" + id));
        }
        var copy = jooq.insertInto(STOCK, STOCK.ID).select(DSL.select(DSL.val(9L)));
        assertThatThrownBy(copy::execute).hasMessageContaining("cannot fill the audit column");
    }

    @Test
    void aWriteToChildrenMustSayThatItRaisesTheVersionOfTheirOwner() {
        Tables.update(database, Order.class);
        var order =
                OrderDao.of(database)
                        .insert(new Order(0, "ada", List.of(new Order.Line(0, "tea", 1)), 0));
        var lines = OrderLinesTable.ORDER_LINES;
        var raise = jooq.update(lines).set(lines.QUANTITY, 2).where(Conditions.allRows());
        var delete = jooq.deleteFrom(lines).where(Conditions.allRows());

        for (var write : List.of(raise, delete, jooq.insertInto(lines).set(lines.QUANTITY, 2))) {
            assertThatThrownBy(write::execute)
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContaining("skip the version of t_order");
        }
        assertThat(OrderDao.of(database).get(order.id())).contains(order);
        assertThat(database.unchecked(() -> raise.execute())).isOne();
    }

    @Test
    void statementsThatCannotFillThemAreRefused() {
        assertThatThrownBy(() ->
                        jooq.mergeInto(STOCK)
                                .using(DSL.selectOne())
                                .on(FIRST)
                                .whenMatchedThenUpdate()
                                .set(STOCK.UNITS, 2)
                                .execute())
                .hasMessageContaining("skip its version");
        database.transaction(() -> {
            try (var kept =
                    jooq.update(STOCK).set(STOCK.UNITS, 2).where(FIRST).keepStatement(true)) {
                kept.execute();
                assertThatThrownBy(kept::execute).hasMessageContaining("keepStatement");
            }
        });
    }

    @Test
    void allRowsAreChangedOnlyIfThatIsSaid() {
        var absent =
                Conditions.ifPresent(Optional.<Long>empty(), STOCK.ID::eq)
                        .and(Conditions.ifNotNull((Integer) null, STOCK.UNITS::eq));
        List<Function<Condition, Integer>> writes =
                List.of(
                        stocks::deleteWhere,
                        where -> stocks.updateWhere(where, first),
                        where -> stocks.updateColumnsWhere(where, first, List.of(STOCK.UNITS)),
                        where -> stocks.updating().set(STOCK.UNITS, 2).where(where).execute(),
                        where -> jooq.deleteFrom(STOCK).where(where, where).execute());
        for (var write : writes) {
            stocks.insertIfAbsent(first);
            for (var none : List.of(absent, DSL.and(List.of()), stocks.containing(""))) {
                assertThatThrownBy(
                                () -> write.apply(none),
                                "write %s with %s",
                                writes.indexOf(write),
                                none)
                        .hasMessageContaining("allRows()");
            }
            assertThat(write.apply(absent.and(STOCK.ID.eq(2L)))).isZero();
            assertThat(write.apply(Conditions.allRows())).isOne();
        }
        stocks.insert(first);
        jooq.truncate(STOCK).execute();
        assertThat(stocks.countAll()).isZero();
    }

    @Test
    void earlierDefaultsOnlyWarn() {
        try (var earlier = Databases.withDefaults("0.5.0", url);
                var log = new LogLines("io.doudou.data")) {
            assertThat(earlier.jooq().update(STOCK).set(STOCK.UNITS, -5).execute()).isOne();
            assertThat(stocks.update(first)).isPresent();
            assertThat(log.with("0.6.0")).hasSize(3);
        }
    }

    @Test
    void containsAsksForAllGivenElements() {
        for (var tags : List.of(List.of("red"), List.of("'\"\\%", "red"), List.<String>of())) {
            assertThat(stocks.count(STOCK.TAGS.contains(tags))).as("%s", tags).isOne();
        }
        for (var tags :
                List.of(List.of("re"), List.of("RED"), List.of(","), List.of("red", "blue"))) {
            assertThat(stocks.count(STOCK.TAGS.contains(tags))).as("%s", tags).isZero();
            assertThat(jooq.fetchCount(STOCK, STOCK.TAGS.notContains(tags))).as("%s", tags).isOne();
        }
        assertThat(stocks.count(STOCK.SIZES.contains(Set.of(3)))).isOne();
        assertThat(stocks.count(STOCK.SIZES.contains(Set.of(2)))).isZero();
    }
}
