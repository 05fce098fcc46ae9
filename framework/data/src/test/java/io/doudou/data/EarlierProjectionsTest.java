package io.doudou.data;

import static io.doudou.data.BrandTable.BRAND;
import static io.doudou.data.ProductTable.PRODUCT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.jooq.impl.DSL.count;

import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;

import org.jooq.SelectField;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.math.BigDecimal;

/** With earlier defaults a query fills a record by position, and warns where names disagree. */
@Isolated("counts the lines of a logger that all tests share")
class EarlierProjectionsTest {

    @AutoClose private final LogLines log = new LogLines(Dao.class);

    @AutoClose
    private final Database database = Databases.withDefaults("0.3.0", Databases.create(Dialect.H2));

    record Level(int reserved, int stock) {}

    @BeforeEach
    void insertAProduct() {
        Tables.update(database, Brand.class, Product.class);
        BrandDao.of(database).insert(new Brand(1, "Acme"));
        ProductDao.of(database)
                .insert(new Product(1, 1, "anvil", new BigDecimal("2.20"), 10, 2, 0));
    }

    @Test
    void namesThatAgreeAndColumnsWithoutNamesGetNoWarning() {
        assertThat(level(PRODUCT.RESERVED, PRODUCT.STOCK)).isEqualTo(new Level(2, 10));
        assertThat(level(count(), count().plus(1))).isEqualTo(new Level(1, 2));
        assertThat(log.records()).isEmpty();
    }

    @Test
    void swappedNamesKeepTheirPositionsAndWarnOnce() {
        assertThat(level(PRODUCT.STOCK, PRODUCT.RESERVED)).isEqualTo(new Level(10, 2));
        assertThat(level(PRODUCT.STOCK, PRODUCT.RESERVED)).isEqualTo(new Level(10, 2));
        assertThat(log.with("against the names of [reserved, stock]")).hasSize(1);
    }

    @Test
    void whatLaterDefaultsRefuseIsAWarning() {
        assertThat(level(PRODUCT.VERSION, PRODUCT.STOCK)).isEqualTo(new Level(0, 10));
        assertThat(level(PRODUCT.RESERVED.mul(PRODUCT.PRICE), PRODUCT.STOCK))
                .isEqualTo(new Level(4, 10));
        assertThat(log.with("no column for Level.reserved")).hasSize(1);
        assertThat(log.with("would lose its fraction")).hasSize(1);
    }

    @Test
    void aGuessAgainstTheOrderKeepsItsPositionAndWarns() {
        assertThat(level(PRODUCT.STOCK, PRODUCT.STOCK.plus(1))).isEqualTo(new Level(10, 11));
        assertThat(log.with("would fill Level.reserved against the order")).hasSize(1);
    }

    @Test
    void aQueryThatFitsNoConstructorIsMappedByName() {
        assertThat(level(PRODUCT.STOCK, PRODUCT.ID, PRODUCT.RESERVED)).isEqualTo(new Level(2, 10));
    }

    @Test
    void aNullInAGroupIsAWarning() {
        BrandDao.of(database).insert(new Brand(2, "Unused"));
        var query = database.jooq().select().from(BRAND).leftJoin(PRODUCT).onKey();
        assertThat(query.fetchGroups(BRAND.ID, Product.class).get(2L)).containsOnlyNulls();
        assertThat(log.with("Groups.by(key, Product.class)")).hasSize(1);
    }

    @Test
    void pagesAndGroupsAreFilledByName() {
        var query = database.jooq().select(PRODUCT.STOCK, PRODUCT.RESERVED).from(PRODUCT);
        var level = new Level(2, 10);

        assertThat(database.page(query, Page.of(1, 5), Level.class).items()).containsExactly(level);
        assertThat(query.collect(Groups.by(PRODUCT.STOCK, Level.class)).get(10))
                .containsExactly(level);
        assertThat(query.collect(Groups.by(Level.class, Level.class))).containsOnlyKeys(level);
        assertThat(log.records()).isEmpty();
        assertThat(query.fetchInto(Level.class)).containsExactly(new Level(10, 2));
    }

    @Test
    void aPageFallsBackToPositionsOnlyIfNoNameContradictsThem() {
        var inOrder = database.jooq().select(PRODUCT.VERSION, PRODUCT.STOCK).from(PRODUCT);
        var swapped = database.jooq().select(PRODUCT.STOCK, PRODUCT.VERSION).from(PRODUCT);

        assertThat(database.page(inOrder, Page.of(1, 5), Level.class).items())
                .containsExactly(new Level(0, 10));
        assertThat(log.with("no column for Level.reserved")).hasSize(1);
        assertThatThrownBy(() -> database.page(swapped, Page.of(1, 5), Level.class))
                .hasMessageContaining("no column for Level.reserved");
    }

    private Level level(SelectField<?>... columns) {
        return database.jooq().select(columns).from(PRODUCT).fetchSingleInto(Level.class);
    }
}
