package io.doudou.data.tenant;

import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.tenant.BillTable.BILL;
import static io.doudou.data.tenant.ClientTable.CLIENT;
import static io.doudou.data.tenant.MerchantTable.MERCHANT;
import static io.doudou.data.tenant.MeterTable.METER;
import static io.doudou.data.tenant.QuotaTable.QUOTA;
import static io.doudou.data.tenant.ReceiptLinesTable.RECEIPT_LINES;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.DeadLetter;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.Tenant;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Groups;
import io.doudou.data.Page;
import io.doudou.data.StatementRefused;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Select;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Work that concerns several tenants keeps their rows apart. */
@Isolated("counts the lines of a logger that all tests share")
abstract class AllTenantsContract {

    private static final Tenant ACME = Tenant.of("acme");
    private static final Tenant OTHER = Tenant.of("other");
    private static final String WARNING = "(an error from doudou.defaults 0.7.0 on)";

    @Parameter private Dialect dialect;
    @AutoClose private Database database;
    private String url;
    private ClientDao clients;
    private MeterDao meters;
    private BillDao bills;

    @BeforeEach
    void open() {
        url = Databases.forTenants(dialect);
        database = Database.at(url);
        Tables.update(database, Tariff.class, Client.class, Meter.class, Bill.class);
        clients = ClientDao.of(database);
        meters = MeterDao.of(database);
        bills = BillDao.of(database);
        TariffDao.of(database).insert(new Tariff(1, "flat"));
        for (var tenant : List.of(ACME, OTHER)) {
            tenant.run(() -> {
                long client = clients.insert(new Client(0, "", "a@b.c", 1, null)).id();
                meters.insert(new Meter("m1", "", 3));
                bills.insert(new Bill(0, "", client, "m1", 1, 10));
            });
        }
    }

    @Test
    void aSearchLooksAtTheTenantsIdOnlyAcrossTenants() {
        var shown = List.of(METER.ORG, METER.CODE);

        assertThat(ACME.call(() -> meters.count(meters.containing("me")))).isZero();
        assertThat(ACME.call(() -> meters.deleteWhere(meters.containing("acme", shown)))).isZero();
        assertThat(ACME.call(() -> meters.count(meters.containing("M1", shown)))).isOne();
        assertThat(Tenant.ALL.call(() -> meters.count(meters.containing("acme")))).isOne();
    }

    @Test
    void aPageByAKeyOfEachTenantIsRefusedOnlyAcrossTenants() {
        var query = database.jooq().selectFrom(METER).where(METER.CODE.eq("m1"));
        Supplier<List<Meter>> page =
                () -> database.page(query, Page.of(1, 20), Meter.class).items();

        assertThat(ACME.call(page::get)).containsExactly(new Meter("m1", "acme", 3));
        assertThatThrownBy(() -> Tenant.ALL.call(page::get))
                .hasMessageContaining("unique only within a tenant");
    }

    @Test
    void theTenantTakesNoIndexOfABindValue() {
        var jooq = database.jooq();
        ACME.run(() -> {
            meters.insert(new Meter("m2", "", 3));
            var joined =
                    jooq.select(METER.CODE)
                            .from(METER)
                            .leftJoin(BILL)
                            .on(BILL.METER.eq(METER.CODE))
                            .where(METER.CODE.eq("m1"));
            var nested =
                    jooq.deleteFrom(METER)
                            .where(DSL.exists(DSL.selectFrom(BILL)), METER.CODE.eq("m3"));

            assertThat(joined.bind(1, "m2").fetch(METER.CODE)).containsExactly("m2");
            assertThat(nested.bind(1, "m2").execute()).isOne();
            assertThat(meters.selectAll()).extracting(Meter::code).containsExactly("m1");
        });
    }

    @Test
    void groupsByAKeyOfEachTenantAreRefusedWhateverTheRowsAre() {
        List<Runnable> merging =
                List.of(
                        () -> bills.selectGrouped(BILL.METER, List.of("m1")),
                        () -> bills.selectGrouped(BILL.METER, List.of()),
                        () -> meters.selectGrouped(METER.CODE, List.of("m1")),
                        () -> clients.selectGrouped(CLIENT.EMAIL, List.of("a@b.c")));

        for (var call : merging) {
            ACME.run(call::run);
            assertThatThrownBy(() -> Tenant.ALL.run(call::run))
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContaining("unique only within a tenant");
        }
    }

