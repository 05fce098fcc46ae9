package io.doudou.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.release.ReleaseNumber;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.logging.Logger;

/** A thread that has lost its user does not pass for an anonymous one. */
class MissingCallerTest {

    private static final Executor COMMON_POOL = ForkJoinPool.commonPool();

    private final Logger log = Logger.getLogger(Caller.class.getName());
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @BeforeEach
    void readTheLog() {
        log.setFilter(line -> !warnings.add(line.getMessage()));
    }

    @AfterEach
    void leaveTheLog() {
        log.setFilter(null);
    }

    @Test
    void theCommonPoolRefusesTheQuestionAndLogsItsPlace() {
        assertThatThrownBy(() -> on(COMMON_POOL, () -> Caller.current().name()))
                .cause()
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContainingAll("Parallel.executor()", "MissingCallerTest.java");

        assertThat(warnings).singleElement().asString().contains("MissingCallerTest.java");
    }

    @Test
    void aMethodReferenceIsRefusedToo() {
        assertThatThrownBy(() -> on(COMMON_POOL, Caller::current))
                .hasMessageContaining("MissingCallerTest");
    }

    @Test
    void earlierDefaultsOnlyWarn() throws Exception {
        var missing =
                new MissingCaller(new ClassDefaults(_ -> ReleaseNumber.of("0.5.0").orElseThrow()));

        CompletableFuture.runAsync(missing::report, COMMON_POOL).get(1, TimeUnit.MINUTES);

        assertThat(warnings).singleElement().asString().contains("from doudou.defaults 0.6.0 on");
    }

    @Test
    void aThreadOfTheProgramWarnsOnceForEachPlace() throws Exception {
        Supplier<String> name = () -> Caller.current().name();

        assertThat(on(Thread::startVirtualThread, name)).isEmpty();
        assertThat(on(Thread::startVirtualThread, name)).isEmpty();

        assertThat(warnings).singleElement().asString().doesNotContain("an error");
    }

    @Test
    void aTaskWithAContextMayAskEvenIfItsCallerIsAnonymous() throws Exception {
        var pool = ForkJoinPool.commonPool();
        var anonymous = Caller.UNKNOWN.call(() -> on(Parallel.on(pool), Caller::current));
        var program =
                on(pool, () -> Caller.PROGRAM.<Caller, RuntimeException>call(Caller::current));

        assertThat(anonymous).isSameAs(Caller.UNKNOWN);
        assertThat(program).isSameAs(Caller.PROGRAM);
        assertThat(on(pool, () -> CallScope.current().caller())).isSameAs(Caller.UNKNOWN);
        assertThat(warnings).isEmpty();
    }

    private static <T> T on(Executor executor, Supplier<T> task)
            throws InterruptedException, ExecutionException, TimeoutException {
        return CompletableFuture.supplyAsync(task, executor).get(1, TimeUnit.MINUTES);
    }
}
