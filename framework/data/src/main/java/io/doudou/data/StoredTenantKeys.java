package io.doudou.data;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the keys that have the tenant in a record, but not yet in its table. */
record StoredTenantKeys(RecordTable<?> table, Dialect dialect) {

    List<String> warnings(Connection connection) throws SQLException {
        var stored = stored(connection);
        var tenant =
                Objects.requireNonNull(table.tenant()).column().name().toLowerCase(Locale.ROOT);
        var declared =
                table.getKeys().stream()
                        .map(
                                key ->
                                        key.getFields().stream()
                                                .map(it -> it.getName().toLowerCase(Locale.ROOT))
                                                .collect(Collectors.toSet()))
                        .toList();
        for (var key : declared) {
            var rest = new HashSet<>(key);
            if (rest.remove(tenant)
                    && !stored.isEmpty()
                    && (!stored.contains(key)
                            || (!rest.isEmpty()
                                    && stored.contains(rest)
                                    && !declared.contains(rest)))) {
                return List.of(
                        "the keys of %s lack the tenant, so one tenant can block or refer to the rows of another: run doudou ddl migration --allow-drop"
                                .formatted(table.getName()));
            }
        }
        return List.of();
    }

    /**
     * The columns of each unique index, and an empty set for each other; none if the table does not
     * exist yet.
     */
    private Collection<Set<String>> stored(Connection connection) throws SQLException {
        var name = table.getQualifiedName();
        var schema = name.qualified() ? name.first() : connection.getSchema();
        var catalog = name.qualified() && dialect.isMySql() ? schema : connection.getCatalog();
        var indexes = new HashMap<String, Set<String>>();
        try (var rows =
                connection
                        .getMetaData()
                        .getIndexInfo(catalog, schema, table.getName(), false, true)) {
            while (rows.next()) {
                var index =
                        indexes.computeIfAbsent(rows.getString("INDEX_NAME"), _ -> new HashSet<>());
                if (!rows.getBoolean("NON_UNIQUE")) {
                    index.add(
                            String.valueOf(rows.getString("COLUMN_NAME")).toLowerCase(Locale.ROOT));
                }
            }
        }
        return indexes.values();
    }
}