    @Test
    void groupsByValuesThatMeanTheSameInAllTenantsAreRight() {
        Tenant.ALL.run(() -> {
            var id = clients.selectAll().getFirst().id();
            assertThat(bills.selectGrouped(BILL.CLIENT_ID, List.of(id)).get(id)).hasSize(1);
            assertThat(clients.selectGrouped(CLIENT.ID, List.of(id)).get(id)).hasSize(1);
            assertThat(only(meters.selectGrouped(METER.ORG, List.of("acme")))).hasSize(1);
            assertThat(only(clients.selectGrouped(CLIENT.TARIFF_ID, List.of(1L)))).hasSize(2);
            assertThat(only(bills.selectGrouped(BILL.AMOUNT, List.of(10)))).hasSize(2);
        });
    }

    @Test
    void aWriteAJoinAndGroupsByAKeyOfEachTenantAreRefused() {
        var jooq = database.jooq();
        List<Runnable> mixing =
                List.of(
                        () -> bills.deleteWhere(BILL.METER.in(List.of("m1"))),
                        () -> bills.count(BILL.METER.eq("m1")),
                        () -> clients.select(CLIENT.EMAIL.equalIgnoreCase("A@b.c")),
                        () ->
                                bills.deleteWhere(
                                        BILL.AMOUNT.notIn(DSL.select(BILL.TERM).from(BILL))),
                        () ->
                                jooq.select(CLIENT.EMAIL, DSL.count())
                                        .from(CLIENT)
                                        .join(BILL)
                                        .onKey()
                                        .groupBy(CLIENT.EMAIL)
                                        .fetch(),
                        () ->
                                jooq.select()
                                        .from(BILL)
                                        .join(METER)
                                        .on(BILL.METER.eq(METER.CODE))
                                        .where(METER.ORG.eq("acme"))
                                        .fetch(),
                        () -> clients.deleteWhere(CLIENT.EMAIL.eq("a@b.c")),
                        () ->
                                meters.updating()
                                        .set(METER.PRICE, 9)
                                        .where(METER.CODE.eq("m1"))
                                        .execute(),
                        () ->
                                jooq.fetchCount(
                                        jooq.select(BILL.ID)
                                                .from(BILL)
                                                .join(METER)
                                                .on(BILL.METER.eq(METER.CODE))),
                        () ->
                                jooq.select()
                                        .from(METER)
                                        .join(BILL)
                                        .onKey()
                                        .collect(Groups.by(METER.CODE, Bill.class)));

        for (var call : mixing) {
            assertThatThrownBy(() -> Tenant.ALL.run(call::run))
                    .isInstanceOf(StatementRefused.class)
                    .hasMessageContaining("unique only within a tenant");
        }
        assertThat(Tenant.ALL.call(bills::countAll)).isEqualTo(2);
        var all = Tenant.ALL.call(() -> meters.selectAll());
        assertThat(all).map(Meter::price).containsOnly(3);
    }

    @Test
    void suchAKeyIsRightWithItsTenantAndWhereItIsMeant() {
        var jooq = database.jooq();
        var byCode = METER.CODE.eq("m1");
        Tenant.ALL.run(() -> {
            var bill = bills.selectAll().getFirst();
            var both = BILL.METER.eq(METER.CODE).and(BILL.ORG.eq(METER.ORG));
            assertThat(database.unchecked(() -> meters.select(byCode))).hasSize(2);
            assertThat(bills.count(BILL.CLIENT_ID.eq(bill.clientId()).and(BILL.TERM.eq(1))))
                    .isOne();
            assertThat(jooq.selectCount().from(METER).groupBy(METER.ORG, METER.CODE).fetch())
                    .hasSize(2);
            assertThat(
                            jooq.selectCount()
                                    .from(METER)
                                    .where(METER.ORG.eq("acme"))
                                    .groupBy(METER.CODE)
                                    .fetch())
                    .hasSize(1);
            assertThat(jooq.select().from(BILL).join(METER).onKey().fetch()).hasSize(2);
            assertThat(jooq.select().from(BILL).join(CLIENT).onKey().fetch()).hasSize(2);
            assertThat(jooq.select().from(BILL).join(METER).on(both).fetch()).hasSize(2);
            assertThat(
                            meters.updating()
                                    .set(METER.PRICE, 4)
                                    .where(byCode, METER.ORG.eq("acme"))
                                    .execute())
                    .isOne();
            assertThat(bills.deleteWhere(BILL.ID.eq(bill.id()).and(BILL.METER.eq("m1")))).isOne();
            assertThat(bills.deleteWhere(BILL.TERM.lt(9))).isOne();
            assertThat(database.unchecked(() -> meters.deleteWhere(byCode))).isEqualTo(2);
        });
    }

