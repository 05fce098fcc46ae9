package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.http.NodeRecorder;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.Tracing;
import io.doudou.http.client.CallFilters;
import io.doudou.http.client.Client;
import io.doudou.job.Job;
import io.doudou.logging.StepLog;
import io.doudou.option.Settings;
import io.doudou.process.Resources;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Optional;

/**
 * The observers of an application's work: the tracing that exports spans, and the recorder of the
 * console. Either may be missing. Set up by one thread.
 */
final class Observers implements Feature {

    private final Optional<NodeRecorder> recorder;
    private volatile Optional<Tracing> tracing;
    private volatile Optional<Runnable> endOfListening = Optional.empty();

    Observers(Plugins plugins, Settings settings, Ticker ticker) {
        this.recorder = plugins.managementExtensions().recorder(settings, ticker);
        this.tracing = plugins.tracing();
        if (recorder.isPresent()) {
            StepLog.install();
            tracing.ifPresent(recorder.get()::exportTo);
            tracing = Optional.of(recorder.get());
        }
    }

    Optional<NodeRecorder> recorder() {
        return recorder;
    }

    /** The tracing that reaches both. */
    Optional<Tracing> tracing() {
        return tracing;
    }

    /** Replaces the tracing that exports. */
    void exportTo(Tracing exporter, CallFilters calls, Resources resources) {
        if (recorder.isPresent()) {
            recorder.get().exportTo(exporter);
        } else {
            tracing = Optional.of(exporter);
            calls.trace(exporter);
            exporter.resources().ifPresent(resources::recordSpans);
        }
    }

    void noteService(Routes routes) {
        if (recorder.isPresent()) {
            recorder.get().noteService(routes.service());
        }
    }

    void noteClient(String service) {
        if (recorder.isPresent()) {
            recorder.get().noteClient(service);
        }
    }

    Job recorded(Job job) {
        return recorder.isPresent() ? recorder.get().recorded(job) : job;
    }

    @Override
    public void configure(ServerPlan plan) {
        if (recorder.isPresent()) {
            recorder.get()
                    .start(plan.services(), plan.settings().get(ApplicationOptions.SERVICE_NAME));
        }
    }

    /** Traces all routes but those of management, which are known only now. */
    @Override
    public void start(ServerPlan plan) {
        endOfListening = recorder.flatMap(NodeRecorder::background).map(StepLog::listen);
        if (tracing.isPresent()) {
            var untraced = Collections.<Route>newSetFromMap(new IdentityHashMap<>());
            untraced.addAll(plan.managementRoutes());
            plan.trace(route -> untraced.contains(route) ? Optional.empty() : of(route));
        }
    }

    @Override
    public void stop(Duration grace) {
        endOfListening.ifPresent(Runnable::run);
    }

    /** The tracing of the requests of a route. */
    private Optional<Tracing> of(Route route) {
        return recorder.isPresent() ? Optional.of(recorder.get().requests(route)) : tracing;
    }

    /** The client of a service of this process, with spans if they are recorded. */
    Client recorded(String service, Client inProcess) {
        return recorder.isPresent()
                ? new RecordedInProcessClient(recorder.get(), service, inProcess)
                : inProcess;
    }
}
