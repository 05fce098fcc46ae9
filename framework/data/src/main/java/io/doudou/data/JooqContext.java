package io.doudou.data;

import org.jooq.Configuration;
import org.jooq.ConnectionCallable;
import org.jooq.DeleteUsingStep;
import org.jooq.Table;
import org.jooq.UpdateSetFirstStep;
import org.jooq.impl.DefaultDSLContext;

import java.io.Serial;

/**
 * The context of {@link Database#jooq}. Its {@code connection} ends a transaction as {@link
 * Database#jdbc} does; jOOQ itself does not tell a provider whether the code has succeeded.
 */
final class JooqContext extends DefaultDSLContext {

    @Serial private static final long serialVersionUID = 1;

    JooqContext(Configuration configuration) {
        super(configuration);
    }

    @Override
    public <R extends org.jooq.Record> UpdateSetFirstStep<R> update(Table<R> table) {
        return BuiltForTenant.context(this, table)
                .map(it -> it.update(table))
                .orElseGet(() -> super.update(table));
    }

    /** {@code delete} calls this too. */
    @Override
    public <R extends org.jooq.Record> DeleteUsingStep<R> deleteFrom(Table<R> table) {
        return BuiltForTenant.context(this, table)
                .map(it -> it.deleteFrom(table))
                .orElseGet(() -> super.deleteFrom(table));
    }

    @Override
    public <T> T connectionResult(ConnectionCallable<T> work) {
        return super.connectionResult(connection -> {
            var lent = LentConnection.behind(connection);
            if (lent == null) {
                return work.run(connection);
            }
            try {
                T result = work.run(connection);
                lent.close(true);
                return result;
            } catch (TranslatedFailure refusal) {
                throw refusal.translation();
            } finally {
                lent.close(false);
            }
        });
    }
}
