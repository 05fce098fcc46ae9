package io.doudou.data;

import io.doudou.fault.Cancelled;
import io.doudou.time.Ticker;
import io.doudou.time.pace.Backoff;

import org.jspecify.annotations.Nullable;

import java.lang.ScopedValue.CallableOp;
import java.util.random.RandomGenerator;

/** Runs work in a new transaction, with retries if they are configured. */
record TransactionRun(
        Transactions transactions, Transaction terms, Ticker ticker, RandomGenerator random) {

    private static final Backoff BACKOFF = Backoff.ofMillis(20, 640);

    <T extends @Nullable Object, X extends Throwable> T call(CallableOp<T, X> work) throws X {
        return retrying(() -> once(work));
    }

    <T extends @Nullable Object, X extends Throwable> T retrying(CallableOp<T, X> transaction)
            throws X {
        for (int attempt = 1; ; attempt++) {
            try {
                return transaction.call();
            } catch (TransactionConflict conflict) {
                if (attempt >= terms.attemptsMax()) {
                    throw conflict;
                }
                pause(attempt);
            }
        }
    }

    /** Gives the other transaction time to end; the jitter keeps two from colliding again. */
    private void pause(int attempt) {
        try {
            ticker.sleep(Backoff.jittered(BACKOFF.after(attempt), random));
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Cancelled("interrupted between two attempts of a transaction", interrupted);
        }
    }

    private <T extends @Nullable Object, X extends Throwable> T once(CallableOp<T, X> work)
            throws X {
        var transaction = PooledTransaction.begin(transactions, terms);
        T result;
        try {
            result = transactions.sessions().call(transaction.session(), work);
        } catch (RuntimeException failure) {
            var explained = transaction.session().explained(failure);
            transaction.rollBack();
            throw explained;
        } catch (Throwable failure) {
            transaction.rollBack();
            throw failure;
        }
        transaction.commit();
        return result;
    }
}
