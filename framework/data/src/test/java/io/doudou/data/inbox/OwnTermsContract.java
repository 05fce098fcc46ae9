package io.doudou.data.inbox;

import static io.doudou.data.inbox.Keys.call;
import static io.doudou.data.inbox.Keys.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.call.CallScope;
import io.doudou.call.Tenant;
import io.doudou.call.once.OnceKey;
import io.doudou.call.once.OnceStore;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.Transaction;
import io.doudou.data.Transaction.Isolation;
import io.doudou.fault.Fault;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.Parameter;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;

/** A method that is right by itself stays right in the inbox's transaction, or is refused. */
@Isolated("counts the lines of a logger that all tests share")
abstract class OwnTermsContract {

    private static final long SEED = Long.getLong("seed", System.nanoTime());
    private static final int SEATS = 6;
    private static final Transaction STRICT =
            Transaction.PLAIN.isolated(Isolation.SERIALIZABLE).attempts(30);

    @Parameter private Dialect dialect;
    @AutoClose private Database database;
    @AutoClose private Inbox inbox;
    private String url;

    @BeforeEach
    void open() {
        url = Databases.create(dialect);
        database = Database.at(url);
        inbox = Inbox.of(database).with("POST /strict", STRICT);
        sql("create table hall (id int primary key, stock int)");
        sql("create table ticket (seat int)");
        sql("insert into hall values (1, 0)");
    }

    @Test
    void concurrentMethodsKeepTheirInvariantsWithAndWithoutTheInbox() throws Exception {
        System.out.println("seed " + SEED);
        var random = new Random(SEED);
        for (boolean isOnce : List.of(false, true)) {
            assertThat(race(isOnce, "POST /plain", this::sellBehindALock, random))
                    .as("behind a lock")
                    .isEqualTo(SEATS);
            assertThat(
                            race(
                                    isOnce,
                                    "POST /strict",
                                    seat -> database.transaction(STRICT, () -> sell(seat)),
                                    random))
                    .as("serializable")
                    .isEqualTo(SEATS);
            assertThat(race(isOnce, "POST /plain", this::decline, random))
                    .as("declined")
                    .isEqualTo(4 * SEATS);
            sql("update hall set stock = 100");
            race(isOnce, "POST /plain", _ -> sql("update hall set stock = stock - 1"), random);
            assertThat(number("select stock from hall")).isEqualTo(100 - 4 * SEATS);
        }
    }

    /** Four buyers want each seat, and read the hall first. Returns the number of tickets. */
    private int race(boolean isOnce, String handler, IntConsumer method, Random random)
            throws Exception {
        for (int i = 0; i < SEATS; i++) {
            int seat = i;
            Bounded.all(
                    random.longs(4, 0, 3_000_000)
                            .mapToObj(nanos ->
                                    (Callable<Boolean>)
                                            () -> {
                                                Runnable buying =
                                                        () -> {
                                                            number("select stock from" + " hall");
                                                            LockSupport.parkNanos(nanos);
                                                            method.accept(seat);
                                                        };
                                                try {
                                                    if (isOnce) {
                                                        run(inbox.forHandler(handler), buying);
                                                    } else {
                                                        buying.run();
                                                    }
                                                } catch (Fault declined) {
                                                    assertThat(declined.status()).isEqualTo(402);
                                                }
                                                return true;
                                            })
                            .toList());
        }
        return sql("delete from ticket");
    }

    private void sellBehindALock(int seat) {
        database.transaction(() -> {
            sql("update hall set stock = stock where id = 1");
            sell(seat);
        });
    }

    private void sell(int seat) {
        if (number("select count(*) from ticket where seat = " + seat) == 0) {
            LockSupport.parkNanos(5_000_000);
            sql("insert into ticket values (" + seat + ")");
        }
    }

    private void decline(int seat) {
        Inbox.keep(() -> sql("insert into ticket values (" + seat + ")"));
        throw new Fault(402, "card.declined", "The card was declined.");
    }

