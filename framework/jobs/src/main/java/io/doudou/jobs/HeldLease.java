package io.doudou.jobs;

import io.doudou.job.lease.Lease;
import io.doudou.job.lease.LeaseStore;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.function.BiFunction;

/**
 * Renews a lease during one run, and interrupts the run before the lease expires. A call to the
 * store may hang during a partition, so each renewal has its own thread, and another watches the
 * time.
 */
final class HeldLease {

    private static final Logger LOG = System.getLogger(HeldLease.class.getName());

    /** How long a run may go on without a renewal. The rest of the TTL is for the run to end. */
    private static final Duration VALIDITY = Duration.ofSeconds(20);

    /** A release may meet renewals that are still on their way. */
    private static final int ATTEMPTS = 5;

    private final LeaseStore store;
    private final String name;
    private final String holder;
    private final Ticker ticker;

    // Guarded by this.
    private long renewedNanos;
    private boolean isLost;
    private boolean isOver;

    /**
     * Begins with a lease that was just taken.
     *
     * @param askedNanos a time before the store's clock was read for it
     */
    HeldLease(LeaseStore store, String name, String holder, Ticker ticker, long askedNanos) {
        this.store = store;
        this.name = name;
        this.holder = holder;
        this.ticker = ticker;
        this.renewedNanos = askedNanos;
    }

    /** The lease as it is when it was taken or renewed at this time. */
    static Lease renewed(Lease lease, String holder, Instant now) {
        return new Lease(holder, activeAt(lease, now), now.plus(JobLease.TTL));
    }

    /** Never goes back, so that setting the store's clock back repeats no run. */
    private static Instant activeAt(Lease lease, Instant now) {
        return now.isAfter(lease.activeAt()) ? now : lease.activeAt();
    }

    synchronized boolean isValid() {
        return !isLost && ticker.nanos() - renewedNanos < Breakpoints.outlast(VALIDITY).toNanos();
    }

    /** Runs the job on this thread, and releases the lease. */
    void run(Runnable job) {
        var runner = Thread.currentThread();
        var watch = Thread.ofVirtual().name("doudou-lease").start(() -> watch(runner));
        try {
            job.run();
        } finally {
            synchronized (this) {
                isOver = true;
                // An interrupt was meant for the job, and would prevent the release.
                Thread.interrupted();
            }
            watch.interrupt();
            release();
        }
    }

    private void watch(Thread runner) {
        try {
            ticker.sleep(JobLease.INTERVAL);
            while (isValid()) {
                Thread.ofVirtual().name("doudou-lease-renewal").start(this::renew);
                ticker.sleep(JobLease.INTERVAL);
            }
            interrupt(runner);
        } catch (InterruptedException ended) {
            // The run is over.
        }
    }

    private synchronized void interrupt(Thread runner) {
        if (!isOver) {
            LOG.log(
                    Level.WARNING,
                    "the job " + name + " is interrupted, because its lease could not be renewed");
            runner.interrupt();
        }
    }

    private void renew() {
        long askedNanos = ticker.nanos();
        try {
            boolean isRenewed = change((lease, now) -> renewed(lease, holder, now));
            synchronized (this) {
                isLost |= !isRenewed;
                renewedNanos += Math.max(0, askedNanos - renewedNanos);
            }
        } catch (RuntimeException failure) {
            LOG.log(Level.WARNING, "the lease of the job " + name + " was not renewed", failure);
        }
    }

    private void release() {
        try {
            change((lease, now) -> new Lease("", activeAt(lease, now), now));
        } catch (RuntimeException failure) {
            LOG.log(
                    Level.WARNING,
                    "the lease of the job " + name + " was not released, and will expire",
                    failure);
        }
    }

    /** Changes the lease; false if this run no longer has it. */
    private boolean change(BiFunction<Lease, Instant, Lease> change) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            var reading = store.read(name);
            var lease = reading.lease();
            if (!lease.holder().equals(holder)) {
                return false;
            }
            if (store.replace(name, lease, change.apply(lease, reading.now()))) {
                return true;
            }
        }
        throw new IllegalStateException("the lease was changed " + ATTEMPTS + " times in a row");
    }
}
