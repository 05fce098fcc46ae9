package io.doudou.data;

import io.doudou.call.Attribution;
import io.doudou.data.Transaction.Isolation;
import io.doudou.data.engine.FailureCodes;
import io.doudou.data.engine.Interrupts;
import io.doudou.data.engine.SqlEffect;
import io.doudou.data.sql.Jdbc;
import io.doudou.fault.Cancelled;
import io.doudou.work.Cancellation;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * One transaction on a borrowed connection, whichever API began it. Confined to one thread.
 *
 * <p>A failed statement has no effect, and the transaction goes on. But some failures make one of
 * the databases roll back everything, and begin a new transaction with the next statement: a
 * deadlock, a serialization failure, a lost connection. These, a timeout and an interrupt
 * <i>abort</i> the transaction on every database: all further statements, nested transactions and
 * the commit throw, so code that catches the exception cannot commit half of its work.
 */
final class Session {

    private static final Logger LOG = System.getLogger(Session.class.getName());

    private static final int CAUSES_MAX = 10;

    /**
     * So many savepoints of a DAO's statements are left to the commit, for a round trip less each.
     */
    private static final int KEPT_SAVEPOINTS_MAX = 4;

    private final Connections connections;
    private final Transaction terms;
    private final ConnectionChanges changes;
    private final Dialect dialect;
    private final CommitTurns turns;

    /** For the statements that control the transaction. */
    private final Connection borrowed;

    /** For the statements of the program, which timeout and read-only mode apply to. */
    private final Connection connection;

    /** A driver may refuse savepoints in read-only mode, where they have nothing to undo. */
    private final boolean hasSavepoints;

    private final @Nullable TimeLimit limit;
    private final List<Runnable> afterCommit = new ArrayList<>();
    private final SqlSavepoints sqlSavepoints = new SqlSavepoints();
    private final LibraryParts libraries = new LibraryParts();

    /** Creates the exception that says why the transaction was aborted. */
    private @Nullable Supplier<RuntimeException> abortion;

    /** The level of the nested transaction whose rollback lifts the abortion; 0 if none does. */
    private int abortedLevel;

    private @Nullable SQLException noted;
    private @Nullable GapLocks gapLocks;
    private int depth;
    private int statements;
    private int readOnlyParts;
    private int isolationLevel;
    private int implicitCommits;
    private int keptSavepoints;
    private boolean isUsed;
    private boolean hasWritten;
    private boolean isReusable = true;
    private volatile boolean isOpen = true;

    private Session(
            Connections connections,
            Connection borrowed,
            ConnectionChanges changes,
            Transaction terms) {
        this.borrowed = borrowed;
        this.connections = connections;
        this.terms = terms;
        this.changes = changes;
        this.turns = connections.commitTurns();
        this.dialect = connections.dialect();
        this.isolationLevel =
                terms.isolation().map(Isolation::level).orElse(Connection.TRANSACTION_NONE);
        this.hasSavepoints = !terms.isReadOnly() || dialect.engine().hasReadOnlySavepoints();
        this.limit =
                terms.limit()
                        .map(time ->
                                TimeLimit.begin(
                                        time,
                                        connections.ticker(),
                                        new LockWait(borrowed, dialect)))
                        .orElse(null);
        var limited = limit == null ? borrowed : ConnectionProxy.of(borrowed, limit);
        this.connection =
                terms.isReadOnly() && dialect.isEmbedded()
                        ? ConnectionProxy.of(limited, new ReadOnlyCheck(dialect))
                        : limited;
    }

    /** Begins a transaction. The pool undoes its settings when it gets the connection back. */
    static Session begin(
            Connections connections,
            Connection borrowed,
            ConnectionChanges changes,
            Transaction terms) {
        try {
            borrowed.setAutoCommit(false);
            if (terms.isReadOnly() && !connections.dialect().isEmbedded()) {
                borrowed.setReadOnly(true);
            }
            if (terms.isolation().isPresent() && connections.isBehindPooler()) {
                isolate(borrowed, terms.isolation().get());
            } else if (terms.isolation().isPresent()) {
                borrowed.setTransactionIsolation(terms.isolation().get().level());
            }
        } catch (SQLException failure) {
            throw Failures.inTransaction(failure);
        }
        return new Session(connections, borrowed, changes, terms);
    }

