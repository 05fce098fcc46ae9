package io.doudou.data;

import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Logs each warning about a table once, however many DAOs a database has. Thread-safe. */
final class TableWarnings {

    private static final Logger LOG = Logs.DAO;

    private final WarnOnce logged = new WarnOnce();

    /** The message is remembered, so it must not contain values of a row. */
    void warn(String message) {
        if (logged.isDue(message)) {
            LOG.log(Level.WARNING, message);
        }
    }

    /** Warns of a call that a {@linkplain Dao#isStrict strict} DAO refuses. */
    void tolerate(String message) {
        warn(message + " (an error from doudou.defaults 0.3.0 on)");
    }
}
