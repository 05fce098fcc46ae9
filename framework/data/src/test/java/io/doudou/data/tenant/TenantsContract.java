package io.doudou.data.tenant;

import static io.doudou.data.Conditions.allRows;
import static io.doudou.data.tenant.NoteTable.NOTE;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.Attribution;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.call.once.OnceKey;
import io.doudou.call.once.OnceStore;
import io.doudou.data.Bounded;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.Dao;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.TransactionConflict;
import io.doudou.data.ValueRefused;
import io.doudou.data.inbox.Inbox;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.jooq.Query;
import org.jooq.ResultQuery;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** Two tenants share tables, a small pool, an outbox and an inbox, on each database. */
abstract class TenantsContract {
    private static final long SEED = 20270101;
    private static final int ROUNDS = 8;

    /** They differ only in case, which MySQL likes to ignore. */
    private static final Tenant ACME = Tenant.of("acme");

    private static final Tenant OTHER = Tenant.of("ACME");

    @Parameter private Dialect dialect;
    @AutoClose private Database database;
    private NoteDao notes;

    @BeforeEach
    void open() {
        database =
                Database.of(
                        Settings.none()
                                .with(DatabaseOptions.URL, Databases.forTenants(dialect))
                                .with(DatabaseOptions.CONNECTIONS_MAX, 3));
        Tables.update(database, Note.class, Cart.class, Stock.class);
        notes = NoteDao.of(database);
    }

    @Test
    void theRandomWorkUsesEveryMethodOfADao() {
        var withoutRows = Set.of("containing", "ordered", "requestedPage");
        assertThat(
                        Stream.of(Dao.class.getDeclaredMethods())
                                .filter(it -> Modifier.isPublic(it.getModifiers()))
                                .map(Method::getName)
                                .filter(it -> !withoutRows.contains(it)))
                .hasSameElementsAs(new RandomWork("acme", SEED, database).methods().keySet());
    }

    @Test
    void neitherTenantSeesOrChangesTheRowsOfTheOther() throws Exception {
        var received = new ConcurrentLinkedQueue<String>();
        try (var broker = Broker.inMemory(Ticker.system(), new Random(SEED));
                var outbox = Outbox.of(database, broker);
                var inbox = Inbox.of(database)) {
            outbox.subscribe(
                    "work",
                    delivery ->
                            received.add(
                                    delivery.message().text()
                                            + " as "
                                            + Tenant.current()
                                            + " sees "
                                            + notes.selectAll().stream()
                                                    .filter(it ->
                                                            !it.text()
                                                                    .endsWith(
                                                                            delivery.message()
                                                                                    .text()))
                                                    .count()),
                    SubscriptionOptions.queue("workers"));

            Bounded.all(
                    Stream.of(ACME, OTHER)
                            .<Callable<Boolean>>map(tenant ->
                                    () -> tenant.call(() -> work(tenant.id(), outbox, inbox)))
                            .toList());

            eventually(() -> received.size() >= 2 * 2 * ROUNDS);
        }
        assertThat(received)
                .as("seed " + SEED)
                .containsOnly("acme as acme sees 0", "ACME as ACME sees 0");
        assertThat(Tenant.ALL.call(() -> notes.selectAll()))
                .isNotEmpty()
                .allMatch(it -> it.text().endsWith(" by " + it.tenant()));
    }

    private boolean work(String tenant, Outbox outbox, Inbox inbox) throws Exception {
        var work = new RandomWork(tenant, SEED + tenant.hashCode(), database);
        var random = new Random(SEED - tenant.hashCode());
        var steps = new ArrayList<>(work.methods().values());
        steps.addAll(work.others());
        for (int round = 0; round < ROUNDS; round++) {
            Collections.shuffle(steps, random);
            steps.forEach(TenantsContract::runUnlessDeadlocked);
            outbox.publish("work", Message.of(tenant));
            outbox.after(Duration.ofMillis(1)).publish("work", Message.of(tenant));
            var key =
                    new OnceKey(
                            OnceKey.Kind.CALL,
                            "POST /work",
                            "",
                            "key " + round / 2,
                            new byte[] {7});
            var outcome = inbox.run(key, () -> tenant.getBytes(UTF_8));
            assertThat(outcome)
                    .isInstanceOf(round % 2 == 0 ? OnceStore.Done.class : OnceStore.Repeated.class);
        }
        return true;
    }

    /** InnoDB's locks cover the gaps beside a key, so it may roll back one of two writers. */
    private static void runUnlessDeadlocked(Runnable step) {
        try {
            step.run();
        } catch (TransactionConflict rolledBack) {
            assertThat(rolledBack).hasMessageContaining("Deadlock found");
        }
    }

