package io.doudou.data.outbox;

import io.doudou.data.Database;
import io.doudou.data.DatabaseUnavailable;
import io.doudou.data.OutcomeUnknown;
import io.doudou.data.TransactionConflict;
import io.doudou.fault.ServiceException;
import io.doudou.task.Worker;
import io.doudou.task.Workers;

import java.time.Duration;
import java.util.function.Supplier;

/**
 * A background task on the database that repeats a step. It waits out failures of the database,
 * which the {@link Dispatcher} logs, and those of the registry. Thread-safe.
 */
final class Loop {

    private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

    private final Database database;
    private final Supplier<Duration> step;
    private final Signal signal = new Signal();
    private final Worker worker;
    private volatile boolean isStopped;

    /**
     * @param step returns the pause before the next one, which {@link #wake} cuts short
     */
    Loop(Workers workers, String name, Database database, Supplier<Duration> step) {
        this.database = database;
        this.step = step;
        this.worker = workers.create(name, this::run);
    }

    void start() {
        worker.start();
    }

    void wake() {
        signal.raise();
    }

    void wakeWithin(Duration max) {
        signal.raiseWithin(max);
    }

    /** Lets no further step begin. */
    void stop() {
        isStopped = true;
        wake();
    }

    /** Waits after {@link #stop} for the running step. */
    void join(Duration max) {
        try {
            worker.join(max);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() throws InterruptedException {
        if (isStopped || database.isClosed()) {
            worker.close();
            return;
        }
        var pause = RETRY_PAUSE;
        try {
            pause = step.get();
            worker.recovered();
        } catch (DatabaseUnavailable
                | OutcomeUnknown
                | TransactionConflict
                | ServiceException failure) {
            worker.hindered(String.valueOf(failure.getMessage()));
        } catch (RuntimeException failure) {
            if (!database.isClosed()) {
                throw failure;
            }
        }
        signal.await(pause);
    }
}
