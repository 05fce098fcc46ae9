package io.doudou.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.doudou.fault.Unreachable;
import io.doudou.figure.Figure;
import io.doudou.registry.Node;
import io.doudou.registry.RenewedNodes;
import io.doudou.registry.Service;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.stream.LongStream;

/** A worker repeats its task until it is closed, and reports its status. */
@Timeout(60)
class WorkerTest {

    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    private final List<Duration> pauses = new CopyOnWriteArrayList<>();
    private final Workers workers = new Workers(new NonSleepingTicker());

    /**
     * The exceptions that the task throws, in order; for a {@link NormalReturn} it returns
     * normally.
     */
    private final BlockingQueue<Throwable> next = new LinkedBlockingQueue<>();

    private final LogLines log = new LogLines(Worker.class);

    @AfterEach
    void close() {
        workers.close();
        // A worker that is still running could write to the log of the next test.
        Eventually.eventually(() -> workers.statuses().stream().noneMatch(WorkerStatus::isRunning));
        log.close();
    }

    @Test
    void aTaskIsRestartedWhateverItThrows() throws InterruptedException {
        next.add(new IllegalStateException("closed"));
        next.add(new InterruptedException());
        next.add(new NoClassDefFoundError("gone"));
        next.add(new StackOverflowError());
        next.add(new UnprintableException());
        workOff("renewal");
    }

    @Test
    void aTaskThatIsHinderedSaysSinceWhenAndWhy() {
        var worker = workers.create("renewal", this::task);
        worker.hindered("the server is away");
        assertThat(worker.status().failingSince()).contains(NOW);
        assertThat(worker.status().lastFailure()).contains("the server is away");
        assertThat(worker.status().restarts()).isZero();
        worker.recovered();
        assertThat(worker.status().failingSince()).isEmpty();
    }

    @Test
    void aTaskThatDoesNotReturnReportsItsRecoveryAndItsPausesStillGrow()
            throws InterruptedException {
        var worker = workers.create("watch", this::task);
        var seen = new LinkedBlockingQueue<WorkerStatus>();
        next.add(new IllegalStateException("first"));
        next.add(
                new NormalReturn(() -> {
                    worker.recovered();
                    seen.add(worker.status());
                    throw new IllegalStateException("second");
                }));
        next.add(new NormalReturn(() -> seen.add(worker.status())));
        worker.start();
        assertThat(seen.take().failingSince()).isEmpty();
        assertThat(seen.take().failingSince()).contains(NOW);
        assertThat(pauses.stream().map(Duration::toMillis)).containsExactly(100L, 200L);
        assertThat(log.records())
                .extracting(LogRecord::getLevel)
                .startsWith(Level.SEVERE, Level.INFO, Level.SEVERE);
    }

    @Test
    void aRenewalIsNotHinderedByANodeThatWasDeregistered() {
        var service = Service.of("usersvc", List.of(new Node("1", "h:1", Map.of())));
        var second = Duration.ofSeconds(1);
        try (var nodes =
                new RenewedNodes("acme", new Down(), second, new ManualTicker(), workers)) {
            nodes.add(service);
            assertThat(workers.statuses().getFirst().failingSince()).isPresent();
            nodes.remove(service);
            assertThat(workers.statuses().getFirst().failingSince()).isEmpty();
        }
    }

    /** A backend that takes no registrations. */
    private static final class Down implements RenewedNodes.Store {
        @Override
        public void write(Service single) {
            throw new Unreachable("the server is away");
        }

        @Override
        public boolean renew(Service single) {
            return false;
        }

        @Override
        public void remove(Service single) {}
    }

    @Test
    void anInterruptThatTheTaskLeavesBehindDoesNotReachTheNextOne() throws InterruptedException {
        next.add(new NormalReturn(() -> Thread.currentThread().interrupt()));
        workOff("renewal");
        assertThat(workers.statuses()).allMatch(each -> each.restarts() == 0);
    }

    @Test
    void pausesGrowUntilTheTaskWorksAgain() throws InterruptedException {
        LongStream.range(0, 8).forEach(_ -> next.add(new IllegalStateException()));
        next.add(new NormalReturn(() -> {}));
        next.add(new IllegalStateException());
        workOff("renewal");
        assertThat(pauses.stream().map(Duration::toMillis))
                .containsExactly(100L, 200L, 400L, 800L, 1600L, 3200L, 5000L, 5000L, 100L);
    }

    @Test
    void theFirstFailureIsLoggedWithItsStackTraceAndThenThatTheTaskWorksAgain()
            throws InterruptedException {
        var first = new IllegalStateException("first");
        next.add(first);
        next.add(new IllegalStateException("second"));
        next.add(new NormalReturn(() -> {}));
        workOff("renewal");
        assertThat(log.records())
                .extracting(LogRecord::getLevel, LogRecord::getMessage, LogRecord::getThrown)
                .containsExactly(
                        tuple(
                                Level.SEVERE,
                                "renewal failed unexpectedly and will be retried",
                                first),
                        tuple(Level.INFO, "renewal has recovered after 2 failures", null));
    }

