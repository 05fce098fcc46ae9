package io.doudou.data;

import org.jooq.Converter;
import org.jooq.DataType;
import org.jspecify.annotations.Nullable;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Objects;
import java.util.function.Function;

/**
 * A program's type that stands for the values of another one: a value type, a class with a
 * converter, or an enum that is stored by number. Sizes, keys and cursors apply to the plain value.
 */
final class WrappedType<V, T> extends ColumnType<T> {

    private final Class<T> type;
    private final ColumnType<V> inner;
    private final Function<V, T> wrap;
    private final Function<T, @Nullable V> unwrap;

    WrappedType(
            Class<T> type,
            ColumnType<V> inner,
            Function<V, T> wrap,
            Function<T, @Nullable V> unwrap) {
        this.type = type;
        this.inner = inner;
        this.wrap = wrap;
        this.unwrap = unwrap;
    }

    @Override
    @Nullable T get(ResultSet resultSet, int index, Dialect dialect) throws SQLException {
        var value = inner.get(resultSet, index, dialect);
        try {
            return value == null ? null : wrap.apply(value);
        } catch (RuntimeException refused) {
            throw new UnreadableValue(
                    "holds a value that is no %s (%s): correct the row, or let the type accept it"
                            .formatted(type.getSimpleName(), refused));
        }
    }

    @Override
    void set(PreparedStatement statement, int index, T value, Dialect dialect) throws SQLException {
        var unwrapped = unwrap.apply(value);
        if (unwrapped == null) {
            statement.setNull(index, jdbcType(dialect));
        } else {
            inner.set(statement, index, unwrapped, dialect);
        }
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An equal value is the same object.
    T stored(T value, Dialect dialect) {
        var unwrapped = unwrap.apply(value);
        if (unwrapped == null) {
            return value;
        }
        var stored = inner.stored(unwrapped, dialect);
        return stored == unwrapped ? value : wrap.apply(stored);
    }

    @Override
    ColumnType<?> plain() {
        return inner.plain();
    }

    @Override
    @Nullable Object plain(T value) {
        var unwrapped = unwrap.apply(value);
        return unwrapped == null ? null : inner.plain(unwrapped);
    }

    @Override
    T ofPlain(Object value) {
        return wrap.apply(inner.ofPlain(value));
    }

    @Override
    int jdbcType(Dialect dialect) {
        return inner.jdbcType(dialect);
    }

    @Override
    String placeholder(Dialect dialect) {
        return inner.placeholder(dialect);
    }

    @Override
    String selected(String column, Dialect dialect) {
        return inner.selected(column, dialect);
    }

    @Override
    String literal(T value, Dialect dialect) {
        return inner.literal(Objects.requireNonNull(unwrap.apply(value)), dialect);
    }

    @Override
    DataType<T> jooq() {
        return jooq(plain().jooq());
    }

    @SuppressWarnings("NullAway") // jOOQ's converters may give null.
    private <P> DataType<T> jooq(DataType<P> base) {
        Converter<P, T> exact =
                Converter.ofNullable(
                        base.getType(),
                        type,
                        this::ofPlain,
                        value -> base.getType().cast(plain(value)));
        return type.isEnum() ? base.asConvertedDataType(exact) : WrappedBinding.typed(base, exact);
    }

    @Override
    boolean isAbsent(T value) {
        var unwrapped = unwrap.apply(value);
        return !type.isEnum() && (unwrapped == null || inner.isAbsent(unwrapped));
    }
}
