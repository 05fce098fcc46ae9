package io.doudou.data;

import org.jooq.Field;
import org.jooq.Record;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.TableImpl;

import java.io.Serial;

/**
 * Stands for a table with tenants in a query: it has the same name and columns, and {@link #of}
 * adds the condition.
 */
final class TenantRows extends TableImpl<Record> {
    @Serial private static final long serialVersionUID = 1;

    private TenantRows(RecordTable<?> table) {
        super(
                table.getQualifiedName(),
                null,
                isAlias(table) ? new TenantRows(table.unaliased()) : null);
        for (var field : table.fields()) {
            createField(field.getUnqualifiedName(), field.getDataType());
        }
    }

    @SuppressWarnings("ReferenceEquality") // An alias may have the name of its table.
    private static boolean isAlias(RecordTable<?> table) {
        return table.unaliased() != table;
    }

    /**
     * The current tenant's rows. jOOQ moves the condition to the {@code where} or {@code on} clause
     * where it can.
     */
    @SuppressWarnings("unchecked") // The value is one of this column.
    static Table<?> of(RecordTable<?> table, TenantColumn column, Dialect dialect) {
        var field = (Field<Object>) table.columns()[column.index()];
        var value = DSL.val(column.current(), field);
        return new TenantRows(table)
                .where(
                        field.eq(
                                column.needsCollation(dialect)
                                        ? DSL.field(
                                                "{0} collate utf8mb4_bin",
                                                field.getDataType(), value)
                                        : value));
    }
}
