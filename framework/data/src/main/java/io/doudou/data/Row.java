package io.doudou.data;

import io.doudou.api.Internal;

import org.jspecify.annotations.Nullable;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** One row of a result, read from left to right by generated code. */
@Internal
public sealed class Row permits ValueRow {

    private final ResultSet resultSet;
    private final Dialect dialect;
    private int index;

    Row(ResultSet resultSet, Dialect dialect) throws SQLException {
        this.resultSet = DriverObjects.of(resultSet);
        this.dialect = dialect;
    }

    /** For a row in memory, which overrides every read. */
    @SuppressWarnings("NullAway")
    Row(Dialect dialect) {
        this.resultSet = null;
        this.dialect = dialect;
    }

    /** Reads the column with this index, from 0, without moving on. */
    <T> @Nullable T at(int column, ColumnType<T> type) throws SQLException {
        return type.get(resultSet, column + 1, dialect);
    }

    /** Makes the column with this index, from 0, the next. */
    void seek(int column) {
        index = column;
    }

    /**
     * Reads the next list of children.
     *
     * @throws SQLException if the query has not loaded it; an empty list would make the next update
     *     delete the children
     */
    public <C> List<C> children(Children<?, C> mapping) throws SQLException {
        throw new SQLException(
                "the record owns rows of %s, which this query does not load: use its DAO, with a condition such as ID.in(select(...))"
                        .formatted(mapping.name()));
    }

    /** Reads the next columns as a record that may be absent; null if all are {@code NULL}. */
    public <T> @Nullable T embedded(Embedded<T> reader, Column<?>... columns) throws SQLException {
        var values = new ArrayList<@Nullable Object>(columns.length);
        for (var column : columns) {
            values.add(orNull(column));
        }
        return values.stream().allMatch(Objects::isNull)
                ? null
                : reader.read(new ValueRow(values, dialect));
    }

    /** Goes to the next row; false when there is none. */
    boolean next() throws SQLException {
        index = 0;
        return resultSet.next();
    }

    /**
     * Reads the next column, which must be {@code column}.
     *
     * @throws SQLException also if the component's type cannot hold the value exactly
     */
    public <T> T get(Column<T> column) throws SQLException {
        return get(column, column.type());
    }

    /**
     * As {@link #get(Column)}. Generated code passes the type as a constant, so that the JIT
     * compiler can inline the read.
     */
    public <T> T get(Column<T> column, ColumnType<T> type) throws SQLException {
        var value = orNull(column, type);
        if (value == null) {
            throw unreadable(column, nullFound());
        }
        return value;
    }

    /** The value of the next column, or null. */
    public <T> @Nullable T orNull(Column<T> column) throws SQLException {
        return orNull(column, column.type());
    }

    /** The value of the next column, or null, for generated code that knows the type. */
    public <T> @Nullable T orNull(Column<T> column, ColumnType<T> type) throws SQLException {
        try {
            var value = type.get(resultSet, ++index, dialect);
            return value != null && dialect == Dialect.SQLITE ? column.scaled(value) : value;
        } catch (SQLException
                | DateTimeException
                | IllegalArgumentException
                | ArithmeticException failure) {
            throw unreadable(column, failure);
        }
    }

    /** As {@link #get(Column)}, without boxing. */
    public boolean getBoolean(Column<Boolean> column) throws SQLException {
        try {
            boolean value = ExactNumbers.getBoolean(resultSet, ++index, dialect);
            requireValue(!value);
            return value;
        } catch (SQLException failure) {
            throw unreadable(column, failure);
        }
    }

    /** As {@link #get(Column)}, without boxing. */
    public byte getByte(Column<Byte> column) throws SQLException {
        try {
            byte value = ExactNumbers.getByte(resultSet, ++index, dialect);
            requireValue(value == 0);
            return value;
        } catch (SQLException failure) {
            throw unreadable(column, failure);
        }
    }

    /** As {@link #get(Column)}, without boxing. */
    public short getShort(Column<Short> column) throws SQLException {
        try {
            short value = ExactNumbers.getShort(resultSet, ++index, dialect);
            requireValue(value == 0);
            return value;
        } catch (SQLException failure) {
            throw unreadable(column, failure);
        }
    }

    /** As {@link #get(Column)}, without boxing. */
    public int getInt(Column<Integer> column) throws SQLException {
        try {
            int value = ExactNumbers.getInt(resultSet, ++index, dialect);
            requireValue(value == 0);
            return value;
        } catch (SQLException failure) {
            throw unreadable(column, failure);
        }
    }

    /** As {@link #get(Column)}, without boxing. */
    public long getLong(Column<Long> column) throws SQLException {
        try {
            long value = ExactNumbers.getLong(resultSet, ++index, dialect);
            requireValue(value == 0);
            return value;
        } catch (SQLException failure) {
            throw unreadable(column, failure);
        }
    }

    /** As {@link #get(Column)}, without boxing. */
    public float getFloat(Column<Float> column) throws SQLException {
        try {
            float value = ExactNumbers.getFloat(resultSet, ++index, dialect);
            requireValue(value == 0);
            return value;
        } catch (SQLException failure) {
            throw unreadable(column, failure);
        }
    }

    /** As {@link #get(Column)}, without boxing. */
    public double getDouble(Column<Double> column) throws SQLException {
        try {
            double value = ExactNumbers.getDouble(resultSet, ++index, dialect);
            requireValue(value == 0);
            return value;
        } catch (SQLException failure) {
            throw unreadable(column, failure);
        }
    }

    /** JDBC reads a {@code NULL} as zero. */
    private void requireValue(boolean isZero) throws SQLException {
        if (isZero && resultSet.wasNull()) {
            throw nullFound();
        }
    }

    private static UnreadableValue nullFound() {
        return new UnreadableValue("has a NULL, but the record's component is not @Nullable");
    }

    private SQLException unreadable(Column<?> column, Exception failure) throws SQLException {
        return UnreadableValue.located(failure, resultSet, index, column.name());
    }

    /** Creates an embedded record. */
    @Internal
    @FunctionalInterface
    public interface Embedded<T> {
        T read(Row row) throws SQLException;
    }
}
