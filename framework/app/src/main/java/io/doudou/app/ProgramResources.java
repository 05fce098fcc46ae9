package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.call.Caller;
import io.doudou.figure.Metric;
import io.doudou.health.Check;
import io.doudou.health.warm.StartCheck;
import io.doudou.health.warm.Warmable;
import io.doudou.process.Resources;
import io.doudou.process.StopTasks;
import io.doudou.task.WorkerStatus;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/**
 * The resources, health checks and stop actions of a program, and the connections that they use.
 */
final class ProgramResources implements Feature {

    private final Connections connections;
    private final Resources resources = new Resources();
    private final List<Check> checks = new ArrayList<>();
    private final List<Supplier<String>> libraryMetrics = new ArrayList<>();
    private final StopTasks stopTasks = new StopTasks();

    ProgramResources(Connections connections) {
        this.connections = connections;
    }

    Resources all() {
        return resources;
    }

    void add(Check check) {
        if (checks.stream().map(Check::name).anyMatch(check.name()::equals)) {
            throw new IllegalArgumentException("two checks are named \"" + check.name() + "\"");
        }
        checks.add(check);
    }

    List<Check> checks() {
        return List.copyOf(checks);
    }

    List<Warmable> warmable() {
        var all = new ArrayList<>(resources.warmable());
        for (var check : checks) {
            if (check.inspection() instanceof Warmable part) {
                all.add(part);
            }
        }
        return all;
    }

    void addMetrics(Supplier<String> scrape) {
        libraryMetrics.add(scrape);
    }

    List<Supplier<String>> libraryMetrics() {
        return List.copyOf(libraryMetrics);
    }

    void beforeStop(Runnable action) {
        stopTasks.add(() -> Caller.PROGRAM.run(action));
    }

    @Override
    public void start(ServerPlan plan) {
        try {
            for (var check : checks) {
                if (check.inspection() instanceof StartCheck part) {
                    part.checkStart();
                }
            }
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void retire(ServerPlan plan) {
        stopTasks.run();
    }

    /**
     * Resources flush through the connections, whose last deliveries may in turn use a resource.
     */
    @Override
    public void stop(Duration grace) {
        resources.flush();
        connections.close();
        resources.close();
    }

    @Override
    public List<Metric> currentMetrics() {
        return resources.metrics();
    }

    @Override
    public List<WorkerStatus> workerStatuses() {
        var all = new ArrayList<>(connections.workers());
        all.addAll(resources.workers());
        return all;
    }
}
