package io.doudou.data;

import static io.doudou.data.BrandTable.BRAND;
import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.Conditions.ifNotNull;
import static io.doudou.data.Conditions.ifPresent;
import static io.doudou.data.ConsignmentTable.CONSIGNMENT;
import static io.doudou.data.NoteTable.NOTE;
import static io.doudou.data.PlayerTable.PLAYER;
import static io.doudou.data.ProductTable.PRODUCT;
import static io.doudou.data.TeamTable.TEAM;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.doudou.data.Consignment.Address;
import io.doudou.data.schema.Tables;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.math.BigDecimal;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/** Each everyday task is one call, and jOOQ knows the keys of the tables. */
abstract class EverydayTasksContract {

    @AutoClose private Database database;

    @Parameter private Dialect dialect;

    private BrandDao brands;
    private ProductDao products;
    private Brand acme;
    private Product anvil;

    @BeforeEach
    void insertAProduct() {
        database = Databases.open(dialect, Brand.class, Product.class);
        brands = BrandDao.of(database);
        products = ProductDao.of(database);
        acme = brands.insert(new Brand(0, "Acme"));
        anvil = products.insert(new Product(0, acme.id(), "anvil", BigDecimal.TEN, 10, 3, 0));
    }

    @Test
    void aRowIsAddedReadChangedAndDeleted() {
        Tables.update(database, Note.class);
        var notes = NoteDao.of(database);
        Note note = notes.insert(new Note(0, "Buy milk", 3)); // with its generated id

        Optional<Note> found = notes.get(note.id());
        List<Note> all = notes.selectAll(NOTE.TEXT);
        List<Note> good = notes.select(NOTE.STARS.ge(3), NOTE.STARS.desc());
        boolean anyBad = notes.exists(NOTE.STARS.lt(3));

        notes.update(new NoteBuilder(note).stars(5).build()); // a copy with one value changed
        assertThat(all).isEqualTo(good).containsExactly(found.orElseThrow());
        assertThat(anyBad).isFalse();
        assertThat(notes.exists(NOTE.STARS.eq(5).and(NOTE.TEXT.like("Buy%")))).isTrue();
        assertThat(notes.countAll()).isOne();
        assertThat(notes.delete(note.id())).isTrue();
        assertThat(notes.selectAll()).isEmpty();
    }

    @Test
    void anAbsentFilterIsIgnored() {
        assertThat(search(Optional.empty(), null)).containsExactly(anvil);
        assertThat(search(Optional.of(acme.id()), BigDecimal.TEN)).containsExactly(anvil);
        assertThat(search(Optional.of(-1L), null)).isEmpty();
        assertThat(search(Optional.empty(), BigDecimal.ONE)).isEmpty();
    }

    List<Product> search(Optional<Long> brand, @Nullable BigDecimal maxPrice) {
        return products.select(
                ifPresent(brand, PRODUCT.BRAND_ID::eq).and(ifNotNull(maxPrice, PRODUCT.PRICE::le)));
    }

    @Test
    void aRowThatExistsIsNotInsertedAndTheTransactionGoesOn() {
        database.transaction(() -> {
            assertThat(brands.insertIfAbsent(new Brand(acme.id(), "Other"))).isEmpty();
            Optional<Brand> added = brands.insertIfAbsent(new Brand(0, "Acme"));
            assertThat(added).isEmpty();
            assertThat(brands.insertIfAbsent(new Brand(0, "Bolt"))).isPresent();
        });
        assertThat(brands.selectAll(BRAND.NAME)).map(Brand::name).containsExactly("Acme", "Bolt");
        var orphan = new ProductBuilder(anvil).id(0).brandId(-1).build();
        assertThatExceptionOfType(ConstraintViolated.class)
                .isThrownBy(() -> products.insertIfAbsent(orphan));
    }

    @Test
    void oneOfSeveralConcurrentCallsInserts() throws Exception {
        Callable<Boolean> insert = () -> brands.insertIfAbsent(new Brand(0, "Bolt")).isPresent();
        assertThat(Bounded.all(Collections.nCopies(6, insert))).containsOnlyOnce(true);
    }