    @Test
    void aTenantCountsOnlyWhereItHoldsForEachRowOfTheKey() {
        var byCode = METER.CODE.eq("m1");
        var ofAcme = METER.ORG.eq("acme");
        var ofBoth = METER.ORG.in("acme", "other");
        var groups = database.jooq().selectCount().from(METER).where(ofBoth).groupBy(METER.CODE);
        Tenant.ALL.run(() -> {
            for (var mixing :
                    List.of(
                            byCode.or(ofAcme),
                            byCode.and(ofAcme.or(METER.PRICE.gt(0))),
                            byCode.and(ofAcme.not()),
                            byCode.and(METER.ORG.notIn("acme")),
                            byCode.and(ofAcme).or(METER.CODE.eq("m2")),
                            METER.CODE.in("m1", "m2").and(ofBoth))) {
                assertThatThrownBy(() -> meters.count(mixing), mixing.toString())
                        .hasMessageContaining("unique only within a tenant");
            }
            assertThatThrownBy(groups::fetch).hasMessageContaining("unique only within a tenant");
            for (var right :
                    List.of(
                            ofAcme.and(byCode.or(METER.CODE.eq("m2"))),
                            ofAcme.and(METER.CODE.in("m1", "m2")),
                            byCode.and(METER.ORG.in("acme", "third")),
                            byCode.and(ofAcme).not(),
                            byCode.and(ofAcme).or(byCode.and(METER.ORG.eq("third"))))) {
                assertThat(meters.count(right)).as(right.toString()).isOne();
            }
        });
    }

    @Test
    void aJoinByAKeyNeedsOneTenantForBothOfItsTables() {
        var byCode = BILL.METER.eq(METER.CODE);
        var ofClient = BILL.CLIENT_ID.eq(CLIENT.ID);
        var both = List.of("acme", "other");
        Function<Condition, Integer> count =
                where ->
                        database.jooq()
                                .fetchCount(
                                        DSL.selectOne()
                                                .from(BILL, METER, CLIENT)
                                                .where(ofClient, where));
        Tenant.ALL.run(() -> {
            for (var mixing :
                    List.of(
                            byCode.and(METER.ORG.eq("acme")),
                            byCode.and(METER.ORG.in(both)).and(BILL.ORG.in(both)),
                            BILL.METER.eq("m1"))) {
                assertThatThrownBy(() -> count.apply(mixing), mixing.toString())
                        .hasMessageContaining("unique only within a tenant");
            }
            assertThat(count.apply(byCode.and(METER.ORG.eq(CLIENT.ORG)))).isEqualTo(2);
            assertThat(count.apply(byCode.and(METER.ORG.eq("acme")).and(CLIENT.ORG.eq("acme"))))
                    .isOne();
        });
    }

    @Test
    void groupsMayHaveTheirTenantFromATableOfTenants() {
        Tables.update(database, Merchant.class);
        List.of("acme", "other").forEach(id -> MerchantDao.of(database).insert(new Merchant(id)));
        Function<Field<?>, Integer> count =
                key ->
                        database.jooq()
                                .selectCount()
                                .from(METER)
                                .join(MERCHANT)
                                .on(MERCHANT.ID.eq(METER.ORG))
                                .groupBy(key, METER.CODE)
                                .fetch()
                                .size();

        assertThat(Tenant.ALL.call(() -> count.apply(MERCHANT.ID))).isEqualTo(2);
        assertThatThrownBy(() -> Tenant.ALL.call(() -> count.apply(METER.PRICE)))
                .hasMessageContaining("unique only within a tenant");
    }

