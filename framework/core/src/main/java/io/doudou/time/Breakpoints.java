package io.doudou.time;

import io.doudou.api.Internal;

import java.time.Duration;

/**
 * Whether this process, or one that it calls, may stop at a breakpoint. Time limits and failure
 * detectors then wait for it.
 *
 * <p>This is no setting, because settings get copied to production; nor does a debugger's agent
 * turn it on. The mark is a system property, because a debugger suspends a whole JVM, and it counts
 * only in the process that has set it.
 */
@Internal
public final class Breakpoints {

    /** How long a breakpoint may last. The timeout headers of all protocols can express it. */
    public static final Duration PAUSE_MAX = Duration.ofDays(1);

    private static final String PROPERTY = "doudou.breakpoints";

    private Breakpoints() {}

    /** Called by the processes of {@code doudou run}, before they create an application. */
    public static void expect() {
        System.setProperty(PROPERTY, mark());
    }

    public static boolean areExpected() {
        var found = System.getProperty(PROPERTY);
        return found != null && found.equals(mark());
    }

    private static String mark() {
        return "expected in process " + ProcessHandle.current().pid();
    }

    /** This time limit, or one that outlasts a breakpoint if any are expected. */
    public static Duration outlast(Duration limit) {
        return areExpected() && limit.compareTo(PAUSE_MAX) < 0 ? PAUSE_MAX : limit;
    }

    /** This deadline, or one after the longest breakpoint if any are expected. */
    public static long postpone(long deadlineNanos) {
        return areExpected() ? deadlineNanos + PAUSE_MAX.toNanos() : deadlineNanos;
    }
}
