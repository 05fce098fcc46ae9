package io.doudou.data;

import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.SQLException;

/** Warns of a mistake in the program once for each place that makes it. Thread-safe. */
final class CallSiteWarnings {

    private static final Logger LOG = Logs.DATABASE;

    private static final int PLACES_MAX = 100;

    private final WarnOnce given = new WarnOnce(PLACES_MAX);

    /** Each one is logged, because its exception may go into a future that nothing reads. */
    SQLException refusal(String message) {
        LOG.log(Level.ERROR, "refused: " + message + " (at " + CallSites.caller() + ")");
        return new SQLException(message);
    }

    void warn(String message) {
        var line = message + " (at " + CallSites.caller() + ")";
        if (given.isDue(line)) {
            LOG.log(Level.WARNING, line);
        }
    }
}
