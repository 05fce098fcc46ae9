package io.doudou.http.loop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;

/** One turn to begin with, a moved clock, and reviews when the test asks for them. */
class ProcessorQueueTest {

    private final ManualTicker ticker = new ManualTicker();
    private final ProcessorQueues all = new ProcessorQueues(() -> {});
    private final ProcessorQueue queue = new ProcessorQueue(all, ticker, 1);
    private final List<Handler> handlers = new ArrayList<>();

    ProcessorQueueTest() {
        all.setCrowded(true);
    }

    @AfterEach
    void end() throws InterruptedException {
        for (var handler : handlers) {
            handler.end();
        }
    }

    @Test
    void handlersTakeNoTurnsWhileTheProcessorsAreNotCrowded() throws InterruptedException {
        all.setCrowded(false);
        assertThat(queue.enter()).isFalse();
        assertThat(all.isEmpty()).isTrue();
    }

    @Test
    void handlersThatComputeRunInTheOrderOfTheirArrival() throws InterruptedException {
        var first = computing();
        var second = computing();
        var third = computing();
        assertThat(List.of(first.hasBegun, second.hasBegun)).containsExactly(true, false);
        first.end();
        eventually(() -> second.hasBegun);
        assertThat(third.hasBegun).isFalse();
    }

    @Test
    void aHandlerWhoseCallerLeavesWhileItWaitsNeverBegins() throws InterruptedException {
        var first = computing();
        var abandoned = computing();
        var third = computing();
        abandoned.end();
        first.end();
        eventually(() -> third.hasBegun);
        assertThat(abandoned.hasBegun).isFalse();
    }

    @Test
    void aHandlerKeepsItsTurnUntilItHasComputedForLong() {
        computing();
        var second = computing();
        ticker.advance(ProcessorQueue.TURN_MAX.minusMillis(1));
        all.review();
        assertThat(computing().hasBegun).isFalse();
        assertThat(second.isParked()).isTrue();
        ticker.advance(ProcessorQueue.TURN_MAX);
        all.review();
        eventually(() -> second.hasBegun);
    }

    @Test
    void turnsDoubleWithEachReviewWhileHandlersOnlyWait() {
        for (int i = 0; i < 15; i++) {
            sleeping();
        }
        for (var expected : List.of(3, 7, 15)) {
            all.review();
            eventually(() -> begun() == expected && handlers.stream().allMatch(Handler::isParked));
        }
    }

    @Test
    void aHandlerThatBlocksInNativeCodePassesItsTurnOn() throws IOException {
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            start(silent::accept);
            var second = sleeping();
            eventually(() -> {
                all.review();
                return second.hasBegun;
            });
        }
    }

    @Test
    void theQueueIsUsedUntilItIsEmptyAlthoughTheCrowdHasGone() throws InterruptedException {
        var first = computing();
        var second = computing();
        all.setCrowded(false);
        all.review();
        assertThat(computing().hasBegun).isFalse();
        first.end();
        second.end();
        handlers.getLast().end();
        all.review();
        assertThat(all.isEmpty()).isTrue();
        assertThat(queue.enter()).isFalse();
    }

    private long begun() {
        return handlers.stream().filter(handler -> handler.hasBegun).count();
    }

    private Handler computing() {
        return start(null);
    }

    private Handler sleeping() {
        var handler =
                start(() -> {
                    new CountDownLatch(1).await();
                    return null;
                });
        eventually(handler::isParked);
        return handler;
    }

    /** Returns when the handler computes or waits. */
    private Handler start(Callable<?> blocking) {
        var handler = new Handler(blocking);
        handlers.add(handler);
        handler.thread.start();
        eventually(() -> handler.isParked() || handler.hasBegun);
        return handler;
    }

    private final class Handler {
        final Thread thread;
        volatile boolean hasBegun;
        volatile boolean isOver;

        Handler(Callable<?> blocking) {
            thread = Thread.ofPlatform().daemon().unstarted(() -> run(blocking));
        }

        private void run(Callable<?> blocking) {
            try {
                queue.enter();
                hasBegun = true;
                if (blocking != null) {
                    blocking.call();
                }
                while (!isOver) {
                    // No native code, as Thread.yield would be.
                }
                queue.leave();
            } catch (Exception ended) {
                // The test has interrupted it, or closed its socket.
            }
        }

        /** Whether it waits for its turn or sleeps; not for a lock or a class. */
        boolean isParked() {
            var blocker = LockSupport.getBlocker(thread);
            return thread.getState() == Thread.State.WAITING
                    && (hasBegun
                            ? blocker != null
                                    && blocker.getClass().getEnclosingClass()
                                            == CountDownLatch.class
                            : blocker instanceof Condition);
        }

        void end() throws InterruptedException {
            isOver = true;
            thread.interrupt();
            thread.join();
        }
    }
}
