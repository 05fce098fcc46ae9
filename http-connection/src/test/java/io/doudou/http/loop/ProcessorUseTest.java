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

    private boolean isReal(Thread handler) {
        var isReal = use.isReal(handler);
        use.forgetOthers();
        return isReal;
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
    void aVirtualThreadThatComputesIsNamedWhenItHasUsedTheProcessorForLong() throws Exception {
        var handler = Thread.startVirtualThread(this::compute);
        begun.await();
        assertThat(isReal(handler)).isFalse();
        while (!isReal(handler)) {
            Thread.onSpinWait();
        }
    }

    @Test
    void aThreadThatGetsNoProcessorIsNotNamed() throws Exception {
        var handler = Thread.ofPlatform().start(this::block);
        eventually(() -> handler.getState() == Thread.State.WAITING);
        for (int i = 0; i < ProcessorUse.BLOCKED_ASKS; i++) {
            assertThat(isReal(handler)).isFalse();
        }
        // It is in a native method all the time.
        assertThat(isReal(handler)).isTrue();
        isOver = true;
        LockSupport.unpark(handler);
    }

    @Test
    void aVirtualThreadThatWaitsForAPlatformThreadIsNotNamed() throws Exception {
        var handler = Thread.startVirtualThread(this::block);
        eventually(() -> handler.getState() == Thread.State.WAITING);
        for (int i = 0; i < 2 * ProcessorUse.BLOCKED_ASKS; i++) {
            assertThat(isReal(handler)).isFalse();
        }
        isOver = true;
        LockSupport.unpark(handler);
    }
}