    @Test
    void withoutATenantEveryMethodFails() {
        var work = new RandomWork("acme", SEED, database);
        for (var step :
                Stream.concat(work.methods().values().stream(), work.others().stream()).toList()) {
            assertThatIllegalStateException()
                    .isThrownBy(step::run)
                    .withMessageContaining("Tenant.of(id)");
        }
    }

    @Test
    void aRecordNamesNoOtherTenantAndAcrossAllItNamesItsOwn() {
        var ofOther = new Note(1, "ACME", "a", "text", null, null);

        assertThatThrownBy(() -> ACME.run(() -> notes.insert(ofOther)))
                .isInstanceOf(ValueRefused.class);
        assertThatIllegalStateException()
                .isThrownBy(() -> Tenant.ALL.run(() -> notes.insert(Note.of(1, "a", "text"))));
        Tenant.ALL.run(() -> notes.insert(ofOther));
        ACME.run(() -> notes.insert(Note.of(2, "a", "the same code")));
        var cart =
                Tenant.ALL.call(() ->
                        CartDao.of(database)
                                .insert(
                                        new Cart(
                                                1,
                                                "acme",
                                                "c",
                                                List.of(new Cart.Item(0, "i")),
                                                List.of())));

        assertThat(OTHER.call(() -> notes.selectAll())).extracting(Note::id).containsExactly(1L);
        assertThat(ACME.call(() -> CartDao.of(database).selectAll())).containsExactly(cart);
        assertThat(Tenant.ALL.call(notes::countAll)).isEqualTo(2);
    }

    @Test
    void aTenantInTheKeyGivesEachTheSameKeys() {
        var stock = StockDao.of(database);
        Tenant.of("7").run(() -> stock.upsert(new Stock(0, "tea", 1, 0)));
        Tenant.of("8").run(() -> stock.upsert(new Stock(0, "tea", 2, 0)));
        Tenant.of("8").run(() -> stock.update(new Stock(0, "tea", 3, 0)));

        assertThat(Tenant.of("8").call(() -> database.jooq().fetchCount(StockTable.STOCK))).isOne();
        assertThat(Tenant.ALL.call(() -> stock.selectAll()))
                .containsExactlyInAnyOrder(new Stock(7, "tea", 1, 0), new Stock(8, "tea", 3, 1));
        assertThatIllegalStateException()
                .isThrownBy(() -> Tenant.of("07").run(stock::countAll))
                .withMessageContaining("leading zeros");
    }

    @SuppressWarnings("deprecation") // seekBefore
    @Test
    void aSeekKeepsItsDirection() {
        var jooq = database.jooq();
        for (long id = 1; id <= 8; id++) {
            var note = Note.of(id, "c" + id, "text");
            (id % 2 == 0 ? ACME : OTHER).run(() -> notes.insert(note));
        }
        var own = NOTE.ID.mod(2).eq(0L);
        var byHand = jooq.select(NOTE.ID).from(NOTE).where(own).orderBy(NOTE.ID).seekBefore(7L);
        var before = jooq.select(NOTE.ID).from(NOTE).orderBy(NOTE.ID).seekBefore(7L).limit(2);
        var after = jooq.select(NOTE.ID).from(NOTE).orderBy(NOTE.ID).seek(5L).limit(2);

        assertThat(ACME.call(() -> before.fetch(NOTE.ID)))
                .hasSize(2)
                .isEqualTo(Tenant.ALL.call(() -> byHand.limit(2).fetch(NOTE.ID)));
        assertThat(ACME.call(() -> after.fetch(NOTE.ID))).containsExactly(6L, 8L);
    }

    @Test
    void whatJooqCannotLimitIsRejected() {
        var jooq = database.jooq();
        var alias = NOTE.as("n");
        OTHER.run(() -> notes.insert(Note.of(1, "a", "text")));
        List<Query> queries =
                List.of(
                        jooq.insertInto(NOTE).set(NOTE.ID, 2L),
                        jooq.insertInto(alias).set(alias.ID, 2L),
                        jooq.truncate(NOTE),
                        jooq.update(NOTE).set(NOTE.TENANT, "ACME").where(allRows()),
                        jooq.update(NOTE)
                                .set(DSL.field(DSL.name("tenant")), "ACME")
                                .where(allRows()),
                        jooq.mergeInto(NOTE)
                                .using(DSL.selectOne())
                                .on(DSL.trueCondition())
                                .whenMatchedThenUpdate()
                                .set(NOTE.TEXT, "x"));

        for (var query : queries) {
            assertThatThrownBy(() -> ACME.run(query::execute)).hasMessageContaining("has tenants");
            assertThatThrownBy(() -> ACME.run(() -> jooq.batch(List.of(query)).execute()))
                    .hasMessageContaining("has tenants");
        }
    }

