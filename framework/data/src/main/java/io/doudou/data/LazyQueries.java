package io.doudou.data;

import io.doudou.call.Tenant;

import org.jooq.ExecuteListener;
import org.jooq.conf.FetchIntermediateResult;
import org.jooq.conf.Settings;
import org.jspecify.annotations.Nullable;

import java.io.Serial;
import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Refuses a {@code fetchStream()} of rows with tenants that is read for another tenant than it was
 * created for.
 *
 * <p>jOOQ runs that query only when the stream is read. All that it does at the creation is to ask
 * its settings, so these note the tenant.
 */
final class LazyQueries extends Settings {

    @Serial private static final long serialVersionUID = 1;

    private static final String OTHER_TENANT =
            "fetchStream() runs its query when the stream is read, and that is in the work of"
                    + " another tenant: return the stream itself from Tenant.call, or use"
                    + " fetchLazy().stream()";

    private static final int FRAMES_MAX = 16;

    /** For a thread that leaves streams unread, or passes them to others. */
    private static final int TENANTS_MAX = 10_000;

    /** How many streams of each tenant this thread has created, and not begun to read. */
    private static final ThreadLocal<SequencedMap<Tenant, Integer>> UNREAD =
            ThreadLocal.withInitial(LinkedHashMap::new);

    @Override
    public FetchIntermediateResult getFetchIntermediateResult() {
        var tenant = Tenant.find();
        if (tenant.isPresent() && isCalledBy("fetchStream")) {
            var unread = UNREAD.get();
            unread.merge(tenant.get(), 1, Integer::sum);
            if (unread.size() > TENANTS_MAX) {
                unread.pollFirstEntry();
            }
        }
        return super.getFetchIntermediateResult();
    }

    static ExecuteListener check(TenantTables tables, TenantTables.Catalog catalog) {
        return ExecuteListener.onRenderEnd(context ->
                Tenant.find().ifPresent(it -> check(it, context.sql(), tables, catalog)));
    }

    private static void check(
            Tenant reader,
            @Nullable String sql,
            TenantTables tables,
            TenantTables.Catalog catalog) {
        var unread = UNREAD.get();
        if (unread.isEmpty() || !isCalledBy("lambda$fetchStream")) {
            return;
        }
        if (!unread.containsKey(reader) && sql != null) {
            if (tables.hasTenants(sql)) {
                throw new StatementRefused(OTHER_TENANT, null);
            }
            if (tables.mayReach(sql, catalog)) {
                tables.refuseMixed(OTHER_TENANT);
            }
        }
        unread.computeIfPresent(reader, (_, count) -> count == 1 ? null : count - 1);
    }

    private static boolean isCalledBy(String method) {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.limit(FRAMES_MAX)
                                .anyMatch(it ->
                                        it.getClassName().startsWith("org.jooq.")
                                                && it.getMethodName().startsWith(method)));
    }
}
