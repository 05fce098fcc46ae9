package io.doudou.app;

import io.doudou.app.feature.ServerPlan;
import io.doudou.broker.StoredQueue;
import io.doudou.call.Caller;
import io.doudou.figure.Figure;
import io.doudou.health.Check;
import io.doudou.health.LifecycleState;
import io.doudou.health.Surroundings;
import io.doudou.http.LogLevels;
import io.doudou.http.LoginScheme;
import io.doudou.http.NodeRecorder;
import io.doudou.http.Routes;
import io.doudou.http.Surface;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.outgoing.UrlConnections;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.task.WorkerStatus;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The view of an application that management extensions get. */
record ApplicationView(
        ServerPlan plan,
        Plugins plugins,
        Lifecycle lifecycle,
        Connections connections,
        ProgramResources resources,
        Registration registration,
        Readiness readiness,
        Subscriptions subscribed,
        Observers observers,
        Launch launch,
        Host host)
        implements Surface.Mounted, NodeRecorder.Holder {

    @Override
    public Optional<NodeRecorder> recorder() {
        return recording();
    }

    @Override
    public Optional<NodeRecorder> recording() {
        return observers.recorder();
    }

    @Override
    public void reportAtStart(Consumer<String> report) {
        plan.pageReports().add(report);
    }

    @Override
    public Settings settings() {
        return plan.settings();
    }

    @Override
    public List<Option<?>> options() {
        return plugins.options();
    }

    @Override
    public List<Routes> services() {
        return plan.services();
    }

    @Override
    public Roster roster() {
        registration.describe();
        return connections.registry().roster();
    }

    @Override
    public boolean ready() {
        return lifecycle.isReady();
    }

    @Override
    public LifecycleState state() {
        return lifecycle.state();
    }

    @Override
    public Optional<String> whyNotReady() {
        return lifecycle.whyNotReady();
    }

    @Override
    public boolean isStopping() {
        return lifecycle.isStopping();
    }

    @Override
    public boolean drain(boolean isDrained) {
        return readiness.drain(isDrained);
    }

    @Override
    public void follow(Surface.CriticalChecks checks) {
        readiness.follow(checks);
    }

    @Override
    public List<Check> checks() {
        return resources.checks();
    }

    @Override
    public List<Service> announced() {
        registration.describe();
        return registration.services();
    }

    @Override
    public void look(Check check) throws Exception {
        var context = new Surroundings(check.limit(), connections.registry(), announced());
        ScopedValue.where(UrlConnections.SETTINGS, settings())
                .call(() ->
                        Caller.PROGRAM.call(() -> {
                            check.inspection().look(context);
                            return check;
                        }));
    }

    @Override
    public List<Supplier<String>> libraryMetrics() {
        return resources.libraryMetrics();
    }

    @Override
    public List<Figure> figures() {
        return Figure.listOf(lifecycle.metrics());
    }

    @Override
    public List<Surface.Subscribed> subscriptions() {
        return subscribed.open();
    }

    @Override
    public List<StoredQueue> storedQueues() {
        var all = new ArrayList<>(resources.all().storedQueues());
        all.addAll(connections.broker().abandonedQueues());
        return all;
    }

    @Override
    public boolean hidesAbandonedQueues() {
        return connections.broker().hidesAbandonedQueues();
    }

    @Override
    public List<WorkerStatus> workers() {
        return lifecycle.workers();
    }

    @Override
    public List<LoginScheme> logins() {
        return plan.logins();
    }

    @Override
    public Optional<LogLevels> logLevels() {
        return Optional.of(launch.logLevels());
    }

    @Override
    public boolean live() {
        return host.replacesCode();
    }

    @Override
    public Optional<String> problem() {
        return host.problem();
    }
}