    /** Sets the level of the transaction that begins. The driver would set that of the session. */
    private static void isolate(Connection connection, Isolation level) throws SQLException {
        Jdbc.execute(
                connection, "set transaction isolation level " + level.name().replace('_', ' '));
    }

    /** The transaction that JDBC begins on a connection when the one before has ended. */
    static Session following(
            Connections connections, Connection borrowed, ConnectionChanges changes) {
        return new Session(connections, borrowed, changes, Transaction.PLAIN);
    }

    /** Whether the transaction has not ended yet. Called by any thread. */
    boolean isOpen() {
        return isOpen;
    }

    /** Whether a statement may have run. */
    boolean isUsed() {
        return isUsed;
    }

    boolean isReadOnly() {
        return terms.isReadOnly();
    }

    void markWritten() {
        hasWritten = true;
    }

    /** Whether a nested transaction is running. */
    boolean isNested() {
        return depth > 0;
    }

    /** False if the rollback failed, so that the connection may still hold changes. */
    boolean isReusable() {
        return isReusable;
    }

    /** The connection for the program's statements. */
    Connection connection() {
        return readOnlyParts == 0 || terms.isReadOnly()
                ? connection
                : ConnectionProxy.of(connection, this::checkReadOnly);
    }

    /** As {@link #connection}, for the statements of DAOs, which no {@link LentConnection} sees. */
    Connection directConnection() {
        var checked = gapLocks == null ? connection() : ConnectionProxy.of(connection(), gapLocks);
        return libraries.count() == 0 ? checked : ConnectionProxy.of(checked, this::noteWrite);
    }

    /** Warns if the program's SQL may need the level that its server would have chosen. */
    void checkGapLocks(String sql) {
        if (!connections.lowersIsolation() || terms.isolation().isPresent()) {
            return;
        }
        if (GapLocks.isLock(sql) && isolationLevel() == Connection.TRANSACTION_READ_COMMITTED) {
            gapLocks = gapLocks == null ? new GapLocks(connections.callSiteWarnings()) : gapLocks;
            gapLocks.add(sql);
        } else if (gapLocks != null) {
            gapLocks.check(sql);
        }
    }

    private StatementListener.Run noteWrite(StatementListener.Execution execution) {
        if (SqlEffect.writes(execution.sql(), dialect.engine())) {
            libraries.noteWrite(null);
        }
        return _ -> {};
    }

    /** Refuses the commit until a session of Hibernate has sent its changes. */
    void expectWrites(Object owner) {
        libraries.noteDelayed(owner, depth);
    }

    /** Makes the commit unclear, for this reason, until the owner has sent its changes. */
    void expectFlush(Object owner, String reason, Predicate<String> refuses) {
        libraries.unsent().add(owner, depth, reason, refuses);
    }

    LibraryParts libraries() {
        return libraries;
    }

    private StatementListener.Run checkReadOnly(StatementListener.Execution execution) {
        if (readOnlyParts > 0 && ReadOnlyCheck.writes(execution.sql(), dialect)) {
            warnOfWrite();
        }
        return _ -> {};
    }

    void warnOfWrite() {
        connections
                .callSiteWarnings()
                .warn(
                        "a nested read-only transaction writes or locks rows, which only the"
                                + " outermost transaction can prevent: remove the statement, or"
                                + " readOnly()");
    }

    ConnectionChanges changes() {
        return changes;
    }

    /** JDBC's constant for the level in effect. */
    int isolationLevel() {
        try {
            if (isolationLevel == Connection.TRANSACTION_NONE) {
                isolationLevel = borrowed.getTransactionIsolation();
            }
            return isolationLevel;
        } catch (SQLException failure) {
            throw failed(failure);
        }
    }

    /** As {@link #requireActive}, where a statement follows. */
    void beforeStatement() {
        requireActive();
        isUsed = true;
        statements++;
    }

    /** Grows with each statement and each nested transaction. */
    int statements() {
        return statements;
    }

    /** Throws if the transaction was aborted, or is aborted now by an interrupt. */
    void requireActive() {
        if (abortion == null && Thread.currentThread().isInterrupted()) {
            abortion = () -> new Cancelled("interrupted, and the transaction rolled back");
        }
        requireNotAborted();
    }

    boolean isAborted() {
        return abortion != null;
    }

    void requireNotAborted() {
        if (abortion != null) {
            throw abortion.get();
        }
    }

