package io.doudou.management;

import io.doudou.figure.Metric;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the carrier threads of the JVM that have computed since the last scrape without once
 * waiting, as in a busy loop of a handler, receiver or job. Unlike the use of the processors, this
 * does not depend on how many there are. Thread-safe.
 */
final class BusyThreads {

    /** Scrapes in quick succession get the same result. */
    private static final Duration PERIOD_MIN = Duration.ofSeconds(1);

    /** An idle thread that has woken just now has not waited either, but has used less time. */
    private static final double CPU_SHARE_MIN = 0.02;

    private final Ticker ticker;

    // Guarded by this.
    private Map<Long, Sample> samples = Map.of();
    private long sampledNanos;
    private long busy;

    private record Sample(long waits, long cpuNanos) {}

    BusyThreads(Ticker ticker) {
        this.ticker = ticker;
        this.sampledNanos = ticker.nanos() - PERIOD_MIN.toNanos();
    }

    synchronized Metric metric() {
        long passed = ticker.nanos() - sampledNanos;
        if (passed >= PERIOD_MIN.toNanos()) {
            var now = carriers();
            busy =
                    now.entrySet().stream()
                            .filter(it -> isBusy(samples.get(it.getKey()), it.getValue(), passed))
                            .count();
            samples = now;
            sampledNanos += passed;
        }
        return Metric.gauge(
                "doudou_threads_busy",
                "Threads that have computed without a pause since the last scrape.",
                (double) busy);
    }

    private static boolean isBusy(@Nullable Sample before, Sample now, long passedNanos) {
        return before != null
                && before.waits() == now.waits()
                && now.cpuNanos() - before.cpuNanos() > CPU_SHARE_MIN * passedNanos;
    }

    private static Map<Long, Sample> carriers() {
        var threads = ManagementFactory.getThreadMXBean();
        var found = new HashMap<Long, Sample>();
        for (var info : threads.getThreadInfo(threads.getAllThreadIds())) {
            if (info != null
                    && info.getThreadName().startsWith("ForkJoinPool-")
                    && threads.isThreadCpuTimeSupported()) {
                found.put(
                        info.getThreadId(),
                        new Sample(
                                info.getWaitedCount(),
                                threads.getThreadCpuTime(info.getThreadId())));
            }
        }
        return found;
    }
}
