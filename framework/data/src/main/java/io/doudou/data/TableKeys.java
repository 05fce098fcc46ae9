package io.doudou.data;

import org.jooq.ForeignKey;
import org.jooq.Name;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.UniqueKey;
import org.jooq.impl.DSL;
import org.jooq.impl.Internal;
import org.jooq.impl.TableImpl;

import java.io.Serial;
import java.util.List;
import java.util.Objects;

/** Creates jOOQ's descriptions of keys from the names of columns. */
final class TableKeys {

    private TableKeys() {}

    static UniqueKey<Record> unique(Table<Record> table, List<String> columns) {
        return Internal.createUniqueKey(table, name(table, columns), fields(table, columns), true);
    }

    @SuppressWarnings("deprecation") // The BOM of a program may select a jOOQ that has no other.
    static ForeignKey<Record, Record> foreign(
            Table<Record> table,
            List<String> columns,
            String otherTable,
            List<String> otherColumns) {
        var fields = fields(table, columns);
        var key = unique(new Referenced(otherTable, otherColumns, fields), otherColumns);
        return Internal.createForeignKey(
                table, name(table, columns), fields, key, key.getFieldsArray(), true);
    }

    /** jOOQ tells keys apart by their names. */
    private static Name name(Table<Record> table, List<String> columns) {
        return DSL.name(table.getName() + "_" + String.join("_", columns));
    }

    @SuppressWarnings("unchecked") // A table has only fields of its own.
    private static TableField<Record, ?>[] fields(Table<Record> table, List<String> columns) {
        return columns.stream()
                .map(column -> Objects.requireNonNull(table.field(column), column))
                .toArray(TableField[]::new);
    }

    /**
     * Stands for the table that a foreign key refers to. jOOQ compares tables by name, so no table
     * has to load the class of another, and tables may refer to each other.
     */
    private static final class Referenced extends TableImpl<Record> {

        @Serial private static final long serialVersionUID = 1;

        Referenced(String table, List<String> columns, TableField<Record, ?>[] referring) {
            super(DSL.name(table.split("\\.")));
            for (int i = 0; i < referring.length; i++) {
                createField(DSL.name(columns.get(i)), referring[i].getDataType());
            }
        }
    }
}
