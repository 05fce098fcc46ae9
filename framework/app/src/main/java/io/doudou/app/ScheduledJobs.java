package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.figure.Metric;
import io.doudou.health.warm.Training;
import io.doudou.job.Job;
import io.doudou.job.lease.Lease;
import io.doudou.job.lease.LeaseStore;
import io.doudou.jobs.Jobs;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;
import io.doudou.wiring.local.AdvancingClock;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Runs the jobs of a program, from the end of its start to its stop. */
final class ScheduledJobs implements Feature {

    private final Ticker ticker = Ticker.system();
    private final Registration registration;
    private final RandomGenerator random;

    // Null in a program without jobs and leases, which loads none of their classes.
    private volatile @Nullable Jobs jobs;
    private long endNanos;
    private boolean hasLeases;
    private @Nullable AdvancingClock clockOfTest;

    ScheduledJobs(Registration registration, RandomGenerator random) {
        this.registration = registration;
        this.random = random;
    }

    /** Lets the jobs that have no clock of their own follow this one. */
    void follow(AdvancingClock clock) {
        clockOfTest = clock;
    }

    void add(Job job) {
        all().add(
                        clockOfTest != null && job.clock().equals(ticker)
                                ? job.by(clockOfTest.forJob(job.name()))
                                : job);
    }

    void use(LeaseStore store) {
        hasLeases = true;
        all().use(clockOfTest == null ? store : AdvancedLeases.of(store, clockOfTest));
    }

    /** Times leases by the clock of the test, in place of that of their database. */
    private record AdvancedLeases(LeaseStore store, AdvancingClock clock) implements LeaseStore {

        /** With this result type, verifying the outer class loads no class of leases. */
        static LeaseStore of(LeaseStore store, AdvancingClock clock) {
            return new AdvancedLeases(store, clock);
        }

        @Override
        public Reading read(String name) {
            return new Reading(store.read(name).lease(), clock.now());
        }

        @Override
        public boolean replace(String name, Lease expected, Lease next) {
            return store.replace(name, expected, next);
        }
    }

    private Jobs all() {
        if (jobs == null) {
            jobs = new Jobs(ticker, random);
        }
        return jobs;
    }

    List<String> namesForOneNode() {
        return jobs == null ? List.of() : jobs.namesForOneNode();
    }

    /** The jobs for one node that the registry, and no lease, assigns. */
    List<String> elected() {
        return hasLeases ? List.of() : namesForOneNode();
    }

    void leaveToOthers(Predicate<String> names) {
        if (jobs != null) {
            jobs.leaveToOthers(names);
        }
    }

    boolean isEmpty() {
        return jobs == null;
    }

    @Override
    public void configure(ServerPlan plan) {
        if (jobs != null) {
            jobs.check(!plan.services().isEmpty());
        }
    }

    @Override
    public void ready(ServerPlan plan) {
        if (jobs != null && !Training.isRunning()) {
            jobs.begin(plan.network().registry(), registration.services());
        }
    }

    @Override
    public void report(ServerPlan plan) {
        if (jobs != null && !registration.isShared(plan)) {
            jobs.warnOfLocalRegistry();
        }
    }

    /** The time of the last runs counts from here, however long the registry takes to respond. */
    @Override
    public void retire(ServerPlan plan) {
        if (jobs != null) {
            jobs.retire();
            endNanos = ticker.nanos() + plan.stopLimit().toNanos();
        }
    }

    @Override
    public void stop(Duration grace) throws InterruptedException {
        if (jobs != null) {
            jobs.close(endNanos);
        }
    }

    @Override
    public List<Metric> currentMetrics() {
        return jobs == null ? List.of() : jobs.metrics();
    }

    @Override
    public List<WorkerStatus> workerStatuses() {
        return jobs == null ? List.of() : jobs.workers();
    }
}
