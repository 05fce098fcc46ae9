package io.doudou.data.schema;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;

/**
 * One column of one index, as catalogs list them.
 *
 * @param special whether no record can declare the index, such as one on an expression
 * @param primary whether it is the index of the primary key
 * @param constraint as in {@link IndexDetails}
 */
record IndexRow(
        String index,
        boolean unique,
        boolean special,
        String column,
        boolean descending,
        boolean primary,
        String constraint,
        boolean valid) {

    /** Reads a row with these columns in this order. */
    static IndexRow of(ResultSet row) throws SQLException {
        return new IndexRow(
                row.getString(1),
                row.getBoolean(2),
                row.getBoolean(3),
                row.getString(4),
                row.getBoolean(5),
                row.getBoolean(6),
                row.getString(7),
                row.getBoolean(8));
    }

    /** Groups the rows into indexes, in order, omitting the primary key's. */
    static List<IndexDetails> indexes(List<IndexRow> rows) {
        var byName = new LinkedHashMap<String, List<IndexRow>>();
        rows.stream()
                .filter(row -> !row.primary())
                .forEach(row ->
                        byName.computeIfAbsent(row.index(), _ -> new ArrayList<>()).add(row));
        return byName.values().stream().map(IndexRow::index).toList();
    }

    private static IndexDetails index(List<IndexRow> rows) {
        boolean isSpecial = rows.stream().anyMatch(IndexRow::special);
        var columns =
                rows.stream()
                        .map(row -> row.descending() ? row.column() + " desc" : row.column())
                        .toList();
        var first = rows.getFirst();
        return new IndexDetails(
                new IndexDefinition(first.index(), first.unique(), isSpecial ? List.of() : columns),
                first.constraint(),
                first.valid());
    }
}
