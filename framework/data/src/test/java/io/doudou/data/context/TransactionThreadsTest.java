package io.doudou.data.context;

import static io.doudou.data.context.TillNode.status;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.util.concurrent.CompletableFuture.runAsync;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.DatabaseOptions;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.Transaction;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.fault.Cancelled;
import io.doudou.option.Settings;
import io.doudou.stream.Feed;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;

import org.jooq.impl.DSL;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** What other threads may do beside a transaction. */
@Isolated("counts the lines of a logger that all tests share")
class TransactionThreadsTest {

    @AutoClose private Database database;
    private PostingDao postings;
    private Settings settings;

    /** A task that javac cannot follow, as that of another class. */
    private final Runnable task = this::write;

    private void open(String defaults) {
        settings =
                Settings.load(
                                new String[0],
                                Map.of("GDD_DEFAULTS", defaults),
                                Path.of("no-such-folder"))
                        .with(DatabaseOptions.URL, Databases.create(Dialect.H2));
        database = Database.of(settings);
        Tables.update(database, Posting.class);
        postings = PostingDao.of(database);
    }

    private void write() {
        postings.insert(new Posting(1, 0));
    }

    private void writeAndFail(Way way) {
        way.run(this::write);
        throw new IllegalStateException("the work fails");
    }

