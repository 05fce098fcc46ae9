package io.doudou.data.inbox;

import static io.doudou.data.inbox.Keys.call;
import static io.doudou.data.inbox.Keys.event;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.once.OnceKey;
import io.doudou.call.once.OnceKey.Kind;
import io.doudou.call.once.OnceStore;
import io.doudou.data.Bounded;
import io.doudou.data.ConstraintViolated;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.StatementRefused;
import io.doudou.data.Transaction;
import io.doudou.data.TransactionConflict;
import io.doudou.data.outbox.Outbox;
import io.doudou.data.schema.Tables;
import io.doudou.data.sql.Jdbc;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.figure.Metric;
import io.doudou.testkit.ManualTicker;
import io.doudou.testkit.Messaging;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

/** Work takes effect once for each key, and its key is stored if and only if its writes are. */
abstract class InboxContract {

    private static String url;
    private static Database database;

    @Parameter private Dialect dialect;

    private final ManualTicker ticker = new ManualTicker();
    private final AtomicInteger ids = new AtomicInteger();
    private final List<Inbox> opened = new ArrayList<>();
    private Inbox inbox;

    @BeforeParameterizedClassInvocation
    static void create(Dialect dialect) {
        url = Databases.create(dialect);
        database = Database.at(url);
        Tables.update(database, Posting.class);
    }

    @AfterParameterizedClassInvocation
    static void close() {
        database.close();
    }

    @BeforeEach
    void open() throws InterruptedException {
        inbox = open(database, Transaction.PLAIN);
    }

    /** Returns when its first round of expiry is over. */
    private Inbox open(Database in, Transaction terms) throws InterruptedException {
        opened.add(Inbox.of(in, terms, ticker));
        ticker.awaitSleepers(opened.size());
        return opened.getLast();
    }

    @AfterEach
    void clear() {
        opened.forEach(Inbox::close);
        execute("delete from doudou_inbox");
        execute("delete from posting");
    }

    @Test
    void aRepeatGetsTheStoredResultAlsoOnAnotherNode() throws Exception {
        assertThat(run(call("a"), this::post)).isEqualTo("done 1");
        assertThat(run(call("a"), this::post)).isEqualTo("repeated 1");
        assertThat(Keys.run(open(database, Transaction.PLAIN), call("a"), this::post))
                .isEqualTo("repeated 1");
        assertThat(postings()).containsExactly(1L);
        assertThat(List.of(attempts("call", "done"), attempts("call", "repeated")))
                .containsOnly(1.0);
    }

    @Test
    void anEventWithoutAResultIsHandledOnce() throws Exception {
        Callable<String> handler = () -> post().substring(1);
        assertThat(run(event("a"), handler)).isEqualTo("done ");
        assertThat(run(event("a"), handler)).isEqualTo("repeated ");
        assertThat(postings()).containsExactly(1L);
        assertThat(attempts("event", "repeated")).isOne();
    }

    @Test
    void theSameKeyWithOtherArgumentsIsRefused() throws Exception {
        run(call("a", "10 euros"), this::post);
        assertThat(run(call("a", "20 euros"), this::post)).isEqualTo("other arguments");
        assertThat(run(call("a", ""), this::post)).isEqualTo("repeated 1");
        assertThat(attempts("call", "other_arguments")).isOne();
    }

    @Test
    void callersQueuesTargetsAndSimilarTextsShareNoKey() throws Exception {
        var none = new byte[0];
        var keys = new ArrayList<OnceKey>();
        for (var text :
                List.of("a", "A", "a ", "á", "\0", "\ud800", "\ud801", "'".repeat(99_999))) {
            keys.add(new OnceKey(Kind.CALL, text, "", "", none));
            keys.add(new OnceKey(Kind.CALL, "", text, "", none));
            keys.add(new OnceKey(Kind.CALL, "", "", text, none));
            keys.add(new OnceKey(Kind.EVENT, "", "", text, none));
        }
        for (var key : keys) {
            assertThat(run(key, () -> "")).isEqualTo("done ");
        }
    }

    @Test
    void anExceptionRollsBackTheKeyWithTheWrites() throws Exception {
        var failure = new IOException("on purpose");
        assertThatThrownBy(() -> run(call("a"), () -> postAndThrow(failure))).isSameAs(failure);
        assertThat(run(call("a"), this::post)).isEqualTo("done 2");
        assertThat(postings()).containsExactly(2L);
    }

