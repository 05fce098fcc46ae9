package io.doudou.data;

import io.doudou.call.CallScope;
import io.doudou.work.Work;

import java.sql.SQLException;
import java.util.concurrent.Executor;

/**
 * Refuses a write of a parallel stream, or of a future without an executor. Nothing tells whether a
 * transaction has started such a task, so each is refused, and not only those that a race shows.
 *
 * @param isStrict false if earlier defaults allow such a write
 */
record LostContext(Connections connections, boolean isStrict) implements StatementListener {

    private static final String PROBLEM =
            "this write runs in a parallel stream, or in a future without an executor, so it has no"
                + " caller, and a rollback of the code that started it would not undo it: write on"
                + " that code's thread, or give the task to Parallel.executor(); for work of the"
                + " program itself, use Caller.PROGRAM.run";

    private static final Work.Key<Boolean> OUTSIDE_TRANSACTIONS = new Work.Key<>();

    /** Lets the tasks of an executor write, because no transaction has started them. */
    static Executor allowing(Executor executor) {
        return task ->
                executor.execute(() ->
                        OUTSIDE_TRANSACTIONS.call(
                                true,
                                () -> {
                                    task.run();
                                    return true;
                                }));
    }

    /** Whether the current thread runs such a task. */
    static boolean isCurrent() {
        return Work.isOnCommonPool()
                && OUTSIDE_TRANSACTIONS.get() == null
                && CallScope.current().requestId().isEmpty()
                && !CallScope.current().hasCaller();
    }

    @Override
    public Run begin(Execution execution) throws SQLException {
        if (ForeignTransaction.mayWrite(execution.sql(), connections.dialect())) {
            var warnings = connections.callSiteWarnings();
            if (isStrict) {
                throw warnings.refusal(PROBLEM);
            }
            warnings.warn(PROBLEM + " (an error from doudou.defaults 0.6.0 on)");
        }
        return _ -> {};
    }
}
