package io.doudou.data;

import com.zaxxer.hikari.HikariPoolMXBean;
import com.zaxxer.hikari.metrics.IMetricsTracker;

import io.doudou.figure.Metric;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Stream;

/**
 * The metrics of a connection pool, also under the names that Micrometer gives them. Thread-safe.
 */
final class PoolMetrics implements IMetricsTracker {

    private final LongAdder waits = new LongAdder();
    private final LongAdder waitNanos = new LongAdder();
    private final LongAdder uses = new LongAdder();
    private final LongAdder useMillis = new LongAdder();
    private final LongAdder timeouts = new LongAdder();

    @Override
    public void recordConnectionAcquiredNanos(long nanos) {
        waits.increment();
        waitNanos.add(nanos);
    }

    @Override
    public void recordConnectionUsageMillis(long millis) {
        uses.increment();
        useMillis.add(millis);
    }

    /** Counted by the caller, because the pool also times out in waits that are repeated. */
    void countTimeout() {
        timeouts.increment();
    }

    /**
     * @param database its name; empty for the main one, which has no such label
     */
    List<Metric> of(String database, HikariPoolMXBean pool, int max) {
        var labels = database.isEmpty() ? Map.<String, String>of() : Map.of("database", database);
        var own =
                Stream.of(
                        connections(labels, "active", pool.getActiveConnections()),
                        connections(labels, "idle", pool.getIdleConnections()),
                        Metric.gauge(
                                        "doudou_database_waiting",
                                        "Calls that wait for a database connection.",
                                        0)
                                .labelled(labels, pool.getThreadsAwaitingConnection()));
        var name = database.isEmpty() ? "doudou" : "doudou-" + database;
        return Stream.concat(
                        own,
                        asInMicrometer(pool, max).map(it -> it.labelled("pool", name, it.value())))
                .toList();
    }

    private Stream<Metric> asInMicrometer(HikariPoolMXBean pool, int max) {
        var prefix = "hikaricp_connections";
        var waiting = "Time in which connections were waited for.";
        var using = "Time for which connections were borrowed.";
        return Stream.of(
                Metric.gauge(prefix, "Open connections.", pool.getTotalConnections()),
                Metric.gauge(
                        prefix + "_active", "Borrowed connections.", pool.getActiveConnections()),
                Metric.gauge(prefix + "_idle", "Free connections.", pool.getIdleConnections()),
                Metric.gauge(
                        prefix + "_pending",
                        "Threads that wait for a connection.",
                        pool.getThreadsAwaitingConnection()),
                Metric.gauge(prefix + "_max", "The size of the pool.", max),
                Metric.counter(
                        prefix + "_timeout_total",
                        "Waits that ended without a connection.",
                        timeouts.doubleValue()),
                Metric.counter(
                        prefix + "_acquire_seconds_sum", waiting, waitNanos.doubleValue() / 1e9),
                Metric.counter(prefix + "_acquire_seconds_count", waiting, waits.doubleValue()),
                Metric.counter(prefix + "_usage_seconds_sum", using, useMillis.doubleValue() / 1e3),
                Metric.counter(prefix + "_usage_seconds_count", using, uses.doubleValue()));
    }

    private static Metric connections(Map<String, String> labels, String state, int number) {
        var all = new TreeMap<>(labels);
        all.put("state", state);
        return Metric.gauge("doudou_database_connections", "Open database connections.", 0)
                .labelled(all, number);
    }
}
