package io.doudou.data;

import io.doudou.api.Api;

import org.jspecify.annotations.Nullable;

/**
 * The database rejected a statement. A retry rarely helps, except after a conflict or a timeout.
 */
@Api
public sealed class StatementRefused extends DatabaseException
        permits ConstraintViolated, StatementTimedOut, TransactionConflict, ValueOutOfRange {

    public StatementRefused(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
