package io.doudou.data;

import com.zaxxer.hikari.HikariDataSource;

import io.doudou.data.sql.Action;

import jakarta.persistence.EntityManagerFactory;

import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.LazyConnectionDataSourceProxy;
import org.springframework.transaction.support.ResourceHolderSupport;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import java.sql.SQLException;
import java.util.Collections;
import java.util.Date;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.stream.Stream;

import javax.sql.DataSource;

/** Reads the state that Spring binds to a thread. Loaded only if Spring is there. Thread-safe. */
final class SpringTransactions implements SpringState {

    private static final String REMEDY =
            ", so this statement is no part of it: give the transaction manager"
                    + " database.dataSource() itself";

    private final Connections connections;
    private final @Nullable DataSource taken;
    private final String location;
    private final CallSiteWarnings warnings;

    /** The holders of the transactions on decorators that have ended. */
    private final Set<Object> ended =
            Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

    private volatile boolean hasWarnedOfOpenSession;

    SpringTransactions(Connections connections, @Nullable DataSource taken) {
        this.connections = connections;
        this.taken = taken;
        this.location = connections.address().toString();
        this.warnings = connections.callSiteWarnings();
    }

    @Override
    public boolean wantsNone() {
        return TransactionSynchronizationManager.isSynchronizationActive()
                && !TransactionSynchronizationManager.isActualTransactionActive();
    }

    @Override
    public void requireShared() {
        var bound = TransactionSynchronizationManager.getResourceMap();
        if (bound.isEmpty()) {
            return;
        }
        if (TransactionSynchronizationManager.isActualTransactionActive()) {
            bound.keySet().forEach(this::check);
        } else if (!hasWarnedOfOpenSession
                && bound.keySet().stream().noneMatch(this::isShared)
                && !TransactionSynchronizationManager.isSynchronizationActive()
                && bound.keySet().stream().anyMatch(this::isSharedJpa)) {
            hasWarnedOfOpenSession = true;
            warnings.warn(
                    "Spring keeps JPA's connection until the end of the request, and a DAO outside"
                        + " a transaction takes a second one, so concurrent requests can exhaust"
                        + " the pool: set spring.jpa.open-in-view=false");
        }
    }

    @Override
    public boolean runsOnDecorator() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && decoratedHolders()
                        .anyMatch(holder -> !ended.contains(holder) && isInTransaction(holder));
    }

    /**
     * JdbcTemplate binds a connection in auto-commit mode to the transaction of another database.
     */
    private static boolean isInTransaction(Object resource) {
        try {
            return resource instanceof ConnectionHolder holder
                    && holder.getConnectionHandle() != null
                    && !holder.getConnection().getAutoCommit();
        } catch (SQLException closed) {
            return false;
        }
    }

    @Override
    public boolean bindsJpa() {
        return TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.getResourceMap().keySet().stream()
                        .anyMatch(this::isSharedJpa);
    }

    @Override
    public boolean bindsIdleConnection() {
        return !TransactionSynchronizationManager.isActualTransactionActive()
                && TransactionSynchronizationManager.getResourceMap().keySet().stream()
                        .anyMatch(this::isShared);
    }

    @Override
    public void noteEnd() {
        decoratedHolders().forEach(ended::add);
    }

    private Stream<Object> decoratedHolders() {
        return TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .filter(each -> !(each.getKey() instanceof Lender) && isShared(each.getKey()))
                .map(Map.Entry::getValue);
    }

    @Override
    public boolean isOverdue() {
        return TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .anyMatch(each ->
                        each.getValue() instanceof ResourceHolderSupport holder
                                && isPast(holder.getDeadline())
                                && isShared(each.getKey()));
    }

    /** Spring sets its deadlines by the system's clock. */
    private boolean isPast(@Nullable Date deadline) {
        return deadline != null && deadline.toInstant().isBefore(connections.ticker().now());
    }

    /**
     * Otherwise a transactional method that an afterCommit action calls would join the committed
     * transaction, and JPA would drop its writes.
     */
    @Override
    public void hidingTransaction(Action<SQLException> work) throws SQLException {
        if (!TransactionSynchronizationManager.isSynchronizationActive()) {
            work.run();
            return;
        }
        var listeners = TransactionSynchronizationManager.getSynchronizations();
        var hidden = new HashMap<>(TransactionSynchronizationManager.getResourceMap());
        hidden.keySet().removeIf(key -> !isShared(key) && !isSharedJpa(key));
        hidden.keySet().forEach(TransactionSynchronizationManager::unbindResource);
        TransactionSynchronizationManager.clearSynchronization();
        TransactionSynchronizationManager.setActualTransactionActive(false);
        try {
            work.run();
        } finally {
            TransactionSynchronizationManager.setActualTransactionActive(true);
            TransactionSynchronizationManager.initSynchronization();
            listeners.forEach(TransactionSynchronizationManager::registerSynchronization);
            hidden.forEach(TransactionSynchronizationManager::bindResource);
        }
    }

    private boolean isSharedJpa(Object resource) {
        return resource instanceof EntityManagerFactory factory
                && factory.isOpen()
                && factory.getProperties().values().stream().anyMatch(this::isShared);
    }

    private boolean isShared(Object resource) {
        return Lender.behind(resource).filter(lender -> lender.lends(connections)).isPresent();
    }

    private void check(Object resource) {
        if (resource.equals(taken)) {
            throw new StatementRefused(
                    "Spring's transaction runs on the DataSource that was taken over" + REMEDY,
                    null);
        }
        if (resource instanceof LazyConnectionDataSourceProxy && isShared(resource)) {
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
}
