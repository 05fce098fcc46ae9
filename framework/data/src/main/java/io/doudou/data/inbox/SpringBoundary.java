package io.doudou.data.inbox;

import io.doudou.data.Database;
import io.doudou.data.Housekeeping;
import io.doudou.data.Transaction;

import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import java.util.concurrent.Callable;

/** Lets Spring begin and end the transactions of an inbox. Loaded only if Spring is there. */
record SpringBoundary(Database database, PlatformTransactionManager manager) implements Boundary {

    @Override
    public <T> T transaction(Transaction terms, Callable<T> work) throws Exception {
        return Housekeeping.inLibraryTransaction(database, terms, () -> once(terms, work));
    }

    private <T> T once(Transaction terms, Callable<T> work) throws Exception {
        var status = manager.getTransaction(definition(terms));
        T result;
        try {
            if (!Housekeeping.isInTransaction(database)) {
                throw new IllegalStateException(
                        "the inbox's transaction manager does not run on its database: give it"
                                + " database.dataSource() itself");
            }
            result = work.call();
        } catch (Throwable failure) {
            rollBack(status, failure);
            throw failure;
        }
        manager.commit(status);
        return result;
    }

    private void rollBack(TransactionStatus status, Throwable cause) {
        try {
            manager.rollback(status);
        } catch (RuntimeException failure) {
            cause.addSuppressed(failure);
        }
    }

    private static TransactionDefinition definition(Transaction terms) {
        var definition = new DefaultTransactionDefinition();
        terms.isolation().ifPresent(it -> definition.setIsolationLevelName("ISOLATION_" + it));
        terms.limit()
                .ifPresent(it ->
                        definition.setTimeout(Math.toIntExact(it.plusMillis(999).toSeconds())));
        return definition;
    }
}
