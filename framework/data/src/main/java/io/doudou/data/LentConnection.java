package io.doudou.data;

import io.doudou.data.engine.Engine;
import io.doudou.data.engine.Interrupts;
import io.doudou.data.engine.SetStatements;
import io.doudou.data.engine.SqlEffect;
import io.doudou.data.sql.Proxies;
import io.doudou.fault.Cancelled;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.function.BiPredicate;

/**
 * The connection that jOOQ, other libraries and the program's JDBC code get. It reports each
 * failure to the transaction before the code can catch it, and turns JDBC's transactions into this
 * package's. Not thread-safe.
 */
final class LentConnection implements InvocationHandler {

    private static final Logger LOG = System.getLogger(LentConnection.class.getName());

    static final String LEFT_OPEN =
            "SQL left a transaction open, so it was rolled back: use database.transaction, or"
                    + " commit before the connection is returned to the pool";

    private static final String EARLIER_BATCH =
            "this batch is on a connection from before the transaction, so it would be sent outside"
                    + " of it: put the batch inside the transaction, as in database.transaction(()"
                    + " -> jooq.batched(...))";

    private static final String UNWRAPPED =
            "unwrap(Connection.class) gives the driver's connection, whose commit() would end the"
                + " transaction unnoticed: use the connection itself, or unwrap the driver's own"
                + " type";

    private final Transactions transactions;
    private final Connections connections;
    private final Connection target;
    private final JdbcTransactions control;
    private final Connection proxy = Proxies.proxy(Connection.class, this);

    /** The number of afterCommit actions at each savepoint that the code has set. */
    private final IdentityHashMap<Savepoint, Integer> savepoints = new IdentityHashMap<>(0);

    private boolean closed;
    private boolean isNestedReadOnly;
    private boolean isRenderedByJooq;
    private boolean isOfOwnJooq;

    LentConnection(Transactions transactions, Connection target, JdbcTransactions control) {
        this.transactions = transactions;
        this.connections = transactions.connections();
        this.target = target;
        this.control = control;
    }

    /** Lends the connection of a transaction or, without one, a connection of the pool. */
    static LentConnection of(Transactions transactions, @Nullable Session session) {
        if (session != null) {
            session.requireActive();
            return new LentConnection(
                    transactions, session.connection(), new NestedJdbcTransactions(session));
        }
        var borrowed = transactions.connect();
        return new LentConnection(
                transactions, borrowed, new OutermostJdbcTransactions(transactions, borrowed));
    }

    /** The loan that a {@link #proxy} belongs to; null for any other connection. */
    static @Nullable LentConnection behind(Connection connection) {
        return connection instanceof Proxy
                        && Proxy.getInvocationHandler(connection) instanceof LentConnection lent
                ? lent
                : null;
    }

    Connection proxy() {
        return proxy;
    }

    /** The transaction that the statements belong to; null in auto-commit mode. */
    @Nullable Session session() {
        return control.session();
    }

    /** The transaction of the caller, which may have begun after this loan. */
    @Nullable Session sessionOfThread() {
        return transactions.current();
    }

    /** Called by a hook of the library that has the loan. */
    void beforeClose() {
        if (!closed && control instanceof LibraryTransactions library) {
            library.beforeClose();
        }
    }

    private boolean isNested() {
        return control instanceof NestedJdbcTransactions
                || control instanceof JoinedLibraryTransactions;
    }

    /** Translates the failure of the code that had the loan. */
    RuntimeException failed(SQLException failure) {
        return session() == null
                        && control.changes().isReadOnlyWanted()
                        && dialect().engine().isOfReadOnlyServer(failure)
                ? Failures.outsideTransaction(failure)
                : transactions.failed(failure, session());
    }

    /** Ends the loan, and commits or rolls back a transaction that the code has left open. */
    void close(boolean hasSucceeded) {
        if (!closed) {
            closed = true;
            control.close(hasSucceeded);
            if (hasSucceeded) {
                requireNotLeftOpen();
            } else if (control.wasLeftOpen()) {
                LOG.log(Level.WARNING, LEFT_OPEN);
            }
        }
    }

    /** Ends the loan without knowing whether the code has succeeded, so it commits nothing. */
    void release() {
        boolean isNested = isNested();
        var session = session();
        if (!closed && !isNested && session != null && session.isUsed()) {
            LOG.log(
                    Level.WARNING,
                    "JDBC code left a transaction open, so it was rolled back: call commit(), or"
                            + " use database.jdbc");
        }
        close(isNested);
    }

    /** Throws if the loan has ended within a transaction that SQL began. */
    void requireNotLeftOpen() {
        if (control.wasLeftOpen()) {
            throw new StatementRefused(LEFT_OPEN, null);
        }
    }

