package io.doudou.data;

import static io.doudou.data.BlankTable.BLANK;
import static io.doudou.data.BrandTable.BRAND;
import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.ConsignmentTable.CONSIGNMENT;
import static io.doudou.data.CrateTable.CRATE;
import static io.doudou.data.PlayerTable.PLAYER;
import static io.doudou.data.ProductTable.PRODUCT;
import static io.doudou.data.TeamTable.TEAM;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.jooq.impl.DSL.coalesce;
import static org.jooq.impl.DSL.count;
import static org.jooq.impl.DSL.inline;
import static org.jooq.impl.DSL.max;
import static org.jooq.impl.DSL.min;
import static org.jooq.impl.DSL.multiset;
import static org.jooq.impl.DSL.round;
import static org.jooq.impl.DSL.row;
import static org.jooq.impl.DSL.select;
import static org.jooq.impl.DSL.selectFrom;
import static org.jooq.impl.DSL.sum;
import static org.jooq.impl.DSL.upper;

import io.doudou.data.Consignment.Address;
import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jooq.DSLContext;
import org.jooq.Select;
import org.jooq.SelectField;
import org.jooq.exception.MappingException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Any query fills any record by name, and can be a page. The tests share one database. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
abstract class ProjectionsContract {

    private static final Brand ACME = new Brand(1, "Acme");
    private static final Brand UNUSED = new Brand(2, "Unused");
    private static final Product ANVIL =
            new Product(7, 1, "anvil", new BigDecimal("2.20"), 10, 2, 0);
    private static final Product ROPE = new Product(8, 1, "rope", new BigDecimal("5.00"), 4, 1, 0);

    @Parameter private Dialect dialect;

    private Database database;
    private DSLContext jooq;

    @BeforeParameterizedClassInvocation
    void insertProducts(Dialect each) {
        database =
                Database.of(
                        Settings.none()
                                .with(DatabaseOptions.URL, Databases.create(each))
                                .with(DatabaseOptions.PAGE_SIZE_MAX, 50)
                                .with(ProjectDefaults.SETTING, "0.4.0"));
        Tables.update(database, Brand.class, Product.class);
        BrandDao.of(database).insertAll(List.of(ACME, UNUSED));
        ProductDao.of(database).insertAll(List.of(ANVIL, ROPE));
        jooq = database.jooq();
    }

    @AfterParameterizedClassInvocation
    void close() {
        database.close();
    }

    @Test
    void namesDecideAndNotPositions() {
        record Level(int reserved, long stock) {}
        var expected = List.of(new Level(2, 10), new Level(1, 4));
        var levels = jooq.select(PRODUCT.STOCK, PRODUCT.RESERVED).from(PRODUCT).orderBy(PRODUCT.ID);
        assertThat(levels.fetchInto(Level.class)).isEqualTo(expected);
        assertThat(jooq.fetch("select * from product order by id").into(Level.class))
                .isEqualTo(expected);
        assertThat(
                        jooq.select(
                                        sum(PRODUCT.STOCK).as("stock"),
                                        sum(PRODUCT.RESERVED).as("reserved"))
                                .from(PRODUCT)
                                .fetchInto(Level.class))
                .containsExactly(new Level(3, 14));
    }

    @Test
    void aJoinFillsARecordAndAPage() {
        record Offer(String name, String brandName, BigDecimal price) {}

        var query =
                database.jooq()
                        .select(PRODUCT.NAME, PRODUCT.PRICE, BRAND.NAME)
                        .from(PRODUCT)
                        .join(BRAND)
                        .onKey()
                        .orderBy(PRODUCT.PRICE);

        List<Offer> offers = query.fetchInto(Offer.class);
        PageOf<Offer> page = database.page(query, Page.of(1, 20), Offer.class);
        assertThat(offers)
                .isEqualTo(page.items())
                .containsExactly(
                        new Offer("anvil", "Acme", ANVIL.price()),
                        new Offer("rope", "Acme", ROPE.price()));
        assertThat(database.page(query, Page.of(2, 1), Offer.class))
                .isEqualTo(new PageOf<>(offers.subList(1, 2), Page.of(2, 1), 2));
        assertThat(query.fetch()).hasSize(2);
    }

