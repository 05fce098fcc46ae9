package io.doudou.data;

import org.jooq.Field;
import org.jooq.Key;
import org.jooq.TableField;

import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/** A column of a table with tenants, and what its value says of a row's tenant. */
record TenantKey(RecordTable<?> table, Field<?> field) {

    /** Empty unless this part of a statement is such a column. */
    static Optional<TenantKey> of(Object part) {
        return part instanceof TableField<?, ?> field
                        && field.getTable() instanceof RecordTable<?> table
                        && table.tenant() != null
                ? table.declaration(field).map(_ -> new TenantKey(table, field))
                : Optional.empty();
    }

    /** Whether each tenant may have a row of its own under one value. */
    boolean isAmbiguous() {
        return table.isKeyWithinTenant(field);
    }

    /** Whether one value leaves only the rows of one tenant. */
    boolean decidesTenant(TenantTables tables) {
        return isTenant()
                || table.getKeys().stream().anyMatch(this::isWholeOf)
                || table.getReferences().stream()
                        .filter(this::isWholeOf)
                        .anyMatch(it -> tables.hasTenants(it.getKey().getTable().getName()));
    }

    /** Whether its table has a key whose columns, apart from the tenant's, are among these. */
    boolean namesOneRowWith(List<TenantKey> columns) {
        var names =
                columns.stream()
                        .filter(it -> it.table.getName().equals(table.getName()))
                        .map(it -> it.field.getName())
                        .collect(Collectors.toCollection(HashSet::new));
        names.add(Objects.requireNonNull(table.tenant()).column().name());
        return table.getKeys().stream()
                .anyMatch(it ->
                        it.getFields().stream().map(Field::getName).allMatch(names::contains));
    }

    boolean isTenant() {
        return table.declaration(field).orElseThrow().is(Column.Trait.TENANT);
    }

    private boolean isWholeOf(Key<?> key) {
        return key.getFields().size() == 1
                && key.getFields().getFirst().getName().equals(field.getName());
    }
}