    @Test
    void workWithoutAKeyRunsEachTimeInATransaction() throws Exception {
        var failure = new IOException("on purpose");
        inbox.runWithoutKey("Ledger.pay", this::post);
        inbox.runWithoutKey("Ledger.pay", this::post);
        assertThatThrownBy(() -> inbox.runWithoutKey("Ledger.pay", () -> postAndThrow(failure)))
                .isSameAs(failure);
        assertThat(postings()).containsExactly(1L, 2L);
    }

    @Test
    void eventsOfTheOutboxCommitWithTheKey() throws Exception {
        try (var broker = Broker.inMemory(Ticker.system(), new Random(7));
                var outbox = Outbox.of(database, broker)) {
            var got = Messaging.received(broker, "paid", SubscriptionOptions.queue("ledger"));
            Callable<String> publishing =
                    () -> {
                        outbox.publish("paid", Message.of(post()).with(Message.KEY, "k"));
                        return "";
                    };
            var _ = catchThrowable(() -> run(call("a"), () -> publishing.call().substring(1)));
            for (var id : List.of("a", "a", "b")) {
                run(call(id), publishing);
            }
            assertThat(got.poll(Bounded.SECONDS, TimeUnit.SECONDS)).isEqualTo("2");
            assertThat(got.poll(Bounded.SECONDS, TimeUnit.SECONDS)).isEqualTo("3");
        }
    }

    @Test
    void aHandlerMayCatchAFailedStatementOrNestedTransaction() throws Exception {
        Callable<String> handler =
                () -> {
                    database.transaction(() -> post());
                    assertThatThrownBy(() -> execute("insert into posting values (1, 0)"))
                            .isInstanceOf(ConstraintViolated.class);
                    Database.Work<String, Exception> part = () -> postAndThrow(new IOException());
                    assertThatThrownBy(() -> database.transaction(part))
                            .isInstanceOf(IOException.class);
                    return post();
                };
        assertThat(run(call("a"), handler)).isEqualTo("done 3");
        assertThat(run(call("a"), handler)).isEqualTo("repeated 3");
        assertThat(postings()).containsExactly(1L, 3L);
    }

    @Test
    void aHandlersOwnDuplicateIsNotTakenForARepeat() throws Exception {
        execute("insert into posting values (1, 0)");
        assertThatThrownBy(() -> run(call("a"), this::post)).isInstanceOf(ConstraintViolated.class);
    }

    @Test
    void noStatementCommitsTheKeyEarly() throws Exception {
        Callable<String> handler =
                () -> {
                    post();
                    execute("create table early (n int)");
                    throw new IOException("on purpose");
                };
        assertThatThrownBy(() -> run(call("a"), handler))
                .isInstanceOf(
                        dialect == Dialect.POSTGRES || dialect == Dialect.SQLITE
                                ? IOException.class
                                : StatementRefused.class);
        assertThat(run(call("a"), this::post)).isEqualTo("done 2");
        assertThat(postings()).containsExactly(2L);
    }

    @Test
    void insideAnotherTransactionTheKeySharesItsFate() throws Exception {
        Database.Action<Exception> outer =
                () -> {
                    assertThat(run(call("a"), this::post)).isEqualTo("done 1");
                    assertThat(run(call("a"), this::post)).isEqualTo("repeated 1");
                    throw new IOException("on purpose");
                };
        assertThatThrownBy(() -> database.transaction(outer)).isInstanceOf(IOException.class);
        assertThat(run(call("b"), () -> run(call("a"), this::post))).isEqualTo("done done 2");
        assertThat(run(call("a"), this::post)).isEqualTo("repeated 2");
        assertThat(postings()).containsExactly(2L);
    }

    @Test
    void theTransactionHasTheIsolationAndAttemptsOfTheInbox() throws Exception {
        var terms = Transaction.PLAIN.isolated(Transaction.Isolation.SERIALIZABLE).attempts(2);
        Callable<String> handler =
                () ->
                        ids.get() == 0
                                ? postAndThrow(new TransactionConflict("on purpose", null))
                                : post() + " " + database.jdbc(on -> on.getTransactionIsolation());
        assertThat(Keys.run(open(database, terms), call("a"), handler)).isEqualTo("done 2 8");
        assertThat(postings()).containsExactly(2L);
    }