    @Test
    void computedColumnsFillTheRemainingComponentsInOrder() {
        record Totals(String name, int products, BigDecimal worth) {}

        List<Totals> totals =
                database.jooq()
                        .select(BRAND.NAME, count(), sum(PRODUCT.PRICE.mul(PRODUCT.STOCK)))
                        .from(BRAND)
                        .join(PRODUCT)
                        .onKey()
                        .groupBy(BRAND.NAME)
                        .fetchInto(Totals.class);
        assertThat(totals).singleElement().extracting(Totals::products).isEqualTo(2);
        assertThat(totals.getFirst().worth()).isEqualByComparingTo("42");
        record Count(long rows) {}
        assertThat(jooq.selectCount().from(BRAND).fetchSingleInto(Count.class))
                .isEqualTo(new Count(2));
    }

    @Test
    void aGuessAgainstTheOrderOfTheRecordIsRefused() {
        record Names(String name, String brandName) {}
        record Maker(String title) {}
        record Made(String name, Maker maker) {}
        record Stocks(int stock, int largest) {}
        record Prices(BigDecimal lowest, BigDecimal price) {}
        record Counts(int products, int count) {}
        record Level(int reserved, int stock) {}
        var names = jooq.select(upper(PRODUCT.NAME), BRAND.NAME).from(PRODUCT).join(BRAND).onKey();
        refuses(
                () -> names.fetchInto(Names.class),
                "(upper) has no name, and would fill Names.brandName");
        refuses(() -> names.fetchInto(Made.class), "would fill Made.maker");
        var total = sum(PRODUCT.STOCK);
        var advice = "name the computed columns with .as(";
        refuses(
                () ->
                        ofProducts(
                                Stocks.class, coalesce(total, BigDecimal.ZERO), max(PRODUCT.STOCK)),
                advice);
        refuses(
                () -> ofProducts(Prices.class, min(PRODUCT.PRICE), round(max(PRODUCT.PRICE))),
                advice);
        refuses(() -> ofProducts(Counts.class, count(), total), advice);
        refuses(() -> ofProducts(Level.class, total, sum(PRODUCT.RESERVED)), advice);
    }

    @Test
    void aGuessInItsPlaceIsTakenAndAConvertedColumnIsNoGuess() {
        record Level(int reserved, int stock) {}
        record Counted(Brand brand, int products) {}
        assertThat(ofProducts(Level.class, count(), sum(PRODUCT.RESERVED), sum(PRODUCT.STOCK)))
                .containsExactly(new Level(3, 14));
        assertThat(ofProducts(Level.class, PRODUCT.STOCK.convertFrom(it -> -it), PRODUCT.RESERVED))
                .containsExactlyInAnyOrder(new Level(2, -10), new Level(1, -4));
        var counted = jooq.select(BRAND.NAME, BRAND.ID, count()).from(BRAND).join(PRODUCT).onKey();
        assertThat(counted.groupBy(BRAND.NAME, BRAND.ID).fetchInto(Counted.class))
                .containsExactly(new Counted(ACME, 2));
    }

    private <T> List<T> ofProducts(Class<T> type, SelectField<?>... columns) {
        return jooq.select(columns).from(PRODUCT).fetchInto(type);
    }

