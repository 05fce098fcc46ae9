package io.doudou.data;

import io.doudou.api.Internal;

import org.jspecify.annotations.Nullable;

import java.sql.SQLException;

/** Receives the column values of one row, from left to right, from generated code. */
@Internal
public abstract class Cells {

    Cells() {}

    /**
     * Sets the value of the next column, which must be {@code column}.
     *
     * @throws ValueRefused when the column cannot hold it
     */
    public abstract <T> void set(Column<T> column, @Nullable T value) throws SQLException;

    /** As {@link #set(Column, Object)}; the compiler chooses it for values that are never null. */
    public void set(Column<Integer> column, int value) throws SQLException {
        set(column, (Integer) value);
    }

    /** As {@link #set(Column, Object)}; the compiler chooses it for values that are never null. */
    public void set(Column<Long> column, long value) throws SQLException {
        set(column, (Long) value);
    }

    /**
     * Returns the value of a component that is never null, although its column is null while the
     * embedded record around it is absent.
     *
     * @throws ValueRefused if it is null
     */
    public static <T> T required(Column<T> column, @Nullable T value) {
        if (value == null) {
            throw new ValueRefused(column.name(), "must not be null while its record is present");
        }
        return value;
    }

    /** Takes the values of a record; only for cells that pass nothing to the driver. */
    final <R> void gather(RowWriter<R> writer, R row) {
        try {
            writer.write(row, this);
        } catch (SQLException impossible) {
            throw new AssertionError("nothing is sent here", impossible);
        }
    }
}
