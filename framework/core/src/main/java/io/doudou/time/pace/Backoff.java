package io.doudou.time.pace;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** Exponential back-off: a pause that doubles with each failure in a row, up to a maximum. */
public record Backoff(Duration first, Duration max) {

    public static Backoff ofMillis(long first, long max) {
        return new Backoff(Duration.ofMillis(first), Duration.ofMillis(max));
    }

    /** The pause after this many failures in a row, counted from one. */
    public Duration after(long failures) {
        var pause = first;
        for (long i = 1; i < failures && pause.isPositive() && pause.compareTo(max) < 0; i++) {
            pause = next(pause);
        }
        return pause.compareTo(max) < 0 ? pause : max;
    }

    /** The pause that follows this one. */
    public Duration next(Duration pause) {
        return pause.compareTo(max.minus(pause)) < 0 ? pause.plus(pause) : max;
    }

    /** Between half and all of a pause, so that callers that failed together retry apart. */
    public static Duration jittered(Duration pause, RandomGenerator random) {
        long half = pause.toNanos() / 2;
        return Duration.ofNanos(half + random.nextLong(half + 1));
    }
}
