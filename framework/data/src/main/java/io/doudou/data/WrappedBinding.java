package io.doudou.data;

import org.jooq.Binding;
import org.jooq.BindingGetResultSetContext;
import org.jooq.BindingGetSQLInputContext;
import org.jooq.BindingGetStatementContext;
import org.jooq.BindingRegisterContext;
import org.jooq.BindingSQLContext;
import org.jooq.BindingSetSQLOutputContext;
import org.jooq.BindingSetStatementContext;
import org.jooq.Converter;
import org.jooq.DataType;
import org.jooq.Field;
import org.jooq.SQLDialect;
import org.jooq.exception.MappingException;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultDataType;
import org.jooq.impl.SQLDataType;
import org.jspecify.annotations.Nullable;

import java.io.Serial;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;

/**
 * Marks the expressions of a value type or converted column, and guards the numbers beside them.
 *
 * <p>jOOQ turns the 0.9 of {@code CENTS.mul(0.9)} into the column's SQL type, and then into its
 * Java type. So a column of whole numbers poses as a decimal one: its converter then sees the
 * number as it was written, and refuses one that would change. Values are bound and read as usual.
 */
final class WrappedBinding<S, T> implements Binding<S, T> {

    @Serial private static final long serialVersionUID = 1;

    private static final int LONG_DIGITS = 19;
    private static final Set<Class<?>> WHOLE =
            Set.of(Byte.class, Short.class, Integer.class, Long.class);

    private final Binding<?, T> usual;
    private final Converter<S, T> converter;
    private final Converter<?, T> exact;

    private WrappedBinding(Binding<?, T> usual, Converter<S, T> converter, Converter<?, T> exact) {
        this.usual = usual;
        this.converter = converter;
        this.exact = exact;
    }

    /** The type whose values this converter stores as those of a plain type. */
    static <V, T> DataType<T> typed(DataType<V> plain, Converter<V, T> exact) {
        var usual = plain.asConvertedDataType(exact);
        if (WHOLE.contains(plain.getType())) {
            return guarded(SQLDataType.DECIMAL(LONG_DIGITS, 0), usual, exact);
        }
        if (Number.class.isAssignableFrom(plain.getType()) && plain.getType() != BigInteger.class) {
            return guarded(
                    DefaultDataType.getDataType(SQLDialect.DEFAULT, plain.getType()), usual, exact);
        }
        return plain.getType() == String.class && isBuiltIn(exact.toType())
                ? DefaultDataType.getDataType(SQLDialect.DEFAULT, plain.getType())
                        .asConvertedDataType(new WrappedBinding<>(usual.getBinding(), exact, exact))
                : usual;
    }

    @SuppressWarnings("NullAway") // jOOQ's converters may give null.
    private static <S, V, T> DataType<T> guarded(
            DataType<S> base, DataType<T> usual, Converter<V, T> exact) {
        var guard =
                Converter.ofNullable(
                        base.getType(),
                        exact.toType(),
                        number -> unchanged(number, exact),
                        value -> DSL.val(exact.to(value), base).getValue());
        return base.asConvertedDataType(new WrappedBinding<>(usual.getBinding(), guard, exact));
    }

    private static <V, T> T unchanged(Object number, Converter<V, T> exact) {
        var plain = ExactConversions.of(number, exact.fromType());
        if (plain != null) {
            var value = exact.from(exact.fromType().cast(plain));
            Object back = exact.to(value);
            if ((plain instanceof BigDecimal one && back instanceof BigDecimal other)
                    ? one.compareTo(other) == 0
                    : plain.equals(back)) {
                return value;
            }
        }
        throw new MappingException(
                "jOOQ would turn %s into a %s, which changes it: calculate with the stored value, as in round(COLUMN.coerce(BigDecimal.class).mul(0.9)).coerce(COLUMN)"
                        .formatted(number, exact.toType().getSimpleName()));
    }

    /**
     * The binding of a field whose converter jOOQ may skip, because it knows the Java type; else
     * null.
     */
    static @Nullable WrappedBinding<?, ?> ofRecoded(@Nullable Object part) {
        return part instanceof Field<?> field
                        && field.getBinding() instanceof WrappedBinding<?, ?> own
                        && isBuiltIn(field.getType())
                ? own
                : null;
    }

    private static boolean isBuiltIn(Class<?> type) {
        return Number.class.isAssignableFrom(type) || type == String.class || type == Boolean.class;
    }

    boolean isWhole() {
        return WHOLE.contains(plainType());
    }

    Class<?> plainType() {
        return exact.fromType();
    }

    /** The stored form of a number; empty if that is no number, or the converter refuses it. */
    Optional<BigDecimal> stored(int number) {
        try {
            return Optional.ofNullable(ExactConversions.of(number, exact.toType()))
                    .<Object>map(it -> exact.to(exact.toType().cast(it)))
                    .map(it -> (BigDecimal) ExactConversions.of(it, BigDecimal.class))
                    .map(BigDecimal::stripTrailingZeros);
        } catch (RuntimeException refused) {
            return Optional.empty();
        }
    }

    @Override
    public Converter<S, T> converter() {
        return converter;
    }

    @Override
    public void sql(BindingSQLContext<T> context) throws SQLException {
        usual.sql(context);
    }

    @Override
    public void register(BindingRegisterContext<T> context) throws SQLException {
        usual.register(context);
    }

    @Override
    public void set(BindingSetStatementContext<T> context) throws SQLException {
        usual.set(context);
    }

    @Override
    public void set(BindingSetSQLOutputContext<T> context) throws SQLException {
        usual.set(context);
    }

    @Override
    public void get(BindingGetResultSetContext<T> context) throws SQLException {
        usual.get(context);
    }

    @Override
    public void get(BindingGetStatementContext<T> context) throws SQLException {
        usual.get(context);
    }

    @Override
    public void get(BindingGetSQLInputContext<T> context) throws SQLException {
        usual.get(context);
    }
}
