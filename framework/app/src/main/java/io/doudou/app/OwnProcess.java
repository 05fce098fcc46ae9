package io.doudou.app;

import io.doudou.fault.ServiceException;

import java.io.UncheckedIOException;
import java.time.Duration;

/** The host in production: signals stop the application, and the process ends with it. */
record OwnProcess(Launch launch) implements Host {

    @Override
    public void watchMain(Application application) {
        FailedMain.watch(
                application::isOpening,
                () -> {
                    application.close();
                    launch.ended();
                });
    }

    @Override
    public void run(Application application, Duration stopLimit) {
        var signals = launch.handleSignals(stopLimit);
        try {
            application.start();
        } catch (UncheckedIOException | ServiceException | IllegalArgumentException failure) {
            signals.stop(1);
            throw launch.failed(failure);
        } catch (RuntimeException | Error unexpected) {
            signals.stop(1);
            signals.endProcessAfter(Thread.currentThread());
            throw unexpected;
        }
        try {
            signals.await();
        } catch (InterruptedException stop) {
            Thread.currentThread().interrupt();
        }
        try {
            application.close();
        } finally {
            launch.ended(signals);
        }
    }

    @Override
    public void started(Application application, Runnable report) {
        report.run();
    }
}
