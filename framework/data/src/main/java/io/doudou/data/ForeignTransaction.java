package io.doudou.data;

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

    /** Statements whose text does not show what they change. */
    private static final Pattern OPAQUE =
            Pattern.compile("(?i)[\\s{?=]*(call|do|copy|load|execute|refresh)\\b");

    @Override
    public ConfinedPart handOver(Handover next) {
        return this;
    }

    /** A task is also refused after the transaction's end, or a race would decide. */
    void check(String sql, Connections connections) throws SQLException {
        boolean isTask = way == Handover.TASK;
        if (!(isTask || session.isOpen()) || !mayWrite(sql, connections.dialect())) {
            return;
        }
        if (!isTask && !isStrict) {
            connections
                    .callSiteWarnings()
                    .warn(ESCAPES + " (it joins or is refused from doudou.defaults 0.6.0 on)");
            return;
        }
        // The exception may go into a future that the program never reads.
        connections.callSiteWarnings().warn(ESCAPES);
        throw new SQLException(ESCAPES);
    }

    static boolean mayWrite(String sql, Dialect dialect) {
        return OPAQUE.matcher(sql).lookingAt() || ReadOnlyCheck.writes(sql, dialect);
    }
}
