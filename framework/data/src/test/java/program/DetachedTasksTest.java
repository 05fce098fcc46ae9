package program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import static java.util.concurrent.CompletableFuture.runAsync;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Parallel;
import io.doudou.call.Tenant;
import io.doudou.call.Uninterruptible;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.stream.Source;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;
import io.doudou.work.Cancellation;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Work that would escape a transaction. Outside Doudou's packages, whose own tasks may write. */
@Isolated("counts the lines of a logger that all tests share")
class DetachedTasksTest {

    private static final String REFUSAL = "has not got the context of the code that started it";
    private static final Caller ADA = Caller.named("ada");
    private static final CallScope REQUEST = CallScope.named("r1").with(Caller.UNKNOWN);

    @AutoClose private Database database;
    @AutoClose private final ExecutorService pool = Executors.newFixedThreadPool(1);
    private final AtomicLong ids = new AtomicLong();
    private PostingDao postings;

    /** A task that javac cannot follow, as that of another class. */
    private final Runnable write = () -> postings.insert(new Posting(ids.incrementAndGet(), 0));

    private void open(String defaults) {
        database = Databases.withDefaults(defaults, Databases.create(Dialect.H2));
        Tables.update(database, Posting.class);
        postings = PostingDao.of(database);
    }

    private static void run(Runnable task, Executor threads) {
        Bounded.joined(runAsync(task, threads));
    }

    private static void within(CallScope scope, Runnable work) {
        scope.call(() -> {
            work.run();
            return true;
        });
    }

