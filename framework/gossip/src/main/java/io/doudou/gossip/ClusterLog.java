package io.doudou.gossip;

import io.doudou.time.Ticker;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.HashMap;
import java.util.Map;

/**
 * The rate-limited logger of a cluster. Warnings that remote hosts can trigger are logged at most
 * once a minute for each kind and source. Used by the event loop only, except for {@link #warn}.
 */
final class ClusterLog {

    private static final Logger LOG = System.getLogger(Cluster.class.getName());
    private static final long QUIET_NANOS = 60_000_000_000L;
    private static final int KINDS_MAX = 512;
    private static final long SECOND_NANOS = 1_000_000_000L;
    private static final int CHANGES_PER_SECOND = 100;

    private final String name;
    private final Ticker ticker;
    private final Map<String, Long> lastLoggedNanos = new HashMap<>();
    private long secondNanos;
    private int changes;

    ClusterLog(String name, Ticker ticker) {
        this.name = name;
        this.ticker = ticker;
        this.secondNanos = ticker.nanos();
    }

    void info(String message) {
        LOG.log(Level.INFO, "{0}: {1}", name, message);
    }

    /**
     * Logs a membership change. At most {@link #CHANGES_PER_SECOND} are logged each second; the
     * number of the others is logged with the first change of a later second.
     */
    void change(String message) {
        if (ticker.nanos() - secondNanos >= SECOND_NANOS) {
            if (changes > CHANGES_PER_SECOND) {
                info("and %s more changes of members".formatted(changes - CHANGES_PER_SECOND));
            }
            secondNanos = ticker.nanos();
            changes = 0;
        }
        if (++changes <= CHANGES_PER_SECOND) {
            info(message);
        }
    }

    void debug(String message) {
        LOG.log(Level.DEBUG, "{0}: {1}", name, message);
    }

    void warn(String message) {
        LOG.log(Level.WARNING, "{0}: {1}", name, message);
    }

    /**
     * Logs a warning, unless one of the same kind was logged within the last minute.
     *
     * @param kind the key by which repeats are recognized: the type of the warning and its source
     */
    void warnOnce(String kind, String message) {
        if (isNew(kind)) {
            warn(message);
        }
    }

    private boolean isNew(String kind) {
        var last = lastLoggedNanos.get(kind);
        if (last != null && ticker.nanos() - last < QUIET_NANOS) {
            return false;
        }
        if (lastLoggedNanos.size() >= KINDS_MAX) {
            lastLoggedNanos.clear();
        }
        lastLoggedNanos.put(kind, ticker.nanos());
        return true;
    }

    /** Logs an unexpected exception with its stack trace, at most once a minute for each origin. */
    void defect(Throwable defect) {
        var stackTrace = defect.getStackTrace();
        if (isNew(
                "defect "
                        + (stackTrace.length == 0 ? defect.getClass().getName() : stackTrace[0]))) {
            LOG.log(Level.ERROR, name + ": failed unexpectedly, and continues", defect);
        }
    }
}
