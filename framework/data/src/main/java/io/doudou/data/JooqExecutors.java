package io.doudou.data;

import org.jooq.ExecutorProvider;

import java.util.concurrent.Executor;

/** Keeps jOOQ's {@code executeAsync} from taking a statement out of the thread's transaction. */
record JooqExecutors(Transactions transactions, ExecutorProvider usual)
        implements ExecutorProvider {

    private static final String ON_ANOTHER_THREAD =
            "executeAsync() runs on another thread, so a rollback of this transaction would not"
                    + " undo it: call execute(), or start it in database.afterCommit";

    private static final int FRAMES_MAX = 6;

    @Override
    public Executor provide() {
        if (transactions.current() != null
                && isForStatement()
                && transactions.libraries().refuses(ON_ANOTHER_THREAD)) {
            throw new StatementRefused(ON_ANOTHER_THREAD, null);
        }
        return isForStatement() ? LostContext.allowing(usual.provide()) : usual.provide();
    }

    /** jOOQ does not say what it will run, and queries and callbacks lose nothing. */
    private static boolean isForStatement() {
        return StackWalker.getInstance()
                .walk(frames -> frames.limit(FRAMES_MAX).anyMatch(JooqExecutors::executes));
    }

    private static boolean executes(StackWalker.StackFrame frame) {
        return frame.getClassName().startsWith("org.jooq.")
                && frame.getMethodName().equals("executeAsync");
    }
}
