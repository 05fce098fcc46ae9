package io.doudou.data;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Record;
import org.jooq.RenderContext;
import org.jooq.impl.CustomField;
import org.jooq.impl.DSL;
import org.jooq.impl.TableImpl;

import java.io.Serial;
import java.util.Objects;

/**
 * Stands for a table with tenants in a query: it has the same name and columns, and goes with a
 * {@link #condition}.
 */
final class TenantRows extends TableImpl<Record> {
    @Serial private static final long serialVersionUID = 1;

    TenantRows(RecordTable<?> table) {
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
     * The condition for the current tenant's rows. A parameter would shift those that the program
     * binds by index.
     */
    @SuppressWarnings("unchecked") // The value is one of this column.
    static Condition condition(RecordTable<?> table, Dialect dialect) {
        var column = Objects.requireNonNull(table.tenant());
        var field = (Field<Object>) table.columns()[column.index()];
        var value = withoutIndex(DSL.inline(column.current(), field));
        return field.eq(
                column.needsCollation(dialect)
                        ? DSL.field("{0} collate utf8mb4_bin", field.getDataType(), value)
                        : value);
    }

    /** jOOQ's {@code bind(index, value)} counts each literal that it sees. */
    private static <T> Field<T> withoutIndex(Field<T> literal) {
        return CustomField.of(
                literal.getName(),
                literal.getDataType(),
                context -> {
                    if (context instanceof RenderContext) {
                        context.visit(literal);
                    }
                });
    }
}
