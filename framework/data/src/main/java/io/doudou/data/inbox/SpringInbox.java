package io.doudou.data.inbox;

import io.doudou.api.Api;
import io.doudou.data.Database;
import io.doudou.data.Transaction;
import io.doudou.time.Ticker;

import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;

/**
 * Creates an {@link Inbox} whose transactions Spring begins, so that {@code @Transactional} and
 * {@code TransactionTemplate} join them, and their listeners run after the real commit.
 *
 * <pre>{@code
 * transactionManager.setValidateExistingTransaction(true);
 * app.use(SpringInbox.of(database, transactionManager));
 * }</pre>
 */
@Api
@SuppressWarnings("exports") // Only programs with Spring see this class.
public final class SpringInbox {

    private SpringInbox() {}

    /**
     * As {@link Inbox#of(Database)}.
     *
     * @param manager on {@link Database#dataSource}
     * @throws IllegalArgumentException if it would ignore the isolation level of a transaction that
     *     joins
     */
    public static Inbox of(Database database, PlatformTransactionManager manager) {
        if (manager instanceof AbstractPlatformTransactionManager known
                && !known.isValidateExistingTransaction()) {
            throw new IllegalArgumentException(
                    "this transaction manager would ignore the isolation level of a transaction"
                            + " that joins the inbox's: call setValidateExistingTransaction(true)");
        }
        return Inbox.of(
                database,
                Transaction.PLAIN,
                new SpringBoundary(database, manager),
                Ticker.system());
    }
}