    /** Translates the failure of a statement, after it has {@linkplain #note noted} it. */
    RuntimeException failed(SQLException failure) {
        note(failure);
        if (abortion != null) {
            return abortion.get();
        }
        return isOfReadOnlyServer(failure)
                ? Failures.ofReadOnlyServer(failure)
                : Failures.inTransaction(failure);
    }

    private boolean isOfReadOnlyServer(SQLException failure) {
        return !terms.isReadOnly()
                && !changes.isReadOnlyWanted()
                && connections.failover().explains(failure);
    }

    /** Aborts the transaction if it cannot go on after this failure of a statement. */
    @SuppressWarnings("ReferenceEquality") // Both the proxy and its user report a failure.
    void note(SQLException failure) {
        if (abortion == null && failure != noted) {
            noted = failure;
            abortion = abortionBy(failure);
        }
    }

    private @Nullable Supplier<RuntimeException> abortionBy(SQLException failure) {
        if (Interrupts.caused(failure)) {
            return () -> new Cancelled("interrupted, and the transaction rolled back", failure);
        }
        if (FailureCodes.isConnectionLost(failure) || ConnectionPool.isLost(borrowed)) {
            return () ->
                    hasCommittedImplicitly()
                            ? Failures.lost(failure)
                            : Failures.rolledBack(failure);
        }
        // A batch may go on, and report a later deadlock behind its first failure.
        boolean isRolledBack =
                dialect.engine().hasRolledBack(failure, borrowed)
                        || FailureCodes.chain(failure)
                                .anyMatch(FailureCodes::isTransactionRollback);
        var time = limit;
        if (time != null && time.isExpired()) {
            return () -> time.timedOut(failure);
        }
        return isRolledBack ? () -> Failures.aborting(failure) : null;
    }

    /** Aborts the transaction, unless it is aborted already. */
    void abort(String reason, @Nullable Throwable cause) {
        abortedLevel = 0;
        if (abortion == null) {
            abortion = () -> new StatementRefused(reason, cause);
        }
    }

    /** Aborts the innermost nested transaction, or without one the whole transaction. */
    void abortInnermost(String reason) {
        if (abortion == null) {
            abort(reason, null);
            abortedLevel = depth;
        }
    }

    private void abortIfLibraryIsOpen(int openBefore) {
        if (libraries.count() > openBefore) {
            abort(
                    "a library's transaction is still open, so the surrounding one is rolled back:"
                            + " commit and close the library's session inside it",
                    null);
        }
    }

    /** Notes a statement before which the database commits, and forgets all savepoints. */
    void committedImplicitly() {
        implicitCommits++;
    }

    boolean hasCommittedImplicitly() {
        return implicitCommits > 0;
    }

    void afterCommit(Runnable action) {
        afterCommit.add(Attribution.keepingTenant(action));
    }

    /** The number of actions so far, for {@link #keepActions}. */
    int actions() {
        return afterCommit.size();
    }

    /** Forgets the actions of a part that was rolled back. */
    void keepActions(int count) {
        afterCommit.subList(Math.min(count, afterCommit.size()), afterCommit.size()).clear();
    }

    /** Forgets the actions that these statements, which have succeeded, have rolled back. */
    void afterStatements(String sql) {
        for (var each : SqlScript.statements(sql, dialect)) {
            keepActions(sqlSavepoints.after(each, dialect.engine(), actions()));
        }
    }

    /** Runs statements under a savepoint, so that they fail as one. No library's code may run. */
    <T extends @Nullable Object, X extends Throwable> T nested(CallableOp<T, X> work) throws X {
        return run(nest(Transaction.PLAIN, true), work);
    }

    /** The same, but leaves the first few savepoints to the commit. */
    <T extends @Nullable Object, X extends Throwable> T nestedUntilCommit(CallableOp<T, X> work)
            throws X {
        var part = nest(Transaction.PLAIN, true);
        part.isKept = keptSavepoints < KEPT_SAVEPOINTS_MAX;
        keptSavepoints += part.isKept ? 1 : 0;
        return run(part, work);
    }

    <T extends @Nullable Object, X extends Throwable> T nested(
            Transaction wanted, CallableOp<T, X> work) throws X {
        return run(nest(wanted), work);
    }

