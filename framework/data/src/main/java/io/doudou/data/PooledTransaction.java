package io.doudou.data;

import java.sql.Connection;
import java.sql.SQLException;

/**
 * An outermost transaction, which borrows a connection and returns it at its end.
 *
 * @param endLimit stops enforcing the timeout on the connection's socket
 */
record PooledTransaction(
        Database database,
        Transaction terms,
        Connection borrowed,
        Session session,
        Runnable endLimit) {

    static PooledTransaction begin(Database database, Transaction terms) {
        // A transaction that waits for its turn holds no connection.
        database.serialTurns().enter(terms);
        try {
            return connect(database, terms);
        } catch (Throwable failure) {
            database.serialTurns().leave(terms);
            throw failure;
        }
    }

    private static PooledTransaction connect(Database database, Transaction terms) {
        var borrowed = database.connect();
        Runnable endLimit = () -> {};
        try {
            if (terms.limit().isPresent()) {
                endLimit = database.silence().limit(borrowed, terms.limit().get());
            }
            var session =
                    database.begin(borrowed, new ConnectionChanges(database, borrowed), terms);
            return new PooledTransaction(database, terms, borrowed, session, endLimit);
        } catch (Throwable failure) {
            endLimit.run();
            database.release(borrowed);
            throw failure;
        }
    }

    /** Commits and runs the actions that wait for that; or rolls back and throws. */
    void commit() {
        try {
            beforeCommit();
            session.commit();
        } catch (Throwable failure) {
            rollBack();
            throw failure;
        }
        database.serialTurns().leave(terms);
        giveBack();
        session.runAfterCommit();
    }

    private void beforeCommit() {
        if (session.isAborted()) {
            return;
        }
        try {
            session.changes().beforeLastCommit();
        } catch (SQLException failure) {
            throw session.failed(failure);
        }
        // Cutting off a slow commit would leave its outcome unknown.
        endLimit.run();
    }

    void rollBack() {
        try {
            session.rollBack();
        } finally {
            database.serialTurns().leave(terms);
        }
        giveBack();
    }

    private void giveBack() {
        endLimit.run();
        if (session.isReusable() && session.changes().undo()) {
            database.release(borrowed);
        } else {
            database.discard(borrowed);
        }
    }
}
