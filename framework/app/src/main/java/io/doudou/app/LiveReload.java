package io.doudou.app;

import io.doudou.app.feature.ServerPlan;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;

/**
 * The host in development: the application borrows a {@link LivePort} until newer code replaces it.
 */
final class LiveReload implements Host {

    private final LivePort port;
    private final Launch launch;
    private final CountDownLatch stopped = new CountDownLatch(1);

    LiveReload(LivePort port, Launch launch) {
        this.port = port;
        this.launch = launch;
    }

    @Override
    public void configure(ServerPlan plan) {
        if (port.isNode()) {
            plan.stayRegistered();
        }
        var inFlight = new InFlight();
        plan.outerFilters().addFirst(_ -> inFlight);
        plan.changeServices(routes -> routes.filtered(inFlight.streams()));
        plan.lend((server, option) ->
                port.attach(plan.settings(), option, plan.network().ticker(), server, inFlight));
    }

    @Override
    public void run(Application application, Duration stopLimit) {
        application.start();
        try {
            stopped.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        application.close();
        launch.ended();
    }

    @Override
    public void started(Application application, Runnable report) {
        if (port.isFirst()) {
            report.run();
        }
        port.started(application);
    }

    @Override
    public boolean replacesCode() {
        return true;
    }

    @Override
    public Optional<String> problem() {
        return port.problem();
    }

    @Override
    public void stop(Duration grace) {
        stopped.countDown();
    }
}
