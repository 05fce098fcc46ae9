package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Gathers the values of a record for an update of many rows. */
final class UpdateCells extends Cells {

    private final Dialect dialect;
    private final List<Column<?>> changed;
    private final Map<Column<?>, @Nullable Object> values = new LinkedHashMap<>();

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
        if (!column.isUpdatable() || !changed.contains(column)) {
            return;
        }
        column.check(value);
        if (value != null && dialect == Dialect.SQLITE) {
            column.checkRounding(value);
        }
        values.put(column, value);
    }

    /** By column, in the order of the table. */
    Map<Column<?>, @Nullable Object> values() {
        return values;
    }
}
