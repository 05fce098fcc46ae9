package io.doudou.process;

import io.doudou.time.Ticker;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A watchdog that halts the process when graceful shutdown takes too long, or when the JVM is out
 * of memory. Thread-safe.
 *
 * <p>Both of its threads are started in advance, because by then starting a thread may fail. The
 * first one watches and reports; the second one only waits and halts, so that a report that hangs
 * cannot keep the process alive.
 */
public final class ExitGuard {

    /**
     * How long the process may live after the grace time: until connections are closed, shutdown
     * hooks have run, and a report is written.
     */
    static final Duration CLOSING_MAX = Duration.ofSeconds(5);

    /** The status with which the JVM ends under {@code -XX:+ExitOnOutOfMemoryError}. */
    public static final int STATUS_NO_MEMORY = 3;

    private static final long REPORT_SECONDS_MAX = 1;
    private static final long REPORT_NANOS_MAX = Duration.ofSeconds(REPORT_SECONDS_MAX).toNanos();
    private static final long POLL_NANOS = Duration.ofSeconds(1).toNanos();

    /** A heap that cannot fit this after a garbage collection cannot serve requests either. */
    private static final int PROBE_BYTES = 64 << 10;

    /** This many consecutive failed probes end the process; one handler's brief spike must not. */
    private static final int PROBES_FAILED_MAX = 3;

    private static final byte[] NO_MEMORY =
            "exiting, because the JVM is out of memory\n".getBytes(StandardCharsets.US_ASCII);

    /** How many stack frames the report shows of a thread that hangs, the innermost first. */
    private static final int FRAMES_MAX = 8;

    private final Ticker ticker;
    private final Duration limit;
    private final Thread stopping;
    private final Consumer<String> report;
    private final Runnable flush;
    private final OutputStream errors = new FileOutputStream(FileDescriptor.err);
    private final Thread watcher;
    private final Thread halter;

    // Primitives, because there may be no memory for an object when they are set.
    private volatile boolean isEnding;
    private volatile int status;
    private volatile long endNanos;

    // The threads that ran before the shutdown hooks; empty until these begin.
    private volatile Set<Thread> beforeHooks = Set.of();

    // A field, so that the JIT compiler cannot remove the allocation.
    private volatile byte[] probe = NO_MEMORY;

    /**
     * Starts to watch the process.
     *
     * @param grace how long running requests may go on after the program was told to stop
     * @param stopping the thread that stops the program
     * @param report writes a line to the log, even while shutdown hooks run
     * @param flush flushes the log, with a short timeout
     */
    public ExitGuard(
            Duration grace,
            Thread stopping,
            Consumer<String> report,
            Runnable flush,
            Ticker ticker) {
        this.ticker = ticker;
        this.limit = grace.plus(CLOSING_MAX);
        this.stopping = stopping;
        this.report = report;
        this.flush = flush;
        this.watcher = Thread.ofPlatform().daemon().name("doudou-watch").start(this::watch);
        this.halter = Thread.ofPlatform().daemon().name("doudou-halt").start(this::halt);
    }

    /**
     * Starts the shutdown timeout. A second call does nothing.
     *
     * @param timeoutStatus the exit status on timeout
     */
    synchronized void stopBegins(int timeoutStatus) {
        if (!isEnding) {
            endAfter(limit.toNanos(), timeoutStatus);
        }
    }

    /** Signals that only the JVM's shutdown hooks remain to run. */
    void hooksBegin() {
        beforeHooks = Thread.getAllStackTraces().keySet();
    }

    private void endAfter(long nanos, int exitStatus) {
        status = exitStatus;
        endNanos = ticker.nanos() + nanos;
        isEnding = true;
        LockSupport.unpark(watcher);
        LockSupport.unpark(halter);
    }

    private void watch() {
        for (int failed = 0; leftNanos() > REPORT_NANOS_MAX; ) {
            failed = hasMemory() ? 0 : failed + 1;
            if (failed == PROBES_FAILED_MAX) {
                endWithoutMemory();
            }
            LockSupport.parkNanos(this, Math.min(POLL_NANOS, leftNanos() - REPORT_NANOS_MAX));
        }
        try {
            report.accept(
                    "the program has not stopped after %s s and is being terminated; %s"
                            .formatted(limit.toSeconds() - REPORT_SECONDS_MAX, describeHang()));
            flush.run();
        } finally {
            Runtime.getRuntime().halt(status);
        }
    }

    private boolean hasMemory() {
        try {
            probe = new byte[PROBE_BYTES];
            return probe.length == PROBE_BYTES;
        } catch (OutOfMemoryError full) {
            return false;
        } finally {
            probe = NO_MEMORY;
        }
    }

    private void endWithoutMemory() {
        endAfter(REPORT_NANOS_MAX, STATUS_NO_MEMORY);
        try {
            errors.write(NO_MEMORY);
            flush.run();
        } catch (IOException | OutOfMemoryError ignored) {
            // The exit status still reports it.
        } finally {
            Runtime.getRuntime().halt(STATUS_NO_MEMORY);
        }
    }

    private void halt() {
        while (leftNanos() > 0) {
            LockSupport.parkNanos(this, leftNanos());
        }
        Runtime.getRuntime().halt(status);
    }

    private long leftNanos() {
        return isEnding ? endNanos - ticker.nanos() : Long.MAX_VALUE;
    }

    /** Describes where the stopping thread hangs or, once it has ended, the shutdown hooks. */
    private String describeHang() {
        if (stopping.isAlive()) {
            return describeHang(stopping, stopping.getStackTrace());
        }
        var threads = new StringJoiner("; ");
        for (var thread : Thread.getAllStackTraces().entrySet()) {
            if (!beforeHooks.contains(thread.getKey())) {
                threads.add(describeHang(thread.getKey(), thread.getValue()));
            }
        }
        return threads.toString();
    }

    private static String describeHang(Thread thread, StackTraceElement[] frames) {
        return Arrays.stream(frames)
                .limit(FRAMES_MAX)
                .map(StackTraceElement::toString)
                .collect(
                        Collectors.joining(
                                ", called by ",
                                "thread \"" + thread.getName() + "\" hangs in ",
                                ""));
    }
}