    private static <T extends @Nullable Object, X extends Throwable> T run(
            Nested part, CallableOp<T, X> work) throws X {
        T result;
        try {
            result = work.call();
        } catch (Throwable failure) {
            part.rollBack();
            throw failure;
        }
        part.commit();
        return result;
    }

    /** A nested transaction of the framework, which has no terms to keep. */
    <T extends @Nullable Object, X extends Throwable> T nestedWithoutTerms(CallableOp<T, X> work)
            throws X {
        return run(nest(Transaction.PLAIN, false), work);
    }

    /** Begins a nested transaction. */
    Nested nest() {
        return nest(Transaction.PLAIN);
    }

    Nested nest(Transaction wanted) {
        var sole = SoleTransaction.of(this);
        if (sole == null) {
            NestedTerms.check(wanted, terms, this, connections.callSiteWarnings());
        } else {
            sole.check(wanted);
        }
        return nest(wanted, false);
    }

    private Nested nest(Transaction wanted, boolean isStatement) {
        beforeStatement();
        try {
            boolean isRefused =
                    !dialect.engine().hasReadOnlySavepoints()
                            && changes.isReadOnlyWanted()
                            && borrowed.isReadOnly();
            var savepoint = hasSavepoints && !isRefused ? borrowed.setSavepoint() : null;
            return new Nested(savepoint, wanted.isReadOnly(), isStatement);
        } catch (SQLException failure) {
            throw failed(failure);
        }
    }

    /** Ends the transaction with a commit, or throws; then {@link #rollBack} must follow. */
    void commit() {
        abortIfLibraryIsOpen(0);
        if (libraries.dropDelayed(0)) {
            abort(
                    "Hibernate never wrote an entity that was persisted, merged or removed outside"
                            + " of its own transaction, so the surrounding one is rolled back: use"
                            + " inTransaction, not inSession",
                    null);
        }
        libraries.unsent().refusal().ifPresent(reason -> abort(reason, null));
        requireNotAborted();
        if (limit != null && limit.end()) {
            throw limit.timedOut(null);
        }
        if (ConnectionPool.isLost(borrowed)) {
            throw Failures.rolledBack(new SQLException("the connection is closed"));
        }
        requireCommittable();
        try {
            if (dialect.isEmbedded()) {
                Interrupts.deferring(() -> turns.run(borrowed::commit));
            } else {
                // An interrupt would leave the outcome unknown.
                Interrupts.shielding(borrowed::commit);
            }
        } catch (SQLException failure) {
            throw isOfReadOnlyServer(failure)
                    ? Failures.ofReadOnlyServer(failure)
                    : Failures.ofCommit(failure);
        }
        end();
        if (hasWritten) {
            Cancellation.noteWrite();
        }
    }

    private void requireCommittable() {
        try {
            var refusal = dialect.engine().commitRefusal(borrowed);
            if (refusal.isPresent()) {
                throw new StatementRefused(refusal.get(), null);
            }
        } catch (SQLException failure) {
            throw Failures.inTransaction(failure);
        }
    }

    /** Ends the transaction with a rollback, unless it has ended. Never throws. */
    void rollBack() {
        if (!isOpen) {
            return;
        }
        afterCommit.clear();
        // A cancellation that is under way must not hit the rollback.
        end();
        abandonDelayed(0);
        try {
            if (!ConnectionPool.isLost(borrowed)) {
                Interrupts.deferring(() -> turns.run(borrowed::rollback));
            }
        } catch (SQLException failure) {
            isReusable = false;
            LOG.log(Level.DEBUG, "a rollback failed, so its connection is closed", failure);
        }
        if (hasCommittedImplicitly()) {
            LOG.log(
                    Level.WARNING,
                    "a transaction was rolled back only in part, because {0} commits at each"
                        + " statement that changes the schema or maintains the database: run those"
                        + " outside of transactions",
                    dialect.product());
        }
    }

    private void abandonDelayed(int level) {
        if (libraries.dropDelayed(level)) {
            connections
                    .callSiteWarnings()
                    .warn(
                            "a rollback does not undo a persist, merge or remove outside of"
                                + " Hibernate's own transaction, so a session that stays open may"
                                + " still write it: use inTransaction, not inSession");
        }
    }

    private void end() {
        isOpen = false;
        if (limit != null) {
            limit.close();
        }
    }

