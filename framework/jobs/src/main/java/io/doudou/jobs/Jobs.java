package io.doudou.jobs;

import io.doudou.figure.Metric;
import io.doudou.job.Job;
import io.doudou.job.lease.LeaseStore;
import io.doudou.registry.Registry;
import io.doudou.registry.Service;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/** The jobs of an application, from its start to its stop. Thread-safe once started. */
public final class Jobs {

    private static final Logger LOG = System.getLogger(Jobs.class.getName());

    private final Ticker ticker;
    private final RandomGenerator random;
    private final Workers workers;
    private final List<Job> added = new ArrayList<>();

    private Optional<LeaseStore> leases = Optional.empty();

    // Written once by the thread that starts the jobs; read for metrics.
    private volatile List<JobRuns> started = List.of();

    // Guarded by this.
    private Predicate<String> isLeft = _ -> false;

    /**
     * Creates an empty set of jobs.
     *
     * @param random generates the request ids of their runs
     */
    public Jobs(Ticker ticker, RandomGenerator random) {
        this.ticker = ticker;
        this.random = random;
        this.workers = new Workers(ticker);
    }

    public void add(Job job) {
        if (added.stream().map(Job::name).anyMatch(job.name()::equals)) {
            throw new IllegalArgumentException("two jobs are named \"" + job.name() + "\"");
        }
        added.add(job);
    }

    /**
     * Lets leases, instead of the registry, decide which node runs a job.
     *
     * @throws IllegalArgumentException when there are leases already
     */
    public void use(LeaseStore store) {
        if (leases.isPresent()) {
            throw new IllegalArgumentException(
                    "an application has one place for job leases, and this one already uses "
                            + leases.get());
        }
        leases = Optional.of(store);
    }

    /**
     * Checks that all jobs can run.
     *
     * @throws IllegalArgumentException when a job is for one node of a service, and the program
     *     serves none and has no leases
     */
    public void check(boolean hasService) {
        for (var job : added) {
            if (job.isOnOneNode() && !hasService && leases.isEmpty()) {
                throw new IllegalArgumentException(
                        "the job \""
                                + job.name()
                                + "\" is for one node of a service, and this program serves none");
            }
        }
    }

    /** Warns of the single-node jobs that each process will run if the registry is not shared. */
    public void warnOfLocalRegistry() {
        for (var job : added) {
            if (job.isOnOneNode() && leases.isEmpty()) {
                LOG.log(
                        Level.WARNING,
                        "the job "
                                + job.name()
                                + " is for one node, but each process will run it, because they"
                                + " share no registry: set GDD_REGISTRY, or add"
                                + " app.use(JobLeases.in(database))");
            }
        }
    }

    /**
     * Starts the schedules of the jobs.
     *
     * @param announced this node's services; the nodes of the first agree on one that runs a job
     */
    public synchronized void begin(Registry registry, List<Service> announced) {
        var own = announced.stream().findFirst();
        started = added.stream().map(job -> runs(job, registry, own)).toList();
        started.forEach(it -> it.leaveToOthers(isLeft));
        started.forEach(JobRuns::start);
    }

    /** The names of the jobs that only one node runs. */
    public List<String> namesForOneNode() {
        return added.stream().filter(Job::isOnOneNode).map(Job::name).toList();
    }

    /** Takes no further leases of the jobs with these names, and again those of all others. */
    public synchronized void leaveToOthers(Predicate<String> names) {
        isLeft = names;
        started.forEach(it -> it.leaveToOthers(names));
    }

    private JobRuns runs(Job job, Registry registry, Optional<Service> own) {
        // Services that share a database may have jobs of the same name.
        var name = own.map(service -> service.name() + "/").orElse("") + job.name();
        var lease =
                leases.filter(_ -> job.isOnOneNode())
                        .map(store ->
                                new JobLease(store, name, job.schedule(), job.clock(), random));
        var election =
                own.filter(_ -> job.isOnOneNode() && lease.isEmpty())
                        .map(service -> new JobElection(registry, service));
        return new JobRuns(job, election, lease, workers, random);
    }

    /** Prevents further runs; those that have begun continue. */
    public void retire() {
        started.forEach(JobRuns::retire);
    }

    /** Waits for running jobs until {@code endNanos}, then interrupts them. */
    public void close(long endNanos) throws InterruptedException {
        for (var runs : started) {
            runs.join(Duration.ofNanos(Math.max(0, endNanos - ticker.nanos())));
        }
        workers.close();
    }

    public List<Metric> metrics() {
        return started.stream().flatMap(runs -> runs.metrics().stream()).toList();
    }

    public List<WorkerStatus> workers() {
        return workers.statuses();
    }
}
