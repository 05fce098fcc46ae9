package io.doudou.data;

import io.doudou.data.sql.Jdbc;
import io.doudou.data.sql.TableNames;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The ways by which SQL reaches the rows of all tenants in one database.
 *
 * @param open the tables and views that nothing limits to a tenant, in lower case
 * @param bypassingUser the database user, if row security does not bind it
 */
record TenantExposure(Set<String> open, Optional<String> bypassingUser, List<String> warnings) {

    /** Each table, its partitions, and the views and materialized views on these. */
    private static final String OF_POSTGRES =
            """
            with recursive edges(inner_id, outer_id) as (
                select refobjid, ev_class from pg_depend join pg_rewrite r on r.oid = objid
                where classid = 'pg_rewrite'::regclass and refclassid = 'pg_class'::regclass
                    and refobjid <> ev_class
                union select inhparent, inhrelid from pg_inherits),
            guarded as (
                select c.oid from pg_class c join pg_policy p on polrelid = c.oid
                where row_security_active(c.oid) and (polname = 'doudou_tenant_only'
                    or polname = 'doudou_tenant' and pg_get_expr(polqual, c.oid) <> 'true'
                    and not exists (select from pg_policy
                        where polrelid = c.oid and polpermissive and oid <> p.oid))),
            reached(id, is_open) as (
                select oid, oid not in (table guarded) from pg_class where oid = to_regclass(?)
                union
                select c.oid, is_open or case relkind
                    when 'v' then (rolsuper or rolbypassrls) and not coalesce((
                        select option_value::boolean from pg_options_to_table(reloptions)
                        where option_name = 'security_invoker'), false)
                    else c.oid not in (table guarded) end
                from reached join edges on inner_id = id join pg_class c on c.oid = outer_id
                join pg_roles o on o.oid = relowner)
            select relname, case when relispartition then 'i' else relkind end, is_open
            from reached join pg_class c on c.oid = id
            """;

    private record Relation(String name, String kind, boolean isOpen) {}

    /** Asks the catalog about these tables, whose names are those of their records. */
    static TenantExposure of(Connection connection, Dialect dialect, Set<String> tables)
            throws SQLException {
        return dialect == Dialect.POSTGRES
                ? ofPostgres(connection, tables)
                : withoutRowSecurity(connection, dialect, tables);
    }

    /** As {@link TableNames} spells it. */
    static String bare(String table) {
        return table.substring(table.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
    }

    private static TenantExposure ofPostgres(Connection connection, Set<String> tables)
            throws SQLException {
        var user =
                Jdbc.query(
                                connection,
                                "select rolname from pg_roles where rolname = current_user and"
                                        + " (rolsuper or rolbypassrls)",
                                row -> row.getString(1))
                        .stream()
                        .findFirst();
        var open = new HashSet<String>();
        var warnings = new ArrayList<String>();
        for (var table : tables) {
            var relations =
                    Jdbc.query(
                            connection,
                            OF_POSTGRES,
                            row ->
                                    new Relation(
                                            row.getString(1), row.getString(2), row.getBoolean(3)),
                            TableSql.quoted(Dialect.POSTGRES, table));
            if (relations.isEmpty()) {
                open.add(bare(table));
            }
            for (var each : relations) {
                if (each.isOpen() && open.add(bare(each.name())) && user.isEmpty()) {
                    warning(each, table).ifPresent(warnings::add);
                }
            }
        }
        return new TenantExposure(open, user, warnings);
    }

    private static Optional<String> warning(Relation relation, String table) {
        return switch (relation.kind()) {
            case "v" ->
                    Optional.of(
                            "the view %s bypasses the row security of %s: give it an ordinary owner, or security_invoker"
                                    .formatted(relation.name(), table));
            case "m" ->
                    Optional.of(
                            "the materialized view %s bypasses the row security of %s: refresh it in Tenant.ALL, and read it with a condition"
                                    .formatted(relation.name(), table));
            // Programs name the partitioned table.
            case "i" -> Optional.empty();
            default ->
                    Optional.of(
                            "row security does not guard %s, so plain SQL sees the rows of all tenants: run doudou ddl migration"
                                    .formatted(relation.name()));
        };
    }

    private static TenantExposure withoutRowSecurity(
            Connection connection, Dialect dialect, Set<String> tables) throws SQLException {
        var query =
                dialect == Dialect.SQLITE
                        ? "select name, sql from sqlite_master where type = 'view'"
                        : "select table_name, view_definition from information_schema.views where "
                                + (dialect.isMySql()
                                        ? "table_schema = database()"
                                        : "view_definition is not null");
        var views =
                Jdbc.query(
                        connection,
                        query,
                        row -> Map.entry(bare(row.getString(1)), row.getString(2)));
        var open = new HashSet<>(tables.stream().map(TenantExposure::bare).toList());
        for (int known = 0; known < open.size(); ) {
            known = open.size();
            for (var view : views) {
                // MySQL hides the definition from a user without SHOW VIEW.
                if (view.getValue().isEmpty()
                        || TableNames.inStatement(view.getValue(), dialect.product()).stream()
                                .anyMatch(open::contains)) {
                    open.add(view.getKey());
                }
            }
        }
        return new TenantExposure(open, Optional.empty(), List.of());
    }
}
