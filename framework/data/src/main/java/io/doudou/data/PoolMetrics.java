package io.doudou.data;

import com.zaxxer.hikari.HikariPoolMXBean;

import io.doudou.figure.Metric;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The metrics of a connection pool. */
final class PoolMetrics {

    private final Map<String, String> labels;

    /**
     * @param name of the database; empty for the main one, which has no label
     */
    PoolMetrics(String name) {
        this.labels = name.isEmpty() ? Map.of() : Map.of("database", name);
    }

    /** The pool metrics: the number of connections, and of calls that wait for one. */
    List<Metric> of(HikariPoolMXBean pool) {
        return List.of(
                connections("active", pool.getActiveConnections()),
                connections("idle", pool.getIdleConnections()),
                Metric.gauge(
                                "doudou_database_waiting",
                                "Calls that wait for a database connection.",
                                0)
                        .labelled(labels, pool.getThreadsAwaitingConnection()));
    }

    private Metric connections(String state, int number) {
        var all = new TreeMap<>(labels);
        all.put("state", state);
        return Metric.gauge("doudou_database_connections", "Open database connections.", 0)
                .labelled(all, number);
    }
}