    @Test
    void distinctValuesWindowsAndUsingNeedTheTenantBesideAKey() {
        var jooq = database.jooq();
        var twin = METER.as("twin");
        var codes = DSL.countDistinct(METER.CODE);
        Function<List<Field<?>>, Select<?>> window =
                by -> jooq.select(DSL.count().over().partitionBy(by)).from(METER);
        Function<List<Field<?>>, Select<?>> first =
                by -> jooq.select(METER.PRICE).distinctOn(by).from(METER);
        Function<List<Field<?>>, Select<?>> joined =
                by -> jooq.selectOne().from(METER).join(twin).using(by);
        Tenant.ALL.run(() -> {
            for (var query : List.of(window, first, joined)) {
                assertThatThrownBy(query.apply(List.of(METER.CODE))::fetch)
                        .hasMessageContaining("unique only within a tenant");
                assertThat(query.apply(List.of(METER.ORG, METER.CODE)).fetch()).hasSize(2);
            }
            assertThatThrownBy(jooq.select(codes).from(METER)::fetch)
                    .hasMessageContaining("unique only within a tenant");
            assertThat(jooq.select(codes).from(METER).groupBy(METER.ORG).fetch(codes))
                    .containsExactly(1, 1);
            var ofAcme = jooq.select(codes).from(METER).where(METER.ORG.eq("acme"));
            assertThat(ofAcme.fetch(codes)).containsExactly(1);
            var clientIds = DSL.countDistinct(BILL.CLIENT_ID);
            assertThat(jooq.select(clientIds).from(BILL).fetch(clientIds)).containsExactly(2);
        });
    }

    @Test
    void aKeyMergesTenantsUnderAnotherNameAndInsideAnExpression() {
        var jooq = database.jooq();
        var code = METER.CODE.as("number");
        var org = METER.ORG.as("tenant");
        var counted = DSL.when(METER.PRICE.gt(0), METER.CODE);
        var byName = DSL.field(DSL.name(METER.CODE.getName()));
        var window = DSL.count().over().partitionBy(DSL.coalesce(METER.CODE, "none"));
        Tenant.ALL.run(() -> {
            for (var merging :
                    List.<Select<?>>of(
                            jooq.select(code).from(METER).groupBy(code),
                            jooq.selectDistinct(METER.CODE).from(METER),
                            jooq.select(window).from(METER),
                            jooq.select(DSL.countDistinct(counted)).from(METER),
                            jooq.select(DSL.countDistinct(METER.CODE, METER.PRICE)).from(METER),
                            jooq.selectOne().from(METER).join(METER.as("twin")).using(byName))) {
                assertThatThrownBy(merging::fetch)
                        .hasMessageContaining("unique only within a tenant");
            }
            for (var right :
                    List.<Select<?>>of(
                            jooq.select(org, code).from(METER).groupBy(org, code),
                            jooq.selectDistinct(METER.ORG, METER.CODE).from(METER),
                            jooq.select(DSL.count(METER.CODE)).from(METER).groupBy(METER.ORG),
                            jooq.select(DSL.countDistinct(counted))
                                    .from(METER)
                                    .groupBy(METER.ORG))) {
                assertThat(right.fetch()).hasSize(2);
            }
            assertThat(jooq.selectDistinct(METER.PRICE).from(METER).fetch()).hasSize(1);
            assertThat(jooq.fetchValue(DSL.select(DSL.count(METER.CODE)).from(METER))).isEqualTo(2);
        });
    }

    @Test
    void theCheckOfKeysStopsNoClauseThatOnlyOneDatabaseHas() {
        var number = DSL.rowNumber().over(DSL.partitionBy(METER.ORG).orderBy(METER.CODE));
        var all = database.jooq().select(METER.PRICE).from(METER);
        var query = dialect == Dialect.H2 ? all.qualify(number.eq(1)) : all;

        assertThat(Tenant.ALL.call(() -> query.fetch())).hasSize(2);
    }

    private static <R> List<R> only(Map<?, List<R>> groups) {
        return groups.values().iterator().next();
    }

    @Test
    void noOtherMethodChoosesAmongTheRowsOfSeveralTenants() {
        Tenant.ALL.run(() -> {
            assertThatThrownBy(() -> meters.find(METER.CODE.eq("m1")))
                    .hasMessageContaining("several rows");
            assertThat(meters.get(new MeterDao.Key("m1", ""))).isEmpty();
            assertThat(meters.get(new MeterDao.Key("m1", "other")).map(Meter::org))
                    .contains("other");
            assertThat(clients.upsert(new Client(0, "other", "a@b.c", 1, null)).org())
                    .isEqualTo("other");
            assertThat(clients.selectAll())
                    .map(Client::org)
                    .containsExactlyInAnyOrder("acme", "other");
        });
    }

    @Test
    void aLazyQueryOfAViewOrFunctionWithTenantsIsNotReadForAnother() {
        for (var sql : viewsAndFunctions("meter")) {
            var stream = builtForAcme(database, sql);
            assertThatThrownBy(() -> Tenant.ALL.run(stream::count), sql)
                    .hasMessageContaining("fetchLazy()");
        }
    }

