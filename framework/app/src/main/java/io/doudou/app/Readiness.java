package io.doudou.app;

import io.doudou.fault.ServiceException;
import io.doudou.health.Check;
import io.doudou.http.Surface;
import io.doudou.task.WorkerStatus;
import io.doudou.task.Workers;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * Tells the registry whether this node wants calls: when it is ready and no critical check fails.
 * The node stays registered either way, so callers that have no other node still reach it. The
 * registry is written only when the answer changes. Thread-safe.
 */
final class Readiness {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    /** The pause between two runs of the critical checks. */
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final Lifecycle lifecycle;
    private final ProgramResources resources;
    private final Subscriptions subscriptions;
    private final Ticker ticker = Ticker.system();
    private final Workers workers = new Workers(ticker);

    private volatile Surface.@Nullable CriticalChecks checks;
    private volatile List<String> failing = List.of();

    // Guarded by this, which is held while the registry is written, to keep the writes in order.
    private @Nullable Announcement announcement;
    private Told told = Told.UNKNOWN;
    private Optional<String> logged = Optional.empty();

    /** What the registry has; unknown after a failed write. */
    private enum Told {
        SERVING,
        NOT_SERVING,
        OUTDATED,
        UNKNOWN
    }

    Readiness(Lifecycle lifecycle, ProgramResources resources, Subscriptions subscriptions) {
        this.lifecycle = lifecycle;
        this.resources = resources;
        this.subscriptions = subscriptions;
    }

    void follow(Surface.CriticalChecks critical) {
        checks = critical;
    }

    /** Registers the node; as serving only if nothing else has to happen before it is ready. */
    synchronized void register(Announcement services) {
        announcement = services;
        tell(services, subscriptions.isEmpty() && !hasCriticalChecks());
    }

    private boolean hasCriticalChecks() {
        return resources.checks().stream().anyMatch(Check::critical);
    }

    /** Updates the registry now, and then in the background. */
    void begin() {
        if (checks == null && hasCriticalChecks()) {
            LOG.log(
                    Level.WARNING,
                    "health checks never run, so this node gets calls while they would fail; add"
                            + " the artifact doudou-management");
        }
        try {
            update();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        workers.create(
                        "readiness",
                        () -> {
                            ticker.sleep(INTERVAL);
                            update();
                        })
                .start();
    }

    /** In development no probe asks, but the log should name a missing table at the save. */
    void checkOnce() {
        if (hasCriticalChecks()) {
            Thread.ofVirtual()
                    .name("readiness")
                    .start(() -> {
                        try {
                            update();
                        } catch (InterruptedException stopped) {
                            Thread.currentThread().interrupt();
                        }
                    });
        }
    }

    private void update() throws InterruptedException {
        if (checks != null && !lifecycle.isStopping()) {
            failing = checks.failing();
        }
        publish();
    }

    /** Drains the node, or ends that; returns whether the registry has the result. */
    boolean drain(boolean isDrained) {
        lifecycle.drain(isDrained);
        return publish();
    }

    /** Writes a registration that has changed. */
    synchronized void registerAgain() {
        told = Told.OUTDATED;
        var _ = publish();
    }

    private synchronized boolean publish() {
        if (announcement == null || lifecycle.isStopping()) {
            return true;
        }
        var obstacle = lifecycle.whyNotReady().or(this::failingCheck);
        log(obstacle);
        var hadFailed = told == Told.UNKNOWN;
        try {
            tell(announcement, obstacle.isEmpty());
            return !announcement.isPending();
        } catch (ServiceException | IllegalArgumentException outage) {
            if (!hadFailed) {
                LOG.log(
                        Level.WARNING,
                        "cannot tell the registry whether this node wants calls, and will retry:"
                                + " {0}",
                        outage.getMessage());
            }
            return false;
        }
    }

    /** Runs the critical checks, and says why the node is not ready; empty if it is. */
    Optional<String> obstacle() throws InterruptedException {
        var state = lifecycle.whyNotReady();
        return state.isPresent() || checks == null ? state : reason(checks.failing());
    }

    private Optional<String> failingCheck() {
        return reason(failing);
    }

    private static Optional<String> reason(List<String> failing) {
        return failing.stream().findFirst().map(name -> "the check " + name + " has not passed");
    }

    private void log(Optional<String> obstacle) {
        if (!obstacle.equals(logged)) {
            logged = obstacle;
            LOG.log(
                    Level.INFO,
                    obstacle.map("this node wants no calls: "::concat)
                            .orElse("this node wants calls now"));
        }
    }

    private void tell(Announcement services, boolean isServing) {
        var wanted = isServing ? Told.SERVING : Told.NOT_SERVING;
        if (told != wanted) {
            told = Told.UNKNOWN;
            if (isServing) {
                services.register();
            } else {
                services.registerAsNotServing();
            }
            told = wanted;
        }
    }

    List<WorkerStatus> workers() {
        return workers.statuses();
    }

    /** Waits for a running write, which would otherwise undo the deregistration. */
    synchronized void end() {
        workers.close();
    }
}