    @Override
    public @Nullable Object invoke(
            Object self, Method method, @Nullable Object @Nullable [] arguments) throws Throwable {
        try {
            return switch (method.getName()) {
                case "equals" -> self == argument(arguments);
                case "hashCode" -> System.identityHashCode(self);
                case "toString" -> target.toString();
                case "isClosed" -> closed || target.isClosed();
                case "close" -> {
                    // Otherwise the lender does, which knows whether the code has succeeded.
                    if (control instanceof LibraryTransactions) {
                        close(false);
                    }
                    yield null;
                }
                case "getAutoCommit" ->
                        control instanceof LibraryTransactions library && !closed
                                ? library.getAutoCommit()
                                : call(method, arguments);
                case "isWrapperFor" ->
                        isThisClass(arguments)
                                || target.isWrapperFor((Class<?>) argument(arguments));
                case "unwrap" -> unwrap(method, arguments);
                default -> call(method, arguments);
            };
        } catch (DatabaseException failure) {
            throw new TranslatedFailure(failure);
        }
    }

    /** Older programs may cast the result to the driver's type, so they still get that. */
    private @Nullable Object unwrap(Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        if (isThisClass(arguments)) {
            return this;
        }
        boolean staysWrapped =
                argument(arguments).equals(Connection.class)
                        && session() != null
                        && transactions.libraries().refuses(UNWRAPPED);
        return staysWrapped ? proxy : call(method, arguments);
    }

    private @Nullable Object call(Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        requireOpen();
        switch (method.getName()) {
            case "setAutoCommit" -> control.setAutoCommit((boolean) argument(arguments));
            case "setReadOnly" -> {
                boolean isOn = (boolean) argument(arguments);
                control.setReadOnly(isOn);
                isNestedReadOnly = isOn && isNested();
            }
            case "setSchema", "setCatalog" -> {
                control.changes().beforeSetting(SetStatements.SCHEMA, isNested());
                forward(target, method, arguments);
            }
            case "setTransactionIsolation" -> control.setIsolation((int) argument(arguments));
            case "commit" -> control.commit();
            case "rollback" -> {
                if (arguments == null) {
                    control.rollBack();
                } else {
                    rollBackTo((Savepoint) argument(arguments));
                }
            }
            default -> {
                if (method.getName().startsWith("prepare")) {
                    refuseControl((String) argument(arguments));
                    SqlScript.requireComplete((String) argument(arguments), connections.dialect());
                }
                if (method.getName().equals("setSavepoint") || method.getName().equals("unwrap")) {
                    control.suspectTransaction();
                }
                return lent(forward(target, method, arguments), arguments);
            }
        }
        return null;
    }

    private static boolean isThisClass(@Nullable Object @Nullable [] arguments) {
        return argument(arguments).equals(LentConnection.class);
    }

    private static Object argument(@Nullable Object @Nullable [] arguments) {
        return Objects.requireNonNullElse(Objects.requireNonNull(arguments)[0], "");
    }

    private void rollBackTo(Savepoint savepoint) throws SQLException {
        try {
            target.rollback(savepoint);
        } catch (SQLException failure) {
            throw reported(failure);
        }
        var session = session();
        var actions = savepoints.get(savepoint);
        if (session != null && actions != null) {
            session.keepActions(actions);
        }
    }

    private @Nullable Object lent(@Nullable Object result, @Nullable Object @Nullable [] given) {
        var session = session();
        if (result instanceof Savepoint savepoint && session != null) {
            savepoints.put(savepoint, session.actions());
        }
        if (result instanceof Statement statement) {
            var sql = given != null && given[0] instanceof String text ? text : "";
            return LentStatement.of(this, statement, sql);
        }
        return result instanceof DatabaseMetaData metadata && control instanceof LibraryTransactions
                ? lentMetadata(metadata)
                : result;
    }

    private DatabaseMetaData lentMetadata(DatabaseMetaData metadata) {
        return Proxies.proxy(
                DatabaseMetaData.class,
                (_, method, arguments) ->
                        method.getName().equals("getConnection")
                                ? proxy
                                : forward(metadata, method, arguments));
    }

    Dialect dialect() {
        return connections.dialect();
    }

    /** Notes that {@link Database#jooq} is the borrower. */
    LentConnection toOwnJooq() {
        isOfOwnJooq = true;
        return this;
    }

    void noteRenderedByJooq() {
        isRenderedByJooq = true;
    }

