package io.doudou.http.loop;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/** Tests which handlers are logged as CPU-bound. */
class ProcessorUseTest {

    private final ProcessorUse use = new ProcessorUse();
    private final CountDownLatch begun = new CountDownLatch(1);
    private volatile boolean isOver;

    @AfterEach
    void end() {
        isOver = true;
    }

    private boolean isComputing(Thread handler) {
        var isComputing = use.isComputing(handler);
        use.forgetOthers();
        return isComputing;
    }

    private void compute() {
        begun.countDown();
        while (!isOver) {
            Thread.onSpinWait();
        }
    }

    private void block() {
        while (!isOver) {
            LockSupport.park();
        }
    }

    @Test
    void aVirtualThreadCountsAsComputingAfterEnoughCpuTime() throws Exception {
        var handler = Thread.startVirtualThread(this::compute);
        begun.await();
        assertThat(isComputing(handler)).isFalse();
        eventually(() -> isComputing(handler));
    }

    @Test
    void aParkedThreadCountsOnlyAfterManyChecks() throws Exception {
        var handler = Thread.ofPlatform().start(this::block);
        eventually(() -> handler.getState() == Thread.State.WAITING);
        for (int i = 0; i < ProcessorUse.BLOCKED_CHECKS; i++) {
            assertThat(isComputing(handler)).isFalse();
        }
        // It is in a native method all the time.
        assertThat(isComputing(handler)).isTrue();
        isOver = true;
        LockSupport.unpark(handler);
    }

    @Test
    void anUnmountedVirtualThreadNeverCountsAsComputing() throws Exception {
        var handler = Thread.startVirtualThread(this::block);
        eventually(() -> handler.getState() == Thread.State.WAITING);
        for (int i = 0; i < 2 * ProcessorUse.BLOCKED_CHECKS; i++) {
            assertThat(isComputing(handler)).isFalse();
        }
        isOver = true;
        LockSupport.unpark(handler);
    }
}