    @Test
    void aGuardedDecrementRaisesTheVersionAndNeverOversells() throws Exception {
        Callable<Boolean> take = () -> take(anvil.id(), 4);
        assertThat(Bounded.all(Collections.nCopies(6, take))).filteredOn(each -> each).hasSize(2);
        assertThat(products.selectAll())
                .containsExactly(new ProductBuilder(anvil).stock(2).version(2).build());
        assertThatExceptionOfType(StaleRow.class).isThrownBy(() -> products.update(anvil));
    }

    boolean take(long id, int units) {
        return products.updating()
                        .set(PRODUCT.STOCK, PRODUCT.STOCK.minus(units))
                        .where(PRODUCT.ID.eq(id), PRODUCT.STOCK.ge(units))
                        .execute()
                == 1;
    }

    @Test
    void aTableWithoutAVersionIsUpdatedTheSameWay() {
        brands.updating().set(BRAND.NAME, BRAND.NAME.concat("!")).where(allRows()).execute();
        assertThat(brands.selectAll()).map(Brand::name).containsExactly("Acme!");
    }

    @Test
    void twoAddressesHaveTheirOwnColumns() {
        Tables.update(database, Consignment.class);
        var consignments = ConsignmentDao.of(database);
        var home = new Address(List.of("Hill 1"), "Graz");
        var office = new Address(List.of("Ring 2", "Floor 3"), "Linz");
        var sent = new Consignment(1, Consignment.State.SENT, home, office);
        consignments.insert(sent);
        var where = CONSIGNMENT.CITY.eq("Graz").and(CONSIGNMENT.BILLING_CITY.eq("Linz"));
        assertThat(consignments.select(where)).containsExactly(sent);
    }

    @Test
    void tablesAndTheirAliasesJoinOnTheirKeys() {
        brands.insert(new Brand(0, "Bolt"));
        var jooq = database.jooq();
        var maker = BRAND.as("maker");
        assertThat(jooq.select().from(BRAND).join(PRODUCT).onKey().fetch(BRAND.NAME))
                .containsExactly("Acme");
        assertThat(jooq.select().from(PRODUCT.as("p")).join(maker).onKey().fetch(maker.NAME))
                .containsExactly("Acme");
    }

    @Test
    void tablesThatReferToEachOtherJoinOnTheNamedKey() {
        var mentor = PLAYER.as("mentor");
        assertThat(TEAM.join(PLAYER).onKey(TEAM.CAPTAIN_ID).toString())
                .contains("\"team\".\"captain_id\" = \"player\".\"id\"");
        assertThat(TEAM.join(PLAYER).onKey(PLAYER.TEAM_ID).toString())
                .contains("\"player\".\"team_id\" = \"team\".\"id\"");
        assertThat(PLAYER.join(mentor).onKey(PLAYER.MENTOR_ID).toString())
                .contains("\"player\".\"mentor_id\" = \"mentor\".\"id\"");
    }

    @Test
    void aDuplicateKeyOrUniqueValueLeadsToTheUpdateExceptOnMySqlBefore8019() {
        if (dialect == Dialect.MYSQL) {
            assertThatExceptionOfType(StatementRefused.class)
                    .isThrownBy(this::updateAndCheckDuplicates)
                    .withMessageContaining("error in your SQL syntax");
            assertThat(brands.selectAll()).containsExactly(acme);
        } else {
            updateAndCheckDuplicates();
        }
    }

    private void updateAndCheckDuplicates() {
        var jooq = database.jooq();
        jooq.insertInto(BRAND, BRAND.ID, BRAND.NAME)
                .values(acme.id(), "Other")
                .onDuplicateKeyUpdate()
                .set(BRAND.NAME, "By key")
                .execute();
        assertThat(brands.selectAll()).containsExactly(new Brand(acme.id(), "By key"));
        jooq.insertInto(BRAND, BRAND.ID, BRAND.NAME)
                .values(99L, "By key")
                .onDuplicateKeyUpdate()
                .set(BRAND.NAME, "By name")
                .execute();
        assertThat(brands.selectAll()).containsExactly(new Brand(acme.id(), "By name"));
    }
}
