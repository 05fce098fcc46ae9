package io.doudou.management.recording;

import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** Measures the load of the process when it is asked, so that it needs no thread. Thread-safe. */
final class ProcessLoad {

    /** The operating system counts processor time in steps of some milliseconds. */
    private static final Duration INTERVAL = Duration.ofSeconds(1);

    private final Ticker ticker;

    // Guarded by this.
    private @Nullable Instant measuredAt;
    private Duration used = Duration.ZERO;
    private double cpu;

    ProcessLoad(Ticker ticker) {
        this.ticker = ticker;
    }

    /** The share of the processors is that since the last measurement, or since the start. */
    synchronized Load measure(long inFlight) {
        var process = ProcessHandle.current().info();
        var runtime = Runtime.getRuntime();
        var now = ticker.now();
        var start = process.startInstant().orElse(now);
        var passed = Duration.between(Objects.requireNonNullElse(measuredAt, start), now);
        if (passed.abs().compareTo(INTERVAL) >= 0) {
            var total = process.totalCpuDuration().orElse(Duration.ZERO);
            double busy = (double) total.minus(used).toMillis() / passed.toMillis();
            cpu = Math.clamp(busy / runtime.availableProcessors(), 0, 1);
            used = total;
            measuredAt = now;
        }
        return new Load(
                cpu,
                runtime.availableProcessors(),
                runtime.totalMemory() - runtime.freeMemory(),
                runtime.maxMemory(),
                inFlight,
                Math.max(0, Duration.between(start, now).toSeconds()));
    }
}
