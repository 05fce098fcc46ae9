package io.doudou.data;

import io.doudou.data.engine.PostgresPooler;
import io.doudou.data.sql.Jdbc;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger.Level;
import java.lang.reflect.Array;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;

/**
 * Flyway's callback that lets each migration on PostgreSQL see the rows of all tenants. The program
 * brings Flyway, so it is reached by reflection.
 */
final class MigrationsOfAllTenants implements InvocationHandler {
    private static final String PACKAGE = "org.flywaydb.core.api.callback.";

    private MigrationsOfAllTenants() {}

    /** Adds it to the callbacks that a configuration has. */
    static void addTo(Object configuration, ClassLoader libraries)
            throws ReflectiveOperationException {
        var type = Class.forName(PACKAGE + "Callback", true, libraries);
        var others =
                (Object[]) configuration.getClass().getMethod("getCallbacks").invoke(configuration);
        var all = (Object[]) Array.newInstance(type, others.length + 1);
        System.arraycopy(others, 0, all, 0, others.length);
        all[others.length] =
                Proxy.newProxyInstance(
                        libraries, new Class<?>[] {type}, new MigrationsOfAllTenants());
        configuration
                .getClass()
                .getMethod("callbacks", all.getClass())
                .invoke(configuration, (Object) all);
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object[] arguments)
            throws Throwable {
        return switch (method.getName()) {
            case "supports" ->
                    ((Enum<?>) arguments[0]).name().matches("(BEFORE|AFTER)_EACH_MIGRATE");
            case "canHandleInTransaction" -> true;
            case "getCallbackName", "toString" -> "all tenants";
            case "handle" ->
                    set(
                            ((Enum<?>) arguments[0]).name().startsWith("BEFORE") ? "*" : "",
                            (Connection)
                                    method.getParameterTypes()[1]
                                            .getMethod("getConnection")
                                            .invoke(arguments[1]));
            default ->
                    method.isDefault()
                            ? InvocationHandler.invokeDefault(proxy, method, arguments)
                            : method.invoke(this, arguments);
        };
    }

    /** Only a migration without a transaction needs it for the whole session. */
    private static boolean set(String tenant, Connection connection) throws SQLException {
        boolean isLocal = !connection.getAutoCommit();
        if (isLocal && tenant.isEmpty()) {
            // Deferred triggers still need it.
            return false;
        }
        return (isLocal || needsSession(tenant, connection))
                && Jdbc.execute(
                        connection,
                        "set %s %s = '%s'"
                                .formatted(
                                        isLocal ? "local" : "session",
                                        TenantConnection.SETTING,
                                        tenant));
    }

    /** A pooler hands the session to other clients between two statements. */
    private static boolean needsSession(String tenant, Connection connection) throws SQLException {
        if (!Jdbc.exists(
                connection, "select 1 from pg_policy where polname like 'doudou_tenant%'")) {
            return false;
        }
        boolean isShared = PostgresPooler.isAt(connection.unwrap(Connection.class));
        if (isShared && !tenant.isEmpty()) {
            Logs.DATABASE.log(
                    Level.WARNING,
                    "behind a pooler, a migration without a transaction has no tenant: if it fails"
                        + " with doudou.tenant_is_missing, set FLYWAY_URL to the server itself");
        }
        return !isShared;
    }
}
