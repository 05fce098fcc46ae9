package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gathers the values of a record for an update of many rows. */
final class UpdateCells extends Cells {

    private final Dialect dialect;
    private final List<Column<?>> changed;
    private final Map<Column<?>, @Nullable Object> values = new LinkedHashMap<>();
    private @Nullable Object tenant;

    /**
     * Values for the columns of a table.
     *
     * @param changed the columns to set, if they are updatable
     */
    UpdateCells(Dialect dialect, List<Column<?>> changed) {
        this.dialect = dialect;
        this.changed = changed;
    }

    @Override
    public <T> void set(Column<T> column, @Nullable T value) {
        if (column.is(Trait.TENANT)) {
            tenant = value;
        }
        if (!column.isUpdatable() || !changed.contains(column)) {
            return;
        }
        column.check(value);
        if (value != null && dialect == Dialect.SQLITE) {
            column.checkRounding(value);
        }
        values.put(column, value);
    }

    /** The record's value in the column of the tenant. */
    @Nullable Object tenant() {
        return tenant;
    }

    /** By column, in the order of the table. */
    Map<Column<?>, @Nullable Object> values() {
        return values;
    }
}
