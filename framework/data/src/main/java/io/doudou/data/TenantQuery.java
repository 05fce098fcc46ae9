package io.doudou.data;

import io.doudou.data.sql.Proxies;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/**
 * A prepared query behind a statement that sets the tenant. PostgreSQL runs both in one transaction
 * and one round trip. Its user sees only the query, with its parameters and results.
 *
 * @param owner the proxy of the connection
 * @param sql that of the query alone
 * @param onSet is told each time that the tenant is set
 */
record TenantQuery(Connection owner, PreparedStatement both, String sql, Runnable onSet)
        implements InvocationHandler {
    private static final String SET =
            "select set_config('" + TenantConnection.SETTING + "', ?, true); ";

    static PreparedStatement of(Connection owner, Connection pooled, String sql, Runnable onSet)
            throws SQLException {
        return Proxies.proxy(
                PreparedStatement.class,
                new TenantQuery(owner, pooled.prepareStatement(SET + sql), sql, onSet));
    }

    @Override
    public @Nullable Object invoke(
            Object proxy, Method method, @Nullable Object @Nullable [] arguments) throws Throwable {
        if (arguments == null) {
            return invoke(method);
        }
        if (arguments.length > 1
                && method.getName().startsWith("set")
                && arguments[0] instanceof Integer index) {
            arguments[0] = index + 1;
        }
        return Proxies.call(both, method, arguments);
    }

    private @Nullable Object invoke(Method method) throws Throwable {
        return switch (method.getName()) {
            case "execute" -> execute();
            case "executeQuery" -> {
                if (!execute()) {
                    throw new SQLException("the query returned no result", "02000");
                }
                yield both.getResultSet();
            }
            // As for select ... into.
            case "executeUpdate" -> execute() ? 0 : both.getUpdateCount();
            case "getConnection" -> owner;
            case "getMetaData", "getParameterMetaData" -> describe(method);
            default -> Proxies.call(both, method, null);
        };
    }

    private boolean execute() throws SQLException {
        onSet.run();
        both.setString(1, TenantConnection.wanted());
        both.execute();
        return both.getMoreResults();
    }

    private @Nullable Object describe(Method method) throws Throwable {
        try (var alone = both.getConnection().prepareStatement(sql)) {
            return Proxies.call(alone, method, null);
        }
    }
}
