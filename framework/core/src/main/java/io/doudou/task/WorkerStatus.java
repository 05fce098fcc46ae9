package io.doudou.task;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import io.doudou.api.Spi;
import io.doudou.figure.Figure;
import io.doudou.figure.Metric;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The status of a worker.
 *
 * @param name of the worker, which others may share
 * @param isRunning whether its thread was started and has not ended
 * @param restarts how often its task failed unexpectedly and was restarted
 * @param failingSince when it began to fail; empty while it works
 * @param lastFailure the exception as text, or the reason for {@link Worker#hindered}, if any
 */
@Spi
public record WorkerStatus(
        String name,
        boolean isRunning,
        long restarts,
        Optional<Instant> failingSince,
        Optional<String> lastFailure) {

    private static final String LABEL = "worker";

    private static final Metric RUNNING =
            Metric.gauge("doudou_workers_running", "Running background workers.", 0);

    private static final Metric FAILING =
            Metric.gauge(
                    "doudou_worker_failing_since_seconds",
                    "Unix time since which a background worker has been failing; 0 if it is"
                            + " healthy.",
                    0);

    private static final Metric RESTARTS =
            Metric.counter(
                    "doudou_worker_restarts_total",
                    "Unexpected failures of a background worker.",
                    0);

    /** The metrics of workers; those that share a name are counted together. */
    public static List<Figure> figures(List<WorkerStatus> statuses) {
        var byName =
                statuses.stream().collect(groupingBy(WorkerStatus::name, TreeMap::new, toList()));
        var metrics = new ArrayList<Metric>();
        byName.forEach((name, same) -> metrics.add(RUNNING.labelled(LABEL, name, running(same))));
        byName.forEach((name, same) -> metrics.add(FAILING.labelled(LABEL, name, since(same))));
        byName.forEach((name, same) -> metrics.add(RESTARTS.labelled(LABEL, name, restarts(same))));
        return Figure.listOf(metrics);
    }

    private static double running(List<WorkerStatus> same) {
        return same.stream().filter(WorkerStatus::isRunning).count();
    }

    private static double since(List<WorkerStatus> same) {
        return same.stream()
                .flatMap(each -> each.failingSince().stream())
                .mapToDouble(since -> since.toEpochMilli() / 1e3)
                .min()
                .orElse(0);
    }

    private static double restarts(List<WorkerStatus> same) {
        return same.stream().mapToLong(WorkerStatus::restarts).sum();
    }
}
