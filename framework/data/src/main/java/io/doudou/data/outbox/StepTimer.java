package io.doudou.data.outbox;

import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;

/** Tells the health check of a background task whose step does not end. Thread-safe. */
final class StepTimer {

    static final Duration STEP_MAX = Duration.ofMinutes(1);

    private final Ticker ticker;
    private volatile Optional<Long> beganNanos = Optional.empty();

    StepTimer(Ticker ticker) {
        this.ticker = ticker;
    }

    <T> T time(Supplier<T> step) {
        beganNanos = Optional.of(ticker.nanos());
        try {
            return step.get();
        } finally {
            beganNanos = Optional.empty();
        }
    }

    boolean isRunning() {
        return beganNanos.isPresent();
    }

    Optional<String> stall(Object task) {
        return beganNanos
                .map(began -> Duration.ofNanos(ticker.nanos() - began))
                .filter(time -> time.compareTo(STEP_MAX) >= 0)
                .map(time ->
                        "%s has waited %s s for the database or the registry; look for locks on the tables doudou_outbox*"
                                .formatted(task, time.toSeconds()));
    }
}