    @Test
    void aLazyQueryOfAViewOrFunctionOfSharedRowsIsReadForAny() {
        for (var sql : viewsAndFunctions("tariff")) {
            var stream = builtForAcme(database, sql);
            assertThat(OTHER.call(stream::count)).as(sql).isOne();
        }
    }

    /** A stream that the call returned itself would keep its tenant. */
    private static Stream<?> builtForAcme(Database database, String sql) {
        return ACME.call(() -> List.of(database.jooq().resultQuery(sql).fetchStream())).getFirst();
    }

    /** Creates them behind the back of the database under test, and returns a query of each. */
    private List<String> viewsAndFunctions(String table) {
        var count = "select count(*) as n from " + table;
        var queries = new ArrayList<>(List.of("select n from counted"));
        try (var other = Database.at(url)) {
            var jooq = other.jooq();
            Tenant.ALL.run(() -> {
                jooq.execute("create view counted as " + count);
                if (dialect == Dialect.POSTGRES) {
                    jooq.execute("create function total() returns bigint return (" + count + ")");
                } else if (dialect == Dialect.MARIADB || dialect == Dialect.MYSQL) {
                    jooq.execute(
                            "create function total() returns bigint reads sql data return ("
                                    + count
                                    + ")");
                } else {
                    return;
                }
                jooq.execute("create view totals as select total() as n");
                queries.addAll(List.of("select total()", "select n from totals"));
            });
        }
        return queries;
    }

    @Test
    void aGuardedSubquerySeesOnlyItsTenant() {
        Tables.update(database, Quota.class);
        var quotas = QuotaDao.of(database);
        var used = DSL.field(DSL.selectCount().from(METER));
        var take = quotas.updating().set(QUOTA.UNITS, QUOTA.UNITS.minus(used)).where(allRows());
        ACME.run(() -> quotas.insert(new Quota("", 1)));

        assertThat(ACME.call(take::execute)).isOne();
        assertThatThrownBy(() -> ACME.run(take::execute)).hasMessageContaining("at least 0");
    }

    @Test
    void earlierDefaultsOnlyWarn() {
        var sql = viewsAndFunctions("meter").getLast();
        try (var earlier = Databases.withDefaults("0.6.0", url);
                var log = new LogLines("io.doudou.data")) {
            var old = BillDao.of(earlier);
            var _ = MeterDao.of(earlier);
            var stream = builtForAcme(earlier, sql);

            assertThat(Tenant.ALL.call(stream::count)).isOne();
            assertThat(only(Tenant.ALL.call(() -> old.selectGrouped(BILL.METER, List.of("m1")))))
                    .hasSize(2);
            assertThat(Tenant.ALL.call(() -> old.deleteWhere(BILL.METER.eq("m1")))).isEqualTo(2);
            assertThat(log.with(WARNING)).hasSize(3);
        }
    }

    @Test
    void aTableOfTenantsKeepsLateTasksFromWritingForADeletedOne() throws Exception {
        Tables.update(database, Merchant.class, Receipt.class);
        var merchants = MerchantDao.of(database);
        var receipts = ReceiptDao.of(database);
        var receipt = new Receipt(0, "", List.of(new Receipt.Line("tea")));
        var deleted = new CountDownLatch(1);
        try (var broker = Broker.inMemory(Ticker.system(), new Random(1));
                var outbox = Outbox.of(database, broker)) {
            outbox.subscribe(
                    "print",
                    _ -> {
                        deleted.await();
                        receipts.insert(receipt);
                    },
                    SubscriptionOptions.queue("printers").attempts(2));
            for (var tenant : List.of(ACME, OTHER)) {
                merchants.insert(new Merchant(tenant.id()));
                tenant.run(() -> receipts.insert(receipt));
                tenant.run(() -> outbox.publish("print", Message.of(tenant.id())));
            }

            merchants.delete("acme");
            deleted.countDown();

            eventually(() -> !outbox.queues().isEmpty());
            var letters = outbox.queues().getFirst().deadLetters();
            eventually(() -> letters.count() == 1 && OTHER.call(receipts::countAll) == 2);
            var letter = letters.find(_ -> true, 1).getFirst();
            assertThat(letter.text()).isEqualTo("acme");
            assertThat(letter.header(DeadLetter.REASON).orElseThrow())
                    .contains("ConstraintViolated");
        }
        assertThat(ACME.call(receipts::countAll)).isZero();
        assertThat(Tenant.ALL.call(() -> database.jooq().fetchCount(RECEIPT_LINES))).isEqualTo(2);
    }
}
