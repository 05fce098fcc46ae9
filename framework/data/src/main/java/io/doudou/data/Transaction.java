package io.doudou.data;

import io.doudou.api.Api;
import io.doudou.time.Breakpoints;

import java.sql.Connection;
import java.time.Duration;
import java.util.Optional;

/**
 * The settings of a transaction: read-only mode, isolation level, timeout and retries. Immutable.
 *
 * <pre>{@code
 * database.transaction(Transaction.PLAIN.attempts(3), () -> move(amount, from, to));
 * }</pre>
 *
 * @param isReadOnly whether statements that write or lock rows are refused
 * @param isolation the isolation level; empty for the database's default
 * @param limit the timeout of each attempt, which cancels a running statement; empty for none
 * @param attemptsMax the maximum number of attempts, including the first; only conflicts retry
 */
@Api
public record Transaction(
        boolean isReadOnly,
        Optional<Isolation> isolation,
        Optional<Duration> limit,
        int attemptsMax) {

    /** The defaults: read-write, the database's isolation level, no timeout, one attempt. */
    public static final Transaction PLAIN =
            new Transaction(false, Optional.empty(), Optional.empty(), 1);

    public Transaction {
        if (attemptsMax < 1) {
            throw new IllegalArgumentException(
                    "a transaction needs at least 1 attempt, but got " + attemptsMax);
        }
    }

    /** Returns a read-only copy. */
    public Transaction readOnly() {
        return new Transaction(true, isolation, limit, attemptsMax);
    }

    /** Returns a copy with this isolation level. */
    public Transaction isolated(Isolation level) {
        return new Transaction(isReadOnly, Optional.of(level), limit, attemptsMax);
    }

    /** Returns a copy with this timeout. */
    public Transaction within(Duration time) {
        return new Transaction(
                isReadOnly, isolation, Optional.of(Breakpoints.outlast(time)), attemptsMax);
    }

    /**
     * Returns a copy that retries after a {@link TransactionConflict}, with at most {@code max}
     * attempts in total. A random pause precedes each retry: up to 20 ms at first, and doubling up
     * to 640 ms. The work must be safe to repeat.
     */
    public Transaction attempts(int max) {
        return new Transaction(isReadOnly, isolation, limit, max);
    }

    /** The transaction isolation levels. */
    public enum Isolation {
        READ_COMMITTED(Connection.TRANSACTION_READ_COMMITTED),
        REPEATABLE_READ(Connection.TRANSACTION_REPEATABLE_READ),
        SERIALIZABLE(Connection.TRANSACTION_SERIALIZABLE);

        private final int level;

        Isolation(int level) {
            this.level = level;
        }

        /** The constant for {@link Connection#setTransactionIsolation}. */
        int level() {
            return level;
        }
    }
}
