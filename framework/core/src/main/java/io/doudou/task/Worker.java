package io.doudou.task;

import io.doudou.api.Spi;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A thread that repeats one task from {@link #start} to {@link #close}, whatever the task throws. A
 * registry, broker or transport creates its workers with its {@link Workers}.
 *
 * <pre>{@code
 * private final Workers workers = new Workers(ticker);
 * private final Worker renewal = workers.create("acme-renewal", this::renew);
 *
 * private void renew() throws InterruptedException {
 *     ticker.sleep(interval);
 *     server.renew(lease);
 * }
 * }</pre>
 *
 * <p>After any exception, an {@link Error} or an {@link InterruptedException} too, the task runs
 * again after a pause that grows from 0.1 to 5 seconds. The first failure is logged with its stack
 * trace, later ones are counted, and recovery is logged. {@link #status} reports this to metrics
 * and health.
 *
 * <p>The task itself catches expected failures, such as an unavailable server, and logs them. It
 * reports them to {@link #status} with {@link #hindered} and {@link #recovered}. A task that does
 * not return while it works, such as a watch, also calls {@link #recovered} whenever it has made
 * progress. Thread-safe.
 */
@Spi
public final class Worker implements AutoCloseable {

    private static final Logger LOG = System.getLogger(Worker.class.getName());

    private static final Backoff BACKOFF = Backoff.ofMillis(100, 5_000);

    private final Workers owner;
    private final String name;
    private final Task task;
    private final Ticker ticker;

    // Guarded by this.
    private Thread.Builder threadBuilder = Thread.ofVirtual();
    private Task end = () -> {};
    private @Nullable Thread thread;
    private boolean closed;
    private boolean isOver;
    private long restarts;
    private int failuresInRow;
    private int failuresSinceReturn;
    private Optional<Instant> failingSince = Optional.empty();
    private Optional<Instant> hinderedSince = Optional.empty();
    private Optional<String> lastFailure = Optional.empty();

    /** One run of a task; called again when it has returned. */
    @FunctionalInterface
    public interface Task {

        /** Usually waits for an event, and handles it. */
        void run() throws Exception;
    }

    Worker(Workers owner, String name, Task task, Ticker ticker) {
        this.owner = owner;
        this.name = name;
        this.task = task;
        this.ticker = ticker;
    }

    /** Uses a daemon platform thread instead of a virtual one; to be called before the start. */
    public synchronized Worker onPlatformThread() {
        threadBuilder = Thread.ofPlatform().daemon();
        return this;
    }

    /**
     * Runs this once on the same thread after the worker was closed, for example to log out of a
     * server; to be called before the start.
     */
    public synchronized Worker atEnd(Task last) {
        end = last;
        return this;
    }

    /** Starts the thread. Does nothing when it was started before, or the worker is closed. */
    public synchronized void start() {
        if (thread == null && !closed && owner.tryAdd(this)) {
            var started = threadBuilder.name("doudou-" + name).unstarted(this::run);
            try {
                started.start();
                thread = started;
            } finally {
                if (thread == null) {
                    // There is no memory for another thread.
                    owner.remove(this);
                }
            }
        }
    }

    /**
     * Ends the worker and interrupts its task, without waiting for it. The task itself may call
     * this: it is not interrupted, and not called again.
     */
    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            if (thread != null && thread != Thread.currentThread()) {
                thread.interrupt();
            }
        }
    }

    /**
     * Waits until the thread has ended; returns at once when it was not started, and when the task
     * itself calls this.
     *
     * @throws InterruptedException when the calling thread is interrupted
     */
    public void join() throws InterruptedException {
        var joined = thread();
        if (joined != null && joined != Thread.currentThread()) {
            joined.join();
        }
    }

    /**
     * Like {@link #join()}, with a timeout.
     *
     * @return false on timeout
     */
    public boolean join(Duration atMost) throws InterruptedException {
        var joined = thread();
        return joined == null || joined == Thread.currentThread() || joined.join(atMost);
    }

    /** Whether the caller is the worker's thread. */
    public boolean isCurrent() {
        return thread() == Thread.currentThread();
    }

    private synchronized @Nullable Thread thread() {
        return thread;
    }

    /**
     * Reports that the task cannot do its work for now, and keeps retrying. Until {@link
     * #recovered}, metrics and health show the reason and the start time.
     */
    public synchronized void hindered(String reason) {
        if (hinderedSince.isEmpty()) {
            hinderedSince = Optional.of(ticker.now());
        }
        lastFailure = Optional.of(reason);
    }

    /**
     * Reports that the task works again, or for the first time, also after an exception. The pause
     * between attempts keeps growing until the task returns.
     */
    public void recovered() {
        synchronized (this) {
            hinderedSince = Optional.empty();
        }
        endFailure();
    }

    /** The current status. */
    public synchronized WorkerStatus status() {
        var since = failingSince.isPresent() ? failingSince : hinderedSince;
        return new WorkerStatus(name, thread != null && !isOver, restarts, since, lastFailure);
    }

    private void run() {
        while (shouldContinue()) {
            try {
                task.run();
                succeeded();
            } catch (Throwable failure) {
                // Errors, too: another attempt is better than a registration that is no longer
                // renewed.
                failed(failure);
            }
        }
        finish();
    }

    /** Only closing ends a worker, so an interrupt by the task itself is ignored. */
    private synchronized boolean shouldContinue() {
        if (!closed) {
            Thread.interrupted();
        }
        return !closed;
    }

    private void succeeded() {
        synchronized (this) {
            failuresSinceReturn = 0;
        }
        endFailure();
    }

    private void endFailure() {
        int failures;
        synchronized (this) {
            failures = failuresInRow;
            failuresInRow = 0;
            failingSince = Optional.empty();
        }
        if (failures > 0) {
            log(Level.INFO, "%s has recovered after %s failures".formatted(name, failures), null);
        }
    }

    private void failed(Throwable failure) {
        var text = text(failure);
        int failures;
        int attempts;
        synchronized (this) {
            if (closed) {
                // The interrupt made it fail.
                return;
            }
            failures = ++failuresInRow;
            attempts = ++failuresSinceReturn;
            failingSince = failures == 1 ? Optional.of(ticker.now()) : failingSince;
            lastFailure = Optional.of(text);
            restarts++;
        }
        if (failures == 1) {
            log(Level.ERROR, name + " failed unexpectedly and will be retried", failure);
        }
        pause(attempts);
    }

    /** An exception's own methods may throw. */
    private static String text(Throwable failure) {
        try {
            return failure.toString();
        } catch (Throwable unprintable) {
            return failure.getClass().getName();
        }
    }

    /** A logging failure must not end the task. */
    private static void log(Level level, String message, @Nullable Throwable failure) {
        try {
            LOG.log(level, message, failure);
        } catch (Throwable unlogged) {
            // The status has the same information.
        }
    }

    private void pause(int failures) {
        try {
            ticker.sleep(BACKOFF.after(failures));
        } catch (Throwable woken) {
            // Usually by close: the loop checks whether to continue.
        }
    }

    private void finish() {
        synchronized (this) {
            // The interrupt was meant for the task, not for the final step.
            Thread.interrupted();
        }
        try {
            end.run();
        } catch (Throwable failure) {
            log(Level.ERROR, name + " did not stop cleanly", failure);
        } finally {
            synchronized (this) {
                isOver = true;
            }
            owner.remove(this);
        }
    }
}
