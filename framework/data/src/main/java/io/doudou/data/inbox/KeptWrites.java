package io.doudou.data.inbox;

import io.doudou.data.Database;
import io.doudou.data.Housekeeping;
import io.doudou.data.OutcomeUnknown;
import io.doudou.data.engine.Interrupts;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;

/**
 * The writes of one attempt that are done again if its transaction does not commit them. Not
 * thread-safe.
 */
final class KeptWrites {

    private static final ScopedValue<KeptWrites> CURRENT = ScopedValue.newInstance();

    private final Database database;
    private final List<Runnable> uncommitted = new ArrayList<>();

    KeptWrites(Database database) {
        this.database = database;
    }

    /** Runs a write; outside of an attempt, nothing else happens. */
    static void keep(Runnable write) {
        write.run();
        if (CURRENT.isBound()) {
            var kept = CURRENT.get();
            kept.uncommitted.add(write);
            kept.database.afterCommit(() -> kept.uncommitted.remove(write));
        }
    }

    /** Runs an attempt, and forgets the writes of the one before. */
    <T> T during(Callable<T> work) throws Exception {
        uncommitted.clear();
        return ScopedValue.where(CURRENT, this).call(work::call);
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
                Interrupts.deferring(() -> database.transaction(() -> keep(write)));
            } catch (RuntimeException failure) {
                first = first == null ? failure : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
