package io.doudou.data.own;

import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.own.QuoteTable.QUOTE;
import static io.doudou.data.own.RatingTable.RATING;
import static io.doudou.data.own.ReleaseTable.RELEASE;
import static io.doudou.data.own.TicketTable.TICKET;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Page;
import io.doudou.data.StatementRefused;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;

import org.jooq.Field;
import org.jooq.Query;
import org.jooq.exception.MappingException;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;

/** A statement on a wrapped or converted column gives the result of a plain one, or is refused. */
@Isolated("counts the lines of a logger that all tests share")
abstract class CalculationsContract {

    private static final long SEED = Long.getLong("seed", System.nanoTime());
    private static final int STATEMENTS = 400;
    private static final LocalDate DAY = LocalDate.of(2026, 1, 31);
    private static final List<Number> NUMBERS =
            List.of(
                    2,
                    7L,
                    -3,
                    new BigDecimal("5"),
                    new BigDecimal("0.9"),
                    new BigDecimal("1.035"),
                    new BigDecimal("1.25"));
    private static final List<Quote> ROWS =
            List.of(Quote.of(1, 10_000), Quote.of(2, 1_999), Quote.of(3, -40));

    @Parameter private Dialect dialect;
    @AutoClose private Database database;
    private QuoteDao quotes;
    private String url;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        database = Database.at(url);
        Tables.update(database, Quote.class);
        quotes = QuoteDao.of(database);
        quotes.insertAll(ROWS);
    }

    @Test
    void generatedStatementsGiveThePlainResultOrAreRefused() {
        var twins =
                List.of(
                        new Twin(QUOTE.WHOLE, QUOTE.CENTS, Quote::whole, Quote::cents),
                        new Twin(QUOTE.WHOLE, QUOTE.TOOK, Quote::whole, Quote::took),
                        new Twin(QUOTE.AMOUNT, QUOTE.EURO, Quote::amount, Quote::euro),
                        new Twin(QUOTE.AMOUNT, QUOTE.PRICE, Quote::amount, Quote::price));
        var seeds = new Random(SEED);
        for (var twin : twins) {
            int equal = 0;
            for (int i = 0; i < STATEMENTS / twins.size(); i++) {
                long seed = seeds.nextLong();
                var wrapped = outcome(twin.wrapped(), twin.wrappedValue(), seed);
                var plain = wrapped.flatMap(_ -> outcome(twin.plain(), twin.plainValue(), seed));
                if (plain.isPresent()) {
                    assertThat(wrapped.get().numbers())
                            .as("seed %s: %s", SEED, wrapped.get().expression())
                            .isEqualTo(plain.get().numbers());
                    equal++;
                }
            }
            assertThat(equal).as("seed %s: accepted for %s", SEED, twin.wrapped()).isGreaterThan(5);
        }
    }

    @SuppressWarnings("unchecked") // Java allows some of these functions only for numbers.
    private Optional<Outcome> outcome(Field<?> any, Function<Quote, Object> valueOf, long seed) {
        var random = new Random(seed);
        var column = (Field<Object>) any;
        var value = valueOf.apply(Quote.of(0, 9_000));
        try {
            var expression = column;
            for (int steps = random.nextInt(3); steps > 0; steps--) {
                expression = (Field<Object>) step(expression, column, value, random);
            }
            return Optional.of(
                    new Outcome(
                            expression,
                            run(expression, column, value, random).stream()
                                    .map(CalculationsContract::number)
                                    .toList()));
        } catch (MappingException | ArithmeticException | StatementRefused refused) {
            return Optional.empty();
        }
    }

    @SuppressWarnings("unchecked")
    private static Field<Number> numeric(Field<?> field) {
        return (Field<Number>) field;
    }

    private static Field<?> step(
            Field<Object> field, Field<Object> column, Object value, Random random) {
        var number = NUMBERS.get(random.nextInt(NUMBERS.size()));
        return switch (random.nextInt(12)) {
            case 0, 1 -> field.mul(number);
            case 2 -> field.plus(number);
            case 3 -> field.minus(DSL.val(number));
            case 4 -> field.div(2);
            case 5 -> field.plus(column);
            case 6 -> field.mul(QUOTE.ID);
            case 7 -> DSL.abs(numeric(field.neg()));
            case 8 -> DSL.coalesce(field, DSL.val(value, column));
            case 9 -> DSL.greatest(field, DSL.val(value, column));
            case 10 -> DSL.when(QUOTE.ID.eq(1L), field).otherwise(DSL.val(value, column));
            default ->
                    DSL.when(
                                    QUOTE.ID.eq(1L),
                                    value instanceof Number
                                            ? DSL.val(value)
                                            : DSL.val(value, column))
                            .otherwise(field);
        };
    }

    private List<?> run(Field<Object> field, Field<Object> column, Object value, Random random) {
        var jooq = database.jooq();
        var rows = DSL.select(field.as("result")).from(QUOTE).orderBy(QUOTE.ID);
        return switch (random.nextInt(9)) {
            case 0 -> jooq.fetch(rows).getValues(0);
            case 1 -> jooq.select(DSL.sum(numeric(field))).from(QUOTE).fetch(0);
            case 2 ->
                    jooq.select(DSL.avg(numeric(rows.asTable("inner").field(0))))
                            .from(rows.asTable("inner"))
                            .fetch(0);
            case 3 ->
                    jooq.select(DSL.min(field), DSL.max(field), DSL.count(field))
                            .from(QUOTE)
                            .fetchSingle()
                            .intoList();
            case 4 ->
                    jooq.select(DSL.multiset(rows)).fetchSingle().value1().getValues(0).stream()
                            .map(CalculationsContract::number)
                            .sorted()
                            .toList();
            case 5 ->
                    jooq.select(DSL.row(field, QUOTE.ID))
                            .from(QUOTE)
                            .orderBy(QUOTE.ID)
                            .fetch(it -> it.value1().value1());
            case 6 -> List.of(quotes.count(field.gt(value)));
            default -> updated(column, field);
        };
    }

    private List<?> updated(Field<Object> column, Field<Object> value) {
        quotes.updating().set(Map.of(column, value)).where(allRows()).execute();
        var stored = database.jooq().select(column).from(QUOTE).orderBy(QUOTE.ID).fetch(0);
        ROWS.forEach(quotes::update);
        return stored;
    }

    /** In whole cents, to which a {@code Euro} rounds each result. */
    private static BigDecimal number(Object value) {
        return switch (value) {
            case Quote.Cents cents -> number(cents.value());
            case Quote.Euro euro -> euro.value();
            case Duration time -> number(time.toNanos());
            default -> new BigDecimal(value.toString()).setScale(2, RoundingMode.HALF_UP);
        };
    }

    @Test
    void aFactorThatWouldChangeIsRefusedAndTheAdviceWorks() {
        assertThatThrownBy(() -> QUOTE.CENTS.mul(0.9)).hasMessageContaining("coerce");
        assertThatThrownBy(() -> QUOTE.EURO.mul(1.035)).hasMessageContaining("coerce");
        assertThatThrownBy(() ->
                        quotes.updating()
                                .set(QUOTE.PRICE, QUOTE.PRICE.mul(new BigDecimal("0.9")))
                                .where(QUOTE.ID.eq(1L))
                                .execute())
                .hasMessageContaining("coerce");
        assertThatThrownBy(() -> quotes.count(QUOTE.PRICE.gt(QUOTE.AMOUNT)))
                .hasMessageContaining("coerce");

        quotes.updating()
                .set(
                        QUOTE.CENTS,
                        DSL.round(QUOTE.CENTS.coerce(BigDecimal.class).mul(0.9))
                                .coerce(QUOTE.CENTS)
                                .minus(1))
                .set(QUOTE.EURO, QUOTE.EURO.mul(1.25))
                .set(QUOTE.PRICE, QUOTE.PRICE.coerce(Long.class).plus(500).coerce(QUOTE.PRICE))
                .where(QUOTE.PRICE.eq(new BigDecimal("100")))
                .execute();
        var row = quotes.get(1L).orElseThrow();
        assertThat(
                        Stream.of(row.cents(), row.euro(), row.price())
                                .map(it -> number(it).intValueExact()))
                .containsExactly(8999, 125, 105);
        var sum = DSL.sum(QUOTE.PRICE.coerce(Long.class)).coerce(QUOTE.PRICE);
        assertThat(
                        database.jooq()
                                .select(
                                        sum.as("total"),
                                        DSL.max(QUOTE.PRICE),
                                        DSL.count(QUOTE.PRICE))
                                .from(QUOTE)
                                .fetchSingle()
                                .intoList())
                .map(String::valueOf)
                .containsExactly("124.59", "105.00", "3");
        assertThat(
                        database.jooq()
                                .selectFrom(QUOTE)
                                .where(QUOTE.PRICE.between(BigDecimal.ONE, new BigDecimal("200")))
                                .orderBy(QUOTE.PRICE.desc().nullsLast())
                                .limit(1)
                                .fetchInto(Quote.class))
                .containsExactly(row);
    }

    @Test
    void aUnionOrASubqueryTakesOnlyColumnsOfOneForm() {
        var jooq = database.jooq();
        var prices = DSL.select(QUOTE.PRICE).from(QUOTE);
        var amounts = DSL.select(QUOTE.AMOUNT).from(QUOTE);
        List<Runnable> mixed =
                List.of(
                        () -> jooq.select(QUOTE.PRICE).from(QUOTE).union(amounts).fetch(),
                        () -> jooq.select(QUOTE.AMOUNT).from(QUOTE).except(prices).fetch(),
                        () ->
                                jooq.fetchCount(
                                        DSL.select(QUOTE.AMOUNT).from(QUOTE).unionAll(prices)),
                        () -> quotes.count(QUOTE.AMOUNT.in(prices)));

        assertThat(mixed)
                .allSatisfy(
                        it -> assertThatThrownBy(it::run).hasMessageContaining("different forms"));
        assertThat(jooq.select(QUOTE.PRICE).from(QUOTE).union(prices).orderBy(1).fetch(QUOTE.PRICE))
                .map(String::valueOf)
                .containsExactly("-0.40", "19.99", "100.00");
        assertThat(
                        jooq.select(QUOTE.AMOUNT)
                                .from(QUOTE)
                                .where(DSL.exists(prices).and(QUOTE.PRICE.in(prices)))
                                .fetch())
                .hasSize(3);
        var named = DSL.name("prices").as(prices);
        assertThat(jooq.with(named).select(QUOTE.AMOUNT).from(QUOTE, named).fetch()).hasSize(9);
    }

    @Test
    void anOrderThatTheConverterChangesIsRefused() {
        Tables.update(database, Rating.class);
        var ratings = RatingDao.of(database);
        ratings.insertAll(List.of(new Rating(1, 9, "ab"), new Rating(2, 10, "ba")));
        var jooq = database.jooq();
        List<Runnable> sorted =
                List.of(
                        () -> ratings.select(allRows(), RATING.POINTS),
                        () -> ratings.select(RATING.ID.gt(0L), RATING.AUTHOR.desc()),
                        () -> ratings.pageAfter(allRows(), "", 1, RATING.POINTS),
                        () -> ratings.count(RATING.POINTS.gt(9)),
                        () -> ratings.count(RATING.POINTS.between(9, 10)),
                        () -> jooq.select(DSL.max(RATING.AUTHOR)).from(RATING).fetch(),
                        () -> jooq.selectFrom(RATING).orderBy(RATING.POINTS).fetch());

        assertThat(sorted)
                .allSatisfy(it ->
                        assertThatThrownBy(it::run).hasMessageContaining("changes the order"));
        assertThat(ratings.count(RATING.POINTS.eq(9).and(RATING.AUTHOR.in("ab")))).isOne();
        assertThat(ratings.select(allRows(), RATING.POINTS.coerce(String.class))).hasSize(2);
        var authors = jooq.select(RATING.AUTHOR).from(RATING).groupBy(RATING.AUTHOR);
        assertThat(database.page(authors, Page.of(1, 5), String.class).total()).isEqualTo(2);
    }

    private ReleaseDao releases() {
        Tables.update(database, Release.class);
        var releases = ReleaseDao.of(database);
        releases.insertAll(List.of(Release.of(10), Release.of(9)));
        return releases;
    }

    @Test
    void anyOtherTypeSortsAsInJavaOrIsRefused() {
        var releases = releases();

        for (var lost :
                List.<Field<?>>of(
                        RELEASE.URGENCY, RELEASE.EDITION, RELEASE.SUPPORT, RELEASE.SECRET)) {
            assertThatThrownBy(() -> releases.selectAll(lost), "%s", lost)
                    .hasMessageContaining("changes the order");
        }
        for (var kept : List.<Field<?>>of(RELEASE.STAGE, RELEASE.SINCE, RELEASE.SEATS)) {
            assertThat(releases.selectAll(kept)).containsExactly(Release.of(9), Release.of(10));
        }
        assertThat(releases.selectAll(RELEASE.EDITION.coerce(String.class))).hasSize(2);
        assertThat(
                        releases.count(
                                RELEASE.EDITION
                                        .eq(new Release.Rank(9))
                                        .and(RELEASE.SECRET.eq("s9"))))
                .isOne();
    }

    @Test
    void aClassWithAConverterIsAddedOnlyInItsStoredForm() {
        var releases = releases();
        var urgency = RELEASE.URGENCY;

        assertThatThrownBy(
                        releases.updating().set(urgency, urgency.plus(1)).where(allRows())::execute)
                .hasMessageContaining("stored form of a Rank");
        releases.updating()
                .set(urgency, urgency.coerce(Integer.class).minus(1).coerce(urgency))
                .where(allRows())
                .execute();
        assertThat(releases.get(9L).map(Release::urgency)).contains(new Release.Rank(10));
    }

    @Test
    void aCalculatedValueThatItsTypeRefusesIsNeverRead() {
        var releases = releases();
        releases.updating().set(RELEASE.SEATS, RELEASE.SEATS.minus(10)).where(allRows()).execute();

        assertThatThrownBy(() -> releases.get(9L)).hasMessageContainingAll("seats", "is no Seats");
        assertThat(releases.get(10L).map(Release::seats)).contains(new Release.Seats(0));
    }

    @Test
    void aTotalOfStoredNumbersDoesNotPassForAnAmount() {
        var jooq = database.jooq();
        var cents = DSL.sum(QUOTE.PRICE.coerce(Long.class));

        for (var total :
                List.of(
                        cents,
                        DSL.coalesce(cents, BigDecimal.ZERO).as("price"),
                        DSL.avg(QUOTE.PRICE.coerce(BigDecimal.class)),
                        DSL.sum(QUOTE.PRICE.coerce(Long.class).mul(QUOTE.ID)))) {
            assertThatThrownBy(jooq.select(total).from(QUOTE)::fetch)
                    .hasMessageContaining("end it with coerce(COLUMN)");
        }
        assertThat(
                        jooq.select(
                                        cents.coerce(Long.class),
                                        cents.coerce(QUOTE.PRICE),
                                        cents.div(new BigDecimal("100.0")),
                                        DSL.sum(QUOTE.EURO.coerce(BigDecimal.class)))
                                .from(QUOTE)
                                .fetchSingle()
                                .intoList())
                .map(it -> number(it).toString())
                .containsExactly("11959.00", "119.59", "119.59", "119.59");
    }

    @Test
    void earlierDefaultsRefuseMixedUnitsAndKeepARightTotal() {
        try (var earlier = Databases.withDefaults("0.5.0", url)) {
            var jooq = earlier.jooq();
            var sum = DSL.sum(QUOTE.PRICE);
            List<Query> wrong =
                    List.of(
                            jooq.select(QUOTE.PRICE.plus(QUOTE.AMOUNT)).from(QUOTE),
                            jooq.selectFrom(QUOTE).where(QUOTE.PRICE.gt(QUOTE.AMOUNT)),
                            jooq.select(QUOTE.AMOUNT)
                                    .from(QUOTE)
                                    .union(DSL.select(QUOTE.PRICE).from(QUOTE)),
                            jooq.update(QUOTE).set(QUOTE.AMOUNT, QUOTE.PRICE).where(allRows()));

            assertThat(wrong)
                    .allSatisfy(it ->
                            assertThatThrownBy(it::execute).isInstanceOf(StatementRefused.class));
            assertThat(
                            jooq.select(
                                            sum.coerce(QUOTE.PRICE),
                                            sum.div(new BigDecimal("100.0")),
                                            DSL.sum(QUOTE.PRICE.coerce(Long.class)))
                                    .from(QUOTE)
                                    .where(QUOTE.PRICE.coerce(Long.class).eq(QUOTE.WHOLE))
                                    .fetchSingle()
                                    .intoList())
                    .map(it -> number(it).toString())
                    .containsExactly("119.59", "119.59", "11959.00");
        }
    }

    /** A program of 0.5.0 may convert such a sum itself, or only sort by it. */
    @Test
    void aSumOfTheStoredFormIsRefusedAndWithEarlierDefaultsWarns() {
        var sum = DSL.sum(QUOTE.PRICE);
        try (var earlier = Databases.withDefaults("0.5.0", url);
                var log = new LogLines("io.doudou.data")) {
            var jooq = earlier.jooq();

            assertThat(jooq.select(sum).from(QUOTE).fetchOne(0, Long.class)).isEqualTo(11959);
            assertThat(jooq.select(QUOTE.ID).from(QUOTE).groupBy(QUOTE.ID).orderBy(sum).fetch())
                    .isNotEmpty();
            assertThat(jooq.select(QUOTE.PRICE.mul(QUOTE.AMOUNT)).from(QUOTE).fetch()).isNotEmpty();
            assertThat(log.with("would calculate with the stored form")).isNotEmpty();
            assertThat(jooq.select(DSL.multiset(DSL.select(QUOTE.PRICE).from(QUOTE))).getSQL())
                    .isNotEmpty();
            assertThat(log.with("in a multiset")).isNotEmpty();
        }
        var nested = DSL.multiset(DSL.select(QUOTE.PRICE).from(QUOTE));
        for (var field : List.of(sum, QUOTE.PRICE.mul(QUOTE.AMOUNT), nested)) {
            assertThatThrownBy(() -> database.jooq().select(field).from(QUOTE).fetch())
                    .isInstanceOf(StatementRefused.class);
        }
    }

    @Test
    void aSingleValueIsNotCutToFitItsClass() {
        var jooq = database.jooq();
        var fraction = DSL.inline(new BigDecimal("9.99"));

        assertThatThrownBy(() -> jooq.select(fraction).fetchOneInto(Long.class))
                .hasStackTraceContaining("does not fit the type Long");
        assertThatThrownBy(() -> jooq.select(DSL.inline(9_000_000_000L)).fetchOne(0, int.class))
                .hasStackTraceContaining("does not fit the type int");
        assertThat(jooq.select(DSL.round(fraction)).fetchOne(0, int.class)).isEqualTo(10);
        try (var earlier = Databases.withDefaults("0.5.0", url)) {
            assertThat(earlier.jooq().select(fraction).fetchOneInto(Long.class)).isEqualTo(9);
        }
    }

    private TicketDao tickets() {
        Tables.update(database, Ticket.class);
        var tickets = TicketDao.of(database);
        var amount = new Quote.Euro(new BigDecimal("10.50"));
        var hour = Duration.ofHours(1);
        tickets.insert(new Ticket(1, amount, amount, DAY, DAY, "AB-1", hour, hour));
        return tickets;
    }

    @Test
    void aValueTypeWithAConverterIsGuardedAsAPlainNumberIs() {
        var tickets = tickets();
        var jooq = database.jooq();
        List<Query> mixed =
                List.of(
                        jooq.update(TICKET).set(TICKET.TOTAL, TICKET.FEE).where(allRows()),
                        jooq.select(TICKET.TOTAL.plus(TICKET.FEE)).from(TICKET),
                        jooq.select(TICKET.FEE.minus(2)).from(TICKET),
                        jooq.select(TICKET.TOOK.plus(TICKET.PLANNED)).from(TICKET),
                        jooq.select(TICKET.FEE.cast(BigDecimal.class)).from(TICKET),
                        jooq.selectFrom(TICKET).where(TICKET.FEE.eq(TICKET.TOTAL)));

        assertThat(mixed)
                .allSatisfy(
                        it -> assertThatThrownBy(it::execute).isInstanceOf(StatementRefused.class));
        var ten = new Quote.Euro(BigDecimal.TEN);
        assertThat(tickets.select(TICKET.FEE.gt(ten), TICKET.FEE)).hasSize(1);
        tickets.updating()
                .set(TICKET.FEE, ten)
                .set(TICKET.TOTAL, TICKET.TOTAL.mul(2))
                .where(allRows())
                .execute();
        var sum = DSL.sum(TICKET.FEE.coerce(Long.class)).coerce(TICKET.FEE);
        assertThat(jooq.select(sum, DSL.max(TICKET.TOTAL)).from(TICKET).fetchSingle().intoList())
                .map(it -> number(it).intValueExact())
                .containsExactly(10, 21);
    }

    @Test
    void aDerivedTableKeepsTheConverterOrRefuses() {
        var first = DSL.select(QUOTE.PRICE).from(QUOTE).where(QUOTE.ID.eq(1L)).asTable("one");
        var jooq = database.jooq();

        assertThatThrownBy(jooq.select(first.field("price", BigDecimal.class)).from(first)::fetch)
                .hasMessageContaining("skips its converter");
        assertThat(jooq.select(first.field(QUOTE.PRICE)).from(first).fetchSingle().value1())
                .isEqualByComparingTo("100");
    }

    @Test
    void aConvertedDateIsComparedOnlyIfItKeepsItsOrderAndIsNeverShifted() {
        var tickets = tickets();

        assertThatThrownBy(() -> tickets.count(TICKET.ISSUED.gt(DAY)))
                .hasMessageContaining("changes the order");
        assertThatThrownBy(() -> tickets.count(TICKET.DUE.plus(TICKET.ID).eq(DAY)))
                .hasMessageContaining("calculate in Java");
        assertThat(tickets.select(TICKET.ISSUED.eq(DAY).and(TICKET.DUE.ge(DAY)), TICKET.DUE))
                .map(Ticket::issued)
                .containsExactly(DAY);
    }

    @Test
    void aConvertedTextIsSearchedOnlyIfItKeepsItsParts() {
        Tables.update(database, Rating.class);

        assertThatThrownBy(() -> RatingDao.of(database).count(RATING.AUTHOR.startsWith("ab")))
                .hasMessageContaining("search in Java");
        assertThat(tickets().count(TICKET.CODE.startsWith("AB"))).isOne();
    }

    @Test
    void aCoercedWholeNumberIsDividedOnlyByADecimal() {
        var cents = QUOTE.PRICE.coerce(BigDecimal.class).mul(19);
        var second = QUOTE.ID.eq(2L);
        var jooq = database.jooq();

        assertThatThrownBy(() -> jooq.select(cents.div(100)).from(QUOTE).where(second).fetch())
                .hasMessageContaining("divide by a decimal");
        var share = cents.div(new BigDecimal("100.0"));
        assertThat(number(jooq.select(share).from(QUOTE).where(second).fetchSingle(share)))
                .isEqualByComparingTo("379.81");
    }

    @Test
    void earlierDefaultsRefuseAFactorThatTheConverterWouldChange() {
        try (var earlier = Databases.withDefaults("0.5.0", url)) {
            var tenth = new BigDecimal("0.9");
            for (var price :
                    List.of(
                            QUOTE.PRICE.mul(new BigDecimal("0.02")),
                            QUOTE.PRICE.mul(tenth),
                            QUOTE.PRICE.div(tenth))) {
                var update =
                        QuoteDao.of(earlier).updating().set(QUOTE.PRICE, price).where(allRows());
                assertThatThrownBy(update::execute).hasMessageContaining("coerce");
            }
            assertThatThrownBy(() -> QUOTE.PRICE.mul(0.9)).hasMessageContaining("coerce");
            assertThat(quotes.get(1L)).contains(ROWS.getFirst());
        }
    }

    @Test
    void earlierDefaultsKeepACalculationAndWarn() {
        try (var earlier = Databases.withDefaults("0.5.0", url);
                var log = new LogLines("io.doudou.data")) {
            QuoteDao.of(earlier)
                    .updating()
                    .set(QUOTE.PRICE, QUOTE.PRICE.mul(2).plus(BigDecimal.TEN))
                    .where(QUOTE.ID.eq(1L))
                    .execute();
            assertThat(quotes.get(1L).orElseThrow().price()).isEqualByComparingTo("210");
            assertThat(log.with("stored form")).hasSize(1);
        }
    }

    private record Twin(
            Field<?> plain,
            Field<?> wrapped,
            Function<Quote, Object> plainValue,
            Function<Quote, Object> wrappedValue) {}

    private record Outcome(Field<?> expression, List<BigDecimal> numbers) {}
}
