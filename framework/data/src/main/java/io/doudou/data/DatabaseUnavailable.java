package io.doudou.data;

import io.doudou.api.Api;
import io.doudou.fault.Fault;

import org.jspecify.annotations.Nullable;

/**
 * No connection was available, it was lost and the transaction was rolled back, or the server is
 * read-only, as during a failover. Nothing was changed, so the operation can be retried.
 */
@Api
public final class DatabaseUnavailable extends DatabaseException {

    public DatabaseUnavailable(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    @Override
    public Fault fault() {
        return new Fault(503, "database.unavailable", "The database is temporarily unavailable.");
    }
}
