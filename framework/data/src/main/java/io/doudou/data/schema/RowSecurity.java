package io.doudou.data.schema;

import io.doudou.data.Dialect;
import io.doudou.data.schema.Draft.Phase;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Plans PostgreSQL's row security for a table with tenants. The policy reads the setting {@code
 * doudou.tenant}, in which {@code *} stands for all. Without it, the policy reads a setting that
 * does not exist, so that the statement fails with that name. It reads the setting once, so an open
 * cursor keeps its tenant.
 *
 * <p>That policy is restrictive, so no other can widen it. PostgreSQL shows no row without a
 * permissive one, which therefore stands beside it.
 */
record RowSecurity(Catalog catalog, boolean allowDrop) {
    /** Lets the rest of a transaction see all rows. */
    static final String OF_ALL_TENANTS = "set local doudou.tenant = '*'";

    /** Permissive; in 0.5.0 it was the only one, and had the condition. */
    private static final String POLICY = "doudou_tenant";

    private static final String LIMIT = "doudou_tenant_only";
    private static final String TENANT =
            "current_setting(case when current_setting('doudou.tenant', true) <> '' then"
                    + " 'doudou.tenant' else 'doudou.tenant_is_missing' end)";

    /**
     * @param stored the name that the table has before any rename; empty for a new table
     */
    void plan(RecordDescription table, Optional<String> stored, Draft draft) throws SQLException {
        if (catalog.dialect() != Dialect.POSTGRES) {
            return;
        }
        var policies = stored.isEmpty() ? List.<Policy>of() : policies(stored.get());
        boolean hasOurs = policies.stream().anyMatch(Policy::isOurs);
        var tenant = table.tenant();
        if (tenant.isPresent()
                && policies.stream().noneMatch(it -> it.name().equals(LIMIT) && it.isForced())) {
            // With the policy of an earlier release, such rows are hidden already.
            if (stored.isPresent()
                    && !hasOurs
                    && hasRowsOfNobody(stored.get(), tenant.get().name())) {
                draft.refuse(
                        "%s has rows whose %s is null, which row security would hide from everyone: give them their tenant first"
                                .formatted(table.name(), tenant.get().name()));
            }
            // Ours would widen the permissive policies that a team had before it had tenants.
            boolean permits =
                    policies.stream().anyMatch(it -> it.name().equals(POLICY))
                            || policies.stream()
                                    .noneMatch(it -> it.isPermissive() && it.isForced());
            draft.add(Phase.REFERENCE, guard(table.name(), tenant.get(), permits));
            stored.ifPresent(_ -> draft.lock(table.name()));
            if (stored.isPresent() && !hasOurs) {
                draft.warn(
                        "with row security, versions of the program without @TenantId can no longer"
                                + " use "
                                + table.name());
            }
        } else if (tenant.isEmpty() && hasOurs) {
            unguard(
                    table.name(),
                    policies.stream().anyMatch(it -> it.name().equals(POLICY)),
                    draft);
        }
    }

    /**
     * PostgreSQL does not change the type of a column that a policy compares, so the step that does
     * this also writes the policies anew. Its statements share a transaction.
     */
    Step around(Step change, String table, String stored, RecordDescription.Column tenant)
            throws SQLException {
        if (tenantOf(stored).isEmpty()) {
            return change;
        }
        var name = catalog.quoted(table);
        boolean permits = policies(stored).stream().anyMatch(it -> it.name().equals(POLICY));
        var sql = new ArrayList<>(List.of(drop(LIMIT, name), drop(POLICY, name)));
        sql.addAll(change.change().sql());
        sql.addAll(guard(table, tenant, permits).change().sql());
        return Step.of(change.change().words(), sql);
    }

    private boolean hasRowsOfNobody(String table, String column) throws SQLException {
        var name = catalog.quoted(table);
        var nullable =
                "select 1 from pg_attribute where attrelid = to_regclass(?) and attname = ? and not"
                        + " attnotnull";
        var rows =
                "select 1 from %s where %s is null limit 1"
                        .formatted(name, catalog.dialect().quoted(column));
        return !catalog.query(nullable, _ -> true, name, column).isEmpty()
                && !catalog.inTransaction(() -> catalog.query(rows, _ -> true)).isEmpty();
    }

