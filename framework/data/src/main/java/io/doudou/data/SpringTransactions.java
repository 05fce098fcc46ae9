package io.doudou.data;

import com.zaxxer.hikari.HikariDataSource;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.Method;
import java.sql.SQLException;
import java.util.Map;

import javax.sql.DataSource;

/**
 * Reads the state of Spring's transactions that JDBC does not show. The program brings Spring, so
 * it is reached by reflection. Thread-safe.
 */
final class SpringTransactions {

    private static final String REMEDY =
            ", so this statement is no part of it: give the transaction manager"
                    + " database.dataSource() itself";

    private final @Nullable Method isActive = method("isActualTransactionActive");
    private final @Nullable Method isInScope = method("isSynchronizationActive");
    private final @Nullable Method resources = method("getResourceMap");

    private final DataSource shared;
    private final @Nullable DataSource taken;
    private final String location;
    private final CallSiteWarnings warnings;

    SpringTransactions(
            DataSource shared,
            @Nullable DataSource taken,
            DatabaseAddress address,
            CallSiteWarnings warnings) {
        this.shared = shared;
        this.taken = taken;
        this.location = address.toString();
        this.warnings = warnings;
    }

    private static @Nullable Method method(String name) {
        try {
            return Class.forName(
                            "org.springframework.transaction.support.TransactionSynchronizationManager")
                    .getMethod(name);
        } catch (ReflectiveOperationException | LinkageError absent) {
            return null;
        }
    }

    /** There REQUIRED and REQUIRES_NEW look the same, and listeners would run before the commit. */
    static SQLException begunInside() {
        return new SQLException(
                "Spring cannot begin a transaction inside one that it did not begin: begin the"
                        + " outer one with @Transactional or TransactionTemplate, which DAOs and"
                        + " the outbox join");
    }

    /** Whether the thread runs code that wants no transaction, as with NOT_SUPPORTED. */
    boolean wantsNone() {
        return isTrue(isInScope) && !isTrue(isActive);
    }

    /** Reports a transaction of Spring on this database that its statements cannot join. */
    void requireShared() {
        if (isTrue(isActive) && call(resources) instanceof Map<?, ?> bound) {
            bound.keySet().forEach(this::check);
        }
    }

    private void check(Object resource) {
        if (resource.equals(taken)) {
            throw new StatementRefused(
                    "Spring's transaction runs on the DataSource that was taken over" + REMEDY,
                    null);
        }
        if (resource instanceof DataSource source && isLazyProxy(source)) {
            throw new StatementRefused(
                    "a LazyConnectionDataSourceProxy hides Spring's transaction" + REMEDY, null);
        }
        if (resource instanceof HikariDataSource pool
                && pool.getJdbcUrl() != null
                && new DatabaseAddress(pool.getJdbcUrl(), "", "").toString().equals(location)) {
            // Two pools may be intended.
            warnings.warn("Spring's transaction runs on another pool of this database" + REMEDY);
        }
    }

    private boolean isLazyProxy(DataSource source) {
        try {
            return source.getClass().getName().endsWith(".LazyConnectionDataSourceProxy")
                    && source.isWrapperFor(SharedDataSource.class)
                    && source.unwrap(SharedDataSource.class).equals(shared);
        } catch (SQLException | IllegalStateException ofAnotherDatabase) {
            return false;
        }
    }

    private static boolean isTrue(@Nullable Method method) {
        return call(method) instanceof Boolean answer && answer;
    }

    private static @Nullable Object call(@Nullable Method method) {
        try {
            return method == null ? null : method.invoke(null);
        } catch (ReflectiveOperationException failure) {
            throw new IllegalStateException(
                    "cannot read the state of Spring's transaction", failure);
        }
    }
}
