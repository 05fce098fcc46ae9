package io.doudou.app.feature;

import io.doudou.figure.Metric;
import io.doudou.option.Settings;
import io.doudou.task.WorkerStatus;

import java.time.Duration;
import java.util.List;

/**
 * One part of an application, such as its jobs or its login. The application takes all features
 * through each step before the next, in the order of its list, and stops them in reverse order.
 *
 * <p>An exception ends the start; during the stop it is logged. A feature is retired and stopped
 * even if it never started. Any thread may ask for metrics and workers.
 */
public interface Feature {

    /** The settings with this feature's defaults. Asked when it is passed to {@code use}. */
    default Settings withDefaults(Settings settings) {
        return settings;
    }

    /**
     * Checks the program's declarations, and adds routes and filters. No port is open yet.
     *
     * @throws IllegalArgumentException if a setting or a declaration is invalid
     */
    default void configure(ServerPlan plan) {}

    /** Does the work without which the node is not ready. */
    default void start(ServerPlan plan) {}

    /** Begins the work of a node that is ready. */
    default void ready(ServerPlan plan) {}

    /** Logs warnings about the setup, after the banner, and not again when code is replaced. */
    default void report(ServerPlan plan) {}

    /** Takes on no new work. Requests are still served. */
    default void retire(ServerPlan plan) throws InterruptedException {}

    /**
     * Waits for running work, and releases everything.
     *
     * @param grace the time that this feature shares with those that stop after it
     */
    default void stop(Duration grace) throws InterruptedException {}

    /** Its current metrics. */
    default List<Metric> currentMetrics() {
        return List.of();
    }

    /** The status of its background work. */
    default List<WorkerStatus> workerStatuses() {
        return List.of();
    }
}
