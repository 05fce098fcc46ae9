package io.doudou.data.schema;

import io.doudou.api.Internal;

import java.sql.SQLException;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Derives a record description from an existing table: the inverse of {@link Planner}. The record
 * maps back to the same columns, and its components hold the table's values exactly, as far as the
 * first rows show. It only reads from the database.
 */
@Internal
public final class Describer {

    private static final Pattern NOW = Pattern.compile("(?i)\\(?(current_timestamp|now\\b).*");

    private final Catalog catalog;

    public Describer(Catalog catalog) {
        this.catalog = catalog;
    }

    /**
     * Derives the record for a table.
     *
     * @throws SQLException also if there is no such table
     */
    public ReversedTable reverse(String table) throws SQLException {
        return reverse(table, Set.of());
    }

    /**
     * The same in a project with tenants. Only PostgreSQL itself knows the column of every such
     * table.
     *
     * @param tenants the names that the tenant's column has in other tables
     */
    public ReversedTable reverse(String table, Set<String> tenants) throws SQLException {
        var found = catalog.inspect(table);
        if (found.isEmpty()) {
            throw new SQLException("there is no table " + table);
        }
        var guarded = new RowSecurity(catalog, false).tenantOf(table);
        var named =
                found.get().columns().stream()
                        .filter(it -> !it.definition().nullable())
                        .map(ColumnDetails::name)
                        .filter(tenants::contains)
                        .findFirst();
        var reversal = new TableReversal(catalog, found.get(), guarded.or(() -> named).orElse(""));
        return guarded.isPresent() ? catalog.inTransaction(reversal::reverse) : reversal.reverse();
    }

    /** Describes the record for a table; the name of the record class is left empty. */
    public RecordDescription describe(TableDefinition table) throws SQLException {
        return reverse(table.name()).description();
    }

    /** Whether the column's default is the current time. */
    public static boolean isTimeOfChange(RecordDescription.Column column) {
        return column.options().startsWith("default ")
                && NOW.matcher(column.options().substring("default ".length())).matches();
    }
}