    @Test
    void aForeignKeyDoesNotWinOverTheKeyOfItsTable() {
        record Line(long brandId, Optional<String> productName) {}
        record Boxed(Long brandId, String brandName) {}
        record Both(Long brandId, Brand brand, Optional<Product> product) {}
        for (var type : List.of(Line.class, Boxed.class, Both.class)) {
            refuses(
                    () -> joined().fetchInto(type),
                    "each of the columns [product.brand_id, brand.id]");
        }
        var chosen = jooq.select(BRAND.ID, PRODUCT.NAME).from(BRAND).leftJoin(PRODUCT).onKey();
        assertThat(chosen.fetchInto(Line.class)).contains(new Line(2, Optional.empty()));
        var named = jooq.select(BRAND.ID.as("brandId")).select(BRAND.fields());
        assertThat(named.from(BRAND).leftJoin(PRODUCT).onKey().fetchInto(Boxed.class))
                .contains(new Boxed(2L, "Unused"));
    }

    @Test
    void aListGetsNoNullForTheAbsentSide() {
        record Name(Optional<String> productName) {}
        refuses(() -> joined().fetchInto(Product.class), "a null for the absent Product");
        refuses(() -> joined().fetch().into(Name.class), "a null for the absent Name");
        assertThat(joined().fetch(row -> row.into(Product.class)))
                .containsExactlyInAnyOrder(ANVIL, ROPE, null);
    }

    @Test
    void aWholeNumberIsNotUpdatedWithAFraction() {
        var products = ProductDao.of(database);
        var more = PRODUCT.STOCK.mul(1.01);
        refuses(
                () -> products.updating().set(PRODUCT.STOCK, more).where(allRows()).execute(),
                "stock holds whole numbers");
        assertThat(jooq.update(PRODUCT).set(PRODUCT.STOCK, round(more)).where(allRows()).execute())
                .isEqualTo(2);
        assertThat(products.selectAll(PRODUCT.ID)).containsExactly(ANVIL, ROPE);
    }

    @Test
    void theKeyOfAGroupMustBeSelected() {
        var query =
                jooq.select(PRODUCT.fields())
                        .select(upper(PRODUCT.NAME))
                        .from(PRODUCT)
                        .join(BRAND)
                        .onKey();
        refuses(
                () -> query.collect(Groups.by(BRAND.ID, Product.class)),
                "brand.id of Groups.by is not selected");
        for (var key : List.of(BRAND.NAME, PRODUCT.as("other").NAME, upper(BRAND.NAME))) {
            refuses(() -> query.collect(Groups.by(key, Product.class)), "is not selected");
        }
        assertThat(query.collect(Groups.by(upper(PRODUCT.NAME), Product.class)))
                .isEqualTo(Map.of("ANVIL", List.of(ANVIL), "ROPE", List.of(ROPE)));
    }

    @Test
    void aPageRefusesASeek() {
        for (var query :
                List.<Select<?>>of(
                        selectFrom(PRODUCT).orderBy(PRODUCT.ID).seek(7L),
                        selectFrom(PRODUCT).orderBy(PRODUCT.STOCK, PRODUCT.ID).seek(4, 8L),
                        selectFrom(PRODUCT)
                                .union(selectFrom(PRODUCT))
                                .orderBy(PRODUCT.ID)
                                .seek(7L))) {
            assertThatIllegalArgumentException()
                    .as(query.toString())
                    .isThrownBy(() -> database.page(query, Page.of(1, 1), Product.class))
                    .withMessageContaining("remove seek");
        }
    }

    @Test
    void anAggregateOfNoRowsIsARecordWithoutAValue() {
        record Highest(Optional<Integer> stock) {}
        var none = jooq.select(max(PRODUCT.STOCK)).from(PRODUCT).where(PRODUCT.ID.lt(0L));
        assertThat(none.fetchSingleInto(Highest.class)).isEqualTo(new Highest(Optional.empty()));
    }

    @Test
    void aMissingOrAmbiguousColumnIsAnError() {
        record Level(int reserved, int stock) {}
        record Named(String name) {}
        record Twice(String name, String brandName) {}
        record Tree(String name, List<Product> products) {}
        refuses(
                () ->
                        jooq.select(PRODUCT.STOCK, PRODUCT.VERSION)
                                .from(PRODUCT)
                                .fetchInto(Level.class),
                "no column for Level.reserved, only [product.stock, product.version]");
        refuses(
                () -> joined().fetchInto(Named.class),
                "each of the columns [brand.name, product.name]");
        refuses(
                () -> jooq.select(BRAND.NAME).from(BRAND).fetchInto(Twice.class),
                "Twice.brandName");
        refuses(
                () -> jooq.selectFrom(BRAND).fetchInto(Tree.class),
                "multiset(...).as(\"products\")");
    }

