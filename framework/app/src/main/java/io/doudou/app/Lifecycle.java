package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.figure.Metric;
import io.doudou.health.LifecycleState;
import io.doudou.http.HttpOptions;
import io.doudou.process.StopStep;
import io.doudou.registry.Registry;
import io.doudou.task.WorkerStatus;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Takes the features of an application through their steps, and holds its one state. Any thread may
 * read it.
 */
final class Lifecycle {

    private final List<Feature> features = new CopyOnWriteArrayList<>();
    private final Registry registry;

    /** How far start and stop have come; it never goes back. */
    private final AtomicReference<LifecycleState> progress =
            new AtomicReference<>(LifecycleState.STARTING);

    private volatile boolean isDrained;

    Lifecycle(Registry registry) {
        this.registry = registry;
    }

    void add(Feature... inOrder) {
        features.addAll(List.of(inOrder));
    }

    /** Adds a feature of another module, whose additions to the plan all built-in ones then see. */
    void addFirst(Feature feature) {
        features.addFirst(feature);
    }

    void start(ServerPlan plan) {
        for (var feature : features) {
            feature.configure(plan);
        }
        for (var feature : features) {
            feature.start(plan);
        }
        progress.compareAndSet(LifecycleState.STARTING, LifecycleState.READY);
        for (var feature : features) {
            feature.ready(plan);
        }
    }

    void report(ServerPlan plan) {
        for (var feature : features) {
            feature.report(plan);
        }
    }

    /** Stops all features. A step that fails is logged, and the others follow. */
    void stop(ServerPlan plan) {
        progress.set(LifecycleState.DRAINING);
        for (var feature : features) {
            StopStep.run(failure(feature), () -> feature.retire(plan));
        }
        var ticker = plan.network().ticker();
        var endNanos = ticker.nanos() + plan.settings().get(HttpOptions.GRACE_TIMEOUT).toNanos();
        for (var feature : features.reversed()) {
            var grace = Duration.ofNanos(Math.max(0, endNanos - ticker.nanos()));
            StopStep.run(failure(feature), () -> feature.stop(grace));
        }
        progress.set(LifecycleState.STOPPED);
    }

    private static String failure(Feature feature) {
        return feature.getClass().getSimpleName() + " did not stop cleanly";
    }

    LifecycleState state() {
        var reached = progress.get();
        if (reached != LifecycleState.READY) {
            return reached;
        }
        if (registry.rejection().isPresent()) {
            return LifecycleState.STARTING;
        }
        return isDrained ? LifecycleState.DRAINING : LifecycleState.READY;
    }

    /** Explains the state to an operator; empty when it is ready. */
    Optional<String> whyNotReady() {
        return switch (state()) {
            case STARTING -> Optional.of(registry.rejection().orElse("it is starting"));
            case READY -> Optional.empty();
            case DRAINING, STOPPED ->
                    Optional.of(isStopping() ? "it is stopping" : "an operator has drained it");
        };
    }

    void drain(boolean drained) {
        isDrained = drained;
    }

    boolean isReady() {
        return state() == LifecycleState.READY;
    }

    /** Whether the stop has begun. */
    boolean isStopping() {
        return progress.get().compareTo(LifecycleState.DRAINING) >= 0;
    }

    List<Metric> metrics() {
        return features.stream().flatMap(feature -> feature.currentMetrics().stream()).toList();
    }

    List<WorkerStatus> workers() {
        return features.stream().flatMap(feature -> feature.workerStatuses().stream()).toList();
    }
}
