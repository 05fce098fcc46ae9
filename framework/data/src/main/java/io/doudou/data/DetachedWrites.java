package io.doudou.data;

import io.doudou.call.DetachedTasks;
import io.doudou.release.ReleaseNumber;
import io.doudou.release.StricterRule;

import java.sql.SQLException;

/**
 * Refuses a write of {@link DetachedTasks}. Nothing tells whether a transaction waits for such a
 * task, so each is refused, and not only those that a race shows.
 */
record DetachedWrites(Connections connections, ReleaseNumber defaults)
        implements StatementListener {

    private static final String PROBLEM =
            "this write runs in a task that has not got the context of the code that started it, or"
                + " in a service that such a task calls, so a rollback there would not undo it:"
                + " write on that code's thread, or give the task to Parallel.executor() or"
                + " Parallel.on(pool); only for work that no transaction has started, such as that"
                + " of a consumer, run the task in Caller.PROGRAM.run, whose writes stay after a"
                + " rollback, and are repeated by a retry";

    boolean refuses(StricterRule rule) {
        return rule.binds(defaults);
    }

    /** Asks again, because the task's own transaction may have gone on as the program. */
    @Override
    public Run begin(Execution execution) throws SQLException {
        var rule =
                ForeignTransaction.mayWrite(execution.sql(), connections.dialect())
                        ? DetachedTasks.rule()
                        : null;
        if (rule != null) {
            var warnings = connections.callSiteWarnings();
            if (refuses(rule)) {
                throw warnings.refusal(PROBLEM);
            }
            warnings.warn(PROBLEM + rule.note());
        }
        return _ -> {};
    }
}
