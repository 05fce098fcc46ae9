package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.option.LiveSettings;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.task.Worker;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** Watches the file of the live settings, and shows in health why a change has no effect. */
final class LiveWatch implements Feature {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    /** A change counts once two reads in a row have seen it. */
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Plugins plugins;
    private final Launch launch;
    private final Workers workers = new Workers(Ticker.system());
    private @Nullable Worker worker;

    // Used by the worker only.
    private Optional<String> reported = Optional.empty();

    LiveWatch(Plugins plugins, Launch launch) {
        this.plugins = plugins;
        this.launch = launch;
    }

    /**
     * Returns a copy of the settings with the live ones, as their file has them now.
     *
     * @throws IllegalArgumentException if it cannot be read
     */
    static Settings addTo(Settings settings) {
        return LiveSettings.addTo(
                settings, settings.get(ApplicationOptions.LIVE_SETTINGS), Ticker.system().now());
    }

    @Override
    public void configure(ServerPlan plan) {
        var settings = plan.settings();
        var live = LiveSettings.of(settings);
        if (live.hasFile() && StricterRule.IGNORED_SETTINGS.binds(settings)) {
            live.requireValuesAtStart(settings, plugins.optionsFor(settings));
        }
    }

    /** All parts that follow the settings have started by now. */
    @Override
    public void ready(ServerPlan plan) {
        var settings = plan.settings();
        var live = LiveSettings.of(settings);
        launch.followLogLevel(settings);
        if (live.hasFile()) {
            var atStart = live.mistakesAtStart(settings, plugins.optionsFor(settings));
            worker = workers.create("live-settings", () -> look(live, settings, atStart));
            worker.start();
        }
    }

    private void look(LiveSettings live, Settings settings, Map<String, String> atStart)
            throws InterruptedException {
        Ticker.system().sleep(INTERVAL);
        try {
            var changed = live.update(settings, plugins::options, Ticker.system().now());
            if (!changed.isEmpty()) {
                LOG.log(Level.INFO, "live settings have changed: {0}", String.join(", ", changed));
            }
            var ignored = new ArrayList<>(live.ignoredChanges(plugins::options));
            atStart.keySet().stream()
                    .filter(live::isUnchanged)
                    .map(atStart::get)
                    .forEach(ignored::add);
            report(Optional.of(String.join("; ", ignored)).filter(it -> !it.isEmpty()));
        } catch (IllegalArgumentException refused) {
            report(Optional.of("the last good live settings stay: " + refused.getMessage()));
        }
    }

    private void report(Optional<String> problem) {
        var status = Objects.requireNonNull(worker);
        problem.ifPresentOrElse(status::hindered, status::recovered);
        if (!problem.equals(reported)) {
            reported = problem;
            problem.ifPresent(it -> LOG.log(Level.WARNING, "{0}", it));
        }
    }

    @Override
    public void stop(Duration grace) {
        workers.close();
    }

    @Override
    public List<WorkerStatus> workerStatuses() {
        return workers.statuses();
    }
}
