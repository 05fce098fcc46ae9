package io.doudou.data.inbox;

import io.doudou.call.Attribution;
import io.doudou.data.Database;
import io.doudou.data.Housekeeping;
import io.doudou.data.OutcomeUnknown;
import io.doudou.data.engine.Interrupts;
import io.doudou.warning.WarnOnce;
import io.doudou.work.ConfinedPart;
import io.doudou.work.Handover;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The writes of one attempt that are done again if its transaction does not commit them. Not
 * thread-safe.
 */
final class KeptWrites implements ConfinedPart {

    private static final Work.Key<KeptWrites> CURRENT = new Work.Key<>();
    private static final WarnOnce OUTSIDE = new WarnOnce();

    private final Database database;
    private final List<Runnable> uncommitted = new ArrayList<>();

    KeptWrites(Database database) {
        this.database = database;
    }

    /** Runs a write. Outside of an attempt, no transaction would run it again. */
    static void keep(Runnable write) {
        var origin = write.getClass();
        if (CURRENT.get() == null && Work.isInTransaction() && OUTSIDE.isDue(origin)) {
            System.getLogger(Inbox.class.getName())
                    .log(
                            Level.WARNING,
                            "Inbox.keep keeps nothing outside of a method with @Once and a receiver"
                                + " with once(), so a rollback undoes this write: do it after the"
                                + " transaction",
                            new IllegalStateException("called here"));
        }
        runAndRemember(Attribution.keepingTenant(write));
    }

    private static void runAndRemember(Runnable write) {
        write.run();
        var kept = CURRENT.get();
        if (kept != null) {
            kept.uncommitted.add(write);
            kept.database.afterCommit(() -> kept.uncommitted.remove(write));
        }
    }

    /** Runs an attempt, and forgets the writes of the one before. */
    <T> T during(Callable<T> work) throws Exception {
        uncommitted.clear();
        return CURRENT.call(this, work::call);
    }

    @Override
    public @Nullable ConfinedPart handOver(Handover way) {
        return way == Handover.AWAITED ? this : null;
    }

    /** Runs a transaction, and then the writes that it has not committed. */
    <T> T around(Callable<T> transaction) throws Exception {
        boolean isOutermost = !Housekeeping.isInTransaction(database);
        T result;
        try {
            result = transaction.call();
        } catch (OutcomeUnknown mayBeCommitted) {
            throw mayBeCommitted;
        } catch (Exception failure) {
            try {
                repeat();
            } catch (RuntimeException lost) {
                lost.addSuppressed(failure);
                throw lost;
            }
            throw failure;
        }
        if (isOutermost) {
            repeat();
        }
        return result;
    }

    /** Neither a caller that has left nor a write that fails keeps the others from being done. */
    private void repeat() {
        RuntimeException first = null;
        for (var write : List.copyOf(uncommitted)) {
            try {
                Interrupts.deferring(() -> database.transaction(() -> runAndRemember(write)));
            } catch (RuntimeException failure) {
                first = first == null ? failure : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