    @Test
    void termsThatTheInboxLacksAreRefusedEvenIfTheMethodCatchesThat() {
        var wanted =
                new ArrayList<>(
                        List.of(
                                Transaction.PLAIN.attempts(2),
                                Transaction.PLAIN.within(Duration.ofMinutes(1))));
        if (dialect != Dialect.SQLITE) {
            wanted.add(Transaction.PLAIN.isolated(Isolation.SERIALIZABLE));
        }
        for (var terms : wanted) {
            Runnable method =
                    () -> {
                        sell(1);
                        assertThatThrownBy(() -> database.transaction(terms, () -> sell(2)))
                                .isInstanceOf(StatementRefused.class);
                    };
            assertThatThrownBy(() -> run(inbox.forHandler("POST /plain"), method))
                    .hasMessageContaining(".with(\"POST /plain\", terms)");
        }
        assertThat(number("select count(*) from ticket")).isZero();
    }

    @Test
    void aProjectWithEarlierDefaultsIsOnlyWarned() throws Exception {
        try (var earlier = Databases.withDefaults("0.4.0", url);
                var own = Inbox.of(earlier);
                var log = new LogLines("io.doudou.data")) {
            run(own, () -> earlier.transaction(STRICT, () -> {}));
            assertThat(log.with("state its terms")).hasSize(1);
            run(
                    own,
                    () -> {
                        earlier.jooq().fetch("select * from hall");
                        earlier.transaction(() -> {});
                    });
            assertThat(log.with("snapshot of an earlier statement"))
                    .hasSize(dialect == Dialect.MYSQL || dialect == Dialect.MARIADB ? 1 : 0);
        }
    }

    @Test
    void aKeptRowIsWrittenOnceAndALostOneIsReported() throws Exception {
        run(inbox, () -> Inbox.keep(() -> sql("insert into ticket values (1)")));
        run(
                inbox,
                () ->
                        assertThatThrownBy(() -> database.transaction(() -> decline(2)))
                                .isInstanceOf(Fault.class));
        try (var log = new LogLines("io.doudou.data")) {
            assertThatThrownBy(() ->
                            run(
                                    inbox,
                                    () -> {
                                        database.transaction(() -> sell(3));
                                        decline(4);
                                    }))
                    .isInstanceOf(Fault.class);
            assertThat(log.with("Inbox.keep")).hasSize(1);
        }
        assertThat(
                        database.jooq()
                                .fetch("select seat from ticket order by 1")
                                .getValues(0, int.class))
                .containsExactly(1, 2, 4);
    }

    @Test
    void keptRowsOutlastAnInterruptAndOneThatFails() {
        var runs = new AtomicInteger();
        Runnable method =
                () -> {
                    Inbox.keep(() ->
                            sql(
                                    runs.incrementAndGet() == 1
                                            ? "update hall set stock = 1"
                                            : "nonsense"));
                    Inbox.keep(() -> sql("insert into ticket values (1)"));
                    Thread.currentThread().interrupt();
                    throw new Fault(504, "bank.slow", "The bank has not responded.");
                };

        assertThatThrownBy(() -> run(inbox, method)).isInstanceOf(StatementRefused.class);
        assertThat(Thread.interrupted()).isTrue();
        assertThat(number("select count(*) from ticket")).isOne();
    }

    @Test
    void termsForAnUnknownHandlerStopTheStart() {
        inbox.forHandler("POST /other");
        assertThatThrownBy(inbox::requireKnownHandlers)
                .hasMessageContainingAll("POST /strict", "POST /other");
    }

    @Test
    void tenantsShareNoKeyAndARepeatMayHaveOtherMetadata() throws Exception {
        inbox.tenantIn("Shop");
        for (var key : List.of(call("fee"), event("fee"))) {
            assertThat(as("tenant", "north", key)).isEqualTo("done north");
            assertThat(as("tenant", "south", key)).isEqualTo("done south");
            assertThat(as("shop", "east", key)).isEqualTo("done east");
            assertThat(
                            CallScope.named("retry")
                                    .with("sampled", "no")
                                    .call(() -> as("Tenant", "south", key)))
                    .isEqualTo("repeated south");
        }
        assertThat(as("sampled", "none", event("fee"))).isEqualTo("other arguments");
        assertThatThrownBy(() -> as("sampled", "none", call("fee")))
                .isInstanceOfSatisfying(
                        Fault.class, it -> assertThat(it.code()).isEqualTo("once.tenant-unclear"));
        assertThat(as("tenant", "south", call("fee", "more"))).isEqualTo("other arguments");
    }

