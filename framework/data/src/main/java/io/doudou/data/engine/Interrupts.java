package io.doudou.data.engine;

import io.doudou.call.Uninterruptible;
import io.doudou.data.sql.Action;
import io.doudou.fault.Cancelled;

import java.io.InterruptedIOException;
import java.nio.channels.ClosedByInterruptException;
import java.sql.SQLException;

/**
 * How database calls react to an interrupt, as when the caller of a handler hangs up: statements
 * throw {@link Cancelled}, while commits, rollbacks and cleanup go on.
 */
public final class Interrupts {

    private static final int CAUSES_MAX = 10;

    private Interrupts() {}

    /** Refuses to go on if the thread is interrupted, which it then still is. */
    public static void check() {
        if (Thread.currentThread().isInterrupted()) {
            throw new Cancelled("interrupted before a database call");
        }
    }

    /** Whether an interrupt of this thread made a call fail. */
    public static boolean caused(SQLException failure) {
        if (!Thread.currentThread().isInterrupted()) {
            return false;
        }
        var cause = failure.getCause();
        for (int i = 0; cause != null && i < CAUSES_MAX; i++, cause = cause.getCause()) {
            if (cause instanceof InterruptedException
                    || cause instanceof InterruptedIOException
                    || cause instanceof ClosedByInterruptException) {
                return true;
            }
        }
        return FailureCodes.isConnectionLost(failure);
    }

    /** Hides an earlier interrupt from the step; one that comes during it still reaches it. */
    public static <X extends Throwable> void deferring(Action<X> step) throws X {
        boolean wasInterrupted = Thread.interrupted();
        try {
            step.run();
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** Keeps all interrupts from the sockets of the step. Only a virtual thread loses them. */
    public static <X extends Throwable> void shielding(Action<X> step) throws X {
        if (Thread.currentThread().isVirtual()) {
            Uninterruptible.call(() -> {
                step.run();
                return true;
            });
        } else {
            deferring(step);
        }
    }
}
