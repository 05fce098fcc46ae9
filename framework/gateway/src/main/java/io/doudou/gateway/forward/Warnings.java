package io.doudou.gateway.forward;

import io.doudou.warning.WarnOnce;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;

/** Warnings that requests cause, each logged once. Thread-safe. */
final class Warnings {

    private static final Logger LOG = System.getLogger(Forwarding.class.getName());

    /** Clients may choose the subjects. */
    private static final int SUBJECTS_MAX = 100;

    private final WarnOnce subjects = new WarnOnce(SUBJECTS_MAX);

    void once(String subject, String format, Object... arguments) {
        if (subjects.isDue(subject)) {
            LOG.log(Level.WARNING, format, arguments);
        }
    }
}
