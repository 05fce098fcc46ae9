package io.doudou.data;

import io.doudou.data.sql.Jdbc;

import java.sql.Connection;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Warns at the first use of a table with tenants if PostgreSQL's row security does not guard it.
 * Thread-safe.
 */
final class RowSecurityInspection {
    private static final String UNGUARDED =
            """
            select rolname, rolsuper or rolbypassrls from pg_roles
            where rolname = current_user and not row_security_active(to_regclass(?)::oid)
            """;

    private final Set<String> inspected = ConcurrentHashMap.newKeySet();

    void beforeUse(Statements statements, TableSql table) {
        if (table.tenant() == null
                || statements.dialect() != Dialect.POSTGRES
                || inspected.contains(table.name())) {
            return;
        }
        // The log of statements and the spans show only those of the program.
        statements
                .direct(
                        connection ->
                                Jdbc.query(
                                        connection.unwrap(Connection.class),
                                        UNGUARDED,
                                        row ->
                                                warning(
                                                        table.name(),
                                                        row.getString(1),
                                                        row.getBoolean(2)),
                                        table.table()))
                .forEach(statements.warnings()::warn);
        inspected.add(table.name());
    }

    private static String warning(String table, String user, boolean bypasses) {
        return bypasses
                ? "the database user %s bypasses row security, so plain SQL sees the rows of all tenants: use one without SUPERUSER and BYPASSRLS"
                        .formatted(user)
                : "row security does not guard %s against the database user %s, so plain SQL sees the rows of all tenants: run doudou ddl migration"
                        .formatted(table, user);
    }
}