    @Test
    void theIdsFromBeforeTenantsBelongToTheTenantOfTheSetting() throws Exception {
        inbox.run(event("1"), () -> new byte[0]);
        var settings =
                Settings.none()
                        .with(DatabaseOptions.URL, url)
                        .with(Option.text("GDD_EVENTS_TENANT", ""), "first");
        try (var adopted = Database.of(settings);
                var own = Inbox.of(adopted)) {
            var outcomes = new ArrayList<OnceStore.Outcome>();
            for (var tenant : List.of("first", "second", "second", "third")) {
                outcomes.add(Tenant.of(tenant).call(() -> own.run(event("1"), () -> new byte[0])));
            }

            assertThat(outcomes)
                    .hasExactlyElementsOfTypes(
                            OnceStore.Repeated.class,
                            OnceStore.Done.class,
                            OnceStore.Repeated.class,
                            OnceStore.Done.class);
        }
    }

    @Test
    void withEarlierDefaultsARepeatMayHaveMetadataThatOnlyResemblesATenant() throws Exception {
        try (var earlier = Databases.withDefaults("0.4.0", url);
                var own = Inbox.of(earlier);
                var log = new LogLines(Inbox.class)) {
            var results = new ArrayList<String>();
            for (var name : List.of("org", "x-tenant")) {
                for (var value : List.of("sales", "support")) {
                    results.add(
                            CallScope.NONE
                                    .with(name, value)
                                    .call(() -> Keys.run(own, call(name), () -> value)));
                }
            }

            assertThat(results)
                    .containsExactly("done sales", "repeated sales", "done sales", "done support");
            assertThat(log.with("tenantIn")).singleElement().asString().contains("org");
        }
        assertThat(as("org", "sales", call("new"))).isEqualTo("done sales");
        assertThat(as("org", "support", call("new"))).isEqualTo("done support");
    }

    @Test
    void aKeyWithoutATenantDoesNotRunAgainForOneWheneverItExpires() throws Exception {
        Keys.run(inbox, call("fee"), () -> "earlier");
        Keys.run(inbox, event("fee"), () -> "earlier");
        sql("update doudou_inbox set expires_at = expires_at - 1");
        try (var log = new LogLines(Inbox.class)) {
            assertThat(as("tenant", "north", call("fee"))).isEqualTo("repeated earlier");
            assertThat(log.with("stored without that tenant")).hasSize(1);
        }
        assertThat(as("tenant", "north", event("fee"))).isEqualTo("other arguments");
    }

    @Test
    void theNoteOfAnExpiredCopySaysNothingOfALaterRow() throws Exception {
        as("tenant", "north", call("fee"));
        sql("delete from doudou_inbox where format_version = 1");
        sql("update doudou_inbox set expires_at = expires_at - 120000");
        assertThat(as("sampled", "none", call("fee"))).isEqualTo("done none");
        assertThat(as("sampled", "again", call("fee"))).isEqualTo("repeated none");

        sql("delete from doudou_inbox where format_version = 1");
        assertThat(as("tenant", "north", call("fee"))).isEqualTo("done north");
        assertThat(as("tenant", "south", call("fee"))).isEqualTo("done south");
    }

    private String as(String name, String tenant, OnceKey key) throws Exception {
        return CallScope.current()
                .with(name, tenant)
                .call(() -> Keys.run(inbox, key, () -> tenant));
    }

    private static void run(OnceStore store, Runnable method) throws Exception {
        var outcome =
                store.run(
                        call(UUID.randomUUID().toString()),
                        () -> {
                            method.run();
                            return new byte[0];
                        });
        assertThat(outcome).isInstanceOf(OnceStore.Done.class);
    }

    private int sql(String statement) {
        return database.jooq().execute(statement);
    }

    private long number(String query) {
        return database.jooq().fetchSingle(query).get(0, long.class);
    }
}
