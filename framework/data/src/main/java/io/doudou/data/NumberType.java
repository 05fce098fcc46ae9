package io.doudou.data;

import org.jooq.DataType;
import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Types;
import java.util.function.Supplier;

/**
 * Numbers and booleans. Generated code bypasses this class to read primitives, and to write {@code
 * int} and {@code long}.
 */
final class NumberType<T> extends ColumnType<T> {

    private final int jdbcType;
    private final Supplier<DataType<T>> jooq;
    private final Getter<T> getter;
    private final Setter<T> setter;
    private final T absent;

    /**
     * A type that JDBC supports directly.
     *
     * @param jooq called lazily, because jOOQ loads slowly
     * @param absent the value that counts as unset: zero or false
     */
    NumberType(
            int jdbcType,
            Supplier<DataType<T>> jooq,
            Getter<T> getter,
            Setter<T> setter,
            T absent) {
        this.jdbcType = jdbcType;
        this.jooq = jooq;
        this.getter = getter;
        this.setter = setter;
        this.absent = absent;
    }

    @Override
    @Nullable T get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
        var value = getter.of(resultSet, index, dialect);
        return resultSet.wasNull() ? null : value;
    }

    @Override
    void set(PreparedStatement statement, int index, T value, Dialect dialect) throws SQLException {
        if (value instanceof Double || value instanceof Float) {
            ValueChecks.number(((Number) value).doubleValue(), dialect);
        }
        if (value instanceof Float number && dialect.isMySql()) {
            // The server reads the text of a float as a double, which then equals no stored float.
            statement.setDouble(index, number);
        } else {
            // Whether SQLite keeps the sign of zero depends on its version.
            setter.to(statement, index, dialect == Dialect.SQLITE ? stored(value, dialect) : value);
        }
    }

    /** MariaDB and MySQL send only six digits of a float, but all of a double. */
    @Override
    String selected(String column, Dialect dialect) {
        return jdbcType == Types.REAL && dialect.isMySql() ? "(" + column + " * 1e0)" : column;
    }

    /** Only PostgreSQL keeps the sign of zero. */
    @Override
    T stored(T value, Dialect dialect) {
        boolean isNegativeZero = value.equals(-0d) || value.equals(-0f);
        return isNegativeZero && dialect != Dialect.POSTGRES ? absent : value;
    }

    @Override
    int jdbcType(Dialect dialect) {
        return jdbcType;
    }

    @Override
    DataType<T> jooq() {
        return jooq.get();
    }

    @Override
    boolean isAbsent(T value) {
        return value.equals(absent);
    }

    /** Reads a cell. */
    @FunctionalInterface
    interface Getter<T> {
        T of(ResultSet resultSet, int index, Dialect dialect) throws SQLException;
    }

    /** Binds a value. */
    @FunctionalInterface
    interface Setter<T> {
        void to(PreparedStatement statement, int index, T value) throws SQLException;
    }
}
