package io.doudou.http.loop;

import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A watchdog that adds carrier threads when CPU-bound handlers starve other virtual threads.
 * Thread-safe.
 */
final class SchedulerWatch implements Runnable {

    /*
     * Why virtual threads starve
     *
     * The JDK runs all virtual threads on as many platform threads as there are cores, and takes a
     * platform thread from a virtual one only when that waits. As many handlers that compute as
     * there are cores therefore stop all others, for as long as they compute. The same goes for
     * handlers that block where the JDK cannot unmount them, such as in native code.
     *
     * With more platform threads than cores the operating system shares the cores out, and threads
     * that want little time get it soon. But many platform threads cost time where nothing
     * computes, because more of them sleep and are woken. So the number follows the need. A virtual
     * thread that does nothing is started every 20 ms while requests come; when it has not begun by
     * the next check, and virtual threads hold the platform threads, there are four times as many
     * from then on. Handlers that were waiting for another service when the computing began go on as
     * well, which they would not if only new requests were given other threads.
     *
     * The JDK's management interface, which can change the number, takes some 50 ms and 5 MB to
     * load. Most services never need it, so it is loaded when a thread is late for the first time.
     * Handlers that start meanwhile get platform threads of their own. The same happens when the
     * number cannot grow any more; beyond that, requests are refused.
     */

    /** The time between two checks while requests come. */
    static final Duration CHECK_INTERVAL = Duration.ofMillis(20);

    /** For so long after a new node's first request, slow handlers are taken for cold code. */
    private static final Duration COLD_TIME = Duration.ofSeconds(2);

    /** Meanwhile a thread may be late for so many checks: more carriers would starve the JIT. */
    private static final int COLD_CHECKS = 10;

    /** With so long between two checks, the process was frozen. */
    private static final Duration FREEZE_MIN = Duration.ofSeconds(10);

    /**
     * For so long after that, carriers are added only once: the JDK keeps them while any work
     * comes.
     */
    private static final Duration THAW_TIME = Duration.ofSeconds(5);

    /** How many checks follow the start of a handler. */
    private static final int CHECKS_AFTER_START = 50;

    /** The time between two checks while handlers run, but none has started for a while. */
    private static final Duration LONG_CHECK_INTERVAL = Duration.ofMillis(200);

    /** How long virtual threads are not watched after a failure, so that the log stays short. */
    private static final Duration PAUSE_AFTER_FAILURE = Duration.ofSeconds(10);

    private static final Logger LOG = System.getLogger(SchedulerWatch.class.getName());

    private static final SchedulerWatch OF_THIS_JVM =
            new SchedulerWatch(Ticker.system(), VirtualScheduler::ofThisJvm, new ThreadSupply());

    private final Ticker ticker;
    private final Supplier<VirtualScheduler> schedulers;
    private final ThreadSupply supply;
    private final Set<RunningHandlers> watched = ConcurrentHashMap.newKeySet();
    private final Set<BackgroundWatch> background = ConcurrentHashMap.newKeySet();
    private final Semaphore starts = new Semaphore(0);
    private final ProcessorQueues queues = new ProcessorQueues(this::wake);

    private volatile long coldEndNanos;

    // Guarded by this.
    private boolean isRunning;

    // Confined to the watch's thread.
    private @Nullable CarrierThreads carriers;
    private Probe probe = new Probe();
    private long checkedNanos;
    private long thawEndNanos;

    /**
     * @param schedulers called when a virtual thread is late
     */
    SchedulerWatch(Ticker ticker, Supplier<VirtualScheduler> schedulers, ThreadSupply supply) {
        this.ticker = ticker;
        this.schedulers = schedulers;
        this.supply = supply;
        this.coldEndNanos = ticker.nanos();
    }

    static SchedulerWatch ofThisJvm() {
        return OF_THIS_JVM;
    }

    /** The factory of handler threads. */
    ThreadSupply supply() {
        return supply;
    }

    /** Called when a handler starts and {@code handlers} is not being watched. */
    synchronized void started(RunningHandlers handlers) {
        watched.add(handlers);
        handlers.setWatched(true);
        wake();
    }

    /** Checks at the long interval until {@link #remove}, also while no handler runs. */
    void add(BackgroundWatch reason) {
        background.add(reason);
        wake();
    }

    void remove(BackgroundWatch reason) {
        background.remove(reason);
    }

    boolean isCold() {
        return ticker.nanos() - coldEndNanos < 0;
    }

    void expectColdCode() {
        coldEndNanos = ticker.nanos() + COLD_TIME.toNanos();
    }

    /** The queues that each check reviews. */
    ProcessorQueues queues() {
        return queues;
    }

    private synchronized void wake() {
        starts.release();
        if (!isRunning) {
            isRunning = true;
            // A platform thread: it must run when virtual threads do not.
            Thread.ofPlatform().daemon().name("doudou-scheduler-watch").start(this);
        }
    }

