package io.doudou.http.dispatch;

import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;

/**
 * Logs the requests that fail during an outage: the first with its stack trace, and then their
 * number. Thread-safe.
 */
public final class OutageLog {

    private static final Duration COUNT_INTERVAL = Duration.ofSeconds(10);

    /** An outage is over after so many counts without a failure. */
    private static final int QUIET_COUNTS = 3;

    /** Programs can invent codes. */
    private static final int OUTAGES_MAX = 100;

    private final Logger log;
    private final Ticker ticker;

    // Guarded by this. By the code of the fault.
    private final Map<String, Count> outages = new HashMap<>();

    private record Count(long requests, String last) {
        static final Count NONE = new Count(0, "");
    }

    OutageLog(Logger log, Ticker ticker) {
        this.log = log;
        this.ticker = ticker;
    }

    /**
     * @param message names the request
     */
    void failed(String code, String message, Throwable failure) {
        var line = "%s with 503 %s: %s".formatted(message, code, failure.getMessage());
        if (isFirst(code, line)) {
            log.log(Level.ERROR, line, failure);
        } else {
            log.log(Level.DEBUG, line);
        }
    }

    private synchronized boolean isFirst(String code, String line) {
        if (outages.computeIfPresent(code, (_, count) -> new Count(count.requests() + 1, line))
                != null) {
            return false;
        }
        if (outages.size() < OUTAGES_MAX) {
            outages.put(code, Count.NONE);
            Thread.ofVirtual().name("doudou-outage").start(() -> countUntilQuiet(code));
        }
        return true;
    }

    private void countUntilQuiet(String code) {
        try {
            int quiet = 0;
            do {
                ticker.sleep(COUNT_INTERVAL);
                quiet = report(code, quiet);
            } while (quiet < QUIET_COUNTS);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            var _ = report(code, QUIET_COUNTS);
        }
    }

    /** Returns the new number of quiet counts, and ends the outage if there are enough. */
    private synchronized int report(String code, int quiet) {
        var count = Objects.requireNonNull(outages.put(code, Count.NONE));
        if (count.requests() > 0) {
            log.log(
                    Level.WARNING,
                    "%s more requests have failed in %s s; the last: %s"
                            .formatted(count.requests(), COUNT_INTERVAL.toSeconds(), count.last()));
        }
        int next = count.requests() > 0 && quiet < QUIET_COUNTS ? 0 : quiet + 1;
        if (next >= QUIET_COUNTS) {
            outages.remove(code);
            log.log(
                    Level.INFO,
                    "no request has failed with 503 %s for %s s"
                            .formatted(code, COUNT_INTERVAL.toSeconds() * QUIET_COUNTS));
        }
        return next;
    }
}
