package io.doudou.app;

import io.doudou.app.feature.Feature;
import io.doudou.app.feature.ServerPlan;
import io.doudou.health.Check;
import io.doudou.wiring.SystemProgram.Trait;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;

/** The host in a system that is packed as one process: {@link OneProcess} stops the application. */
final class SharedProcess implements Host {

    private static final Logger LOG = System.getLogger(Application.class.getName());

    private final HostedProgram program;
    private final CountDownLatch stopped = new CountDownLatch(1);

    SharedProcess(HostedProgram program) {
        this.program = program;
    }

    /** The gateway's readiness is that of the process. */
    @Override
    public void watchMain(Application application) {
        program.created(application);
        for (var other : program.behind()) {
            application.check(Check.ping("service " + other.model().name(), () -> require(other)));
        }
    }

    private static void require(HostedProgram other) throws InterruptedException {
        var obstacle = other.application().whyNotReady();
        if (obstacle.isPresent()) {
            throw new IllegalStateException(obstacle.get());
        }
    }

    @Override
    public void configure(ServerPlan plan) {
        plan.shareMemory(program.process().memory());
        if (!isFront()) {
            plan.stayInProcess();
        }
        var jobs = program.application().electedJobs();
        if (!jobs.isEmpty() && !program.process().settings().isAlone()) {
            throw new IllegalArgumentException(
                    "the job %s is for one node, but each replica of this process would run it; add app.use(JobLeases.in(database)), or %s"
                            .formatted(jobs.getFirst(), ProcessRegistry.IF_ALONE));
        }
    }

    private boolean isFront() {
        return program.model().has(Trait.GATEWAY);
    }

    @Override
    public Feature beforePort() {
        return new Feature() {
            @Override
            public void start(ServerPlan plan) {
                // A main that only pretends to be a gateway would put all its methods on the port.
                if (isFront() != plan.forwarding().isPresent()) {
                    throw new HostedProgram.Refusal(
                            "its doudou.contract and its code disagree on \"runs gateway\"");
                }
                program.awaitStart(program.behind());
                releasePort();
            }
        };
    }

    private void releasePort() {
        try {
            program.process().settings().releasePortOf(program.model());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    @Override
    public void run(Application application, Duration stopLimit) {
        program.runs();
        application.start();
        try {
            stopped.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        application.close();
    }

    @Override
    public void started(Application application, Runnable report) {
        report.run();
        if (!isFront()) {
            LOG.log(Level.INFO, "started");
        }
        program.started();
    }

    @Override
    public void stop(Duration grace) {
        program.stopped();
        stopped.countDown();
    }
}
