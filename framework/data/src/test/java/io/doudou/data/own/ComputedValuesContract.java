package io.doudou.data.own;

import static io.doudou.data.own.OfferTable.OFFER;
import static io.doudou.data.own.SavingsTable.SAVINGS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.jooq.impl.DSL.excluded;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.val;

import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;

import org.jooq.Condition;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.InsertSetMoreStep;
import org.jooq.InsertValuesStep2;
import org.jooq.Query;
import org.jooq.Record;
import org.jooq.impl.DSL;
import org.jooq.impl.SQLDataType;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.util.List;
import java.util.function.LongFunction;

/** The values that the database computes keep the constraints of their columns. */
@Isolated("counts the lines of a logger that all tests share")
abstract class ComputedValuesContract {

    private static final Condition FIRST = OFFER.ID.eq(1L);
    private static final BigDecimal PRICE = new BigDecimal("10.00");
    private static final Offer PEN =
            new Offer(
                    1,
                    5,
                    3L,
                    -7,
                    PRICE,
                    "pen",
                    "a@b.c",
                    null,
                    new Offer.Stars(4),
                    new BigDecimal("4.00"));

    @Parameter private Dialect dialect;
    @AutoClose private Database database;
    private DSLContext jooq;
    private OfferDao offers;
    private String url;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        database = Database.at(url);
        Tables.update(database, Offer.class, Savings.class);
        jooq = database.jooq();
        offers = OfferDao.of(database);
        offers.insert(PEN);
    }

    @Test
    void rightCalculationsAreStored() {
        set(OFFER.UNITS, OFFER.UNITS.plus(1)).execute();
        set(OFFER.PRICE, OFFER.PRICE.mul(new BigDecimal("1.1"))).execute();
        set(OFFER.NAME, DSL.upper(OFFER.NAME.concat("s"))).execute();
        set(OFFER.DEPUTY, DSL.coalesce(OFFER.DEPUTY, OFFER.CONTACT)).execute();
        set(OFFER.SPARE, DSL.nullif(OFFER.SPARE, 3L).minus(9)).execute();
        var take = offers.updating().set(OFFER.UNITS, OFFER.UNITS.minus(4));
        var guarded = take.where(FIRST, OFFER.UNITS.gt(4));

        assertThat(List.of(guarded.execute(), guarded.execute())).containsExactly(1, 0);
        assertThat(offers.get(1L))
                .contains(
                        new Offer(
                                1,
                                2,
                                null,
                                -7,
                                new BigDecimal("11.00"),
                                "PENS",
                                "a@b.c",
                                "a@b.c",
                                PEN.stars(),
                                PEN.fee()));
    }

    @Test
    void eachAssignmentReadsTheOldValuesOfItsRow() {
        offers.updating()
                .set(OFFER.SPARE, 0L)
                .set(OFFER.UNITS, OFFER.UNITS.plus(OFFER.SPARE))
                .set(OFFER.DELTA, DSL.field("units", Integer.class))
                .where(FIRST)
                .execute();

        var offer = offers.get(1L).orElseThrow();
        assertThat(offer)
                .extracting(Offer::spare, Offer::units, Offer::delta)
                .containsExactly(0L, 8, 5);
    }

    @Test
    void theColumnsOfARowReadOldValuesToo() {
        jooq.update(OFFER)
                .set(DSL.row(OFFER.UNITS, OFFER.DELTA), DSL.row(val(1), OFFER.UNITS))
                .where(FIRST)
                .execute();

        assertThat(offers.get(1L).orElseThrow())
                .extracting(Offer::units, Offer::delta)
                .containsExactly(1, 5);
    }

    @Test
    void aStatementThatMeansSomethingElseOnMySqlIsRefusedOnlyThere() {
        List<Query> differing =
                List.of(
                        insert(1, val(1)).onConflictDoNothing(),
                        insert(1, val(1))
                                .onConflict(OFFER.ID)
                                .doUpdate()
                                .set(OFFER.DELTA, 1)
                                .where(OFFER.UNITS.gt(9)),
                        jooq.selectOne().from(OFFER).where(OFFER.UNITS.div(9).gt(0)),
                        set(OFFER.DELTA, OFFER.UNITS.div(2).plus(1)));

        for (var query : differing) {
            if (isMySql()) {
                assertRefused(query, "on this database");
            } else {
                query.execute();
            }
        }
        assertThat(offers.get(1L).map(Offer::delta)).contains(isMySql() ? PEN.delta() : 3);
    }

    @Test
    void aCastKeepsItsFractionOrIsRefused() {
        var cast = set(OFFER.PRICE, OFFER.PRICE.mul(new BigDecimal("0.75")).cast(BigDecimal.class));

        if (isMySql() || dialect == Dialect.H2) {
            assertRefused(cast, "cast(DECIMAL(19, 4))");
        } else {
            cast.execute();
            assertThat(offers.get(1L).map(Offer::price)).contains(new BigDecimal("7.50"));
        }
    }

    @Test
    void aRoundedQuotientAndCastsThatKeepTheirValueAreRight() {
        set(OFFER.DELTA, DSL.floor(OFFER.UNITS.div(2))).execute();
        set(OFFER.PRICE, OFFER.UNITS.cast(BigDecimal.class)).execute();
        set(OFFER.PRICE, OFFER.PRICE.div(2).cast(SQLDataType.DECIMAL(10, 2))).execute();

        assertThat(offers.get(1L).orElseThrow())
                .extracting(Offer::delta, Offer::price)
                .containsExactly(2, new BigDecimal("2.50"));
    }

    @Test
    void aSwapIsRightOrRefused() {
        var swap =
                offers.updating()
                        .set(OFFER.CONTACT, OFFER.DEPUTY)
                        .set(OFFER.DEPUTY, OFFER.CONTACT)
                        .where(FIRST);

        if (isMySql()) {
            assertThatThrownBy(swap::execute)
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContaining("read each other's columns");
            assertThat(offers.get(1L)).contains(PEN);
        } else {
            swap.execute();
            assertThat(offers.get(1L).orElseThrow())
                    .extracting(Offer::contact, Offer::deputy)
                    .containsExactly(null, "a@b.c");
        }
    }

    @Test
    void earlierDefaultsKeepTheServersOrderOfAssignmentsAndWarnOfIt() {
        try (var earlier = Databases.withDefaults("0.6.0", url);
                var log = new LogLines(Database.class)) {
            OfferDao.of(earlier)
                    .updating()
                    .set(OFFER.UNITS, 9)
                    .set(OFFER.DELTA, OFFER.UNITS)
                    .where(FIRST)
                    .execute();

            assertThat(offers.get(1L).map(Offer::delta)).contains(isMySql() ? 9 : 5);
            assertThat(log.with("reads the new value of an earlier one"))
                    .hasSize(isMySql() ? 1 : 0);
        }
    }

    private boolean isMySql() {
        return dialect == Dialect.MARIADB || dialect == Dialect.MYSQL;
    }

    @Test
    void aDiscountAndASubtractionBehindALockNeedNoFilter() {
        set(OFFER.PRICE, OFFER.PRICE.minus(OFFER.PRICE.mul(new BigDecimal("0.15")))).execute();
        database.transaction(() -> {
            assertThat(offers.lock(1L)).isPresent();
            set(OFFER.SPARE, OFFER.SPARE.minus(3)).execute();
        });

        assertThat(offers.get(1L).map(Offer::price)).contains(new BigDecimal("8.50"));
        assertThat(offers.get(1L).map(Offer::spare)).contains(0L);
    }

    @Test
    void aValueBeyondItsBoundsFailsTheStatement() {
        var positive = "offer.units must be more than 0";
        var units = OFFER.UNITS;
        assertBroken(set(units, units.plus(OFFER.DELTA)), positive);
        assertBroken(set(units, units.mul(-1)), positive);
        assertBroken(set(DSL.field("UNITS", Integer.class), val(0)), positive);
        assertBroken(set(units, OFFER.DELTA), positive);
        assertBroken(set(units, DSL.field(select(val(0)))), positive);
        assertBroken(set(units, DSL.field("units - 5", Integer.class)), positive);
        assertBroken(set(DSL.field("UNITS", Integer.class), units.neg()), positive);
        assertBroken(offers.updating().set(units, units.minus(5)).where(units.ge(5)), positive);
        assertBroken(
                jooq.update(OFFER).set(DSL.row(units), DSL.row(units.neg())).where(FIRST),
                positive);
        assertBroken(set(units, units.plus(96)), "units must be at most 100");
        assertBroken(set(OFFER.SPARE, OFFER.SPARE.minus(units)), "spare must be at least 0");
        assertBroken(set(OFFER.PRICE, OFFER.PRICE.mul(new BigDecimal("0.0001"))), "more than 0");
        assertBroken(set(OFFER.PRICE, OFFER.PRICE.mul(100)), "at most 3 digits");
        assertBroken(set(OFFER.NAME, OFFER.NAME.concat("cil")), "at most 5 characters");
    }

    @Test
    void theBoundsOfAValueTypeOrConverterAreThoseOfItsStoredForm() {
        var stars = OFFER.STARS.coerce(Integer.class);
        var cents = OFFER.FEE.coerce(Long.class);
        assertBroken(set(OFFER.STARS, stars.plus(2).coerce(OFFER.STARS)), "must be at most 5");
        assertBroken(set(OFFER.FEE, cents.plus(101).coerce(OFFER.FEE)), "must be at most 5");

        set(OFFER.STARS, stars.plus(1).coerce(OFFER.STARS)).execute();
        set(OFFER.FEE, cents.plus(100).coerce(OFFER.FEE)).execute();

        assertThat(offers.get(1L).map(Offer::stars)).contains(new Offer.Stars(5));
        assertThat(offers.get(1L).map(Offer::fee)).contains(new BigDecimal("5.00"));
    }

    @Test
    void aDivisionOfWholeNumbersDoesNotPassForADecimal() {
        var decimal = SQLDataType.DECIMAL(9, 2);
        var half = OFFER.UNITS.div(2);
        for (var mean : List.of(half.cast(decimal), half.coerce(BigDecimal.class))) {
            assertThatThrownBy(set(OFFER.PRICE, mean)::execute)
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContaining("cast the first operand");
        }

        set(OFFER.PRICE, DSL.floor(half).cast(decimal)).execute();
        assertThat(offers.get(1L).map(Offer::price)).contains(new BigDecimal("2.00"));
        set(OFFER.PRICE, OFFER.UNITS.cast(decimal).div(2)).execute();
        assertThat(offers.get(1L).map(Offer::price)).contains(new BigDecimal("2.50"));
    }

    @Test
    void noCalculationTakesADivisionOfWholeNumbersForExact() {
        var half = OFFER.UNITS.div(2);
        var mean = DSL.sum(OFFER.UNITS).div(DSL.count().plus(1));
        for (var value :
                List.<Field<?>>of(
                        mean,
                        mean.plus(1),
                        OFFER.PRICE.mul(half),
                        DSL.avg(half),
                        DSL.round(half),
                        DSL.ceil(half))) {
            assertThatThrownBy(jooq.select(value).from(OFFER)::fetch, value.toString())
                    .hasMessageContaining("cast the first operand");
        }
        assertThatThrownBy(() -> offers.count(OFFER.PRICE.mul(half).gt(PRICE)))
                .hasMessageContaining("cast the first operand");

        var exact = DSL.sum(OFFER.UNITS).div(new BigDecimal("2.0"));
        var right = jooq.select(DSL.floor(mean), exact, DSL.sum(DSL.floor(half))).from(OFFER);
        assertThat(right.fetchSingle().into(Double[].class)).containsExactly(2.0, 2.5, 2.0);
    }

    @Test
    void aCastToADoubleKeepsItsFractionOrIsRefused() {
        var share = OFFER.PRICE.mul(new BigDecimal("0.55")).cast(Double.class);
        var query = jooq.select(share).from(OFFER);

        if (isMySql()) {
            assertRefused(query, "cast(DECIMAL(19, 4))");
            assertThatThrownBy(() -> offers.count(share.lt(5.6))).hasMessageContaining("rounds");
        } else {
            assertThat(query.fetchSingle(share)).isEqualTo(5.5);
        }
        var whole = DSL.sum(OFFER.UNITS).cast(Double.class).div(2);
        assertThat(jooq.select(whole).from(OFFER).fetchSingle(whole)).isEqualTo(2.5);
    }

    @Test
    void aMessageOfTheProgramsOwnStaysThatOfABoundValue() {
        assertThatThrownBy(set(OFFER.SPARE, val(-1L))::execute)
                .hasMessage("the column spare is sold out");
    }

    @Test
    void anotherFailureOfAGuardedStatementKeepsItsMeaning() {
        insert(2, val(1)).execute();
        var clash =
                jooq.update(OFFER)
                        .set(OFFER.UNITS, OFFER.UNITS.plus(1))
                        .set(OFFER.ID, 2L)
                        .where(FIRST);

        for (Runnable run :
                List.<Runnable>of(clash::execute, jooq.batch(List.of(clash))::execute)) {
            assertThatThrownBy(run::run)
                    .isInstanceOfSatisfying(
                            ConstraintViolated.class,
                            it -> assertThat(it.rule()).isEqualTo(ConstraintViolated.Rule.UNIQUE));
        }
    }

    @Test
    void insertsAndUpsertsAreCheckedToo() {
        assertBroken(insert(2, val(1).minus(1)), "more than 0");
        database.unchecked(() ->
                assertBroken(insert(2, val(1).minus(1)).onDuplicateKeyIgnore(), "more than 0"));
        // jOOQ's upsert needs MySQL 8.0.19.
        if (dialect != Dialect.MYSQL) {
            assertBroken(
                    insert(1, val(1)).onDuplicateKeyUpdate().set(OFFER.UNITS, OFFER.UNITS.plus(96)),
                    "at most 100");
            var sum = OFFER.UNITS.plus(excluded(OFFER.UNITS));
            assertBroken(
                    insert(1, val(96)).onDuplicateKeyUpdate().set(OFFER.UNITS, sum), "at most 100");
            insert(1, val(2).plus(1))
                    .onDuplicateKeyUpdate()
                    .set(OFFER.UNITS, sum)
                    .set(OFFER.NAME, excluded(OFFER.NAME).concat("s"))
                    .set(OFFER.CONTACT, excluded(OFFER.CONTACT))
                    .execute();
            assertThat(offers.get(1L).map(Offer::units)).contains(8);
            var conditional =
                    insert(1, val(1))
                            .onConflict(OFFER.ID)
                            .doUpdate()
                            .set(OFFER.UNITS, OFFER.UNITS.minus(7))
                            .set(OFFER.DELTA, OFFER.DELTA.plus(7))
                            .where(OFFER.UNITS.gt(7));
            database.unchecked(() -> conditional.execute());
            assertThat(offers.get(1L).orElseThrow())
                    .extracting(Offer::units, Offer::delta)
                    .containsExactly(1, 0);
        }
    }

    @Test
    void severalRowsMayBeInsertedInEachWay() {
        var more = val(PRICE).plus(1);
        LongFunction<InsertValuesStep2<Record, Long, BigDecimal>> two =
                id ->
                        jooq.insertInto(SAVINGS, SAVINGS.ID, SAVINGS.BALANCE)
                                .values(id, PRICE)
                                .values(val(id + 1), more);

        two.apply(1).execute();
        database.unchecked(() -> two.apply(2).onDuplicateKeyIgnore().execute());
        database.unchecked(() -> two.apply(3).onConflictDoNothing().execute());
        two.apply(5).returning(SAVINGS.ID).execute();
        if (dialect != Dialect.MYSQL) {
            two.apply(4)
                    .onDuplicateKeyUpdate()
                    .set(SAVINGS.BALANCE, SAVINGS.BALANCE.plus(1))
                    .execute();
        }

        assertThat(jooq.fetchCount(SAVINGS)).isEqualTo(6);
        assertBroken(two.apply(8).values(val(10L), more.neg()), "at least 0");
    }

    @Test
    void aRuleThatSqlCannotCheckIsRefusedUnlessUnchecked() {
        var lower = set(OFFER.CONTACT, OFFER.CONTACT.concat("om"));
        var merge =
                jooq.mergeInto(OFFER)
                        .using(DSL.selectOne())
                        .on(FIRST)
                        .whenMatchedThenUpdate()
                        .set(OFFER.UNITS, 0);

        assertRefused(lower, "contact must be an email address");
        assertRefused(set(OFFER.CONTACT, OFFER.NAME), "contact must be an email address");
        assertRefused(set(OFFER.NAME, DSL.substring(OFFER.NAME, 9)), "name must not be blank");
        assertRefused(merge, "skip its constraints");
        database.unchecked(() -> assertBroken(set(OFFER.UNITS, OFFER.DELTA), "more than 0"));
        assertThat(database.unchecked(() -> lower.execute())).isOne();
    }

    @Test
    void anInsertMaySelectOnlyValidValues() {
        var savings = SavingsDao.of(database);
        savings.insert(new Savings(1, PRICE));
        var copies = select(SAVINGS.ID.plus(1), SAVINGS.BALANCE).from(SAVINGS);
        var debts = select(SAVINGS.ID.plus(2), SAVINGS.BALANCE.neg()).from(SAVINGS);
        var ones = select(val(7L), val(BigDecimal.ONE).as("one"));

        jooq.insertInto(SAVINGS, SAVINGS.ID, SAVINGS.BALANCE).select(copies).execute();
        jooq.insertInto(SAVINGS).select(ones).execute();

        assertRefused(jooq.insertInto(SAVINGS).select(debts), "balance must be at least 0");
        assertRefused(jooq.insertInto(SAVINGS).select(copies.unionAll(debts)), "at least 0");
        assertRefused(
                jooq.insertInto(SAVINGS).select(select(val(8L), val(PRICE.negate()).as("debt"))),
                "at least 0");
        assertThat(savings.selectAll(SAVINGS.ID)).map(Savings::id).containsExactly(1L, 2L, 7L);
    }

    @Test
    void aBatchIsCheckedOrRefused() {
        var add = set(OFFER.UNITS, OFFER.UNITS.plus(0));
        var tooMany = jooq.batch(List.of(set(OFFER.UNITS, OFFER.UNITS.plus(96))));
        var withPlaceholder = jooq.batch(add).bind(1, 1L);

        assertThatThrownBy(tooMany::execute).hasMessageContaining("computed another value");
        assertThatThrownBy(withPlaceholder::execute).hasMessageContaining("a list of statements");
        database.unchecked(() -> withPlaceholder.execute());
        jooq.batch(set(OFFER.UNITS, OFFER.UNITS.plus(DSL.inline(1)))).bind(1L).execute();
        add.bind(1, 10).bind(2, 1L).execute();

        assertThat(offers.get(1L).map(Offer::units)).contains(17);
    }

    @Test
    void anUpdateMayReturnItsGuardedValues() {
        var update =
                offers.updating()
                        .set(OFFER.NAME, OFFER.NAME.concat("s"))
                        .where(FIRST)
                        .returning(OFFER.NAME);
        // These have no "update ... returning".
        if (dialect != Dialect.MYSQL && dialect != Dialect.MARIADB) {
            assertThat(update.fetchSingle(OFFER.NAME)).isEqualTo("pens");
        }
    }

    @Test
    void earlierDefaultsStoreTheValueAndWarnOnce() {
        try (var earlier = Databases.withDefaults("0.6.0", url);
                var log = new LogLines("io.doudou.data")) {
            var old = earlier.jooq();
            for (int i = 0; i < 2; i++) {
                old.update(OFFER).set(OFFER.UNITS, OFFER.UNITS.plus(96)).where(FIRST).execute();
                old.update(OFFER).set(OFFER.CONTACT, OFFER.NAME).where(FIRST).execute();
            }

            assertThat(offers.get(1L).map(Offer::units)).contains(197);
            assertThat(offers.get(1L).map(Offer::contact)).contains("pen");
            assertThat(log.with("(an error from doudou.defaults 0.7.0 on)")).hasSize(2);
        }
    }

    private <T> Query set(Field<T> column, Field<T> value) {
        return offers.updating().set(column, value).where(FIRST);
    }

    private InsertSetMoreStep<Record> insert(long id, Field<Integer> units) {
        return jooq.insertInto(OFFER)
                .set(OFFER.ID, id)
                .set(OFFER.UNITS, units)
                .set(OFFER.DELTA, 0)
                .set(OFFER.PRICE, PRICE)
                .set(OFFER.NAME, "ink")
                .set(OFFER.CONTACT, "d@e.f");
    }

    private void assertBroken(Query write, String rule) {
        var before = offers.selectAll();
        assertThatThrownBy(write::execute)
                .isInstanceOf(ConstraintViolated.class)
                .hasMessageContainingAll(rule, "computed another value");
        assertThat(offers.selectAll()).isEqualTo(before);
    }

    private void assertRefused(Query write, String rule) {
        assertThatThrownBy(write::execute)
                .isInstanceOf(StatementRefused.class)
                .hasMessageContainingAll(rule, "database.unchecked");
    }
}
