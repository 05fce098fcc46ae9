package io.doudou.jobs;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.call.DetachedTasks;
import io.doudou.figure.Metric;
import io.doudou.job.Job;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.work.Work;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** Runs one job at its scheduled times, and counts the runs. */
final class JobRuns {

    // Log configurations select the logger by this name.
    static final Logger LOG = System.getLogger("io.doudou.process.JobRuns");

    private static final String LABEL = "job";

    private static final Metric RUNS = Metric.counter("doudou_job_runs_total", "Runs of a job.", 0);

    private static final Metric FAILURES =
            Metric.counter("doudou_job_failures_total", "Failed runs of a job.", 0);

    private static final Metric RUNNING =
            Metric.gauge("doudou_job_running", "Whether a job is running.", 0);

    private static final Metric SUCCESS =
            Metric.gauge(
                    "doudou_job_last_success_seconds",
                    "Unix time of the last successful run; 0 if there was none.",
                    0);

    /** How often the clock is re-read, because it may be adjusted and the machine may sleep. */
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(30);

    /** Tells the scope of a run from one that a program has built, if it reaches another thread. */
    private static final Work.Key<Job> CURRENT = new Work.Key<>();

    private final Job job;
    private final Optional<JobElection> election;
    private final Optional<JobLease> lease;
    private final Worker worker;
    private final RandomGenerator random;
    private final Caller caller = DetachedTasks.impliedCaller();
    private volatile boolean isLeftToOthers;

    // Used by the worker only.
    private boolean isLeaseUnavailable;

    // Guarded by this.
    private boolean isBusy;
    private boolean isRunning;
    private boolean isRetired;
    private long runs;
    private long failures;
    private Instant lastSuccess = Instant.EPOCH;

    /**
     * Prepares the runs of a job.
     *
     * @param election decides whether this node runs the job; empty if every node does, or a lease
     *     decides
     * @param lease decides when and where the job runs, if present
     * @param random generates their request ids
     */
    JobRuns(
            Job job,
            Optional<JobElection> election,
            Optional<JobLease> lease,
            Workers workers,
            RandomGenerator random) {
        this.job = job;
        this.random = random;
        this.election = election;
        this.lease = lease;
        this.worker = workers.create("job-" + job.name(), this::runOnce);
    }

    void start() {
        worker.start();
    }

    /** Takes no lease while the test holds for the job's name. */
    void leaveToOthers(Predicate<String> isLeft) {
        isLeftToOthers = isLeft.test(job.name());
    }

    private void runOnce() throws InterruptedException {
        if (lease.isPresent()) {
            runLeased(lease.get());
            return;
        }
        awaitNext();
        var isElected = election.isEmpty() || election.get().isElected(job.name());
        if (isElected && begin()) {
            var began = job.clock().now();
            runCounted();
            end();
            new MissedRuns(job.name(), job.schedule()).whileRunning(began, job.clock().now());
        }
    }

    /**
     * Taking the lease counts as part of the run, so that a shutdown between the two loses none.
     */
    private void runLeased(JobLease shared) throws InterruptedException {
        if (isLeftToOthers) {
            job.clock().sleep(JobLease.INTERVAL);
            return;
        }
        if (!begin()) {
            return;
        }
        var pause = JobLease.INTERVAL;
        try {
            pause = shared.runIfDue(this::runCounted);
            isLeaseUnavailable = false;
            worker.recovered();
        } catch (RuntimeException failure) {
            leaseFailed(failure);
        } finally {
            end();
        }
        if (!isRetired()) {
            job.clock().sleep(pause);
        }
    }

    private void leaseFailed(RuntimeException failure) {
        worker.hindered("no lease: " + failure.getMessage());
        if (!isLeaseUnavailable) {
            isLeaseUnavailable = true;
            LOG.log(
                    Level.WARNING,
                    "the job "
                            + job.name()
                            + " does not run on this node until its lease is available",
                    failure);
        }
    }

    private void awaitNext() throws InterruptedException {
        var clock = job.clock();
        var since = clock.now();
        var next = job.schedule().next(since).orElse(Instant.MAX);
        for (var now = since; now.isBefore(next); now = clock.now()) {
            if (now.isBefore(since)) {
                // The clock was set back.
                since = now;
                next = job.schedule().next(now).orElse(Instant.MAX);
            }
            var isSoon = now.plus(POLL_INTERVAL).isAfter(next);
            clock.sleep(isSoon ? Duration.between(now, next) : POLL_INTERVAL);
        }
    }

    private void runCounted() {
        synchronized (this) {
            isRunning = true;
        }
        count(run());
    }

    private boolean run() {
        try {
            CallScope.named(new UUID(random.nextLong(), random.nextLong()).toString())
                    .with(caller)
                    .call(() -> CURRENT.call(job, this::runTask));
            return true;
        } catch (Throwable failure) {
            if (failure instanceof InterruptedException && isRetired()) {
                LOG.log(Level.WARNING, "the job " + job.name() + " was interrupted by shutdown");
            } else {
                LOG.log(Level.ERROR, "the job " + job.name() + " failed", failure);
            }
            return false;
        }
    }

    private boolean runTask() throws Exception {
        job.task().run();
        return true;
    }

    private synchronized boolean begin() {
        if (isRetired) {
            return false;
        }
        isBusy = true;
        return true;
    }

    private synchronized void count(boolean isSuccess) {
        isRunning = false;
        runs++;
        if (isSuccess) {
            lastSuccess = job.clock().now();
        } else {
            failures++;
        }
    }

    private synchronized void end() {
        isBusy = false;
        if (isRetired) {
            worker.close();
        }
    }

    private synchronized boolean isRetired() {
        return isRetired;
    }

    /** Prevents further runs; one that has begun continues. */
    synchronized void retire() {
        isRetired = true;
        if (!isBusy) {
            worker.close();
        }
    }

    /** Waits for the end of the current run, up to this time limit. */
    void join(Duration max) throws InterruptedException {
        if (!worker.join(max)) {
            LOG.log(
                    Level.WARNING,
                    "the job " + job.name() + " is still running and is being interrupted");
        }
    }

    synchronized List<Metric> metrics() {
        return List.of(
                labelled(RUNS, (double) runs),
                labelled(FAILURES, (double) failures),
                labelled(RUNNING, isRunning ? 1 : 0),
                labelled(SUCCESS, lastSuccess.toEpochMilli() / 1e3));
    }

    private Metric labelled(Metric metric, double value) {
        return metric.labelled(LABEL, job.name(), value);
    }
}
