package io.doudou.data;

import io.doudou.data.sql.PureQueries;
import io.doudou.work.ConfinedPart;
import io.doudou.work.Handover;

import java.sql.SQLException;
import java.util.regex.Pattern;

/**
 * The transaction of the thread that the current one works for. A connection serves one thread, so
 * a write here would escape the rollback.
 *
 * @param isStrict false if earlier defaults allow such a write
 */
record ForeignTransaction(Session session, Handover way, boolean isStrict) implements ConfinedPart {

    private static final String ESCAPES =
            "this write runs on another thread than the transaction in which its work was started,"
                    + " so a rollback would not undo it: write on the transaction's own thread, or"
                    + " start the work in database.afterCommit";

    private static final String FUNCTION =
            "this query calls a function that may write, on another thread than the transaction in"
                    + " which its task was started: run it in a read-only transaction, or on the"
                    + " transaction's own thread";

    private static final String ACTION =
            "afterCommit is called on another thread than the transaction in which its work was"
                    + " started, so the action would also run after a rollback: call it on the"
                    + " transaction's own thread";

    /** Statements whose text does not show what they change. */
    private static final Pattern OPAQUE =
            Pattern.compile("(?i)[\\s{?=]*(call|do|copy|load|execute|refresh)\\b");

    @Override
    public ConfinedPart handOver(Handover next) {
        return this;
    }

    /** Refuses a statement that may write. */
    void check(StatementListener.Execution execution, Connections connections) throws SQLException {
        if (mayWrite(execution.sql(), connections.dialect())) {
            if (refuses(ESCAPES, connections)) {
                throw connections.callSiteWarnings().refusal(ESCAPES);
            }
        } else if (way == Handover.TASK
                && callsUnknownFunction(execution, connections.dialect())
                && refuses(FUNCTION, connections)) {
            throw connections.callSiteWarnings().refusal(FUNCTION);
        }
    }

    /** Refuses an action that would run at once, and not after this transaction's commit. */
    void checkAfterCommit(Connections connections) {
        if (refuses(ACTION, connections)) {
            throw new StatementRefused(ACTION, connections.callSiteWarnings().refusal(ACTION));
        }
    }

    private static boolean callsUnknownFunction(
            StatementListener.Execution execution, Dialect dialect) throws SQLException {
        var statement = execution.statement();
        return !dialect.isEmbedded()
                && statement != null
                && !PureQueries.onlyReads(execution.sql(), dialect.product())
                && !statement.getConnection().isReadOnly();
    }

    /** A task is also refused after the transaction's end, or a race would decide. */
    private boolean refuses(String reason, Connections connections) {
        if (way == Handover.TASK) {
            return true;
        }
        if (session.isOpen() && !isStrict) {
            connections
                    .callSiteWarnings()
                    .warn(reason + " (it joins or is refused from doudou.defaults 0.6.0 on)");
        }
        return session.isOpen() && isStrict;
    }

    static boolean mayWrite(String sql, Dialect dialect) {
        return OPAQUE.matcher(sql).lookingAt() || ReadOnlyCheck.writes(sql, dialect);
    }
}
