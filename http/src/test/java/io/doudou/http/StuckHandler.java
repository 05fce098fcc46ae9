package io.doudou.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** A handler that blocks until the server interrupts it. */
public final class StuckHandler implements Handler {

    private static final int TIMEOUT_SECONDS = 20;

    private final CountDownLatch entered = new CountDownLatch(1);
    private final CountDownLatch interrupted = new CountDownLatch(1);

    @Override
    public Response handle(Request request) throws InterruptedException {
        try {
            entered.countDown();
            new CountDownLatch(1).await();
            return Response.noContent();
        } finally {
            interrupted.countDown();
        }
    }

    /** Blocks in the same way, but responds after the interrupt instead of failing. */
    public Response respondLate(Request request) {
        try {
            return handle(request);
        } catch (InterruptedException ignored) {
            return Response.noContent();
        }
    }

    public void awaitEntry() throws InterruptedException {
        assertThat(entered.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as("entered").isTrue();
    }

    public void awaitInterrupt() throws InterruptedException {
        assertThat(interrupted.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)).as("interrupted").isTrue();
    }
}