    @Test
    void noFormOfATableInAQueryShowsAnotherTenant() {
        var jooq = database.jooq();
        OTHER.run(() -> notes.insert(Note.of(1, "a", "secret")));
        ACME.run(() -> notes.insert(Note.of(2, "b", "own")));
        var one = DSL.selectOne().asTable("one");
        var all = DSL.name("everything").as(DSL.selectFrom(NOTE));
        List<ResultQuery<?>> queries =
                List.of(
                        jooq.selectFrom(NOTE.where(NOTE.ID.gt(0L))),
                        jooq.selectFrom(NOTE.as(DSL.name("n"))),
                        jooq.select(NOTE.TEXT).from(one.leftJoin(NOTE).on(DSL.trueCondition())),
                        jooq.select(NOTE.TEXT).from(NOTE.rightJoin(one).on(DSL.trueCondition())),
                        jooq.select(NOTE.TEXT).from(one.crossJoin(NOTE)),
                        jooq.select(DSL.val("own")).union(DSL.select(NOTE.TEXT).from(NOTE)),
                        jooq.with(all).selectFrom(all),
                        jooq.resultQuery("select * from {0}", NOTE));

        for (var query : queries) {
            var seen = new AtomicReference<>("");
            var failure =
                    catchThrowable(() -> seen.set(ACME.call(() -> query.fetch().formatCSV())));
            assertThat(failure == null ? seen.get() : failure.getMessage())
                    .as(DSL.using(SQLDialect.DEFAULT).render(query))
                    .doesNotContain("secret")
                    .containsAnyOf("own", "has tenants");
        }
    }

    @Test
    void joinsLocksAndBatchesKeepTheirMeaning() {
        var jooq = database.jooq();
        var other = NOTE.as("other");
        OTHER.run(() -> notes.insert(Note.of(1, "a", "secret")));

        ACME.run(() -> {
            notes.insertAll(List.of(Note.of(2, "a", "x"), Note.of(3, "b", "y")));
            jooq.batch(jooq.update(NOTE).set(NOTE.TEXT, "").where(NOTE.ID.eq(0L)))
                    .bind("z", 1L)
                    .bind("z", 3L)
                    .execute();

            assertThat(
                            jooq.select(other.TEXT)
                                    .from(NOTE)
                                    .join(other)
                                    .using(NOTE.CODE)
                                    .fetch(other.TEXT))
                    .containsExactlyInAnyOrder("x", "z");
            assertThat(
                            jooq.select(other.TEXT)
                                    .from(NOTE)
                                    .leftJoin(other)
                                    .using(NOTE.CODE)
                                    .join(DSL.selectOne().asTable("one"))
                                    .on(DSL.trueCondition())
                                    .fetch(other.TEXT))
                    .containsExactlyInAnyOrder("x", "z");
            assertThat(
                            jooq.select(other.TEXT)
                                    .from(NOTE)
                                    .leftJoin(other)
                                    .on(other.CODE.eq(NOTE.CODE))
                                    .groupBy(other.ID)
                                    .orderBy(other.ID)
                                    .fetch(other.TEXT))
                    .containsExactly("x", "z");
            if (dialect == Dialect.POSTGRES) {
                assertThat(
                                database.transaction(
                                        () -> jooq.selectFrom(NOTE).forUpdate().of(NOTE).fetch()))
                        .hasSize(2);
            }
        });
        assertThat(OTHER.call(() -> notes.get(1L)).map(Note::text)).contains("secret");
    }

    @Test
    void aFailingTaskHoldsUpOnlyItsOwnTenant() {
        var done = new ConcurrentLinkedQueue<String>();
        try (var broker = Broker.inMemory(Ticker.system(), new Random(SEED));
                var outbox = Outbox.of(database, broker)) {
            outbox.subscribe(
                    "bills",
                    delivery -> {
                        if (delivery.message().text().equals("first") && done.isEmpty()) {
                            throw new IllegalStateException("not before the other tenant's");
                        }
                        done.add(delivery.message().text());
                    },
                    SubscriptionOptions.queue("workers"));
            database.transaction(() -> {
                ACME.run(() ->
                        outbox.publish("bills", Message.of("first").with(Message.KEY, "INV-1")));
                ACME.run(() ->
                        outbox.publish("bills", Message.of("second").with(Message.KEY, "INV-1")));
                Tenant.of("bolt")
                        .run(() ->
                                outbox.publish(
                                        "bills", Message.of("other").with(Message.KEY, "INV-1")));
            });
            eventually(() -> done.size() == 3);
        }
        assertThat(done).containsExactly("other", "first", "second");
    }