    /** Throws unless these statements may run now. */
    void beforeStatement(String sql) throws SQLException {
        requireOpen();
        if (!isRenderedByJooq) {
            connections.tenants().checkLent(sql, target);
        }
        var session = session();
        if (!sql.regionMatches(true, 0, "select", 0, "select".length())
                && ForeignTransaction.mayWrite(sql, dialect())) {
            if (!isOfOwnJooq && !connections.tenants().isUnchecked()) {
                connections.foreignJooq().check(sql);
            }
            Transactions.noteWrite(session);
        }
        if (session == null) {
            Interrupts.check();
            if (transactions.current() != null && hasStatement(sql, SqlEffect::writes)) {
                throw new SQLException(
                        "this connection was taken before the transaction began, so a rollback"
                                + " would not undo its changes: call database.jdbc inside the"
                                + " transaction, or open the library's session there");
            }
            if (!sql.isEmpty() && hasStatement(sql, SqlEffect::mayBeginTransaction)) {
                control.suspectTransaction();
            }
            noteChanges(sql);
            return;
        }
        session.beforeStatement();
        refuseControl(sql);
        session.checkGapLocks(sql);
        noteChanges(sql);
        if (session.libraries().count() > 0 && hasStatement(sql, SqlEffect::writes)) {
            session.libraries().noteWrite(control);
        }
        if (isNestedReadOnly && hasStatement(sql, SqlEffect::writes)) {
            session.warnOfWrite();
        }
        if (hasStatement(sql, (each, engine) -> engine.commitsImplicitly(each))) {
            if (SoleTransaction.isIn(transactions)) {
                throw new SQLException(SoleTransaction.IMPLICIT_COMMIT);
            }
            session.committedImplicitly();
        }
    }

    /** Throws unless a prepared statement may add to its batch now. */
    void beforeBatchEntry(Statement statement) throws SQLException {
        if (session() == null
                && transactions.current() != null
                && transactions.libraries().refuses(EARLIER_BATCH)) {
            throw new SQLException(EARLIER_BATCH);
        }
        control.noteBatch(statement);
    }

    private void noteChanges(String sql) throws SQLException {
        for (var each : SessionSettings.statements(sql, dialect())) {
            control.changes().before(each, isNested());
        }
    }

    /**
     * Runs statements. On an H2 file, their automatic commit waits for its {@link CommitTurns
     * turn}.
     */
    @Nullable Object execute(String sql, CallableOp<@Nullable Object, Throwable> run)
            throws Throwable {
        if (!connections.commitTurns().isNeeded()
                || session() != null
                || !target.getAutoCommit()
                || !hasStatement(sql, SqlEffect::writes)
                || hasStatement(sql, SqlEffect::mayBeginTransaction)) {
            return run.call();
        }
        target.setAutoCommit(false);
        try {
            return run.call();
        } finally {
            // As in auto-commit mode, the entries of a batch that have succeeded stay.
            Interrupts.deferring(
                    () -> connections.commitTurns().run(() -> target.setAutoCommit(true)));
        }
    }

    private void refuseControl(String sql) throws SQLException {
        var session = session();
        if (session != null && hasStatement(sql, SqlEffect::controlsTransaction)) {
            var reason =
                    "SQL must not begin or end a transaction inside another: use"
                            + " database.transaction, or the methods of the connection";
            session.abort(reason, null);
            throw new SQLException(reason);
        }
    }

    private boolean hasStatement(String sql, BiPredicate<String, Engine> kind) {
        return SqlScript.statements(sql, dialect()).stream()
                .anyMatch(each -> kind.test(each, dialect().engine()));
    }

    private void requireOpen() throws SQLException {
        if (closed) {
            throw new SQLException("the connection was used after it was returned to the pool");
        }
        if (control instanceof LibraryTransactions library) {
            library.requireUsable();
        }
    }

    /**
     * Whether a savepoint must undo a batch that fails. None outlasts a change of the schema, which
     * may be in the batch.
     */
    boolean needsSavepointForBatch(Session session) {
        return !dialect().engine().undoesFailedBatch() && !session.hasCommittedImplicitly();
    }

    /** Calls the driver, and reports its failure to the transaction. */
    @Nullable Object forward(Object object, Method method, @Nullable Object @Nullable [] arguments)
            throws Throwable {
        try {
            return Proxies.call(object, method, arguments);
        } catch (SQLException failure) {
            throw reported(failure);
        }
    }

    private SQLException reported(SQLException failure) {
        var session = session();
        if (session != null && session.isOpen()) {
            session.note(failure);
        }
        if (control instanceof LibraryTransactions
                && !closed
                && (session == null || session.isOpen())) {
            // No lender sees this failure, which may show an outage or a failover.
            if (failed(failure) instanceof Cancelled cancelled) {
                // By this cause the server knows that a caller has hung up, and logs no error.
                return new SQLException(failure.getMessage(), failure.getSQLState(), cancelled);
            }
        }
        return failure;
    }
}
