package io.doudou.data;

import java.util.function.Supplier;

/**
 * Runs a DAO's own transaction, or its part of another, without the savepoint that PostgreSQL's
 * driver puts around each statement, which costs two more statements each time. Thread-safe.
 */
record BareTransactions(Statements statements) {

    /** As {@link Statements#atomically}, for work that catches no failure and may run twice. */
    <T> T atomically(Supplier<T> work) {
        if (statements.connections().isHeld()) {
            return statements.atomically(work::get);
        }
        try {
            var session = statements.transactions().current();
            if (session == null) {
                return statements.atomically(() -> withoutSavepoints(work));
            }
            session.markWritten();
            return session.nestedUntilCommit(() -> withoutSavepoints(work));
        } catch (StatementRefused refused) {
            // Only with a savepoint can the driver prepare a statement again by itself.
            if (Failures.isOfOutdatedStatement(refused)) {
                return statements.atomically(work::get);
            }
            throw refused;
        }
    }

    private <T> T withoutSavepoints(Supplier<T> work) {
        var engine = statements.dialect().engine();
        return statements.direct(
                connection -> engine.withoutSavepoints(connection, _ -> work.get()));
    }
}