    @Test
    void aRepeatWaitsForTheFirstAttemptAndGetsItsResult() throws Exception {
        var end = new CompletableFuture<String>();
        var first = begin(end);
        var second = Bounded.started(() -> run(call("a"), this::post));
        ticker.awaitSleepers(2);
        end.complete("first");
        assertThat(Bounded.result(first)).isEqualTo("done first");
        ticker.advance(Duration.ofSeconds(1));
        assertThat(Bounded.result(second)).isEqualTo("repeated first");
    }

    @Test
    void aRepeatThatHasWaitedRunsIfTheFirstAttemptFails() throws Exception {
        var end = new CompletableFuture<String>();
        var first = begin(end);
        var second = Bounded.started(() -> run(call("a"), this::post));
        ticker.awaitSleepers(2);
        end.completeExceptionally(new IOException("on purpose"));
        eventually(first::isDone);
        ticker.advance(Duration.ofSeconds(1));
        assertThat(Bounded.result(second)).isEqualTo("done 2");
        assertThat(postings()).containsExactly(2L);
    }

    @Test
    void aRepeatGivesUpWhileTheFirstAttemptIsRunning() throws Exception {
        assertStillRunningAt(inbox);
        assertThat(attempts("call", "still_running")).isOne();
    }

    /** On SQLite, another node can only wait for the lock of the whole database. */
    @Test
    void soDoesARepeatOnAnotherNode() throws Exception {
        try (var other = Database.at(dialect == Dialect.H2 ? url + ";LOCK_TIMEOUT=50" : url)) {
            assertStillRunningAt(
                    dialect == Dialect.SQLITE ? inbox : open(other, Transaction.PLAIN));
        }
    }

    private void assertStillRunningAt(Inbox node) throws Exception {
        var end = new CompletableFuture<String>();
        var first = begin(end);
        try {
            var second = Bounded.started(() -> Keys.run(node, call("a"), this::post));
            ticker.awaitSleepers(opened.size() + 1);
            ticker.advance(Duration.ofSeconds(2));
            assertThat(Bounded.result(second)).isEqualTo("still running");
        } finally {
            end.complete("first");
        }
        assertThat(Bounded.result(first)).isEqualTo("done first");
        assertThat(Keys.run(node, call("a"), this::post)).isEqualTo("repeated first");
    }

    /** Begins an attempt with the key {@code a}, which writes and then waits for its end. */
    private Future<String> begin(Future<String> end) throws InterruptedException {
        var hasWritten = new CountDownLatch(1);
        Callable<String> handler =
                () -> {
                    post();
                    hasWritten.countDown();
                    return Bounded.result(end);
                };
        var attempt = Bounded.started(() -> run(call("a"), handler));
        Bounded.await(hasWritten);
        return attempt;
    }

    @Test
    void theHandlerKeepsTheLockTimeoutOfItsConnection() throws Exception {
        var query =
                switch (dialect) {
                    case H2 -> "select lock_timeout()";
                    case SQLITE -> "pragma busy_timeout";
                    case MARIADB, MYSQL -> "select @@innodb_lock_wait_timeout";
                    case POSTGRES -> "select setting from pg_settings where name = 'lock_timeout'";
                };
        assertThat(run(call("a"), () -> "" + number(query))).isEqualTo("done " + number(query));
    }

    @Test
    void nodesThatRaceForTheSameKeysRunEachOnce() throws Exception {
        Callable<List<String>> node =
                () -> {
                    try (var own = Inbox.of(database)) {
                        var results = new ArrayList<String>();
                        for (int i = 0; i < 25; i++) {
                            results.add(resultAt(own, call("key " + i)));
                        }
                        return results;
                    }
                };
        var all = Bounded.all(List.of(node, node, node, node));
        assertThat(all).containsOnly(all.getFirst());
        assertThat(postings()).hasSize(25);
    }

    private String resultAt(Inbox node, OnceKey key) throws Exception {
        var outcomes = new ArrayList<String>();
        eventually(() -> {
            outcomes.add(Keys.run(node, key, this::post));
            return !outcomes.getLast().equals("still running");
        });
        return outcomes.getLast().replaceFirst("done |repeated ", "");
    }

    @Test
    void aResultPastTheLimitRollsBackAndOneAtItIsKept() throws Exception {
        var largest = "x".repeat(OnceStore.RESULT_BYTES_MAX);
        assertThatIllegalStateException()
                .isThrownBy(() -> run(call("a"), () -> post() + largest))
                .withMessageContainingAll("Ledger.pay", "1048577 bytes", "return less");
        assertThat(postings()).isEmpty();
        run(call("a"), () -> largest);
        assertThat(run(call("a"), this::post).equals("repeated " + largest)).isTrue();
        assertThatIllegalArgumentException()
                .isThrownBy(() -> run(call("b", "x".repeat(33)), this::post))
                .withMessageContaining("up to 32 bytes");
    }