    @Test
    void aValueThatDoesNotFitIsAnError() {
        record Whole(int price) {}
        record Number(long name) {}
        record Stock(long brandId, int stock) {}
        refuses(
                () -> jooq.selectFrom(PRODUCT).fetchInto(Whole.class),
                "has 2.20, which the int of Whole.price");
        refuses(
                () -> jooq.selectFrom(PRODUCT).fetchInto(Number.class),
                "has a String, which the long");
        refuses(
                () ->
                        jooq.select(BRAND.ID, PRODUCT.STOCK)
                                .from(BRAND)
                                .leftJoin(PRODUCT)
                                .onKey()
                                .fetchInto(Stock.class),
                "product.stock is NULL");
    }

    @Test
    void aWholeNumberTimesAPriceDoesNotLoseItsCents() {
        var worth = PRODUCT.RESERVED.mul(PRODUCT.PRICE);
        refuses(() -> jooq.select(worth).from(PRODUCT).fetch(), "PRICE.mul(UNITS)");
        refuses(
                () -> jooq.select(max(worth.plus(1)).as("most")).from(PRODUCT).fetch(),
                "most would lose");
        assertThat(jooq.select(sum(worth)).from(PRODUCT).fetchSingle().value1())
                .isEqualByComparingTo("9.40");
        assertThat(
                        jooq.select(PRODUCT.STOCK.mul(2), worth.cast(Integer.class))
                                .from(PRODUCT)
                                .fetch())
                .hasSize(2);
    }

    @Test
    void theAbsentSideOfALeftJoinIsEmpty() {
        record Listing(Brand brand, Optional<Product> product) {}

        var query =
                database.jooq()
                        .select()
                        .from(BRAND)
                        .leftJoin(PRODUCT)
                        .onKey()
                        .orderBy(BRAND.ID, PRODUCT.ID);

        List<Listing> listings = query.fetchInto(Listing.class);
        Map<Brand, List<Product>> byBrand = query.collect(Groups.by(Brand.class, Product.class));
        assertThat(listings)
                .containsExactly(
                        new Listing(ACME, Optional.of(ANVIL)),
                        new Listing(ACME, Optional.of(ROPE)),
                        new Listing(UNUSED, Optional.empty()));
        assertThat(byBrand).isEqualTo(Map.of(ACME, List.of(ANVIL, ROPE), UNUSED, List.of()));
        record Level(int stock) {}
        assertThat(query.collect(Groups.by(BRAND.ID, Level.class)))
                .isEqualTo(Map.of(1L, List.of(new Level(10), new Level(4)), 2L, List.of()));
    }

    @Test
    void fetchGroupsRefusesToPutANullIntoAList() {
        var query = jooq.select().from(BRAND).leftJoin(PRODUCT).onKey().orderBy(PRODUCT.ID);
        var advice = "collect(Groups.by(key, Product.class))";
        refuses(() -> query.fetchGroups(BRAND.ID, Product.class), advice);
        refuses(() -> query.fetchGroups(Brand.class, Product.class), advice);
        refuses(() -> query.fetch().intoGroups(BRAND.ID, Product.class), advice);

        assertThat(query.fetchGroups(BRAND.ID, row -> Optional.ofNullable(row.into(Product.class))))
                .containsEntry(UNUSED.id(), List.of(Optional.empty()));
    }

    record Item(long id, String name) {}

    record Shown(long id, String name, @Nullable Item product) {}

