package io.doudou.data;

import io.doudou.fault.Fault;
import io.doudou.stream.progress.ResponseProgress;
import io.doudou.stream.progress.ResponseProgress.Wait;
import io.doudou.task.Worker;
import io.doudou.task.Workers;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Ends a response that holds a connection while its client reads nothing. The connection's locks
 * would block a migration, and with that all statements behind it. Thread-safe.
 */
final class StalledResponses {

    private static final Duration INTERVAL_MAX = Duration.ofSeconds(1);
    private static final int CHECKS_PER_LIMIT_MIN = 4;

    private final Map<Connection, Loan> loans = new ConcurrentHashMap<>();
    private final Duration limit;
    private final Ticker ticker;
    private final Worker worker;
    private volatile boolean isStarted;

    /** A connection that a response has borrowed. Only the worker changes it. */
    private static final class Loan {
        private final ResponseProgress response;
        private @Nullable Wait wait;
        private long sinceNanos;

        Loan(ResponseProgress response) {
            this.response = response;
        }
    }

    /**
     * @param limit zero for none
     */
    StalledResponses(Duration limit, Workers workers, Ticker ticker) {
        this.limit = limit;
        this.ticker = ticker;
        this.worker = workers.create("database-readers", this::watch);
    }

    /** Watches a connection of the pool if this thread works for a response, and returns it. */
    Connection add(Connection borrowed) {
        var response = ResponseProgress.current();
        if (response != null && !limit.isZero()) {
            loans.put(borrowed, new Loan(response));
            if (!isStarted) {
                isStarted = true;
                worker.start();
            }
        }
        return borrowed;
    }

    void remove(Connection borrowed) {
        loans.remove(ConnectionProxy.pooled(borrowed));
    }

    private void watch() throws InterruptedException {
        var part = limit.dividedBy(CHECKS_PER_LIMIT_MIN);
        ticker.sleep(part.compareTo(INTERVAL_MAX) < 0 ? part : INTERVAL_MAX);
        // Libraries close their connections themselves.
        loans.keySet().removeIf(ConnectionPool::isLost);
        loans.values().forEach(this::check);
    }

    @SuppressWarnings("ReferenceEquality") // Equal waits may have progress between them.
    private void check(Loan loan) {
        var wait = loan.response.currentWait();
        if (wait != loan.wait) {
            loan.wait = wait;
            loan.sinceNanos = ticker.nanos();
        }
        if (wait == null) {
            return;
        }
        if (ticker.nanos() - loan.sinceNanos < Breakpoints.outlast(limit).toNanos()) {
            wait.retry().run();
        } else {
            loan.sinceNanos = ticker.nanos();
            end(wait);
        }
    }

    private void end(Wait wait) {
        var setting = DatabaseOptions.READER_TIMEOUT.key();
        Logs.DATABASE.log(
                Level.WARNING,
                "ended a response that held a database connection while its client read nothing"
                        + " for %s ms; send pages, or raise %s"
                                .formatted(limit.toMillis(), setting));
        var reason = "The client did not read the response in time (" + setting + ").";
        wait.end().accept(new Fault(408, "response.stalled", reason));
    }
}