    @Test
    void callsAreKeptADayAndEventsTwoWeeksByTheDatabasesClock() throws Exception {
        run(call("a"), this::post);
        run(event("a"), this::post);
        ticker.advance(Duration.ofDays(100));
        ticker.awaitSleepers(1);
        assertThat(keysAfter(Duration.ofHours(23))).isEqualTo(2);
        assertThat(keysAfter(Duration.ofHours(2))).isOne();
        assertThat(run(event("a"), this::post)).isEqualTo("repeated 2");
        assertThat(keysAfter(Duration.ofDays(12))).isOne();
        assertThat(keysAfter(Duration.ofDays(1))).isZero();
        assertThat(run(call("a"), this::post)).isEqualTo("done 3");
    }

    private long keysAfter(Duration time) throws InterruptedException {
        execute("update doudou_inbox set expires_at = expires_at - " + time.toMillis());
        return keysAfterPause(Expiry.INTERVAL);
    }

    private long keysAfterPause(Duration pause) throws InterruptedException {
        ticker.advance(pause);
        ticker.awaitSleepers(1);
        return number("select count(*) from doudou_inbox");
    }

    @Test
    void anExpiredKeyCountsUntilItIsDeleted() throws Exception {
        run(call("a"), this::post);
        execute("update doudou_inbox set expires_at = 0");
        assertThat(run(call("a"), this::post)).isEqualTo("repeated 1");
    }

    @Test
    void aBacklogOfExpiredKeysIsDeletedInBatches() throws Exception {
        var rows =
                IntStream.range(0, Expiry.BATCH_ROWS + 7)
                        .mapToObj(i -> "(%s, '', '', 0, 1)".formatted(binary("%08x".formatted(i))));
        execute("insert into doudou_inbox values " + String.join(", ", rows.toList()));
        assertThat(keysAfterPause(Expiry.INTERVAL)).isEqualTo(7);
        assertThat(keysAfterPause(Duration.ofSeconds(1))).isZero();
        assertThat(metric("doudou_inbox_expired_total", Map.of())).isEqualTo(Expiry.BATCH_ROWS + 7);
        assertThat(inbox.workers()).singleElement().matches(it -> it.failingSince().isEmpty());
    }

    private String binary(String hex) {
        return dialect == Dialect.POSTGRES ? "'\\x" + hex + "'" : "x'" + hex + "'";
    }

    @Test
    void aRowOfFormatOneStaysReadableAndANewerOneIsRefused() throws Exception {
        var hash = "eaff0df541e109b9483edb182e64169375e723940e3b05e7549d9a93fd92639b";
        var result = binary(HexFormat.of().formatHex(new byte[] {'4', '2'}));
        execute(
                "insert into doudou_inbox values (%s, '', %s, 0, 1)"
                        .formatted(binary(hash), result));
        assertThat(run(call("a"), this::post)).isEqualTo("repeated 42");
        execute("update doudou_inbox set format_version = 2");
        assertThatIllegalStateException()
                .isThrownBy(() -> run(call("a"), this::post))
                .withMessageContainingAll("format 2", "update this node");
        assertThat(postings()).isEmpty();
    }

    private String run(OnceKey key, Callable<String> work) throws Exception {
        return Keys.run(inbox, key, work);
    }

    /** Inserts a row with the next number, and returns that. */
    private String post() {
        int id = ids.incrementAndGet();
        PostingDao.of(database).insert(new Posting(id, 1));
        return "" + id;
    }

    private String postAndThrow(Exception failure) throws Exception {
        post();
        throw failure;
    }

    private static List<Long> postings() {
        return database.jooq().fetch("select id from posting order by id").getValues(0, Long.class);
    }

    private static void execute(String sql) {
        database.jdbc(connection -> Jdbc.execute(connection, sql));
    }

    private static long number(String query) {
        return database.jdbc(connection -> Jdbc.number(connection, query));
    }

    private double attempts(String kind, String outcome) {
        return metric("doudou_inbox_attempts_total", Map.of("kind", kind, "outcome", outcome));
    }

    private double metric(String name, Map<String, String> labels) {
        return inbox.metrics().stream()
                .filter(each -> each.name().equals(name) && each.labels().equals(labels))
                .mapToDouble(Metric::value)
                .sum();
    }
}
