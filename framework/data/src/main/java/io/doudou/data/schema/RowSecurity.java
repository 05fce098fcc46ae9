package io.doudou.data.schema;

import io.doudou.data.Dialect;
import io.doudou.data.schema.Draft.Phase;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/**
 * Plans PostgreSQL's row security for a table with tenants. The policy reads the setting {@code
 * doudou.tenant}, in which {@code *} stands for all. Without it, the policy reads a setting that
 * does not exist, so that the statement fails with that name. It reads the setting once, so an open
 * cursor keeps its tenant.
 */
record RowSecurity(Catalog catalog, boolean allowDrop) {
    /** Lets the rest of a transaction see all rows. */
    static final String OF_ALL_TENANTS = "set local doudou.tenant = '*'";

    private static final String POLICY = "doudou_tenant";
    private static final String TENANT =
            "(select current_setting(case when current_setting('doudou.tenant', true) <> '' then"
                    + " 'doudou.tenant' else 'doudou.tenant_is_missing' end))";

    /**
     * @param stored the name that the table has before any rename; empty for a new table
     */
    void plan(RecordDescription table, Optional<String> stored, Draft draft) throws SQLException {
        if (catalog.dialect() != Dialect.POSTGRES) {
            return;
        }
        var isForced =
                stored.isEmpty()
                        ? List.<Boolean>of()
                        : catalog.query(
                                "select relrowsecurity and relforcerowsecurity from pg_policy join"
                                    + " pg_class c on c.oid = polrelid where polname = ? and c.oid"
                                    + " = to_regclass(?)",
                                row -> row.getBoolean(1),
                                POLICY,
                                catalog.quoted(stored.get()));
        var tenant = table.columns().stream().filter(RecordDescription.Column::tenant).findFirst();
        if (tenant.isPresent() && !isForced.contains(true)) {
            var step = guard(table.name(), tenant.get().name());
            draft.add(Phase.REFERENCE, step);
            stored.ifPresent(
                    _ ->
                            draft.warn(
                                    "with row security, versions of the program without @TenantId"
                                            + " can no longer use "
                                            + table.name()));
        } else if (tenant.isEmpty() && !isForced.isEmpty()) {
            unguard(table.name(), draft);
        }
    }

    private Step guard(String table, String column) {
        var name = catalog.quoted(table);
        return Step.of(
                "keep the tenants of %s apart by row security".formatted(table),
                List.of(
                        "drop policy if exists %s on %s".formatted(POLICY, name),
                        "create policy %s on %s using (case %s when %s::text then true when '*' then true else false end)"
                                .formatted(POLICY, name, TENANT, catalog.dialect().quoted(column)),
                        "alter table %s enable row level security, force row level security"
                                .formatted(name)));
    }

    private void unguard(String table, Draft draft) {
        var words = "drop the row security of %s, whose record has no @TenantId".formatted(table);
        var name = catalog.quoted(table);
        if (allowDrop) {
            draft.add(
                    Phase.CHANGE,
                    Step.of(
                            words,
                            List.of(
                                    "drop policy %s on %s".formatted(POLICY, name),
                                    "alter table %s disable row level security, no force row level security"
                                            .formatted(name))));
        } else {
            draft.leave(words);
        }
    }
}
