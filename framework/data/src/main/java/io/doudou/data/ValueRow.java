package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;
import java.util.List;

/** A row of values in memory, which generated code reads as it would read them from the table. */
sealed class ValueRow extends Row permits GivenRow, TreeRow {

    private final List<@Nullable Object> values;
    private final Dialect dialect;
    private int index;

    /**
     * A row to be read once.
     *
     * @param values in the order and of the Java types of the columns
     */
    ValueRow(List<@Nullable Object> values, Dialect dialect) {
        super(dialect);
        this.values = values;
        this.dialect = dialect;
    }

    @Override
    @SuppressWarnings("unchecked") // The value has the type of its column.
    public <T> @Nullable T orNull(Column<T> column, ColumnType<T> type) {
        var value = (T) values.get(index++);
        return value == null ? null : column.stored(value, dialect);
    }

    @Override
    public <T> T get(Column<T> column, ColumnType<T> type) throws SQLException {
        var value = orNull(column, type);
        if (value == null) {
            throw new SQLException(
                    "the column %s has a NULL, but the record's component is not @Nullable"
                            .formatted(column.name()));
        }
        return value;
    }

    @Override
    public boolean getBoolean(Column<Boolean> column) throws SQLException {
        return get(column);
    }

    @Override
    public byte getByte(Column<Byte> column) throws SQLException {
        return get(column);
    }

    @Override
    public short getShort(Column<Short> column) throws SQLException {
        return get(column);
    }

    @Override
    public int getInt(Column<Integer> column) throws SQLException {
        return get(column);
    }

    @Override
    public long getLong(Column<Long> column) throws SQLException {
        return get(column);
    }

    @Override
    public float getFloat(Column<Float> column) throws SQLException {
        return get(column);
    }

    @Override
    public double getDouble(Column<Double> column) throws SQLException {
        return get(column);
    }
}
