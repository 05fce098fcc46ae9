package io.doudou.data;

import io.doudou.call.DetachedTasks;
import io.doudou.option.Settings;
import io.doudou.release.ProjectDefaults;
import io.doudou.release.StricterRule;
import io.doudou.work.Cancellation;
import io.doudou.work.Work;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Random;

/** Decides whether work begins a transaction or joins that of its thread. Thread-safe. */
final class Transactions {

    private static final String TWIN =
            "this write goes through another Database object than the open transaction, so a"
                    + " rollback would not undo it: create one object and pass it on, or write in"
                    + " its unchecked(() -> ...) if that is meant";

    private final Connections connections;
    private final boolean isStrict;
    private final Libraries libraries;
    private final CurrentSession sessions;
    private final LostContext lostContext;
    private final DetachedWrites detachedWrites;
    private final LazyResults lazyResults;
    private final Random jitter = new Random();

    Transactions(Connections connections, Libraries libraries, Settings settings) {
        this.connections = connections;
        this.libraries = libraries;
        this.isStrict = StricterRule.TRANSACTIONS_ACROSS_THREADS.binds(settings);
        this.lostContext = new LostContext(connections, isStrict);
        var defaults = ProjectDefaults.of(settings);
        this.detachedWrites = new DetachedWrites(connections, defaults);
        this.lazyResults =
                new LazyResults(connections, StricterRule.CONTEXT_OF_THREADS.binds(defaults));
        this.sessions =
                new CurrentSession(
                        libraries,
                        isStrict,
                        new EarlyEvents(
                                connections, StricterRule.CONSISTENT_EVENTS.binds(settings)));
    }

    /** The transaction of this thread; null outside of one. */
    @Nullable Session current() {
        return sessions.get();
    }

    /** Runs work in a new transaction, or nested in the current one. */
    <T extends @Nullable Object, X extends Throwable> T call(
            Transaction terms, CallableOp<T, X> work) throws X {
        CallableOp<T, X> checked = () -> lazyResults.checked(work.call());
        var session = current();
        return session == null
                ? new TransactionRun(this, terms, connections.ticker(), jitter).call(checked)
                : nested(session, terms, checked);
    }

    private static <T extends @Nullable Object, X extends Throwable> T nested(
            Session session, Transaction terms, CallableOp<T, X> work) throws X {
        T result = session.nested(terms, work);
        var sole = SoleTransaction.of(session);
        if (sole != null && !terms.isReadOnly() && !session.isNested()) {
            sole.noteOwnTransaction();
        }
        return result;
    }

    /** Runs a whole transaction, and again after a conflict. */
    <T extends @Nullable Object, X extends Throwable> T retrying(
            Transaction terms, CallableOp<T, X> transaction) throws X {
        return new TransactionRun(this, terms, connections.ticker(), jitter).retrying(transaction);
    }

    void afterCommit(Runnable action) {
        var session = current();
        var foreign = sessions.foreign();
        if (foreign != null && session == null) {
            foreign.checkAfterCommit(connections);
        }
        if (session == null) {
            action.run();
        } else {
            session.afterCommit(action);
        }
    }

    /** Tells the current request of a write, as soon as no rollback can undo it. */
    static void noteWrite(@Nullable Session session) {
        if (session == null) {
            Cancellation.noteWrite();
        } else {
            session.markWritten();
        }
    }

    /** Borrows a connection for work that joins no transaction. */
    Connection connect() {
        return isInHiddenTransaction() ? connections.connect(this::refuseWrite) : borrow();
    }

    /** The same for a library, which may be the lazy proxy that now begins its transaction. */
    Connection connectLibrary() {
        return isInHiddenTransaction()
                ? connections.connect(
                        execution -> current() == null ? refuseWrite(execution) : _ -> {})
                : borrow();
    }

    private Connection borrow() {
        var foreign = sessions.foreign();
        if (foreign != null) {
            return connections.connect(execution -> {
                foreign.check(execution, connections);
                return _ -> {};
            });
        }
        if (SoleTransaction.isOutside(this)) {
            return connections.connect(this::warnOfWrite);
        }
        if (sessions.isInTwin() && !connections.tenants().isUnchecked()) {
            return connections.connect(this::refuseWriteOfTwin);
        }
        var guard = guardOfThread();
        return guard == null ? connections.connect() : connections.connect(guard);
    }

    /** Null if this thread may write. A rule that refuses comes before one that only warns. */
    private @Nullable StatementListener guardOfThread() {
        if (LostContext.isCurrent()) {
            return lostContext;
        }
        var rule = DetachedTasks.rule();
        boolean isStarted = !Work.isOnCommonPool() && sessions.threads().isCurrent();
        if (isStarted && !(rule != null && detachedWrites.refuses(rule))) {
            return sessions.threads();
        }
        return rule == null ? null : detachedWrites;
    }

    private StatementListener.Run refuseWriteOfTwin(StatementListener.Execution execution)
            throws SQLException {
        if (ForeignTransaction.mayWrite(execution.sql(), connections.dialect())) {
            if (isStrict) {
                throw new SQLException(TWIN);
            }
            connections.callSiteWarnings().warn(TWIN + " (an error from doudou.defaults 0.6.0 on)");
        }
        return _ -> {};
    }

    private StatementListener.Run warnOfWrite(StatementListener.Execution execution) {
        if (ReadOnlyCheck.writes(execution.sql(), connections.dialect())) {
            connections.callSiteWarnings().warn(SoleTransaction.OTHER_DATABASE);
        }
        return _ -> {};
    }

    private boolean isInHiddenTransaction() {
        libraries.spring().requireShared();
        boolean isHidden = libraries.spring().runsOnDecorator() && current() == null;
        if (isHidden && libraries.refuses(Libraries.HIDDEN)) {
            throw new StatementRefused(Libraries.HIDDEN, null);
        }
        return isHidden;
    }

    private StatementListener.Run refuseWrite(StatementListener.Execution execution)
            throws SQLException {
        if (ReadOnlyCheck.writes(execution.sql(), connections.dialect())) {
            throw new SQLException(Libraries.HIDDEN);
        }
        return _ -> {};
    }

    /**
     * Translates the failure of a statement.
     *
     * @param session the transaction of the statement; null if it had none
     */
    RuntimeException failed(SQLException failure, @Nullable Session session) {
        if (failure instanceof TranslatedFailure translated) {
            return translated.translation();
        }
        if (session == null) {
            return connections.failed(failure);
        }
        connections.renewIfLost(failure);
        return session.failed(failure);
    }

    Connections connections() {
        return connections;
    }

    CurrentSession sessions() {
        return sessions;
    }

    Libraries libraries() {
        return libraries;
    }
}
