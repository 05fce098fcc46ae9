package io.doudou.data.schema;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Chooses collations on MySQL and MariaDB, whose usual ones take {@code a} and {@code Ä} for equal.
 * A new table gets an exact one, and an existing table keeps its own. A column that gets a foreign
 * key needs the collation of the column that it refers to.
 */
record Collations(Planning planning, Renames renames) {

    /** Ends a cycle of keys that refer to each other. */
    private static final int DEPTH_MAX = 8;

    /** The record's table with its collations. */
    TableDetails applied(TableDetails wanted, Optional<TableDetails> found) throws SQLException {
        if (!ColumnSql.isMySql(planning.dialect())) {
            return wanted;
        }
        var collation =
                found.isPresent() ? found.get().collation() : planning.catalog().exactCollation();
        var columns = new ArrayList<ColumnDetails>();
        for (var column : wanted.columns()) {
            var key = foreignKey(wanted, column.name());
            boolean hasKey = found.flatMap(table -> foreignKey(table, column.name())).isPresent();
            if (key.isPresent()
                    && !hasKey
                    && TypeChange.isText(column.type())
                    && declared(column).isEmpty()) {
                var needed = ofTarget(key.get(), column.name(), DEPTH_MAX);
                columns.add(
                        found.isEmpty() && needed.equals(collation)
                                ? column
                                : column.withCollation(needed));
            } else {
                columns.add(column);
            }
        }
        return wanted.withColumns(columns).withCollation(collation);
    }

    private String ofTarget(ForeignKeyDefinition key, String column, int depth)
            throws SQLException {
        var name =
                key.columns().getFirst().equalsIgnoreCase(column)
                        ? key.referenced().getFirst()
                        : key.referenced().getLast();
        var stored =
                planning.catalog()
                        .inspect(renames.storedName(key.table()))
                        .map(table -> renames.applied(table, key.table()));
        if (stored.isPresent()) {
            var own = stored.get().column(name).map(ColumnDetails::collation).orElse("");
            return own.isEmpty() ? stored.get().collation() : own;
        }
        var record = planning.record(key.table());
        var declared = record.flatMap(table -> table.column(name)).map(this::declared).orElse("");
        if (!declared.isEmpty()) {
            return declared;
        }
        var next = record.flatMap(table -> foreignKey(table, name));
        return next.isPresent() && depth > 0
                ? ofTarget(next.get(), name, depth - 1)
                : planning.catalog().exactCollation();
    }

    private String declared(ColumnDetails column) {
        var clauses = Clause.split(column.type() + " " + column.collation(), planning.dialect());
        return String.join(
                " ", clauses.stream().filter(Clause::isCollation).map(Clause::text).toList());
    }

    private static Optional<ForeignKeyDefinition> foreignKey(TableDetails table, String column) {
        return table.foreignKeys().stream()
                .map(ForeignKeyDetails::definition)
                .filter(key -> key.columns().stream().anyMatch(column::equalsIgnoreCase))
                .findFirst();
    }
}