    @Test
    void anEventFollowsThoseOfItsKeyThatWaitFromBeforeTenants() {
        try (var broker = Broker.inMemory(Ticker.system(), new Random(SEED));
                var outbox = Outbox.of(database, broker)) {
            var event = Message.of("bill").with(Message.KEY, "INV-1");
            outbox.publish("other", event);
            database.transaction(() -> {
                outbox.publish("bills", event);
                ACME.run(() -> outbox.publish("bills", event));
                assertThat(
                                database.jooq()
                                        .fetch(
                                                "select event_key from doudou_outbox where"
                                                        + " topic = 'bills'")
                                        .getValues(0, String.class))
                        .containsExactly("INV-1", "INV-1");
            });
        }
    }

    @Test
    void aKeptStatementServesNoOtherTenant() {
        try (var query = database.jooq().selectFrom(NOTE).keepStatement(true)) {
            ACME.run(() -> assertThat(query.fetch()).isEmpty());
            assertThatThrownBy(() -> OTHER.run(query::fetch)).hasMessageContaining("keepStatement");
        }
    }

    @Test
    void anActionAfterTheCommitKeepsItsTenant() {
        OTHER.run(() -> notes.insert(Note.of(1, "a", "kept")));

        Tenant.ALL.run(() ->
                database.transaction(() ->
                        ACME.run(() -> database.afterCommit(() -> notes.deleteWhere(allRows())))));

        assertThat(OTHER.call(notes::countAll)).isOne();
    }

    @Test
    void theActorsOfWritesFillThemselves() {
        Caller.named("ada").withTenant(ACME).run(() -> notes.insert(Note.of(1, "a", "first")));
        Caller.named("grace")
                .withTenant(ACME)
                .run(() -> Caller.PROGRAM.run(() -> notes.upsert(Note.of(1, "a", "second"))));

        assertThat(ACME.call(() -> notes.get(1L)))
                .contains(new Note(1, "acme", "a", "second", "ada", "grace"));
        ACME.run(() -> notes.updating().set(NOTE.TEXT, "third").where(allRows()).execute());
        assertThat(ACME.call(() -> notes.get(1L)))
                .contains(new Note(1, "acme", "a", "third", "ada", "(program)"));
        Caller.named("alan")
                .run(() ->
                        ACME.run(() ->
                                database.jooq()
                                        .update(NOTE)
                                        .set(NOTE.TEXT, "fourth")
                                        .where(NOTE.ID.eq(1L))
                                        .execute()));
        assertThat(ACME.call(() -> notes.get(1L)))
                .contains(new Note(1, "acme", "a", "fourth", "ada", "alan"));
    }

    @Test
    void aKeyWithoutItsTenantIsReadAsItIsWritten() {
        Tables.update(database, Stock.class);
        var stocks = StockDao.of(database);
        var key = new StockDao.Key(0, "tea");
        Tenant.of("8").run(() -> stocks.insert(new Stock(0, "tea", 80, 0)));

        Tenant.of("7")
                .run(() -> {
                    assertThat(stocks.get(key)).isEmpty();
                    stocks.insert(new Stock(0, "tea", 70, 0));

                    assertThat(stocks.get(key)).map(Stock::units).hasValue(70);
                    assertThat(database.transaction(() -> stocks.lock(key))).isPresent();
                    assertThat(stocks.delete(key)).isTrue();
                });
        assertThat(Tenant.ALL.call(() -> stocks.selectAll())).map(Stock::units).containsExactly(80);
    }

    @Test
    void aChangeThatWasBuiltForOneTenantDoesNotRunForAnother() {
        OTHER.run(() -> notes.insert(Note.of(1, "a", "foreign")));
        var jooq = database.jooq();
        var ofNobody = jooq.update(NOTE).set(NOTE.TEXT, "kept").where(NOTE.CODE.eq("a"));
        List<Query> ofAcme =
                ACME.call(() ->
                        List.of(
                                notes.updating().set(NOTE.TEXT, "x").where(NOTE.ID.gt(0L)),
                                jooq.delete(NOTE).where(NOTE.ID.gt(0L))));

        assertThat(OTHER.call(ofNobody::execute)).isOne();
        for (var query : ofAcme) {
            assertThatThrownBy(() -> OTHER.run(query::execute)).hasMessageContaining("built for");
            assertThatThrownBy(() -> Tenant.ALL.run(jooq.batch(List.of(query))::execute))
                    .hasMessageContaining("built for");
        }
        assertThat(ACME.call(jooq.batch(ofAcme)::execute)).containsExactly(0, 0);
        assertThat(OTHER.call(() -> notes.selectAll())).map(Note::text).containsExactly("kept");
    }

