package io.doudou.data.outbox;

import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Wakes a worker without an interrupt, at which H2 would close its file. Thread-safe. */
final class Signal {

    private boolean isRaised;

    /** When a raised signal takes effect, by the system's clock. */
    private long dueNanos;

    void raise() {
        raiseWithin(Duration.ZERO);
    }

    /** Lets the worker sleep for at most this long. */
    synchronized void raiseWithin(Duration max) {
        long due = Ticker.system().nanos() + max.toNanos();
        if (!isRaised || due - dueNanos < 0) {
            isRaised = true;
            dueNanos = due;
            notifyAll();
        }
    }

    /** Waits for the signal at most this long, and clears it. */
    synchronized void await(Duration max) throws InterruptedException {
        long end = Ticker.system().nanos() + max.toNanos();
        for (long left = left(end); left > 0; left = left(end)) {
            wait(Duration.ofNanos(left).toMillis() + 1);
        }
        isRaised = false;
    }

    private long left(long endNanos) {
        long now = Ticker.system().nanos();
        return isRaised ? Math.min(endNanos - now, dueNanos - now) : endNanos - now;
    }

    /** Waits at most this long for a condition, and returns whether it holds. */
    static boolean poll(BooleanSupplier condition, Duration max) {
        var ticker = Ticker.system();
        long end = ticker.nanos() + max.toNanos();
        try {
            while (!condition.getAsBoolean() && end - ticker.nanos() > 0) {
                ticker.sleep(Duration.ofMillis(5));
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
        return condition.getAsBoolean();
    }
}
