package io.doudou.data;

import static io.doudou.data.BookTable.BOOK;
import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.EarlierDao.earlier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.jooq.impl.DSL.noCondition;
import static org.jooq.impl.DSL.not;

import io.doudou.data.schema.Tables;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.stream.Stream;

/** A DAO finds, changes and deletes the rows that jOOQ finds by the same condition. */
@ParameterizedClass
@EnumSource(names = {"H2", "SQLITE"})
@SuppressWarnings("deprecation") // The methods that skip absent values.
class ConditionsTest {

    private static final List<String> HOSTILE =
            List.of(
                    "",
                    "a",
                    "'; DROP TABLE t_book; --",
                    "?",
                    "%",
                    "_",
                    "\\",
                    "\"",
                    "``",
                    "a' or 'a'='a");

    @AutoClose private Database database;
    private BookDao books;

    @Parameter private Dialect dialect;

    @BeforeEach
    void openDatabase() {
        database = Databases.open(dialect, Book.class);
        books = BookDao.of(database);
        books.insertAll(
                List.of(
                        Book.of("Dune", "Herbert", "12.50"),
                        Book.of("Emma", "Austen", "9.99"),
                        Book.of("Ivanhoe", "Scott", "7.00"),
                        Book.of("Persuasion", "Austen", "100.00")));
    }

    @Test
    void aTableWithoutTextColumnsContainsNoText() {
        Tables.update(database, Loan.class);
        var loans = LoanDao.of(database);
        loans.insert(new Loan(1, 2, 14));
        assertThat(loans.count(loans.containing("x"))).isZero();
        assertThat(loans.count(loans.containing(""))).isOne();
    }

    @Test
    void aDaoFindsTheRowsThatJooqFinds() {
        var price = new BigDecimal("9.99");
        var published = Instant.parse("2026-01-31T10:00:00.123456Z");
        var conditions =
                List.of(
                        noCondition(),
                        BOOK.TITLE.eq("Dune"),
                        BOOK.TITLE.ne("Dune"),
                        BOOK.PRICE.lt(price),
                        BOOK.PRICE.le(price),
                        BOOK.PRICE.gt(price),
                        BOOK.PRICE.ge(price),
                        BOOK.PRICE.lt(new BigDecimal("8")).or(BOOK.AUTHOR.eq("Herbert")),
                        BOOK.AUTHOR
                                .eq("Austen")
                                .and(BOOK.PRICE.eq(price).or(BOOK.TITLE.eq("Dune"))),
                        not(BOOK.AUTHOR.eq("Austen").or(BOOK.AUTHOR.eq("Scott"))),
                        BOOK.PUBLISHED.isNull(),
                        BOOK.STARS.isNotNull(),
                        BOOK.PAGES.eq(412).and(BOOK.CREATED_AT.eq(published)),
                        BOOK.GENRE.in(Book.Genre.CRIME, Book.Genre.SCIENCE_FICTION),
                        BOOK.TITLE.in("Emma", "Dune"),
                        BOOK.TITLE.in(List.of()),
                        BOOK.TITLE.notIn("Emma", "Dune"),
                        BOOK.TITLE.notIn(List.of()),
                        BOOK.PRICE.between(new BigDecimal("7"), price),
                        BOOK.PRICE.between(price, new BigDecimal("7")),
                        BOOK.PRICE.betweenSymmetric(price, new BigDecimal("7")),
                        BOOK.TITLE.contains("m"),
                        BOOK.TITLE.eq(BOOK.AUTHOR),
                        BOOK.TITLE.eq((String) null),
                        BOOK.PUBLISHED.eq((LocalDate) null),
                        BOOK.TITLE.eq(DSL.inline("Dune")),
                        books.containing("AUST"));
        for (var condition : conditions) {
            assertThat(books.select(condition, BOOK.TITLE.desc()))
                    .as("%s", condition)
                    .extracting(Book::title)
                    .isEqualTo(titles(condition));
            assertThat(books.count(condition)).isEqualTo(titles(condition).size());
        }
    }

    /** The examples of go-doudou's manual: values, lists, null, a function, an order and a page. */
    @Test
    void allConditionsOfGoDoudouAreSupported() {
        var both = BOOK.AUTHOR.eq("Austen").and(BOOK.TITLE.in("Emma", "Dune"));
        assertThat(titles(both)).containsExactly("Emma");
        assertThat(books.select(both.or(BOOK.PUBLISHED.isNull()))).hasSize(4);
        var now = DSL.currentTimestamp().coerce(BOOK.CREATED_AT);
        assertThat(books.select(BOOK.CREATED_AT.le(now))).hasSize(4);
        var page = books.page(noCondition(), Page.of(2, 2), BOOK.AUTHOR.desc(), BOOK.TITLE.asc());
        assertThat(page.items()).extracting(Book::title).containsExactly("Emma", "Persuasion");
    }

    /** Few values and columns, so that conditions of the same structure come again and again. */
    @Test
    @Tag("thorough")
    void aDaoFindsTheRowsThatJooqFindsByRandomConditions() {
        long seed = System.nanoTime();
        var random = new Random(seed);
        books.insertAll(
                HOSTILE.stream()
                        .map(text -> Book.of(text + "!", text, "" + text.length()))
                        .toList());
        for (int i = 0; i < 400; i++) {
            var condition = condition(random, 3);
            var found = titles(condition);
            assertThat(books.select(condition, BOOK.TITLE.desc()))
                    .as("seed %d, condition %d: %s", seed, i, condition)
                    .extracting(Book::title)
                    .isEqualTo(found);
            assertThat(books.page(condition, Page.of(1, 2), BOOK.TITLE.desc()))
                    .as("seed %d, page of condition %d: %s", seed, i, condition)
                    .satisfies(page -> assertThat(page.total()).isEqualTo(found.size()))
                    .extracting(page -> page.items().stream().map(Book::title).toList())
                    .isEqualTo(found.stream().limit(2).toList());
        }
    }

