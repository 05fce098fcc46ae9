package io.doudou.data;

import io.doudou.data.sql.Jdbc;
import io.doudou.data.sql.TableNames;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The ways by which SQL reaches the rows of all tenants in one database.
 *
 * @param open the tables and views that nothing limits to a tenant, in lower case
 * @param reached those too that row security limits
 * @param routines the procedures and functions that use an open table, in lower case
 * @param bypassingUser the database user, if row security does not bind it
 */
record TenantExposure(
        Set<String> open,
        Set<String> reached,
        Set<String> routines,
        Optional<String> bypassingUser,
        List<String> warnings) {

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

    private static final String PRIVILEGED_FUNCTIONS =
            """
            select proname, pg_get_functiondef(p.oid) from pg_proc p join pg_roles o on o.oid = proowner
            where prosecdef and (rolsuper or rolbypassrls) and has_function_privilege(p.oid, 'execute')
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
        var reached = new HashSet<String>();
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
                reached.add(bare(each.name()));
                if (each.isOpen() && open.add(bare(each.name())) && user.isEmpty()) {
                    warning(each, table).ifPresent(warnings::add);
                }
            }
        }
        if (user.isEmpty()) {
            warnings.addAll(privilegedFunctions(connection, reached));
        }
        return new TenantExposure(open, reached, Set.of(), user, warnings);
    }

    private static List<String> privilegedFunctions(Connection connection, Set<String> tables)
            throws SQLException {
        return Jdbc.query(
                        connection,
                        PRIVILEGED_FUNCTIONS,
                        row -> new StoredPrograms.Program(row.getString(1), row.getString(2)))
                .stream()
                .filter(it -> it.mentions(tables))
                .map(it ->
                        "the function %s sees the rows of all tenants, because it is a security definer: give it an ordinary owner"
                                .formatted(it.name()))
                .toList();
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

    /** On PostgreSQL, this finds all that reaches the tables, whether a policy limits it or not. */
    static TenantExposure withoutRowSecurity(
            Connection connection, Dialect dialect, Set<String> tables) throws SQLException {
        var stored = new StoredPrograms(connection, dialect);
        var views = stored.views();
        var allRoutines = stored.routines();
        var open = new HashSet<>(tables.stream().map(TenantExposure::bare).toList());
        var routines = new HashSet<String>();
        for (int known = 0; known < open.size() + routines.size(); ) {
            known = open.size() + routines.size();
            // MySQL hides a view's text from a user without SHOW VIEW, and a routine's from most.
            for (var view : views) {
                if (view.text().isEmpty() || uses(view.text(), dialect, open, routines)) {
                    open.add(view.name());
                }
            }
            for (var routine : allRoutines) {
                if (routine.text().isEmpty()
                        || routine.mentions(open)
                        || routine.mentions(routines)) {
                    routines.add(routine.name());
                }
            }
        }
        return new TenantExposure(open, open, routines, Optional.empty(), List.of());
    }

    /** Whether this SQL names an open table or view, or calls a routine that uses one. */
    boolean isUsedBy(String sql, Dialect dialect) {
        return uses(sql, dialect, open, routines);
    }

    private static boolean uses(
            String sql, Dialect dialect, Set<String> open, Set<String> routines) {
        return TableNames.inStatement(sql, dialect.product()).stream().anyMatch(open::contains)
                || routineIn(sql, dialect, routines).isPresent();
    }

    /** One of its routines that this SQL calls. */
    Optional<String> routineIn(String sql, Dialect dialect) {
        return routineIn(sql, dialect, routines);
    }

    private static Optional<String> routineIn(String sql, Dialect dialect, Set<String> routines) {
        if (routines.isEmpty()) {
            return Optional.empty();
        }
        var called = new ArrayList<>(StoredPrograms.calledIn(sql));
        // A procedure needs no parentheses.
        var names = TableNames.inStatement(sql, dialect.product());
        if (names.contains("call")) {
            called.addAll(names);
        }
        return called.stream().filter(routines::contains).findFirst();
    }
}
