package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.SQLException;
import java.util.List;
import java.util.Optional;

/** What the parts of the planner share during one plan. */
record Planning(Catalog catalog, Purpose purpose, boolean allowDrop, List<DesiredTable> tables) {

    enum Purpose {
        /** For {@link Tables#update}, which runs unattended. */
        STARTUP,
        /** The same with defaults before 0.3.0, which assume that no other version runs. */
        SOLE_STARTUP,
        /** Statements that may run in a transaction. */
        PLAIN,
        /** For a person who reads the plan, and applies it to the compared database. */
        REVIEW,
        /** For other databases, whose tables are taken to have rows. */
        MIGRATION
    }

    boolean isStartup() {
        return purpose == Purpose.STARTUP || purpose == Purpose.SOLE_STARTUP;
    }

    Dialect dialect() {
        return catalog.dialect();
    }

    Ddl ddl() {
        return new Ddl(catalog.dialect());
    }

    /** The table of a record. */
    Optional<TableDetails> record(String table) {
        return tables.stream()
                .map(DesiredTable::details)
                .filter(each -> each.name().equalsIgnoreCase(table))
                .findFirst();
    }

    /** Whether a record declares a foreign key to the table. */
    boolean isReferenced(String table) {
        return references().stream().anyMatch(key -> key.table().equalsIgnoreCase(table));
    }

    /** Whether a foreign key of a record needs the index. */
    boolean isReferenced(String table, IndexDefinition index) {
        return references().stream()
                .filter(key -> key.table().equalsIgnoreCase(table))
                .anyMatch(
                        key -> index.isEquivalent(new IndexDefinition("", true, key.referenced())));
    }

    /** Whether it does, or one with the tenant may later. */
    boolean mayBeReferenced(String table, IndexDefinition index) {
        return isReferenced(table, index)
                || (beginsWithTenant(table, index) && index.columns().equals(index.names()));
    }

    /** Whether it is a unique index of the tenant and one other column. */
    boolean beginsWithTenant(String table, IndexDefinition index) {
        return index.unique()
                && index.columns().size() == 2
                && tenantOf(table).filter(index.columns().getFirst()::equalsIgnoreCase).isPresent();
    }

    Optional<String> tenantOf(String table) {
        return tables.stream()
                .map(DesiredTable::record)
                .filter(it -> it.name().equalsIgnoreCase(table))
                .flatMap(it -> it.tenant().stream())
                .map(RecordDescription.Column::name)
                .findFirst();
    }

    /** Whether the table is changed by statements that do not block its writes. */
    boolean isOnline(TableDetails stored) throws SQLException {
        return (purpose == Purpose.MIGRATION || (purpose == Purpose.REVIEW && stored.hasRows()))
                && catalog instanceof PostgresCatalog postgres
                && !postgres.isPartitioned(stored.name());
    }

    /** Whether that holds for each table that refers to this one with its tenant. */
    boolean areReferrersOnline(String table) throws SQLException {
        for (var each : tables) {
            if (each.details().foreignKeys().stream()
                    .anyMatch(key ->
                            key.hasTenant() && key.definition().table().equalsIgnoreCase(table))) {
                var stored = catalog.inspect(each.details().name());
                if (stored.isEmpty() || !isOnline(stored.get())) {
                    return false;
                }
            }
        }
        return true;
    }

    private List<ForeignKeyDefinition> references() {
        return tables.stream()
                .flatMap(table -> table.details().foreignKeys().stream())
                .map(ForeignKeyDetails::definition)
                .toList();
    }
}
