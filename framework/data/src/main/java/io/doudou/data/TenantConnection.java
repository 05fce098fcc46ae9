package io.doudou.data;

import io.doudou.call.Tenant;
import io.doudou.data.sql.Jdbc;
import io.doudou.data.sql.Proxies;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;

/**
 * A connection to PostgreSQL that tells the current tenant to the policies of row security, before
 * each statement that needs it.
 *
 * <p>The setting is always local to a transaction, so no later borrower gets it, also behind
 * PgBouncer. Outside a transaction, a query carries it in the same round trip, and other statements
 * get a transaction of their own. Thread-safe, because a test's threads share one connection.
 */
final class TenantConnection implements InvocationHandler {
    /** The name of the setting. */
    static final String SETTING = "doudou.tenant";

    /** These neither end a transaction nor undo a setting. */
    private static final Pattern PLAIN =
            Pattern.compile("(?is)[\\s(]*(select|insert|update|delete|merge|with)\\b[^;]*;?\\s*");

    private static final Pattern OWN_TRANSACTIONS =
            Pattern.compile(
                    "(?is)\\s*(begin|start|vacuum|discard|reindex|(create|drop)\\s+(database|(unique\\s+)?index\\s+concurrently))\\b");
    private static final Pattern FIRST_IN_TRANSACTION =
            Pattern.compile("(?is)\\s*set\\s+transaction\\b");

    private final Connection connection;
    private final Connection driver;
    private final boolean isShared;

    /** The setting in the open transaction; null if it is not known. */
    private @Nullable String known;

    /** Whether the open transaction may have a setting. */
    private boolean mayBeSet = true;

    private TenantConnection(Connection connection, boolean isShared) throws SQLException {
        this.connection = connection;
        this.driver = ConnectionPool.driverConnection(connection);
        this.isShared = isShared;
    }

    /**
     * @param isShared whether a pooler may hand over a session in which others have left a setting
     */
    static Connection of(Connection connection, boolean isShared) throws SQLException {
        return Proxies.proxy(Connection.class, new TenantConnection(connection, isShared));
    }

    /** The connection behind this proxy; the same one if it is no such proxy. */
    static Connection target(Connection connection) {
        return connection instanceof Proxy
                        && Proxy.getInvocationHandler(connection) instanceof TenantConnection own
                ? own.connection
                : connection;
    }

    @Override
    public @Nullable Object invoke(
            Object proxy, Method method, @Nullable Object @Nullable [] arguments) throws Throwable {
        var sql = arguments != null && arguments[0] instanceof String text ? text : "";
        if (method.getName().equals("equals") && arguments != null) {
            return arguments[0] instanceof Connection other && target(other).equals(connection);
        }
        if (method.getName().equals("prepareStatement")
                && method.getParameterCount() == 1
                && isLoneQuery(sql)) {
            return TenantQuery.of((Connection) proxy, connection, sql, this::forget);
        }
        if (method.getName().equals("unwrap")
                && arguments != null
                && arguments[0] instanceof Class<?> type
                && type.getSimpleName().matches("PGConnection|BaseConnection|PgConnection")) {
            // The driver's COPY passes no statement, and would have the tenant of an earlier one.
            restore(wanted());
        }
        if (method.getName().equals("rollback")) {
            undo();
        }
        var result = Proxies.call(connection, method, arguments);
        return result instanceof Statement statement
                ? watched((Connection) proxy, statement, sql)
                : result;
    }

    /** Gives an open transaction this setting, for work that is no statement of its own. */
    private synchronized void restore(String tenant) throws SQLException {
        var engine = Dialect.POSTGRES.engine();
        if (mayBeSet
                && !tenant.equals(known)
                && engine.isInTransaction(driver)
                && engine.commitRefusal(connection).isEmpty()) {
            set(tenant);
        }
    }

    private boolean isLoneQuery(String sql) throws SQLException {
        return sql.regionMatches(true, 0, "select", 0, "select".length())
                && Tenant.find().isPresent()
                && connection.getAutoCommit();
    }