    @Test
    void aSecondObjectOfTheDatabaseWritesBesideATransactionOnlyOnPurpose() {
        open("0.6.0");

        try (var second = Database.of(settings);
                var other = Database.at(Databases.create(Dialect.H2))) {
            Tables.update(other, Posting.class);
            var twins = PostingDao.of(second);
            database.transaction(() -> {
                assertThatThrownBy(() -> twins.insert(new Posting(1, 0)))
                        .hasStackTraceContaining("another Database object");
                assertThat(twins.countAll()).isZero();
                second.unchecked(() -> twins.insert(new Posting(2, 0)));
                PostingDao.of(other).insert(new Posting(3, 0));
            });
        }
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void aFeedWarnsOfAValueThatARollbackCouldTakeBack() {
        open("0.6.0");
        var feed = new Feed<Integer>();

        try (var log = new LogLines(Feed.class)) {
            database.transaction(() -> database.afterCommit(() -> feed.put(1)));
            assertThat(log.with("during a transaction")).isEmpty();

            database.transaction(() -> feed.put(2));
            assertThat(log.with("during a transaction")).hasSize(1);
        }
    }

    @Test
    void aWriteOnTheCommonPoolNeedsAContext() {
        open("0.6.0");
        Runnable delete = () -> database.transaction(() -> postings.delete(1L));

        try (var log = new LogLines(Database.class)) {
            Bounded.joined(runAsync(() -> postings.get(1L)));
            Caller.PROGRAM.run(() -> Way.OWN_POOL.run(this::write));
            assertThat(log.with("parallel stream")).isEmpty();

            assertThatThrownBy(() -> Bounded.joined(runAsync(delete)))
                    .hasStackTraceContaining("give the task to Parallel.executor()");
            assertThat(log.with("parallel stream")).hasSize(1);
        }
        assertThat(postings.countAll()).isOne();
        Bounded.joined(runAsync(() -> Caller.PROGRAM.run(delete)));
        assertThat(postings.countAll()).isZero();
    }

    @Test
    void earlierDefaultsLetTheCommonPoolWriteWithAWarning() {
        open("0.5.0");

        try (var log = new LogLines(Database.class)) {
            Bounded.joined(runAsync(task));
            assertThat(log.with("parallel stream")).hasSize(1);
        }
        assertThat(postings.countAll()).isOne();
    }

    @ParameterizedTest
    @EnumSource
    void noWriteEscapesATransactionOfJooq(Way way) {
        open("0.6.0");

        assertThatThrownBy(() ->
                        Caller.PROGRAM.run(
                                () -> database.jooq().transaction(_ -> writeAndFail(way))))
                .hasMessageContaining(way.joins ? "the work fails" : "another thread");
        assertThat(postings.selectAll()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void aThreadMayReadInATransactionAndWriteAfterItsCommit(Way way) {
        open("0.6.0");

        Caller.PROGRAM.run(() ->
                database.transaction(() -> {
                    way.run(() -> assertThat(postings.selectAll()).isEmpty());
                    database.afterCommit(() -> way.run(this::write));
                }));

        assertThat(postings.selectAll()).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"UNINTERRUPTIBLE", "SCOPE_TAKEN_ALONG"})
    void withEarlierDefaultsAWriteStillCommitsByItselfAndWarns(Way way) {
        open("0.5.0");
        try (var log = new LogLines("io.doudou.data")) {
            assertThatThrownBy(() -> database.transaction(() -> writeAndFail(way)))
                    .hasMessage("the work fails");

            assertThat(postings.selectAll()).hasSize(1);
            assertThat(log.with("joins or is refused from doudou.defaults 0.6.0")).isNotEmpty();
        }
    }

    @Test
    void aTaskCannotAddAnActionThatWouldOutliveARollback() {
        open("0.6.0");

        assertThatThrownBy(() ->
                        database.transaction(
                                () -> Way.EXECUTOR.run(() -> database.afterCommit(() -> {}))))
                .hasMessageContaining("would also run after a rollback");
    }

    @Test
    @Tag("system")
    void aTaskCallsAnUnknownFunctionOnlyInAReadOnlyTransaction() {
        database = Database.at(Databases.create(Dialect.POSTGRES));
        Runnable query =
                () ->
                        assertThat(database.jooq().fetchValue("select reverse('ab')"))
                                .isEqualTo("ba");

        database.transaction(() -> {
            assertThatThrownBy(() -> Way.EXECUTOR.run(query))
                    .hasMessageContaining("a function that may write");
            Way.EXECUTOR.run(() -> database.transaction(Transaction.PLAIN.readOnly(), query::run));
        });
    }

    @Test
    void aScopeFromATransactionMayWriteAfterItsEnd() {
        open("0.6.0");
        var scope =
                database.transaction(() -> {
                    return CallScope.current();
                });

        Bounded.joined(
                runAsync(
                        () -> scope.call(() -> postings.insert(new Posting(1, 0))),
                        Thread::startVirtualThread));

        assertThat(postings.selectAll()).hasSize(1);
    }

    @Test
    void aLazyQueryRunsForItsCreator() {
        open("0.6.0");
        var bolt = Tenant.of("bolt");
        var query = database.jooq().select(DSL.one().convertFrom(_ -> Tenant.current().id()));

        Tenant.ALL.run(() -> {
            assertThat(bolt.call(query::fetchStream).map(it -> it.value1()))
                    .containsExactly("bolt");
            assertThat(query.fetchStream().map(it -> it.value1())).containsExactly("*");
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.5.0", "0.6.0"})
    void uninterruptibleWorkOfAMethodWithOnceIsNotDoubled(String defaults) throws Exception {
        var rows = new AtomicInteger();
        TillNode.Code paying =
                (node, _) -> {
                    Way.UNINTERRUPTIBLE.run(() -> node.store(rows.incrementAndGet()));
                    if (rows.get() == 1) {
                        throw new Cancelled("the first attempt is cut");
                    }
                };
        try (var node =
                new TillNode(
                        Databases.create(Dialect.H2), Map.of("GDD_DEFAULTS", defaults), paying)) {
            eventually(() -> status(node.send("POST /once", 1)) < 300);

            assertThat(node.stored()).containsExactly(2L);
        }
    }

    @Test
    void withEarlierDefaultsAHangUpStillCutsAHandlerAndIsLogged() throws Exception {
        TillNode.Code transfer =
                (node, _) -> {
                    node.store(1);
                    TillNode.awaitInterrupt();
                    node.store(2);
                };
        try (var node =
                        new TillNode(
                                Databases.create(Dialect.H2),
                                Map.of("GDD_DEFAULTS", "0.5.0"),
                                transfer);
                var log = new LogLines("io.doudou.http.dispatch")) {
            try (var _ = node.send("POST /write", 1)) {
                eventually(() -> !node.stored().isEmpty());
            }

            eventually(
                    () -> !log.with("(POST /write) was cancelled after it had written").isEmpty());
            assertThat(node.stored()).containsExactly(1L);
        }
    }

    @Test
    void aCallInThisProcessJoinsTheTransactionAndIsNotCutByItsTimeout() {
        TillNode.Code slow =
                (node, _) -> {
                    node.store(1);
                    Ticker.system().sleep(Duration.ofMillis(400));
                    node.store(2);
                };
        try (var node =
                new TillNode(
                        Databases.create(Dialect.H2),
                        Map.of("GDD_CLIENT_TIMEOUT", "200ms"),
                        slow)) {
            Runnable work =
                    () -> {
                        // On a busy machine, a call may be dropped before it begins.
                        eventually(() ->
                                catchThrowable(() -> TillClient.of(node.app).write(1)) != null
                                        && !node.stored().isEmpty());
                        assertThat(node.stored()).containsExactly(1L, 2L);
                        throw new IllegalStateException("the work fails");
                    };

            assertThatThrownBy(() -> node.database.transaction(work::run))
                    .hasMessage("the work fails");
            assertThat(node.stored()).isEmpty();
        }
    }
}