    @Test
    void aNestedRecordIsFoundByItsTableItsPrefixOrARow() {
        var expected =
                List.of(
                        new Shown(1, "Acme", new Item(7, "anvil")),
                        new Shown(1, "Acme", new Item(8, "rope")),
                        new Shown(2, "Unused", null));
        var item = row(PRODUCT.NAME, PRODUCT.ID);
        for (var columns :
                List.of(
                        select(PRODUCT.NAME, PRODUCT.ID),
                        select(PRODUCT.NAME.as("product_name"), PRODUCT.ID.as("product.id")),
                        select(item.as("product")),
                        select(item),
                        select(PRODUCT))) {
            var query =
                    jooq.select(columns.$select())
                            .select(BRAND.NAME, BRAND.ID)
                            .from(BRAND)
                            .leftJoin(PRODUCT)
                            .onKey();
            assertThat(query.orderBy(BRAND.ID, PRODUCT.ID).fetchInto(Shown.class))
                    .as(query.toString())
                    .isEqualTo(expected);
        }
    }

    @Test
    void aNestedRecordDoesNotBorrowTheColumnsOfItsOwner() {
        record Chain(long id, @Nullable Chain next) {}
        refuses(() -> jooq.selectFrom(BRAND).fetchInto(Shown.class), "no column for Shown.product");
        refuses(() -> joined().fetchInto(Chain.class), "Chain.id");
    }

    @Test
    void anAliasTellsTwoRowsOfOneTableApart() {
        record Pair(Product product, Product cheaper) {}
        var cheaper = PRODUCT.as("cheaper");
        var query = jooq.select().from(cheaper).join(PRODUCT).on(cheaper.PRICE.lt(PRODUCT.PRICE));
        assertThat(query.fetchInto(Pair.class)).containsExactly(new Pair(ROPE, ANVIL));
    }

    @Test
    void embeddedRecordsAreFilledFromTheirColumns() {
        record Route(Address shipping, Address billing) {}
        Tables.update(database, Consignment.class);
        var route =
                new Route(new Address(List.of("Hill 1"), "Graz"), new Address(List.of(), "Linz"));
        ConsignmentDao.of(database)
                .insert(
                        new Consignment(
                                1, Consignment.State.SENT, route.shipping(), route.billing()));
        assertThat(jooq.selectFrom(CONSIGNMENT).fetchInto(Route.class)).containsExactly(route);
        assertThat(
                        database.page(
                                        selectFrom(CONSIGNMENT).union(selectFrom(CONSIGNMENT)),
                                        Page.of(1, 1),
                                        Route.class)
                                .items())
                .containsExactly(route);
    }

    @Test
    void aColumnAlsoHasTheNameOfItsComponent() {
        record Titled(String title) {}
        var row = jooq.newRecord(TEAM.TITLE, PLAYER.ID).values("Rovers", 1L);
        assertThat(row.into(Titled.class)).isEqualTo(new Titled("Rovers"));
    }

    @Test
    void aMultisetFillsAListExceptOnMySqlBefore8014() {
        if (dialect == Dialect.MYSQL) {
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(this::fetchAndCheckRanges)
                    .withMessageContaining("Unknown column 'brand.id'");
        } else {
            fetchAndCheckRanges();
        }
    }

    private void fetchAndCheckRanges() {
        record Range(String name, List<Product> products) {}

        var products =
                selectFrom(PRODUCT).where(PRODUCT.BRAND_ID.eq(BRAND.ID)).orderBy(PRODUCT.NAME);
        List<Range> ranges =
                database.jooq()
                        .select(BRAND.NAME, multiset(products).as("products"))
                        .from(BRAND)
                        .orderBy(BRAND.NAME)
                        .fetchInto(Range.class);
        assertThat(ranges)
                .containsExactly(
                        new Range("Acme", List.of(ANVIL, ROPE)), new Range("Unused", List.of()));
    }