    private Statement watched(Connection proxy, Statement statement, String prepared) {
        var ofBatch = new AtomicReference<@Nullable String>();
        var ofRows = new AtomicReference<>("");
        return Proxies.proxy(
                Proxies.kind(statement),
                (_, method, arguments) -> {
                    var name = method.getName();
                    var batched = name.endsWith("Batch") ? tenantOfBatch(name, ofBatch) : null;
                    if (name.equals("getConnection")) {
                        return proxy;
                    }
                    Object result;
                    if (name.startsWith("execute")) {
                        var sql =
                                arguments != null && arguments[0] instanceof String text
                                        ? text
                                        : prepared;
                        var tenant = batched == null ? wanted() : batched;
                        ofRows.set(tenant);
                        result =
                                execute(
                                        sql,
                                        tenant,
                                        () -> Proxies.call(statement, method, arguments));
                    } else {
                        result = Proxies.call(statement, method, arguments);
                    }
                    return result instanceof ResultSet rows && statement.getFetchSize() > 0
                            ? cursor(rows, Objects.requireNonNull(ofRows.get()))
                            : result;
                });
    }

    /**
     * The server goes on with a query each time that the driver fetches more of its rows. Another
     * tenant's statement may have changed the setting since.
     */
    private ResultSet cursor(ResultSet rows, String tenant) {
        return Proxies.proxy(
                ResultSet.class,
                (_, method, arguments) -> {
                    if (method.getName().equals("next") || method.getName().equals("isLast")) {
                        restore(tenant);
                    }
                    return Proxies.call(rows, method, arguments);
                });
    }

    /** A batch runs for the tenant that has added to it, in whichever work it is sent. */
    private static @Nullable String tenantOfBatch(
            String method, AtomicReference<@Nullable String> ofBatch) throws SQLException {
        if (!method.equals("addBatch")) {
            return ofBatch.getAndSet(null);
        }
        var before = ofBatch.get();
        if (before != null && !before.equals(wanted())) {
            throw new SQLException(
                    "a batch has one tenant: send it before the work of the next", "0A000");
        }
        ofBatch.set(wanted());
        return before;
    }

    /** The value of the setting for the current work; empty without a tenant. */
    static String wanted() {
        return Tenant.find().map(Tenant::id).orElse("");
    }

    private synchronized @Nullable Object execute(
            String sql, String wanted, CallableOp<@Nullable Object, Throwable> statement)
            throws Throwable {
        var engine = Dialect.POSTGRES.engine();
        boolean isOpen = engine.isInTransaction(driver);
        if (!isOpen) {
            mayBeSet = isShared;
            undo();
        }
        if (!wanted.equals(known)) {
            if (!isOpen && connection.getAutoCommit()) {
                return OWN_TRANSACTIONS.matcher(sql).lookingAt()
                        ? statement.call()
                        : inTransaction(wanted, statement);
            }
            if (!FIRST_IN_TRANSACTION.matcher(sql).lookingAt()
                    && engine.commitRefusal(connection).isEmpty()) {
                set(wanted);
            }
        }
        try {
            return statement.call();
        } finally {
            if (mayBeSet && !PLAIN.matcher(sql).matches()) {
                undo();
            }
        }
    }

    private @Nullable Object inTransaction(
            String wanted, CallableOp<@Nullable Object, Throwable> statement) throws Throwable {
        connection.setAutoCommit(false);
        Object result;
        try {
            set(wanted);
            result = statement.call();
        } catch (Throwable failure) {
            abandon(failure);
            throw failure;
        }
        try {
            connection.commit();
        } catch (SQLException failure) {
            abandon(failure);
            throw failure;
        }
        connection.setAutoCommit(true);
        return result;
    }

    private void abandon(Throwable failure) {
        try {
            connection.rollback();
            connection.setAutoCommit(true);
        } catch (SQLException lost) {
            failure.addSuppressed(lost);
        }
    }

    /** Unlike a query, it takes no snapshot. An id has no quote or backslash. */
    private void set(String tenant) throws SQLException {
        forget();
        Jdbc.execute(connection, "set local %s = '%s'".formatted(SETTING, tenant));
        known = tenant;
    }

    private synchronized void forget() {
        mayBeSet = true;
        known = null;
    }

    /** After a rollback to a savepoint, the setting may have any earlier value. */
    private synchronized void undo() {
        known = mayBeSet ? null : "";
    }
}
