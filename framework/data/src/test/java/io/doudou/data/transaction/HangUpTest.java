package io.doudou.data.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.jooq.impl.DSL.noCondition;

import io.doudou.call.Uninterruptible;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.fault.Cancelled;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** A handler's virtual thread is interrupted when its caller hangs up. */
class HangUpTest {

    private static final long SEED = Long.getLong("doudou.fuzz.seed", new Random().nextLong());
    private static final int HANG_UPS = 40;
    private static final int POOL_SIZE = 10;
    private static final int POLLS_MAX = 6000;

    /** The pool tests a connection that was idle for more than half a second. */
    private static final Duration IDLE = Duration.ofMillis(700);

    private static final String SESSIONS =
            "select pid from pg_stat_activity"
                    + " where datname = current_database() and backend_type = 'client backend'";

    private static final String SLEEPING = SESSIONS + " and wait_event = 'PgSleep'";

    @Test
    void anH2FileStaysOpen(@TempDir Path folder) throws Exception {
        hangUpAtRandom("jdbc:h2:file:" + folder.resolve("db") + ";DATABASE_TO_LOWER=TRUE");
    }

    @ParameterizedTest
    @EnumSource(names = "SQLITE")
    void aTransactionIsStoredIfAndOnlyIfItReturns(Dialect dialect) throws Exception {
        hangUpAtRandom(Databases.create(dialect));
    }

    @Tag("system")
    @ParameterizedTest
    @EnumSource(names = {"MARIADB", "MYSQL", "POSTGRES"})
    void aTransactionIsStoredIfAndOnlyIfItReturnsOnAServer(Dialect dialect) throws Exception {
        aTransactionIsStoredIfAndOnlyIfItReturns(dialect);
    }

    /** The interrupts hit borrowing, statements, commits and the returning of connections. */
    private static void hangUpAtRandom(String url) throws Exception {
        try (var database = Database.at(url)) {
            Tables.update(database, Posting.class);
            var random = new Random(SEED);
            var returned = new ArrayList<Long>();
            var actions = new ArrayList<Long>();
            for (long round = 0; round < HANG_UPS; round++) {
                long first = round * 1_000_000;
                var running = new CountDownLatch(1);
                var handler =
                        new FutureTask<>(() ->
                                catchThrowable(() -> {
                                    for (long id = first; id < first + 1e6; id++) {
                                        store(database, id, actions);
                                        returned.add(id);
                                        running.countDown();
                                    }
                                }));
                var thread = Thread.startVirtualThread(handler);
                await(() -> running.getCount() == 0 || handler.isDone());
                LockSupport.parkNanos(random.nextInt(3_000_000));
                thread.interrupt();
                assertThat(Bounded.result(handler))
                        .as("seed %d", SEED)
                        .isInstanceOf(Cancelled.class);
            }
            assertThat(PostingDao.of(database).select(noCondition()))
                    .extracting(Posting::id)
                    .containsExactlyInAnyOrderElementsOf(returned);
            assertThat(actions).isEqualTo(returned);
        }
    }

    private static void store(Database database, long id, List<Long> actions) {
        database.transaction(() -> {
            PostingDao.of(database).insert(new Posting(id, 0));
            database.afterCommit(() -> actions.add(id));
        });
    }

    @Test
    void uninterruptibleWorkRunsToItsEnd() {
        try (var database = Database.at(Databases.create(Dialect.H2))) {
            Tables.update(database, Posting.class);
            var postings = PostingDao.of(database);
            var both = List.of(new Posting(1, -5), new Posting(2, 5));
            Thread.currentThread().interrupt();
            // region: uninterruptible
            var stored = Uninterruptible.call(() -> postings.insertAll(both));
            // endregion
            assertThat(Thread.interrupted()).isTrue();
            assertThat(postings.select(noCondition())).isEqualTo(stored).hasSize(2);
        }
    }

    @Tag("system")
    @Test
    void aHangUpCostsAtMostTheConnectionInUse() throws Exception {
        try (var database = Database.at(Databases.create(Dialect.POSTGRES))) {
            var jooq = database.jooq();
            await(() -> jooq.fetch(SESSIONS).size() == POOL_SIZE);
            var before = jooq.fetch(SESSIONS).getValues(0, Integer.class);
            Ticker.system().sleep(IDLE);

            Callable<Throwable> computing =
                    () -> {
                        Thread.currentThread().interrupt();
                        return catchThrowable(() -> jooq.fetch("select 1"));
                    };
            var early = new FutureTask<>(computing);
            Thread.startVirtualThread(early);
            assertThat(Bounded.result(early)).isInstanceOf(Cancelled.class);
            assertThat(jooq.fetch(SESSIONS).getValues(0, Integer.class)).containsAll(before);

            var late =
                    new FutureTask<>(() -> catchThrowable(() -> jooq.fetch("select pg_sleep(60)")));
            var thread = Thread.startVirtualThread(late);
            await(() -> jooq.fetch(SLEEPING).isNotEmpty());
            before.remove(jooq.fetchValue(SLEEPING));
            thread.interrupt();
            assertThat(Bounded.result(late)).isInstanceOf(Cancelled.class);
            await(() -> jooq.fetch(SLEEPING).isEmpty() && jooq.fetch(SESSIONS).size() == POOL_SIZE);
            assertThat(before).hasSize(POOL_SIZE - 1);
            assertThat(jooq.fetch(SESSIONS).getValues(0, Integer.class)).containsAll(before);
        }
    }

    private static void await(BooleanSupplier condition) throws InterruptedException {
        for (int i = 0; !condition.getAsBoolean(); i++) {
            assertThat(i).as("polls").isLessThan(POLLS_MAX);
            Ticker.system().sleep(Duration.ofMillis(5));
        }
    }
}
