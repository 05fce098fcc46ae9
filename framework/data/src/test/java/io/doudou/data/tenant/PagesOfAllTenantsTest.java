package io.doudou.data.tenant;

import static io.doudou.data.tenant.BillTable.BILL;
import static io.doudou.data.tenant.MeterTable.METER;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.Tenant;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Page;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;

import org.jooq.Record1;
import org.jooq.Select;
import org.jooq.SelectWhereStep;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

import java.util.List;

/** A page across tenants must not continue after a key that each tenant has for itself. */
@Isolated("counts the lines of a logger that all tests share")
class PagesOfAllTenantsTest {

    private static final String PROBLEM = "the next page would skip the rows of others";

    @AutoClose private Database database;

    @Test
    void aSeekByANaturalKeyIsRefused() {
        open("0.8.0");

        for (var page :
                List.of(
                        codes().orderBy(METER.CODE).seek("m1").limit(1),
                        codes().orderBy(METER.CODE.desc()).seek("m2").limit(1),
                        codes().orderBy(METER.PRICE, METER.CODE).seek(3, "m1").limit(1),
                        codes().orderBy(METER.CODE, METER.PRICE.desc()).seek("m1", 4).limit(1),
                        codes().where(METER.CODE.gt("m1")).orderBy(METER.ORG, METER.CODE).limit(1),
                        codes().where(METER.CODE.gt("m1")).orderBy(METER.CODE, METER.ORG).limit(1),
                        codes().where(METER.CODE.gt("m1")).orderBy(METER.CODE).limit(1))) {
            assertThatThrownBy(() -> ofAll(page)).hasMessageContaining(PROBLEM);
            assertThat(Tenant.of("a").call(() -> page.fetch())).hasSize(1);
        }
    }

    @Test
    void aSeekWithTheTenantARangeAndAFirstPageAreRight() {
        open("0.8.0");
        var ofA = codes().where(METER.ORG.eq("a"));

        assertThat(ofAll(codes().orderBy(METER.CODE, METER.ORG).seek("m1", "a").limit(2)))
                .containsExactly("m1", "m2");
        assertThat(ofAll(codes().orderBy(METER.CODE, METER.ORG.desc()).seek("m1", "b").limit(2)))
                .containsExactly("m1", "m2");
        var nullsLast = codes().orderBy(METER.CODE.asc().nullsLast(), METER.ORG.asc());
        assertThat(ofAll(nullsLast.seek("m1", "a").limit(2))).containsExactly("m1", "m2");
        var byPrice = codes().orderBy(METER.PRICE.desc(), METER.CODE, METER.ORG);
        assertThat(ofAll(byPrice.seek(3, "m1", "a").limit(2))).containsExactly("m1", "m2");
        assertThat(ofAll(ofA.orderBy(METER.CODE).seek("m1").limit(9))).containsExactly("m2");
        assertThat(ofAll(codes().where(METER.CODE.gt("m1")).orderBy(METER.CODE))).hasSize(2);
        assertThat(ofAll(codes().where(METER.PRICE.gt(1)).orderBy(METER.CODE).limit(3))).hasSize(3);
    }

    @Test
    void theSameHoldsForThePagesOfADao() {
        open("0.8.0");
        var meters = MeterDao.of(database);
        var after = METER.CODE.gt("m1");
        var afterRow = after.or(METER.CODE.eq("m1").and(METER.ORG.gt("a")));

        Tenant.ALL.run(() -> {
            assertThatThrownBy(() -> meters.slice(after, 1, 0, METER.CODE))
                    .hasMessageContaining(PROBLEM);
            assertThatThrownBy(() -> meters.page(after, Page.of(1, 1), METER.CODE))
                    .hasMessageContaining(PROBLEM);
            assertThat(meters.slice(afterRow, 9, 0, METER.CODE, METER.ORG)).hasSize(3);
            assertThat(meters.slice(METER.CODE.ge("m2"), 9, 0, METER.CODE)).hasSize(2);
            assertThat(meters.pageAfter(after, "", 9, METER.CODE).items()).hasSize(2);
        });
    }

    @Test
    void aPartOfAKeyIsARange() {
        open("0.8.0");
        Tables.update(database, Tariff.class, Client.class, Meter.class, Bill.class);
        var recent = database.jooq().selectFrom(BILL).where(BILL.TERM.gt(4));
        var next = database.jooq().selectFrom(BILL).orderBy(BILL.TERM, BILL.METER).seek(4, "m1");

        assertThat(Tenant.ALL.call(() -> recent.orderBy(BILL.TERM).limit(5).fetch())).isEmpty();
        assertThatThrownBy(() -> Tenant.ALL.call(() -> next.limit(5).fetch()))
                .hasMessageContaining(PROBLEM);
    }

    @Test
    void earlierDefaultsWarn() {
        open("0.7.0");

        try (var log = new LogLines(Database.class)) {
            assertThat(ofAll(codes().orderBy(METER.CODE).seek("m1").limit(9))).hasSize(2);
            assertThat(log.with(PROBLEM)).singleElement().asString().contains("0.8.0");
        }
    }

    private void open(String defaults) {
        database = Databases.withDefaults(defaults, Databases.create(Dialect.H2));
        Tables.update(database, Meter.class);
        var rows = List.of(new Meter("m1", "", 3), new Meter("m2", "", 3));
        for (var tenant : List.of("a", "b")) {
            Tenant.of(tenant).run(() -> MeterDao.of(database).insertAll(rows));
        }
    }

    private SelectWhereStep<Record1<String>> codes() {
        return database.jooq().select(METER.CODE).from(METER);
    }

    private static List<String> ofAll(Select<Record1<String>> query) {
        return Tenant.ALL.call(() -> query.fetch(METER.CODE));
    }
}