    @Override
    public void run() {
        try {
            checkedNanos = ticker.nanos();
            thawEndNanos = checkedNanos;
            probe = Probe.start();
            while (isNeeded()) {
                for (int i = 0; i < CHECKS_AFTER_START; i++) {
                    ticker.sleep(CHECK_INTERVAL);
                    check();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error failure) {
            pause(failure);
        } finally {
            end();
        }
    }

    /** Waits for the next start of a handler as long as any runs. */
    private boolean isNeeded() throws InterruptedException {
        while (!takeStarted()) {
            if (!isBusy()) {
                return false;
            }
            check();
        }
        return true;
    }

    /** Whether a handler has started since the last call, or does so within the long pause. */
    private boolean takeStarted() throws InterruptedException {
        if (starts.drainPermits() > 0 || !queues.isEmpty()) {
            return true;
        }
        watched.forEach(handlers -> handlers.setWatched(false));
        return starts.tryAcquire(LONG_CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    private boolean isBusy() {
        for (var handlers : watched) {
            if (handlers.isBusy()) {
                return true;
            }
        }
        return !background.isEmpty();
    }

    private void check() {
        if (carriers != null) {
            carriers.look(ticker.nanos());
        }
        if (isThawing() && !probe.hasRun() && carriers != null && carriers.isRaised()) {
            return;
        }
        if (!probe.hasRun() && isCold() && ++probe.checks < COLD_CHECKS) {
            return;
        }
        if (!probe.hasRun()) {
            if (carriers == null) {
                // A second look tells whether they are held.
                carriers = load();
                return;
            }
            var canGrow = carriers.grow(probe::hasRun);
            supply.setKind(canGrow ? ThreadSupply.Kind.VIRTUAL : ThreadSupply.Kind.PLATFORM_ONLY);
            if (!canGrow || carriers.isRaised()) {
                logComputingRoutes(carriers);
            }
        } else {
            supply.setKind(ThreadSupply.Kind.VIRTUAL);
            if (carriers != null) {
                onTime(carriers);
            }
            probe = Probe.start();
        }
        queues.setCrowded(carriers != null && carriers.isRaisedFar());
        queues.review();
    }

    /** Threads that catch up after the process was frozen look like handlers that compute. */
    private boolean isThawing() {
        long now = ticker.nanos();
        if (now - checkedNanos > FREEZE_MIN.toNanos()) {
            thawEndNanos = now + THAW_TIME.toNanos();
        }
        checkedNanos = now;
        return now - thawEndNanos < 0;
    }

    private void onTime(CarrierThreads known) {
        known.onQuietCheck();
        if (known.isRaised()) {
            logComputingRoutes(known);
        }
    }

    private CarrierThreads load() {
        supply.setKind(ThreadSupply.Kind.PLATFORM_FIRST);
        // Otherwise hundreds of handlers could take the processors from the loading.
        queues.setCrowded(true);
        var loaded = new CarrierThreads(schedulers.get());
        loaded.look(ticker.nanos());
        return loaded;
    }

    private void logComputingRoutes(CarrierThreads known) {
        for (var handlers : watched) {
            for (var run : handlers.longRuns()) {
                if (known.isComputing(run.thread())
                        && run.route().shouldLogComputing(ticker.nanos())) {
                    LOG.log(
                            Level.WARNING,
                            "a handler of "
                                    + run.route()
                                    + " computes, or blocks in native code, for more than "
                                    + RunningHandlers.COMPUTING_CHECKS * CHECK_INTERVAL.toMillis()
                                    + " ms; other requests go on, because virtual threads may use "
                                    + known.count()
                                    + " platform threads until that is over");
                }
            }
        }
        known.forgetOthers();
    }

    /** Pauses after a lasting failure, such as the system's limit on threads. */
    private void pause(Throwable failure) {
        LOG.log(
                Level.ERROR,
                "virtual threads cannot be watched for "
                        + PAUSE_AFTER_FAILURE.toSeconds()
                        + " s; handlers that compute can delay others meanwhile",
                failure);
        try {
            ticker.sleep(PAUSE_AFTER_FAILURE);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void end() {
        supply.setKind(ThreadSupply.Kind.VIRTUAL);
        if (carriers != null) {
            carriers.restore();
            carriers = null;
        }
        queues.setCrowded(false);
        isRunning = false;
        if (!queues.isEmpty() || !background.isEmpty()) {
            wake();
        }
        var all = List.copyOf(watched);
        watched.clear();
        for (var handlers : all) {
            handlers.setWatched(false);
            // A handler may have started since the last check.
            if (handlers.isBusy()) {
                started(handlers);
            }
        }
    }

    /** The task of a virtual thread that only records that it has run. */
    private static final class Probe implements Runnable {
        private volatile boolean hasRun;

        // Confined to the watch's thread.
        private int checks;

        static Probe start() {
            var started = new Probe();
            Thread.startVirtualThread(started);
            return started;
        }

        boolean hasRun() {
            return hasRun;
        }

        @Override
        public void run() {
            hasRun = true;
        }
    }
}
