package io.doudou.data;

import io.doudou.call.DetachedTasks;

import java.sql.SQLException;

/**
 * Refuses a write of {@link DetachedTasks}. Nothing tells whether a transaction waits for such a
 * task, so each is refused, and not only those that a race shows.
 *
 * @param isStrict false if earlier defaults allow such a write
 */
record DetachedWrites(Connections connections, boolean isStrict) implements StatementListener {

    private static final String PROBLEM =
            "this write runs in a task that has not got the context of the code that started it, or"
                + " in a service that such a task calls, so a rollback there would not undo it:"
                + " write on that code's thread, or give the task to Parallel.executor() or"
                + " Parallel.on(pool); for work of the program itself, or of several requests, use"
                + " Caller.PROGRAM.run, inside any other caller's run";

    /** Asks again, because the task's own transaction may have gone on as the program. */
    @Override
    public Run begin(Execution execution) throws SQLException {
        if (ForeignTransaction.mayWrite(execution.sql(), connections.dialect())
                && DetachedTasks.isCurrent()) {
            var warnings = connections.callSiteWarnings();
            if (isStrict) {
                throw warnings.refusal(PROBLEM);
            }
            warnings.warn(PROBLEM + " (an error from doudou.defaults 0.7.0 on)");
        }
        return _ -> {};
    }
}
