package io.doudou.cli.table;

import io.doudou.data.schema.Catalog;
import io.doudou.data.schema.Describer;
import io.doudou.data.schema.RecordDescription.Column;
import io.doudou.data.schema.ReversedTable;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The tables of a database, read for {@code ddl --reverse}.
 *
 * @param tables those that a record can describe
 * @param refusals one sentence for each other table
 */
public record ReversedTables(List<ReversedTable> tables, List<String> refusals) {

    /** The JVM's limit for the parameters of a constructor; a long or a double counts twice. */
    private static final int PARAMETER_SLOTS_MAX = 254;

    /** A dot separates the schema from the name, and the others would break a Java comment. */
    private static final Pattern UNUSABLE = Pattern.compile("[.\\\\]|\\*/");

    /** Reads the selected tables. A table that cannot be read does not stop the others. */
    public static ReversedTables read(Connection connection, Predicate<String> isSelected)
            throws SQLException {
        return read(connection, isSelected, Set.of());
    }

    /** The same in a project whose records have their tenants in columns of these names. */
    public static ReversedTables read(
            Connection connection, Predicate<String> isSelected, Set<String> tenants)
            throws SQLException {
        var catalog = Catalog.of(connection);
        var tables = new ArrayList<ReversedTable>();
        var refusals = new ArrayList<String>();
        for (var name : catalog.tables()) {
            if (!isSelected.test(name) || isOfFramework(name)) {
                continue;
            }
            if (UNUSABLE.matcher(name).find()) {
                refusals.add(refusal(name, "has a dot, a backslash or */ in its name"));
                continue;
            }
            try {
                var table = new Describer(catalog).reverse(name, tenants);
                obstacle(table.description().columns())
                        .ifPresentOrElse(
                                reason -> refusals.add(refusal(name, reason)),
                                () -> tables.add(table));
            } catch (SQLException | RuntimeException unreadable) {
                if (connection.isClosed()) {
                    throw unreadable;
                }
                refusals.add(
                        "the table %s cannot be read, so no record was generated: %s"
                                .formatted(name, unreadable));
            }
        }
        return new ReversedTables(tables, refusals);
    }

    private static boolean isOfFramework(String table) {
        return table.matches(
                "(?i)flyway_schema_history|doudou_(outbox(_(scheduled|queue|delivery))?|inbox|lease)");
    }

    private static Optional<String> obstacle(List<Column> columns) {
        if (columns.stream().noneMatch(Column::key)) {
            return Optional.of("has no primary key");
        }
        long wide =
                columns.stream()
                        .filter(each -> !each.nullable() && each.kind().matches("LONG|DOUBLE"))
                        .count();
        return columns.size() + wide > PARAMETER_SLOTS_MAX
                ? Optional.of("has more columns than a Java constructor can take")
                : Optional.empty();
    }

    private static String refusal(String table, String reason) {
        return "the table %s %s, so no record was generated; database.jooq() reads it"
                .formatted(table, reason);
    }
}
