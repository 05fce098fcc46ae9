package io.doudou.data;

import io.doudou.api.Api;
import io.doudou.fault.Fault;

import org.jspecify.annotations.Nullable;

/**
 * The connection was lost during a commit, or during a statement outside a transaction, so a change
 * may or may not have been applied. Check before retrying.
 */
@Api
public final class OutcomeUnknown extends DatabaseException {

    private final boolean isOfQuery;

    public OutcomeUnknown(String message, @Nullable Throwable cause) {
        this(message, cause, false);
    }

    private OutcomeUnknown(String message, @Nullable Throwable cause, boolean isOfQuery) {
        super(message, cause);
        this.isOfQuery = isOfQuery;
    }

    /** The same failure of a query that only reads, which its caller may repeat. */
    OutcomeUnknown ofQuery() {
        return new OutcomeUnknown(String.valueOf(getMessage()), getCause(), true);
    }

    @Override
    public Fault fault() {
        return isOfQuery ? new DatabaseUnavailable("", null).fault() : super.fault();
    }
}
