package io.doudou.http.loop;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Phaser;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

class HandlerThreadsTest {

    private final ManualLoop loop = new ManualLoop();

    // The clock of this watch stands still. On a busy machine, the JVM's watch would queue its own
    // tasks on the loop, and give platform threads to handlers.
    private final HandlerThreads threads =
            new HandlerThreads(
                    new SchedulerWatch(
                            new ManualTicker(),
                            VirtualScheduler.Unmanaged::new,
                            new ThreadSupply()));
    private final WatchedRoute route = threads.watch("GetUser");
    private final List<String> events = new CopyOnWriteArrayList<>();

    /** Starts a handler whose end is the event {@code after}. */
    private Thread start(Runnable handler) {
        return threads.run(route, loop, handler, () -> events.add("after"));
    }

    @Test
    void aHandlerRunsOnAVirtualThreadAndItsEndCallbackOnTheLoop() throws Exception {
        var loopThread = Thread.currentThread();
        threads.run(
                route,
                loop,
                () -> events.add("handled, virtual " + Thread.currentThread().isVirtual()),
                () -> events.add("after, on the loop " + (Thread.currentThread() == loopThread)));
        loop.turns(2);
        assertThat(events).containsExactly("handled, virtual true", "after, on the loop true");
    }

    @Test
    void handlersStartTogetherWhenTheLoopHasReadAllRequests() throws Exception {
        var first = threads.run(route, loop, () -> {}, () -> events.add("first"));
        var second = threads.run(route, loop, () -> {}, () -> events.add("second"));
        assertThat(List.of(first, second)).allMatch(thread -> !thread.isAlive());
        loop.turns(3);
        assertThat(events).containsExactlyInAnyOrder("first", "second");
    }

    @Test
    void theHandlersOfABurstAllRunAtOnceAndKeepAnEarlyInterrupt() throws Exception {
        int count = 20;
        var all = new Phaser(count);
        Runnable handler =
                () -> {
                    all.arriveAndAwaitAdvance();
                    events.add(Thread.interrupted() ? "interrupted" : "handled");
                };
        var burst = Stream.generate(() -> start(handler)).limit(count).toList();
        burst.getLast().interrupt();
        loop.turns(1 + count);
        assertThat(events).hasSize(2 * count).containsOnlyOnce("interrupted");
    }

    @Test
    void theEndCallbackRunsAfterAHandlerFails() throws Exception {
        start(() -> {
            Thread.currentThread().setUncaughtExceptionHandler((thread, failure) -> {});
            throw new IllegalStateException("meant");
        });
        loop.turns(2);
        assertThat(events).containsExactly("after");
    }

    @Test
    void aWaitingHandlerCanBeInterrupted() throws Exception {
        var never = new CountDownLatch(1);
        var waiting =
                start(() -> {
                    try {
                        never.await();
                    } catch (InterruptedException expected) {
                        events.add("interrupted");
                    }
                });
        loop.turns(1);
        waiting.interrupt();
        loop.turns(1);
        assertThat(events).containsExactly("interrupted", "after");
    }

    @Test
    void aHandlerStillRunsWhenTheLoopIsClosed() throws Exception {
        loop.close();
        start(() -> events.add("handled")).join();
        assertThat(events).containsExactly("handled");
    }

    /** An event loop that the test runs step by step on its own thread. */
    private static final class ManualLoop implements Executor {
        private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
        private volatile boolean closed;

        @Override
        public void execute(Runnable task) {
            if (closed) {
                throw new RejectedExecutionException("closed");
            }
            tasks.add(task);
        }

        /** Runs the next tasks, waiting for those that are not there yet. */
        void turns(int count) throws InterruptedException {
            for (int i = 0; i < count; i++) {
                var task = tasks.poll(10, TimeUnit.SECONDS);
                assertThat(task).isNotNull();
                task.run();
            }
        }

        void close() {
            closed = true;
        }
    }
}
