package io.doudou.data;

import org.jooq.Field;
import org.jooq.Index;
import org.jooq.QueryPart;
import org.jooq.SortField;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the keys that have the tenant in a record, but not yet in its table. */
record StoredTenantKeys(RecordTable<?> table, Dialect dialect) {

    private static final Pattern NO_NAME = Pattern.compile("[^\\p{L}\\p{N}_]+");

    List<String> warnings(Connection connection) throws SQLException {
        var stored = stored(connection).values();
        var tenant = tenant();
        var declared = table.getKeys().stream().map(key -> names(key.getFields())).toList();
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
     * The unique indexes that hold among all tenants, although the record says nothing of them. It
     * declares those of its generated keys, and those with {@link Global}.
     */
    List<String> openIndexes(Connection connection) throws SQLException {
        var declared =
                Stream.concat(
                                table.getKeys().stream().map(key -> names(key.getFields())),
                                table.getIndexes().stream()
                                        .filter(Index::getUnique)
                                        .map(index -> names(index.getFields())))
                        .toList();
        var tenant = tenant();
        return stored(connection).entrySet().stream()
                .filter(index -> !index.getValue().isEmpty() && !mentions(index.getValue(), tenant))
                .filter(index -> declared.stream().noneMatch(it -> covers(index.getValue(), it)))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean covers(Set<String> index, Set<String> key) {
        return key.stream().allMatch(column -> mentions(index, column));
    }

    /** A part of an index may be an expression, such as {@code lower(email)}. */
    private static boolean mentions(Set<String> index, String column) {
        return index.stream().anyMatch(it -> List.of(NO_NAME.split(it)).contains(column));
    }

    private String tenant() {
        return Objects.requireNonNull(table.tenant()).column().name().toLowerCase(Locale.ROOT);
    }

    private static Set<String> names(List<? extends QueryPart> columns) {
        return columns.stream()
                .map(it -> it instanceof Field<?> field ? field : ((SortField<?>) it).$field())
                .map(field -> field.getName().toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /**
     * By its name, the columns of each unique index, and an empty set for each other; none if the
     * table does not exist yet.
     */
    private Map<String, Set<String>> stored(Connection connection) throws SQLException {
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
        return indexes;
    }
}
