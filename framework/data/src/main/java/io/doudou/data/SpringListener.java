package io.doudou.data;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Tells a database where Spring begins a transaction. Needs Spring 6.1 or later. Thread-safe.
 *
 * <pre>{@code
 * transactionManager.addListener(SpringListener.of(database));
 * }</pre>
 */
@Api
@SuppressWarnings("exports") // Only programs with Spring see this class.
public final class SpringListener implements TransactionExecutionListener {

    private final Transactions transactions;

    /** The number of Spring's connections to this database before the transaction that begins. */
    @SuppressWarnings("ThreadLocalUsage") // Each database has its own listener.
    private final ThreadLocal<Long> boundBefore = ThreadLocal.withInitial(() -> 0L);

    private SpringListener(Transactions transactions) {
        this.transactions = transactions;
    }

    /** The listener for a transaction manager on {@link Database#dataSource}. */
    public static SpringListener of(Database database) {
        return new SpringListener(database.transactions());
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        boundBefore.set(bound());
        transactions.libraries().beforeSpringBegins();
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        boolean isHidden =
                !transactions.libraries().afterSpringBegan() && bound() > boundBefore.get();
        boundBefore.remove();
        var surrounding = isHidden ? transactions.current() : null;
        if (surrounding != null) {
            // Spring would not clean up after an exception from here.
            surrounding.abortInnermost(Libraries.HIDDEN);
        }
    }

    private long bound() {
        return TransactionSynchronizationManager.getResourceMap().keySet().stream()
                .flatMap(key -> Lender.behind(key).stream())
                .filter(lender -> lender.lends(transactions.connections()))
                .count();
    }
}