    /** The exception for work that failed: after the timeout, a database failure is due to it. */
    RuntimeException explained(RuntimeException thrown) {
        if (!(thrown instanceof DatabaseException failure)) {
            return libraries.wasJoined() ? unwrapped(thrown) : thrown;
        }
        return limit != null && limit.end() && !(failure instanceof TransactionTimedOut)
                ? limit.timedOut(failure)
                : failure;
    }

    /** A library's exception must not hide a conflict, which is retried, or an interrupt. */
    private RuntimeException unwrapped(RuntimeException failure) {
        var reason = abortion == null ? null : abortion.get();
        boolean isOfDatabase =
                FailureCodes.causes(failure)
                        .limit(CAUSES_MAX)
                        .anyMatch(
                                each -> each instanceof SQLException || each instanceof Cancelled);
        if (reason == null || reason.getClass() == StatementRefused.class || !isOfDatabase) {
            return failure;
        }
        reason.addSuppressed(failure);
        return reason;
    }

    /** The transaction has committed, so a failure of an action must not reach its caller. */
    void runAfterCommit() {
        for (var action : afterCommit) {
            try {
                Interrupts.deferring(action::run);
            } catch (Cancelled interrupted) {
                LOG.log(Level.WARNING, "an afterCommit action was interrupted");
            } catch (Throwable failure) {
                LOG.log(Level.ERROR, "an afterCommit action failed", failure);
            }
        }
    }

    /** A nested transaction, which one call of {@link #commit} or {@link #rollBack} ends. */
    final class Nested {
        private final @Nullable Savepoint savepoint;
        private final int level = ++depth;
        private final int actionsBefore = actions();
        private final int implicitCommitsBefore = implicitCommits;
        private final int readOnlyPartsBefore = readOnlyParts;
        private final int librariesBefore = libraries.count();
        private final int writesBefore = libraries.writes();
        private final boolean isStatement;
        private boolean isKept;

        private Nested(@Nullable Savepoint savepoint, boolean isReadOnly, boolean isStatement) {
            this.isStatement = isStatement;
            readOnlyParts += isReadOnly ? 1 : 0;
            this.savepoint = savepoint;
        }

        /** Makes the changes part of the surrounding transaction, or undoes them and throws. */
        void commit() {
            leave();
            if (abortion != null) {
                var reason = abortion.get();
                undo();
                throw reason;
            }
            if (!isStatement) {
                handOver();
            }
            if (savepoint == null || isKept || implicitCommits > implicitCommitsBefore) {
                return;
            }
            try {
                // PostgreSQL keeps a lock for each savepoint until it is released.
                Interrupts.deferring(() -> borrowed.releaseSavepoint(savepoint));
            } catch (SQLException failure) {
                var translated = failed(failure);
                undo();
                throw translated;
            }
        }

        private void handOver() {
            libraries.passOnDelayed(level);
            if (libraries.writes() != writesBefore) {
                libraries.noteReturnedTransaction();
            }
        }

        /** Undoes the changes, or else aborts the whole transaction. Never throws. */
        void rollBack() {
            leave();
            undo();
        }

        private void leave() {
            if (depth != level) {
                abort("a nested transaction was ended while another one ran inside it", null);
            }
            abortIfLibraryIsOpen(librariesBefore);
            readOnlyParts = readOnlyPartsBefore;
            depth = Math.min(depth, level - 1);
        }

        private void undo() {
            abandonDelayed(level);
            libraries.unsent().drop(level);
            if (abortedLevel == level) {
                abortedLevel = 0;
                abortion = null;
            }
            returnToSavepoint();
            if (librariesBefore > 0 && !isStatement) {
                // Hibernate may have flushed earlier changes here, or may flush these later.
                abortInnermost(
                        "a nested transaction failed inside a library's, which cannot undo a part"
                                + " of its work, so that one is rolled back too: let the exception"
                                + " pass, or use Spring's propagation NESTED or REQUIRES_NEW");
            }
        }

        private void returnToSavepoint() {
            keepActions(actionsBefore);
            if (savepoint == null || abortion != null) {
                return;
            }
            try {
                Interrupts.deferring(() -> {
                    borrowed.rollback(savepoint);
                    borrowed.releaseSavepoint(savepoint);
                });
            } catch (SQLException failure) {
                note(failure);
                abort(
                        "a nested transaction could not be rolled back, so the whole one is: "
                                + failure.getMessage(),
                        failure);
            }
        }
    }
}