    @Test
    void aLazyQueryIsReadForAnotherTenantOnlyIfItsTablesHaveNone() {
        var jooq = database.jooq();
        var streams =
                ACME.call(() ->
                        List.of(
                                jooq.selectOne().fetchStream(),
                                jooq.selectFrom(NOTE).fetchStream()));

        assertThat(OTHER.call(streams.getFirst()::count)).isOne();
        assertThatThrownBy(() -> Tenant.ALL.run(streams.getLast()::count))
                .hasMessageContaining("fetchLazy()");
    }

    @Test
    void anEventOfAnOutboxBesideTenantsIsNotTakenForOneFromBeforeThem() throws Exception {
        var received = new LinkedBlockingQueue<Message>();
        try (var broker = Broker.inMemory(Ticker.system(), new Random(1));
                var outbox = Outbox.of(database, broker)) {
            broker.subscribe(
                    "notes", it -> received.add(it.message()), SubscriptionOptions.defaults());

            outbox.publish("notes", Message.of("of nobody"));

            assertThat(received.take().header(Attribution.TENANT_HEADER)).hasValue(Tenant.ALL.id());
        }
    }

    @Test
    void anEventInWorkForAllTenantsMustNameOneOrSayThatItHasNone() throws Exception {
        var received = new LinkedBlockingQueue<String>();
        try (var broker = Broker.inMemory(Ticker.system(), new Random(1));
                var outbox = Outbox.of(database, broker)) {
            broker.subscribe(
                    "notes",
                    _ -> received.add(Tenant.find().map(Tenant::id).orElse("none")),
                    SubscriptionOptions.defaults());
            Runnable publish = () -> outbox.publish("notes", Message.of("due"));

            assertThatThrownBy(() -> Tenant.ALL.run(publish)).hasMessageContaining("Tenant.of(id)");
            Tenant.ALL.run(() -> ACME.run(publish));
            Tenant.ALL.run(() -> database.unchecked(publish::run));

            assertThat(List.of(received.take(), received.take()))
                    .containsExactlyInAnyOrder(ACME.id(), "none");
        }
    }

    @Test
    void workForAllTenantsStoresNoRowThatNoTenantCouldRead() {
        for (var id : List.of("M\u00fcller GmbH", Tenant.ALL.id())) {
            var note = new Note(1, id, "a", "lost", null, null);

            assertThatThrownBy(() -> Tenant.ALL.run(() -> notes.insert(note)))
                    .hasMessageContaining("must be the id of a tenant");
        }
    }

    @Test
    void aKeyOfAnotherTenantDoesNotCountAsPresent() {
        OTHER.run(() -> notes.insert(Note.of(1, "a", "foreign")));
        ACME.run(() ->
                database.transaction(() -> {
                    notes.insert(Note.of(2, "a", "own"));

                    assertThatThrownBy(() -> notes.insertIfAbsent(Note.of(1, "b", "lost")))
                            .isInstanceOf(ConstraintViolated.class);
                    assertThat(notes.insertIfAbsent(Note.of(2, "b", "same key"))).isEmpty();
                    assertThat(notes.insertIfAbsent(Note.of(3, "a", "same code"))).isEmpty();
                    assertThat(notes.selectAll()).map(Note::text).containsExactly("own");
                }));
    }

    @Test
    void aCursorHasTheRowsOfItsCreatorInWhicheverWorkItIsRead() {
        ACME.run(() -> notes.insertAll(List.of(Note.of(1, "a", "own"), Note.of(2, "b", "own"))));
        OTHER.run(() -> notes.insert(Note.of(3, "a", "foreign")));
        var query =
                database.jooq()
                        .select(NOTE.TEXT)
                        .from(NOTE)
                        .unionAll(DSL.select(NOTE.TEXT).from(NOTE))
                        .fetchSize(1);

        database.transaction(() -> {
            try (var cursor = ACME.call(query::fetchLazy)) {
                assertThat(OTHER.call(notes::countAll)).isOne();
                assertThat(OTHER.call(() -> cursor.fetchNext(9).getValues(NOTE.TEXT)))
                        .containsExactly("own", "own", "own", "own");
            }
        });
    }
}
