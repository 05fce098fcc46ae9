package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.process.StopStep;
import io.doudou.registry.Service;
import io.doudou.task.WorkerStatus;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;

/** Keeps the services of this node in the registry, from the opening of the port to the stop. */
final class Registration implements Feature {

    private final Server server;
    private final Connections connections;
    private final Lifecycle lifecycle;
    private final Readiness readiness;
    private final RandomGenerator random;

    private volatile @Nullable Announcement announcement;
    private volatile @Nullable Announcement undescribed;
    private volatile @Nullable UnaryOperator<String> canaryMark;

    Registration(
            Server server,
            Connections connections,
            Lifecycle lifecycle,
            Readiness readiness,
            RandomGenerator random) {
        this.server = server;
        this.connections = connections;
        this.lifecycle = lifecycle;
        this.readiness = readiness;
        this.random = random;
    }

    /** Registers the services, and starts to check that their address can be reached. */
    @Override
    public void start(ServerPlan plan) {
        var settings = plan.settings();
        var services = Announcement.named(plan.services(), settings);
        var open = server.open();
        announcement =
                new Announcement(
                        settings, connections.registry(), services, open.address(), random);
        if (canaryMark != null) {
            announcement.markCanary(canaryMark);
        }
        if (hasCallers(plan)) {
            readiness.register(announcement);
        } else {
            announcement.registerAsItIs();
            undescribed = announcement;
        }
        var isOverHttp = open.arrivals().isEmpty() && !connections.isShared();
        if (isOverHttp && hasCallers(plan)) {
            AddressCheck.begin(
                    settings,
                    plan.network().ticker(),
                    announcement.address(),
                    () -> !lifecycle.isStopping());
        }
    }

    @Override
    public void ready(ServerPlan plan) {
        if (hasCallers(plan)) {
            readiness.begin();
        } else if (plan.lentPort().isPresent()) {
            readiness.checkOnce();
        }
    }

    /** See {@link Announcement#markCanary}. A registry that is down is told later. */
    void markCanary(UnaryOperator<String> mark) {
        canaryMark = mark;
        if (announcement != null) {
            announcement.markCanary(mark);
            readiness.registerAgain();
        }
    }

    boolean hasCallers(ServerPlan plan) {
        return isShared(plan) && !plan.services().isEmpty();
    }

    @Override
    public List<WorkerStatus> workerStatuses() {
        return readiness.workers();
    }

    /** Whether other applications see the registry. */
    boolean isShared(ServerPlan plan) {
        return connections.isShared()
                || connections.engine().pipes().isPresent()
                || Plugins.hasSharedRegistry(plan.settings());
    }

    /** Adds the endpoints to a registry that no other application sees, once a page needs them. */
    void describe() {
        if (undescribed != null && !lifecycle.isStopping()) {
            undescribed.describe();
        }
    }

    /** The services as this node has registered them. */
    List<Service> services() {
        return announcement == null ? List.of() : announcement.services();
    }

    /** Leaves the registry, and gives callers and load balancers the time to notice. */
    @Override
    public void retire(ServerPlan plan) throws InterruptedException {
        if (announcement != null) {
            readiness.end();
            if (!plan.staysRegistered() || connections.isShared()) {
                StopStep.run("cannot deregister from the registry", announcement::deregister);
            }
            server.keepServing(plan.stopDelay());
        }
    }
}
