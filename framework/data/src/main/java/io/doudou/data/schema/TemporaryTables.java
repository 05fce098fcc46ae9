package io.doudou.data.schema;

import io.doudou.data.Dialect;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Creates a temporary table to see how the database normalizes a definition. */
record TemporaryTables(Catalog catalog) {

    private static final String NAME = "doudou_sketch";

    /** The columns and checks of a table, in their order, as the database spells them. */
    TableDetails of(TableDetails wanted) throws SQLException {
        var ddl = new Ddl(catalog.dialect());
        var create = ddl.createTemporary(sketch(wanted));
        if (catalog.dialect() == Dialect.POSTGRES) {
            // A pooler such as PgBouncer keeps to one server connection only within a transaction.
            return catalog.rolledBack(() -> {
                catalog.execute(create);
                return catalog.inspect(NAME).orElseThrow();
            });
        }
        catalog.execute(create);
        try {
            return catalog.inspect(NAME).orElseThrow();
        } finally {
            catalog.execute(ddl.dropTable(NAME));
        }
    }

    /** The name of the nth check; some databases require names to be unique across tables. */
    static String checkName(int index) {
        return String.format(Locale.ROOT, "sketch_%05d", index);
    }

    private TableDetails sketch(TableDetails wanted) {
        var numbered = new ArrayList<CheckDefinition>();
        for (var check : wanted.checks()) {
            numbered.add(new CheckDefinition(checkName(numbered.size()), check.condition()));
        }
        return new TableDetails(
                NAME,
                "",
                wanted.collation(),
                wanted.columns(),
                key(wanted.columns(), wanted.key()),
                List.of(),
                List.of(),
                numbered,
                false);
    }

    /** MySQL needs a key for a generated column, and refuses one for some types. */
    private List<String> key(List<ColumnDetails> columns, List<String> key) {
        if (!ColumnSql.isMySql(catalog.dialect())) {
            return catalog.dialect() == Dialect.SQLITE ? key : List.of();
        }
        return columns.stream()
                .filter(column ->
                        column.definition().generated()
                                || column.type().matches("(?is).*\\bauto_increment\\b.*"))
                .map(ColumnDetails::name)
                .toList();
    }
}
