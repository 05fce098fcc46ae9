package io.doudou.broker;

import io.doudou.time.Ticker;

import java.time.Duration;

/** A timeout: runs a task after a delay, unless it is closed first. Thread-safe. */
final class Alarm implements AutoCloseable {

    private final Thread sleeper;

    private Alarm(Thread sleeper) {
        this.sleeper = sleeper;
    }

    static Alarm after(Duration duration, Ticker ticker, Runnable action) {
        return new Alarm(
                Thread.ofVirtual()
                        .start(() -> {
                            try {
                                ticker.sleep(duration);
                                action.run();
                            } catch (InterruptedException closed) {
                                // Closed before the timeout.
                            }
                        }));
    }

    @Override
    public void close() {
        sleeper.interrupt();
    }
}