    private record Policy(String name, boolean isPermissive, boolean isForced) {

        boolean isOurs() {
            return name.equals(POLICY) || name.equals(LIMIT);
        }
    }

    private List<Policy> policies(String table) throws SQLException {
        return catalog.query(
                "select polname, polpermissive, relrowsecurity and relforcerowsecurity from"
                    + " pg_policy join pg_class c on c.oid = polrelid where c.oid = to_regclass(?)",
                row -> new Policy(row.getString(1), row.getBoolean(2), row.getBoolean(3)),
                catalog.quoted(table));
    }

    /** The column that the policies of a stored table compare; empty on other databases. */
    Optional<String> tenantOf(String table) throws SQLException {
        if (catalog.dialect() != Dialect.POSTGRES) {
            return Optional.empty();
        }
        return catalog
                .query(
                        "select attname from pg_policy p join pg_depend on classid ="
                            + " 'pg_policy'::regclass and objid = p.oid join pg_attribute on"
                            + " attrelid = refobjid and attnum = refobjsubid where polname in (?,"
                            + " ?) and polrelid = to_regclass(?)",
                        row -> row.getString(1),
                        POLICY,
                        LIMIT,
                        catalog.quoted(table))
                .stream()
                .findFirst();
    }

    private Step guard(String table, RecordDescription.Column column, boolean permits) {
        var name = catalog.quoted(table);
        var sql = new ArrayList<String>();
        sql.add(drop(LIMIT, name));
        sql.add(
                "create policy %s on %s as restrictive using (%s)"
                        .formatted(LIMIT, name, condition(column)));
        if (permits) {
            sql.add(drop(POLICY, name));
            sql.add("create policy %s on %s using (true)".formatted(POLICY, name));
        }
        sql.add(
                "alter table %s enable row level security, force row level security"
                        .formatted(name));
        return Step.of("keep the tenants of %s apart by row security".formatted(table), sql);
    }

    private static String drop(String policy, String table) {
        return "drop policy if exists %s on %s".formatted(policy, table);
    }

    /**
     * The first part decides; the second lets an index find the rows, which it does only if each
     * alternative compares the column. So "all" is the range of all values, which is empty for one
     * tenant. The planner takes only a range with two ends for narrow, and text has no greatest
     * value: a third alternative has the rest, whatever the collation.
     */
    private String condition(RecordDescription.Column column) {
        var name = catalog.dialect().quoted(column.name());
        var indexed =
                switch (column.type().matches("(?i)|uuid|(big|small)?int\\w*")
                        ? column.kind()
                        : "STRING") {
                    case "INT", "LONG" ->
                            oneOrRange(name, "bigint", Long.MIN_VALUE, Long.MAX_VALUE);
                    case "UUID" -> oneOrRange(name, "uuid", new UUID(0, 0), new UUID(-1, -1));
                    default ->
                            oneOrRange(name + "::text", "text", "", "zzz")
                                    + "\n    or %s::text > 'zzz'".formatted(name);
                };
        return "\n    case (select %s) when %s::text then true when '*' then true else false end\n    and (%s)"
                .formatted(TENANT, name, indexed);
    }

    private static String oneOrRange(String column, String type, Object min, Object max) {
        var one = "nullif(%s, '*')::%s".formatted(TENANT, type);
        return "%1$s = (select %2$s)\n    or %1$s between %3$s\n        and %4$s"
                .formatted(column, one, forAll(min, type), forAll(max, type));
    }

    private static String forAll(Object value, String type) {
        return "(select case %s when '*' then '%s'::%s end)".formatted(TENANT, value, type);
    }

    private void unguard(String table, boolean disables, Draft draft) {
        var words = "drop the row security of %s, whose record has no @TenantId".formatted(table);
        var name = catalog.quoted(table);
        if (allowDrop) {
            var sql = new ArrayList<>(List.of(drop(LIMIT, name)));
            if (disables) {
                sql.add(drop(POLICY, name));
                sql.add(
                        "alter table %s disable row level security, no force row level security"
                                .formatted(name));
            }
            draft.add(Phase.CHANGE, Step.of(words, sql));
        } else {
            draft.leave(words);
        }
    }
}
