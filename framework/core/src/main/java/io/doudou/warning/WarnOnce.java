package io.doudou.warning;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Says whether a warning is due: only the first time, or the first time for each subject.
 * Thread-safe.
 *
 * <pre>{@code
 * if (isMisspelt(name) && misspelt.isDue(name)) {
 *     LOG.log(Level.WARNING, "{0} is not a setting", name);
 * }
 * }</pre>
 */
public final class WarnOnce {

    private static final int SUBJECTS_MAX = 1000;

    private final int subjectsMax;
    private final Set<Object> subjects = ConcurrentHashMap.newKeySet(0);

    /** For one warning, or for subjects that the program's code chooses. */
    public WarnOnce() {
        this(SUBJECTS_MAX);
    }

    /** Further subjects get no warning, so that clients who choose them cannot fill the memory. */
    public WarnOnce(int subjectsMax) {
        this.subjectsMax = subjectsMax;
    }

    /** Returns true for the first call. */
    public boolean isDue() {
        return isDue(this);
    }

    /** Returns true for the first call with an equal subject, which is remembered. */
    public boolean isDue(Object subject) {
        return !subjects.contains(subject)
                && subjects.size() < subjectsMax
                && subjects.add(subject);
    }

    /** Whether {@link #isDue()} was called, so that a costly check can be left out. */
    public boolean wasGiven() {
        return subjects.contains(this);
    }
}
