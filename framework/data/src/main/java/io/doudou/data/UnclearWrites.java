package io.doudou.data;

import io.doudou.call.CallScope;
import io.doudou.call.DetachedTasks;

/**
 * Warns of a write in a pool that got its threads at startup. A refusal would also stop a consumer
 * of the program, which looks the same as the task of a request. Thread-safe.
 */
final class UnclearWrites implements StatementListener {

    private static final String PROBLEM =
            "this write runs in a pool without a context, so no rollback of the code that submitted"
                    + " it would undo it: if that is a request, an event or a job, use"
                    + " Parallel.on(pool); for work of the program itself, use Caller.PROGRAM.run";

    private final Connections connections;

    /** Spares programs that serve nothing the warning, and the cost of finding the pool. */
    private volatile boolean hasServed;

    UnclearWrites(Connections connections) {
        this.connections = connections;
    }

    /** Whether the statements of the current thread need this listener. */
    boolean concernsCurrentThread() {
        if (!hasServed) {
            var scope = CallScope.current();
            if (!scope.requestId().isEmpty() || scope.deadlineNanos().isPresent()) {
                hasServed = true;
            }
            return false;
        }
        return DetachedTasks.isInPoolOfStartup();
    }

    @Override
    public Run begin(Execution execution) {
        if (ForeignTransaction.mayWrite(execution.sql(), connections.dialect())
                && DetachedTasks.isInPoolOfStartup()) {
            connections.callSiteWarnings().warn(PROBLEM);
        }
        return _ -> {};
    }
}
