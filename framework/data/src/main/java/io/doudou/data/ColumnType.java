package io.doudou.data;

import io.doudou.api.Internal;

import org.jooq.DataType;
import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * How the values of one Java type are stored in a column of each database. {@link ColumnTypes} has
 * one for each type that a record may use; immutable.
 *
 * @param <T> the type of the record component, boxed
 */
@Internal
public abstract class ColumnType<T> {

    ColumnType() {}

    /**
     * Reads a cell; null when it is {@code NULL}.
     *
     * @throws UnreadableValue if {@link #set} would not store the same value again
     */
    abstract @Nullable T get(ResultSet resultSet, int index, Dialect dialect) throws SQLException;

    /** Binds a value. */
    abstract void set(PreparedStatement statement, int index, T value, Dialect dialect)
            throws SQLException;

    /** The value that a read returns after this one was written; the same object if it is equal. */
    T stored(T value, Dialect dialect) {
        return value;
    }

    /** The constant of {@link java.sql.Types} that {@code NULL} is bound as. */
    abstract int jdbcType(Dialect dialect);

    /** The SQL placeholder for a value. */
    String placeholder(Dialect dialect) {
        return "?";
    }

    /** The expression that selects the column so that {@link #get} receives its exact value. */
    String selected(String column, Dialect dialect) {
        return column;
    }

    /** The value as text that the database can parse, for statements with inlined values. */
    String literal(T value, Dialect dialect) {
        return value.toString();
    }

    /**
     * The type of the values that this one stands for; itself unless it is a {@link WrappedType}.
     */
    ColumnType<?> plain() {
        return this;
    }

    /** The value as one of {@link #plain()}; null if a converter stores it as {@code NULL}. */
    @Nullable Object plain(T value) {
        return value;
    }

    /** The inverse of {@link #plain(Object)}. */
    @SuppressWarnings("unchecked") // The plain type is this one.
    T ofPlain(Object value) {
        return (T) value;
    }

    /** The jOOQ type for conditions. Called lazily, because jOOQ loads slowly. */
    abstract DataType<T> jooq();

    /**
     * Whether the value counts as absent in methods that store only present values: zero, false and
     * the empty text. Null always does.
     */
    boolean isAbsent(T value) {
        return false;
    }
}
