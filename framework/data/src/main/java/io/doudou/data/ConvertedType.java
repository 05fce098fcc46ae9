package io.doudou.data;

import org.jooq.Converter;
import org.jooq.DataType;
import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.function.Function;

/**
 * A type whose values are stored as those of another one.
 *
 * @param <S> the type that is stored
 */
final class ConvertedType<S, T> extends ColumnType<T> {

    private final Class<T> type;
    private final ColumnType<S> stored;
    private final Reader<S, T> read;
    private final Function<T, S> write;

    ConvertedType(Class<T> type, ColumnType<S> stored, Reader<S, T> read, Function<T, S> write) {
        this.type = type;
        this.stored = stored;
        this.read = read;
        this.write = write;
    }

    @Override
    @Nullable T get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
        var value = stored.get(resultSet, index, dialect);
        return value == null ? null : read.apply(value);
    }

    @Override
    void set(PreparedStatement statement, int index, T value, Dialect dialect) throws SQLException {
        stored.set(statement, index, write.apply(value), dialect);
    }

    @Override
    T stored(T value, Dialect dialect) {
        var converted = converted(stored.stored(write.apply(value), dialect));
        return value.equals(converted) ? value : converted;
    }

    @Override
    int jdbcType(Dialect dialect) {
        return stored.jdbcType(dialect);
    }

    @Override
    String literal(T value, Dialect dialect) {
        return stored.literal(write.apply(value), dialect);
    }

    @Override
    DataType<T> jooq() {
        var base = stored.jooq();
        Converter<S, T> exact = Converter.ofNullable(base.getType(), type, this::converted, write);
        return type == Duration.class
                ? WrappedBinding.typed(base, exact)
                : base.asConvertedDataType(exact);
    }

    private T converted(S value) {
        try {
            return read.apply(value);
        } catch (UnreadableValue unreadable) {
            throw new IllegalArgumentException(unreadable.getMessage(), unreadable);
        }
    }

    @Override
    boolean isAbsent(T value) {
        return stored.isAbsent(write.apply(value));
    }

    /** Converts a stored value. */
    @FunctionalInterface
    interface Reader<S, T> {
        T apply(S stored) throws UnreadableValue;
    }
}