    @Test
    void aFailingTaskIsSeenInItsStatusAndInTheMetrics() throws InterruptedException {
        next.add(new IllegalStateException("first"));
        next.add(new IllegalStateException("second"));
        var seen = new LinkedBlockingQueue<WorkerStatus>();
        next.add(new NormalReturn(() -> seen.addAll(workers.statuses())));
        next.add(new NormalReturn(() -> seen.addAll(workers.statuses())));
        workers.create("renewal", this::task).start();
        var failing = seen.take();
        assertThat(failing.isRunning()).isTrue();
        assertThat(failing.restarts()).isEqualTo(2);
        assertThat(failing.failingSince()).contains(NOW);
        assertThat(failing.lastFailure()).contains("java.lang.IllegalStateException: second");
        assertThat(WorkerStatus.figures(List.of(failing)))
                .extracting(Figure::name, Figure::value)
                .containsExactly(
                        tuple("doudou_workers_running", 1.0),
                        tuple("doudou_worker_failing_since_seconds", (double) NOW.getEpochSecond()),
                        tuple("doudou_worker_restarts_total", 2.0));
        assertThat(seen.take().failingSince()).isEmpty();
    }

    @Test
    void theRestartsOfAWorkerThatHasEndedStillCount() throws InterruptedException {
        next.add(new IllegalStateException());
        next.add(new NormalReturn(() -> {}));
        var worker = workOff("orders");
        worker.close();
        worker.join();
        assertThat(workers.statuses()).hasSize(1).allMatch(each -> each.restarts() == 1);
        assertThat(workers.statuses()).noneMatch(WorkerStatus::isRunning);
    }

    @Test
    void closingInterruptsTheTaskAndThenRunsTheFinalStep() throws InterruptedException {
        var begun = new CountDownLatch(1);
        var ended = new CountDownLatch(1);
        next.add(new NormalReturn(begun::countDown));
        var worker =
                workers.create("renewal", this::task)
                        .atEnd(() -> {
                            assertThat(Thread.currentThread().isInterrupted()).isFalse();
                            ended.countDown();
                        });
        worker.start();
        begun.await();
        worker.close();
        worker.join();
        assertThat(ended.getCount()).isZero();
        assertThat(log.records()).isEmpty();
    }

    @Test
    void aTaskMayCloseItsOwnWorker() throws InterruptedException {
        var worker = workers.create("once", this::task);
        next.add(new NormalReturn(worker::close));
        worker.start();
        worker.join();
        assertThat(workers.statuses()).isEmpty();
    }

    @Test
    void nothingStartsOnceTheOwnerIsClosed() throws InterruptedException {
        workers.close();
        var worker = workers.create("late", this::task);
        worker.start();
        worker.join();
        assertThat(worker.status().isRunning()).isFalse();
    }

    @Test
    void aPlatformThreadIsUsedWhereOneIsAskedFor() throws InterruptedException {
        var isVirtual = new LinkedBlockingQueue<Boolean>();
        next.add(new NormalReturn(() -> isVirtual.add(Thread.currentThread().isVirtual())));
        workers.create("loop", this::task).onPlatformThread().start();
        assertThat(isVirtual.take()).isFalse();
    }

    /** Starts a worker, and waits until its task has done everything in {@link #next}. */
    private Worker workOff(String name) throws InterruptedException {
        var worked = new CountDownLatch(1);
        next.add(new NormalReturn(worked::countDown));
        var worker = workers.create(name, this::task);
        worker.start();
        worked.await();
        return worker;
    }

    private void task() throws Exception {
        switch (next.take()) {
            case NormalReturn normal -> normal.action.run();
            case Exception failure -> throw failure;
            case Error failure -> throw failure;
            case Throwable other -> throw new AssertionError(other);
        }
    }

    /** Lets the task do something and return. */
    private static final class NormalReturn extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Runnable action;

        NormalReturn(Runnable action) {
            this.action = action;
        }
    }

    /** An exception that cannot describe itself. */
    private static final class UnprintableException extends RuntimeException {
        private static final long serialVersionUID = 1;

        @Override
        public String toString() {
            throw new IllegalStateException("no words");
        }
    }

    /** A clock that stands still, and whose sleep returns at once. */
    private final class NonSleepingTicker implements Ticker {
        @Override
        public long nanos() {
            return 0;
        }

        @Override
        public Instant now() {
            return NOW;
        }

        @Override
        public void sleep(Duration duration) {
            pauses.add(duration);
        }
    }
}
