package io.doudou.data;

import io.doudou.call.CallScope;
import io.doudou.call.Tenant;
import io.doudou.data.sql.DelayedWrites;
import io.doudou.data.sql.TenantCaches;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.logging.Logger;

import javax.sql.DataSource;

/** Lends the pool and the transactions of a database to other libraries. Thread-safe. */
final class SharedDataSource implements DataSource, Lender, DelayedWrites {

    private static final String UNFLUSHED =
            "Hibernate never flushed a persist, merge or remove, because its transaction is"
                    + " read-only or has FlushMode.MANUAL, so the rest would be committed without"
                    + " it: remove readOnly, or call flush()";

    private final Transactions transactions;
    private final boolean isIndependent;

    SharedDataSource(Transactions transactions, boolean isIndependent) {
        this.isIndependent = isIndependent;
        this.transactions = transactions;
    }

    @Override
    public Connection getConnection() throws SQLException {
        try {
            if (isIndependent) {
                return independent();
            }
            transactions.libraries().spring().requireShared();
            var session = transactions.current();
            var borrower = transactions.libraries().borrower();
            return switch (borrower) {
                case INDEPENDENT -> independent();
                case SPRING_TRANSACTION -> session == null ? pooled(() -> {}) : suspending(session);
                case PLAIN_MYBATIS, OTHER ->
                        session == null ? pooled(() -> {}) : joining(session, borrower);
            };
        } catch (DatabaseException failure) {
            throw new TranslatedFailure(failure);
        }
    }

    /** Tools such as Flyway run outside of requests, and have no tenant. */
    private Connection independent() {
        var connections = transactions.connections();
        var tenants = connections.tenants();
        if ((Tenant.find().isEmpty() && CallScope.current().requestId().isEmpty())
                || !tenants.mayExist()) {
            return connections.connect();
        }
        return connections.connect(execution -> {
            if (execution.statement() != null) {
                tenants.checkLent(execution.sql(), execution.statement().getConnection());
            }
            return _ -> {};
        });
    }

    private Connection pooled(Runnable afterClose) {
        var borrowed = transactions.connectLibrary();
        var control = new OutermostLibraryTransactions(transactions, borrowed, afterClose);
        return new LentConnection(transactions, borrowed, control).proxy();
    }

    /** Inside its own transaction, Spring begins another only if that must be independent. */
    private Connection suspending(Session outer) throws SQLException {
        if (!outer.libraries().isOfSpring()) {
            throw SpringState.begunInside();
        }
        var connection = pooled(() -> outer.libraries().setSuspended(false));
        outer.libraries().setSuspended(true);
        return connection;
    }

    private Connection joining(Session session, Borrower borrower) {
        session.requireActive();
        var control = new JoinedLibraryTransactions(session, transactions.libraries(), borrower);
        return new LentConnection(transactions, session.connection(), control).proxy();
    }

    @Override
    public boolean lends(Connections connections) {
        return !isIndependent && transactions.connections().equals(connections);
    }

    @Override
    public void expect(Object owner) {
        var session = transactions.current();
        if (session != null && !isIndependent) {
            session.expectWrites(owner);
        } else if (!isIndependent && transactions.libraries().spring().bindsJpa()) {
            transactions
                    .connections()
                    .callSiteWarnings()
                    .warn(
                            "JPA drops a persist, merge or remove after the end of Spring's"
                                + " transaction, although DAO calls and events are stored: give the"
                                + " listener the propagation REQUIRES_NEW");
        }
    }

    @Override
    public void expectFlush(Object owner) {
        var session = transactions.current();
        if (session != null && !isIndependent) {
            session.expectFlush(owner, UNFLUSHED, transactions.libraries()::refuses);
        }
    }

    @Override
    public void sent(Object owner) {
        var session = transactions.current();
        if (session != null) {
            session.libraries().noteSent(owner);
        }
    }

    @Override
    public Connection getConnection(String user, String password) throws SQLException {
        throw new SQLFeatureNotSupportedException(
                "the Database has its own login: remove user and password from the library's"
                        + " settings");
    }

    @Override
    public @Nullable PrintWriter getLogWriter() {
        return null;
    }

    @Override
    public void setLogWriter(PrintWriter writer) throws SQLException {
        throw new SQLFeatureNotSupportedException(
                "to log statements, set " + DatabaseOptions.SQL_LOG.key());
    }

    @Override
    public int getLoginTimeout() {
        return 0;
    }

    @Override
    public void setLoginTimeout(int seconds) throws SQLException {
        throw new SQLFeatureNotSupportedException(
                "to limit the wait, set " + DatabaseOptions.CONNECTION_TIMEOUT.key());
    }

    @Override
    public Logger getParentLogger() throws SQLFeatureNotSupportedException {
        throw new SQLFeatureNotSupportedException("the Database logs through System.Logger");
    }

    @Override
    public <T> T unwrap(Class<T> type) throws SQLException {
        if (!isWrapperFor(type)) {
            throw new SQLException("the pool is not exposed, because it bypasses transactions");
        }
        return type.cast(type == TenantCaches.class ? transactions.connections().tenants() : this);
    }

    @Override
    public boolean isWrapperFor(Class<?> type) {
        return type == TenantCaches.class || type.isInstance(this);
    }

    @Override
    public String toString() {
        return "the DataSource of the " + transactions.connections();
    }
}
