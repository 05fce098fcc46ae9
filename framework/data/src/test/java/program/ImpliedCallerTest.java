package program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.CompletableFuture.runAsync;

import io.doudou.app.Application;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.Parallel;
import io.doudou.data.Bounded;
import io.doudou.data.Database;
import io.doudou.data.Databases;
import io.doudou.data.Dialect;
import io.doudou.data.schema.Tables;
import io.doudou.data.transaction.Posting;
import io.doudou.data.transaction.PostingDao;
import io.doudou.job.Job;
import io.doudou.job.Schedule;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;

/** A task that was given the caller of a receiver or a job is not the program's own work. */
class ImpliedCallerTest {

    private enum Kind {
        RECEIVER,
        JOB
    }

    private static final String REFUSAL = "has not got the context of the code that started it";

    @AutoClose
    private final Database database = Databases.withDefaults("0.8.0", Databases.create(Dialect.H2));

    @AutoClose private final ExecutorService pool = Executors.newFixedThreadPool(1);
    private final PostingDao postings = PostingDao.of(database);
    private final AtomicLong ids = new AtomicLong();

    /** A task that javac cannot follow, as that of another class. */
    private final Runnable write = () -> postings.insert(new Posting(ids.incrementAndGet(), 0));

    @BeforeEach
    void createTable() {
        Tables.update(database, Posting.class);
    }

    @ParameterizedTest
    @EnumSource
    void itMayNotWriteInAPool(Kind kind) {
        Runnable asCaller = () -> runAs(Caller.current(), pool);
        Runnable inScope = () -> runIn(CallScope.NONE.with(CallScope.current().caller()), pool);

        assertThatThrownBy(() -> runOnce(kind, asCaller)).hasStackTraceContaining(REFUSAL);
        assertThatThrownBy(() -> runOnce(kind, inScope)).hasStackTraceContaining(REFUSAL);
        assertThatThrownBy(() -> runOnce(kind, () -> Caller.PROGRAM.run(asCaller)))
                .hasStackTraceContaining(REFUSAL);
        assertThat(postings.countAll()).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void itWritesOnItsOwnThreadWithAContextAndWhereTheProgramIsNamed(Kind kind) {
        runOnce(
                kind,
                () -> {
                    runAs(Caller.current(), Runnable::run);
                    runAs(Caller.current(), Parallel.on(pool));
                    runAs(Caller.PROGRAM, pool);
                    Caller.PROGRAM.run(() -> runAs(Caller.current(), Parallel.on(pool)));
                });

        assertThat(postings.countAll()).isEqualTo(4);
    }

    @ParameterizedTest
    @EnumSource
    void itEqualsTheProgram(Kind kind) {
        runOnce(
                kind,
                () ->
                        assertThat(Caller.current())
                                .isEqualTo(Caller.PROGRAM)
                                .isNotEqualTo(Caller.UNKNOWN)
                                .hasSameHashCodeAs(Caller.PROGRAM)
                                .hasToString("this program"));
    }

    private void runAs(Caller caller, Executor threads) {
        Bounded.joined(runAsync(() -> caller.run(write), threads));
    }

    private void runIn(CallScope scope, Executor threads) {
        Bounded.joined(
                runAsync(() -> scope.call(() -> runAsync(write, Runnable::run).join()), threads));
    }

    /** Throws what the code has thrown. */
    private static void runOnce(Kind kind, Runnable code) {
        var end = new CompletableFuture<Void>();
        var isFirst = new AtomicBoolean(true);
        Runnable first =
                () -> {
                    try {
                        if (isFirst.getAndSet(false)) {
                            code.run();
                            end.complete(null);
                        }
                    } catch (RuntimeException | AssertionError failure) {
                        end.completeExceptionally(failure);
                    }
                };
        try (var app = Application.onFreePort(Settings.none())) {
            switch (kind) {
                case RECEIVER ->
                        app.subscribe("orders", _ -> first.run(), SubscriptionOptions.defaults());
                case JOB ->
                        app.job(
                                Job.of(
                                        "billing",
                                        Schedule.every(Duration.ofMillis(20)),
                                        first::run));
            }
            app.start();
            app.broker().publish("orders", Message.of("placed"));
            Bounded.joined(end);
        }
    }
}
