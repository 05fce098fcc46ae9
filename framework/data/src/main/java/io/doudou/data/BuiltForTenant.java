package io.doudou.data;

import io.doudou.call.Tenant;

import org.jooq.DSLContext;
import org.jooq.ExecuteListener;
import org.jooq.Query;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jspecify.annotations.Nullable;

import java.util.Optional;

/**
 * Refuses an update or delete that was built in the work of one tenant, and runs in that of
 * another, as in a batch for several. It would change the rows of the one that runs it.
 */
final class BuiltForTenant {

    private BuiltForTenant() {}

    /** A context whose statements know the current tenant; empty if this table needs none. */
    static Optional<DSLContext> context(DSLContext plain, Table<?> changed) {
        if (!(changed instanceof RecordTable<?> own) || own.tenant() == null) {
            return Optional.empty();
        }
        return Tenant.find()
                .filter(tenant -> !tenant.equals(Tenant.ALL))
                .map(tenant -> {
                    var configuration = plain.configuration().derive();
                    configuration.data(BuiltForTenant.class, tenant);
                    return DSL.using(configuration);
                });
    }

    static ExecuteListener check(TenantTables tables) {
        return ExecuteListener.onStart(context -> {
            for (var query : context.batchQueries()) {
                check(query, tables);
            }
        });
    }

    private static void check(@Nullable Query query, TenantTables tables) {
        var configuration = query == null ? null : query.configuration();
        if (configuration != null
                && configuration.data(BuiltForTenant.class) instanceof Tenant builder
                && Tenant.find().filter(builder::equals).isEmpty()) {
            tables.refuse(
                    "this statement was built for the tenant %s, and would change the rows of the work that runs it: run it in that tenant's work, or build it outside of any"
                            .formatted(builder.id()));
        }
    }
}
