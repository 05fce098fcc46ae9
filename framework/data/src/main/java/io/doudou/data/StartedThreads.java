package io.doudou.data;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;

import org.jspecify.annotations.Nullable;

import java.lang.ref.WeakReference;
import java.sql.SQLException;
import java.util.function.Supplier;

/**
 * Recognizes a thread that was created inside a transaction, and has got nothing of its context. A
 * write there would escape the rollback. A pool that has its threads already is not seen.
 * Thread-safe.
 */
final class StartedThreads implements StatementListener {

    private static final String PROBLEM =
            "this write runs on a thread that a transaction has started without Parallel, so a"
                    + " rollback would not undo it: write on the transaction's own thread, or start"
                    + " the work in database.afterCommit with Parallel.on(pool); for work of the"
                    + " program itself, use Caller.PROGRAM.run";

    /** Weak, because the thread of a pool outlives the transaction. */
    private final ThreadLocal<@Nullable WeakReference<Session>> starter;

    private final Connections connections;
    private final boolean isStrict;

    /**
     * @param current the transaction of the thread that asks
     * @param isStrict false if earlier defaults allow such a write
     */
    StartedThreads(Supplier<@Nullable Session> current, Connections connections, boolean isStrict) {
        this.connections = connections;
        this.isStrict = isStrict;
        this.starter =
                new InheritableThreadLocal<@Nullable WeakReference<Session>>() {
                    @Override
                    protected @Nullable WeakReference<Session> childValue(
                            @Nullable WeakReference<Session> ofParent) {
                        var session = current.get();
                        return session == null ? null : new WeakReference<>(session);
                    }
                };
    }

    /** Lets the threads that the current one creates learn of its transaction. */
    void watch() {
        var _ = starter.get();
    }

    /** Whether the current thread is such a one. */
    boolean isCurrent() {
        var scope = CallScope.current();
        return scope.requestId().isEmpty()
                && !scope.caller().equals(Caller.PROGRAM)
                && starter.get() != null;
    }

    /**
     * The thread of a pool may work for another request, and so may a virtual thread after the
     * transaction's end. These only get a warning. Doudou's own threads, as the outbox's, get none.
     */
    @Override
    public Run begin(Execution execution) throws SQLException {
        if (ForeignTransaction.mayWrite(execution.sql(), connections.dialect())) {
            var known = starter.get();
            var session = known == null ? null : known.get();
            boolean isOpen = session != null && session.isOpen();
            boolean isVirtual = Thread.currentThread().isVirtual();
            if (!(isOpen || isVirtual) || !CallSites.hasCaller()) {
                starter.remove();
                return _ -> {};
            }
            boolean escapes = isOpen && isVirtual;
            var warnings = connections.callSiteWarnings();
            if (escapes && isStrict) {
                throw warnings.refusal(PROBLEM);
            }
            warnings.warn(PROBLEM + (escapes ? " (an error from doudou.defaults 0.6.0 on)" : ""));
        }
        return _ -> {};
    }
}