    @Test
    void multisetsHoldProjectionsAndSingleValues() {
        record Priced(BigDecimal price, String name) {}
        record Range(Set<Long> ids, List<Priced> items) {}
        var own = PRODUCT.BRAND_ID.eq(ACME.id());
        var query =
                select(
                                multiset(select(PRODUCT.ID).from(PRODUCT).where(own)).as("ids"),
                                multiset(
                                        select(PRODUCT.NAME, PRODUCT.PRICE)
                                                .from(PRODUCT)
                                                .where(own, PRODUCT.ID.eq(7L))))
                        .from(BRAND);
        var expected = new Range(Set.of(7L, 8L), List.of(new Priced(ANVIL.price(), "anvil")));
        assertThat(pages(query, Range.class)).containsExactly(expected, expected);
    }

    @Test
    void everyTypeArrivesUnchangedInAMultisetAndARow() {
        record Lists(List<Blank> blanks) {}
        record Rows(Blank blank) {}
        Tables.update(database, Blank.class);
        var at = Instant.parse("2026-03-29T01:30:00.123456Z");
        var money =
                new BigDecimal(
                        dialect == Dialect.SQLITE || dialect == Dialect.MYSQL
                                ? "1234567890123.10"
                                : "12345678901234567890.10");
        var full =
                BlankDao.of(database)
                        .insert(
                                new Blank(
                                        1,
                                        true,
                                        (byte) -3,
                                        (short) 4,
                                        5,
                                        Long.MAX_VALUE,
                                        0.1,
                                        'ß',
                                        "a \"text\", {1}",
                                        new byte[] {0, -1},
                                        money,
                                        money.toBigInteger(),
                                        at,
                                        LocalDate.of(2026, 1, 31),
                                        LocalTime.of(23, 59, 59, 999_999_000),
                                        LocalDateTime.of(2026, 3, 29, 2, 30),
                                        at.atOffset(ZoneOffset.UTC),
                                        at.atZone(ZoneOffset.UTC),
                                        Duration.ofNanos(Long.MAX_VALUE),
                                        new UUID(1, 2),
                                        Book.Genre.CRIME,
                                        List.of("a", "\"")));
        jooq.insertInto(BLANK).set(BLANK.ID, 2).execute();
        var expected = List.of(full, BlankDao.of(database).get(2).orElseThrow());
        var rows = jooq.select(BLANK).from(BLANK).orderBy(BLANK.ID).fetchInto(Rows.class);
        assertThat(rows.stream().map(Rows::blank).toList())
                .usingRecursiveComparison()
                .isEqualTo(expected);

        // MariaDB cannot put a text and a JSON column into one multiset.
        var columns = new ArrayList<>(List.of(BLANK.fields()));
        var ignored = new ArrayList<String>();
        if (dialect == Dialect.MARIADB) {
            columns.set(columns.indexOf(BLANK.LIST), inline(null, String.class).as("list"));
            ignored.add("list");
        }
        var lists = jooq.select(multiset(select(columns).from(BLANK).orderBy(BLANK.ID)));
        if (dialect.isMySql() && !ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC)) {
            refuses(lists::fetch, "-Duser.timezone=UTC");
            return;
        }
        assertThat(lists.fetchSingleInto(Lists.class).blanks())
                .usingRecursiveComparison()
                .ignoringFields(ignored.toArray(String[]::new))
                .isEqualTo(expected);
        if (dialect == Dialect.MYSQL) {
            jooq.update(BLANK)
                    .set(BLANK.MONEY, new BigDecimal("12345678901234567890.10"))
                    .where(allRows())
                    .execute();
            refuses(() -> lists.fetchSingleInto(Lists.class), "rounds the column money");
        }
    }

    @Test
    void jsonColumnsKeepTheirRecordsInALongMultisetAndARow() {
        record Lists(List<Crate> crates) {}
        record Rows(Crate crate) {}
        Tables.update(database, Crate.class);
        var address = new Address(List.of("a \"long\" line ".repeat(100)), "Graz");
        var crate =
                new Crate(1, address, List.of(address), Map.of("weight", new BigDecimal("1.25")));
        CrateDao.of(database).insert(crate);
        assertThat(jooq.select(multiset(selectFrom(CRATE))).fetchSingleInto(Lists.class).crates())
                .isEqualTo(List.of(crate));
        assertThat(jooq.select(CRATE).from(CRATE).fetchSingleInto(Rows.class).crate())
                .isEqualTo(crate);
    }

    @Test
    void rowsThatTheOrderLeavesEqualAreSortedByWhatTellsThemApart() {
        record Name(String name) {}
        var tied =
                jooq.select(PRODUCT.NAME)
                        .from(PRODUCT)
                        .join(BRAND)
                        .onKey()
                        .orderBy(BRAND.NAME.desc());
        var grouped =
                select(PRODUCT.NAME).from(PRODUCT).groupBy(PRODUCT.NAME).orderBy(count().desc());
        var distinct =
                jooq.selectDistinct(PRODUCT.BRAND_ID, PRODUCT.NAME)
                        .from(PRODUCT)
                        .orderBy(PRODUCT.BRAND_ID.desc());
        var derived = select(PRODUCT.BRAND_ID, PRODUCT.NAME).from(PRODUCT).asTable("p");
        var union =
                select(PRODUCT.VERSION, PRODUCT.NAME)
                        .from(PRODUCT)
                        .where(PRODUCT.ID.eq(7L))
                        .unionAll(
                                select(PRODUCT.VERSION, PRODUCT.NAME)
                                        .from(PRODUCT)
                                        .where(PRODUCT.ID.eq(8L)));
        for (var query :
                List.<Select<?>>of(
                        tied,
                        grouped,
                        distinct,
                        selectFrom(derived).orderBy(derived.field(PRODUCT.BRAND_ID).desc()),
                        union.orderBy(PRODUCT.VERSION.desc(), PRODUCT.NAME.desc()))) {
            assertThat(pages(query, Name.class))
                    .as(query.toString())
                    .map(Name::name)
                    .containsExactly("rope", "anvil");
        }
        var unsorted = selectFrom(PRODUCT).where(PRODUCT.ID.eq(8L)).unionAll(selectFrom(PRODUCT));
        assertThat(pages(unsorted, Product.class)).containsExactly(ANVIL, ROPE, ROPE);
    }

    @Test
    void aPageCountsAJoinWhoseColumnsShareNames() {
        assertThat(pages(joined(), Shown.class)).hasSize(3);
        assertThat(database.page(joined(), Page.of(1, 0), Shown.class).total()).isEqualTo(3);
        assertThat(database.page(joined(), Page.of(9, 5), Shown.class).total()).isEqualTo(3);
        assertThat(pages(select(count()).from(PRODUCT), Integer.class)).containsExactly(2);
    }

    @Test
    void aPageHasTheLimitOfTheDaos() {
        assertThatExceptionOfType(PageRefused.class)
                .isThrownBy(() -> database.page(joined(), Page.of(1, 51), Shown.class));
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> database.page(selectFrom(BRAND).limit(1), Page.of(1, 5), Brand.class))
                .withMessageContaining("sets the limit");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> database.page(joined(), Page.of(1, 5), Product.class))
                .withMessageContaining("absent side");
    }

    private Select<?> joined() {
        return jooq.select().from(BRAND).leftJoin(PRODUCT).onKey();
    }

    /** Reads all rows in pages of one. */
    private <T> List<T> pages(Select<?> query, Class<T> type) {
        var first = database.page(query, Page.of(1, 1), type);
        var rows = new ArrayList<>(first.items());
        for (int number = 2; number <= first.total(); number++) {
            rows.addAll(database.page(query, Page.of(number, 1), type).items());
        }
        return rows;
    }

    private static void refuses(ThrowingCallable query, String message) {
        assertThatExceptionOfType(MappingException.class)
                .isThrownBy(query)
                .withMessageContaining(message);
    }
}