    private void assertRefused(Runnable work) {
        assertThatThrownBy(work::run).hasStackTraceContaining(REFUSAL);
        assertThat(postings.countAll()).isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"request", "event", "test"})
    void aPoolThatGotItsThreadBeforeTheTransactionMayReadButNotWrite(String kind) {
        open("0.7.0");
        var scope =
                switch (kind) {
                    case "request" -> REQUEST;
                    case "event" ->
                            CallScope.NONE
                                    .with(Caller.PROGRAM)
                                    .within(Duration.ofMinutes(1), Ticker.system());
                    default -> CallScope.NONE.with(ADA);
                };
        within(scope, () -> run(postings::countAll, pool));

        try (var log = new LogLines(Database.class)) {
            assertRefused(() -> within(scope, () -> database.transaction(() -> run(write, pool))));
            assertThat(log.with("SEVERE refused: this write runs in a task")).hasSize(1);
        }
    }

    @Test
    void aTransactionWithoutARequestMarksItsPoolToo() {
        open("0.7.0");

        assertRefused(() -> database.transaction(() -> run(write, pool)));
    }

    @Test
    void theSuccessorOfAThreadThatHasDiedMayNotWriteEither() {
        open("0.7.0");
        var died = new CompletableFuture<Thread>();
        Runnable dying =
                () -> {
                    Thread.currentThread()
                            .setUncaughtExceptionHandler((thread, _) -> died.complete(thread));
                    write.run();
                };
        within(REQUEST, () -> pool.execute(dying));
        Bounded.joined(died);

        assertRefused(() -> run(write, pool));
    }

    @Test
    void neitherACarriedCallerNorATenantNorATransactionOfItsOwnLetsATaskWrite() {
        open("0.7.0");
        Runnable asAda = () -> ADA.run(write);

        assertRefused(() -> run(asAda, ForkJoinPool.commonPool()));
        assertRefused(() -> within(REQUEST, () -> run(asAda, pool)));
        assertRefused(() -> run(() -> Tenant.of("acme").run(write), pool));
        assertRefused(() -> run(() -> database.transaction(write::run), pool));
        assertRefused(() -> run(database.jooq().query("delete from posting")::execute, pool));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aScopeFromBeforeTheTransactionLetsNoOtherThreadWrite(boolean isOfProgram) {
        open("0.7.0");
        serve(
                isOfProgram ? REQUEST.with(Caller.PROGRAM) : REQUEST,
                () -> {
                    var scope = CallScope.current();
                    Runnable parallel = () -> run(write, Parallel.executor());
                    for (var work : List.of(write, parallel)) {
                        Runnable task = () -> run(() -> within(scope, work), pool);
                        assertRefused(() -> database.transaction(task::run));
                    }

                    run(() -> within(scope, postings::countAll), pool);
                    run(() -> within(scope, () -> Caller.PROGRAM.run(write)), pool);
                    run(() -> within(scope, write), Parallel.on(pool));
                    within(scope, write);
                });
        assertThat(postings.countAll()).isEqualTo(3);
    }

    @Test
    void aSourceWritesOnlyIfItsReaderMay() {
        open("0.7.0");
        Runnable reading =
                () -> {
                    try (var source = Source.<String>from(_ -> write.run())) {
                        assertThat(source.next()).isNull();
                    }
                };
        serve(
                REQUEST,
                () -> {
                    var scope = CallScope.current();
                    assertRefused(() -> run(reading, pool));
                    assertRefused(() -> run(() -> within(scope, reading), pool));

                    reading.run();
                    run(reading, Parallel.on(pool));
                    run(() -> Caller.PROGRAM.run(reading), pool);
                });
        assertThat(postings.countAll()).isEqualTo(3);
    }

    @Test
    void theLazyStreamOfAReceiverWritesOnlyIfItsReaderMay() {
        open("0.7.0");
        Supplier<Runnable> reading =
                () -> {
                    var rows = Stream.of(new Posting(ids.incrementAndGet(), 0));
                    return Tenant.of("acme").call(() -> rows.map(postings::insert))::toList;
                };
        serve(
                REQUEST.with(Caller.PROGRAM),
                () -> {
                    assertRefused(() -> run(reading.get(), pool));

                    reading.get().run();
                    run(reading.get(), Parallel.on(pool));
                    var own = reading.get();
                    run(() -> Caller.PROGRAM.run(own), pool);
                });
        assertThat(postings.countAll()).isEqualTo(3);
    }

    @Test
    void theDefaultsOfTheLastReleaseOnlyWarnOfACarriedScope() {
        open("0.6.0");

        try (var log = new LogLines(Database.class)) {
            serve(
                    REQUEST,
                    () -> {
                        var scope = CallScope.current();
                        run(() -> within(scope, write), pool);
                    });
            assertThat(log.with(REFUSAL)).singleElement().asString().startsWith("WARNING");
        }
        assertThat(postings.countAll()).isOne();
    }

    /** As a server runs a handler. */
    private static void serve(CallScope scope, Runnable handler) {
        new Cancellation()
                .call(() -> {
                    within(scope, handler);
                    return true;
                });
    }

    @Test
    void tasksWithAContextAndThoseOfTheProgramWriteOnSuchThreads() {
        open("0.7.0");

        try (var log = new LogLines(Database.class)) {
            within(REQUEST, () -> run(write, Parallel.on(pool)));
            ADA.run(() -> run(write, Parallel.on(pool)));
            ADA.run(() -> run(write, Parallel.on(ForkJoinPool.commonPool())));
            ADA.run(() ->
                    Uninterruptible.call(() -> {
                        write.run();
                        return true;
                    }));
            run(() -> within(REQUEST, write), pool);
            run(() -> Caller.PROGRAM.run(write), pool);
            run(() -> database.transaction(() -> Caller.PROGRAM.run(write)), pool);

            assertThat(log.with(REFUSAL)).isEmpty();
        }
        assertThat(postings.countAll()).isEqualTo(7);
    }

    @Test
    void threadsOfStartupWriteWithoutAWord() {
        open("0.8.0");
        database.transaction(write::run);

        try (var log = new LogLines(Database.class);
                var threadPerTask = Executors.newVirtualThreadPerTaskExecutor()) {
            run(write, threadPerTask);
            run(() -> ADA.run(write), task -> Thread.ofPlatform().start(task));
            Caller.PROGRAM.run(() -> run(write, Thread::startVirtualThread));

            assertThat(log.with(REFUSAL)).isEmpty();
        }
        assertThat(postings.countAll()).isEqualTo(4);
    }

    @ParameterizedTest
    @ValueSource(strings = {"fixed", "virtual", "scheduled", "stealing"})
    void aPoolOfStartupMayReadButNotWrite(String kind) {
        open("0.8.0");
        Runnable parallel = () -> run(write, Parallel.executor());

        try (var threads =
                switch (kind) {
                    case "fixed" -> Executors.newFixedThreadPool(1);
                    case "virtual" -> Executors.newFixedThreadPool(1, Thread.ofVirtual().factory());
                    case "scheduled" -> Executors.newScheduledThreadPool(1);
                    default -> Executors.newWorkStealingPool(1);
                }) {
            run(postings::countAll, threads);

            Runnable task = () -> run(write, threads);
            assertRefused(() -> within(REQUEST, () -> database.transaction(task::run)));
            assertRefused(() -> run(() -> ADA.run(write), threads));
            assertRefused(() -> run(parallel, threads));
            assertRefused(() -> run(() -> ADA.run(parallel), threads));
            assertThatThrownBy(() -> run(Caller::current, threads))
                    .hasStackTraceContaining("on a thread that has no caller");
        }
    }

    @Test
    void aConsumerInAPoolWritesAsTheProgramOrForAUser() {
        open("0.8.0");
        Runnable asAda =
                () ->
                        ADA.run(() -> {
                            assertThat(Caller.current()).isSameAs(ADA);
                            write.run();
                            run(write, Parallel.executor());
                        });

        run(() -> Caller.PROGRAM.run(write), pool);
        run(() -> Caller.PROGRAM.run(asAda), pool);
        within(REQUEST, () -> run(write, Parallel.on(pool)));
        run(write, Parallel.on(pool));

        assertThat(postings.countAll()).isEqualTo(5);
    }

    @Test
    void theProgramsOwnWorkDoesNotReachItsPlainTasks() {
        open("0.8.0");

        assertRefused(() -> Caller.PROGRAM.run(() -> run(() -> ADA.run(write), pool)));
    }

    @Test
    void aTestThatItsRunnerHasGivenToAPoolWrites() {
        open("0.8.0");

        assertTimeoutPreemptively(Duration.ofMinutes(1), write::run);
        ADA.run(() -> assertTimeoutPreemptively(Duration.ofMinutes(1), write::run));

        assertThat(postings.countAll()).isEqualTo(2);
    }

    @Test
    void earlierDefaultsWarnOfAPoolOfStartup() {
        open("0.7.0");

        try (var log = new LogLines(Database.class)) {
            run(postings::countAll, pool);
            within(REQUEST, () -> database.transaction(() -> run(write, pool)));

            assertThat(log.with(REFUSAL)).singleElement().asString().matches("WARNING .*0.8.0.*");
        }
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void aPeriodicTaskWritesOnAnyThreadOfItsScheduler() {
        open("0.7.0");
        var written = new CompletableFuture<Boolean>();

        try (var scheduler = Executors.newSingleThreadScheduledExecutor()) {
            assertRefused(() -> within(REQUEST, () -> run(write, scheduler)));
            var _ =
                    scheduler.scheduleWithFixedDelay(
                            () -> {
                                write.run();
                                written.complete(true);
                            },
                            0,
                            1,
                            TimeUnit.DAYS);
            Bounded.joined(written);
        }
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void anExecutorOfStartupGivesNoContextToATaskThatHasLostItsOwn() {
        open("0.7.0");
        var kept = Parallel.executor();
        var delayed = CompletableFuture.delayedExecutor(1, TimeUnit.MILLISECONDS, kept);

        assertRefused(() -> within(REQUEST, () -> run(write, delayed)));
        assertRefused(() -> within(REQUEST, () -> run(() -> run(write, kept), pool)));

        run(write, kept);
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void aMissingTenantIsLoggedOnlyIfItsExceptionMayBeLost() {
        try (var log = new LogLines(Tenant.class)) {
            assertThatThrownBy(Tenant::current).hasMessageContaining("has no tenant");
            assertThat(log.with("has no tenant")).isEmpty();

            assertThatThrownBy(() -> within(REQUEST, () -> run(Tenant::current, pool)))
                    .hasStackTraceContaining("has no tenant");
            assertThat(log.with("SEVERE refused: this work has no tenant")).hasSize(1);
        }
    }

    @Test
    void aTaskOnARequestsThreadDoesNotPassForAnAnonymousCaller() {
        assertThatThrownBy(() -> within(REQUEST, () -> run(Caller::current, pool)))
                .hasStackTraceContaining("on a thread that has no caller");
    }

    @Test
    void aPeriodicTaskMayWriteThroughParallel() {
        open("0.7.0");
        var written = new CompletableFuture<Boolean>();
        Runnable task =
                () ->
                        written.complete(
                                runAsync(write, Parallel.executor())
                                        .handle((_, failure) -> failure == null)
                                        .join());

        try (var timer = Executors.newSingleThreadScheduledExecutor()) {
            var _ = REQUEST.call(() -> timer.scheduleAtFixedRate(task, 0, 1, TimeUnit.DAYS));

            assertThat(Bounded.joined(written)).isTrue();
        }
        assertThat(postings.countAll()).isOne();
    }

    @Test
    void aTransactionThatReturnsAStreamIsRolledBack() {
        open("0.7.0");

        assertThatThrownBy(() ->
                        database.transaction(() -> {
                            write.run();
                            return Stream.of(new Posting(9, 0)).map(postings::insert);
                        }))
                .hasMessageContaining("toList()");
        assertThatThrownBy(() ->
                        database.transaction(() ->
                                Stream.of(new Posting(9, 0)).map(postings::insert).iterator()))
                .hasMessageContaining("Iterator");
        var optional = Optional.of(Stream.of(new Posting(9, 0)).map(postings::insert));
        assertThatThrownBy(() -> database.transaction(() -> optional))
                .hasMessageContaining("toList()");
        assertThat(postings.countAll()).isZero();
    }

    @Test
    void theDefaultsOfTheLastReleaseOnlyWarn() {
        open("0.6.0");

        try (var log = new LogLines(Database.class)) {
            within(REQUEST, () -> run(write, pool));
            run(() -> ADA.run(write), ForkJoinPool.commonPool());
            assertThat(database.transaction(() -> postings.selectAll().stream())).hasSize(2);

            assertThat(log.with(REFUSAL))
                    .singleElement()
                    .asString()
                    .startsWith("WARNING")
                    .contains("0.7.0");
            assertThat(log.with("returns a Stream")).singleElement().asString().contains("0.7.0");
        }
    }
}