    private static Condition condition(Random random, int depth) {
        return switch (random.nextInt(depth == 0 ? 2 : 6)) {
            case 0 -> comparison(random, random.nextBoolean() ? BOOK.TITLE : BOOK.AUTHOR);
            case 1 -> BOOK.PRICE.lt(BigDecimal.valueOf(random.nextInt(20)));
            case 2 -> not(condition(random, depth - 1));
            case 3 -> condition(random, depth - 1).or(condition(random, depth - 1));
            default -> condition(random, depth - 1).and(condition(random, depth - 1));
        };
    }

    private static Condition comparison(Random random, Field<String> field) {
        var value = text(random);
        return switch (random.nextInt(12)) {
            case 0 -> field.eq(value);
            case 1 -> field.ne(value);
            case 2 -> field.lt(value);
            case 3 -> field.le(value);
            case 4 -> field.gt(value);
            case 5 -> field.ge(value);
            case 6 -> field.between(value, text(random));
            case 7 -> field.isNull();
            case 8 -> field.eq(DSL.inline(value));
            case 9 -> field.contains(value);
            case 10 -> field.in(texts(random));
            default -> field.notIn(texts(random));
        };
    }

    private static List<String> texts(Random random) {
        return Stream.generate(() -> text(random)).limit(random.nextInt(4)).toList();
    }

    private static String text(Random random) {
        return HOSTILE.get(random.nextInt(HOSTILE.size()));
    }

    @Test
    void changesByConditionHitTheRowsThatJooqFinds() {
        for (var condition : List.of(BOOK.AUTHOR.eq("Austen"), BOOK.TITLE.contains("o"))) {
            var before = books.select(condition, BOOK.TITLE.asc());
            assertThat(before).hasSize(2);
            assertThat(earlier(database, books).updatePresentWhere(condition, by("Jane Austen")))
                    .isEqualTo(2);
            for (var book : before) {
                assertThat(books.get(book.id()).orElseThrow())
                        .extracting(Book::author, Book::price, Book::version)
                        .containsExactly("Jane Austen", book.price(), book.version() + 1);
            }
            // The record that was read earlier now has a stale version.
            assertThatExceptionOfType(StaleRow.class)
                    .isThrownBy(() -> books.update(before.getFirst()));
        }
        assertThat(books.deleteWhere(BOOK.TITLE.contains("Emma"))).isOne();
        assertThat(books.deleteWhere(BOOK.AUTHOR.eq("Jane Austen"))).isEqualTo(2);
        assertThat(books.deleteWhere(allRows())).isOne();
    }

    /** Has an author, and no value for most other columns. */
    private static Book by(String author) {
        return new Book(
                0,
                "",
                "",
                author,
                null,
                BigDecimal.ZERO,
                Instant.EPOCH,
                Book.Genre.CRIME,
                List.of(),
                Optional.empty(),
                OptionalInt.empty(),
                new Book.Publisher("", null),
                0);
    }

    private List<String> titles(Condition condition) {
        return database.jooq()
                .select(BOOK.TITLE)
                .from(BOOK)
                .where(condition)
                .orderBy(BOOK.TITLE.desc())
                .fetch(BOOK.TITLE);
    }

    @Test
    void aConditionWithManyPartsWorks() {
        var titles = Collections.nCopies(300, "Emma");
        var condition =
                titles.stream()
                        .map(title -> BOOK.TITLE.eq(title))
                        .reduce(BOOK.TITLE.eq("Dune"), Condition::or);
        assertThat(books.count(condition)).isEqualTo(2);
    }

    @Test
    void rowsComeInTheOrderThatWasAskedFor() {
        assertThat(books.select(noCondition(), BOOK.AUTHOR, BOOK.PRICE.desc()))
                .extracting(Book::title)
                .containsExactly("Persuasion", "Emma", "Dune", "Ivanhoe");
        assertThat(books.select(noCondition(), BOOK.PUBLISHED.asc().nullsLast(), BOOK.TITLE))
                .extracting(Book::title)
                .containsExactly("Dune", "Emma", "Ivanhoe", "Persuasion");
    }

    @Test
    void everyPageSaysHowManyRowsThereAre() {
        for (var condition : List.of(noCondition(), BOOK.TITLE.contains(""))) {
            for (var page : List.of(Page.of(1, 3), Page.of(2, 3), Page.of(3, 3), Page.of(1, 9))) {
                var found = books.page(condition, page, BOOK.TITLE.asc());
                assertThat(found.total()).as("%s", page).isEqualTo(4);
                int from = (int) Math.min(4, page.offset());
                assertThat(found.items())
                        .extracting(Book::title)
                        .isEqualTo(
                                List.of("Dune", "Emma", "Ivanhoe", "Persuasion")
                                        .subList(from, Math.min(4, from + page.size())));
            }
        }
        assertThat(books.page(BOOK.TITLE.eq("Ulysses"), Page.of(1, 3)).total()).isZero();
    }

    @Test
    void aConditionCanBePrinted() {
        assertThat(BOOK.CREATED_AT.gt(Instant.EPOCH).and(BOOK.GENRE.isNull()).toString())
                .contains("created_at", "1970-01-01", "genre");
    }

    @Test
    void aStreamFailsAsAllStatementsDo() {
        database.jooq().dropTable(BOOK).execute();
        for (var condition : List.of(noCondition(), BOOK.TITLE.contains("m"))) {
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> books.stream(condition));
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(() -> books.select(condition));
        }
    }
}
