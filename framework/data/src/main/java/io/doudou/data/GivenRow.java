package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.util.List;

/** The values of a record that is yet to be written, so they are neither rounded nor checked. */
final class GivenRow extends ValueRow {

    private final List<@Nullable Object> values;
    private int index;

    GivenRow(List<@Nullable Object> values, Dialect dialect) {
        super(List.of(), dialect);
        this.values = values;
    }

    @Override
    @SuppressWarnings("unchecked") // The value has the type of its column.
    public <T> @Nullable T orNull(Column<T> column, ColumnType<T> type) {
        return (T) values.get(index++);
    }

    @Override
    @SuppressWarnings("NullAway") // The record gets back the null that it had.
    public <T> T get(Column<T> column, ColumnType<T> type) {
        return orNull(column, type);
    }
}
