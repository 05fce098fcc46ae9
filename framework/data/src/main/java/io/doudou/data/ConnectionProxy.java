package io.doudou.data;

import io.doudou.data.StatementListener.Execution;
import io.doudou.data.sql.Proxies;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * A proxy of a connection that notifies a listener of all statements: those of data access objects,
 * of jOOQ, and of programs that ask for a connection. Used only where there is a listener.
 */
record ConnectionProxy(Connection connection, StatementListener listener)
        implements InvocationHandler {

    static Connection of(Connection connection, StatementListener listener) {
        return Proxies.proxy(Connection.class, new ConnectionProxy(connection, listener));
    }

    /** The connection behind this proxy; the same one if it is no such proxy. */
    static Connection target(Connection connection) {
        return connection instanceof Proxy
                        && Proxy.getInvocationHandler(connection) instanceof ConnectionProxy proxy
                ? proxy.connection()
                : connection;
    }

    /** The pool's own connection, which also has no tenant. */
    static Connection pooled(Connection connection) {
        return TenantConnection.target(target(connection));
    }

    @Override
    public @Nullable Object invoke(
            Object proxy, Method method, @Nullable Object @Nullable [] arguments) throws Throwable {
        var sql = arguments != null && arguments[0] instanceof String text ? text : "";
        Object result;
        try {
            result = Proxies.call(connection, method, arguments);
        } catch (SQLException failure) {
            if (method.getName().startsWith("prepare")) {
                // Some databases report errors while preparing that others report on execution.
                listener.begin(new Execution(null, sql, List.of())).responded(failure);
            }
            throw failure;
        }
        return result instanceof Statement statement ? watched(statement, sql) : result;
    }

    private Statement watched(Statement statement, String sql) {
        return Proxies.proxy(Proxies.kind(statement), new StatementProxy(statement, sql, listener));
    }
}
