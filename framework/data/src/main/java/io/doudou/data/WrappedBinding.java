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
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
    private static final BigDecimal NANOS_OF_SECOND = BigDecimal.valueOf(1_000_000_000);
    private static final Set<Class<?>> WHOLE =
            Set.of(Byte.class, Short.class, Integer.class, Long.class);

    private final Binding<?, T> usual;
    private final Converter<S, T> converter;
    private final Converter<?, T> exact;
    private final transient StoredForms written;
    private volatile @Nullable Boolean keepsOrder;
    private volatile @Nullable Boolean rescales;

    private WrappedBinding(
            Binding<?, T> usual,
            Converter<S, T> converter,
            Converter<?, T> exact,
            StoredForms written) {
        this.written = written;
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
        return plain.getType() == String.class
                        || (plain.getType() == byte[].class && StoredOrder.exists(exact.toType()))
                ? DefaultDataType.getDataType(SQLDialect.DEFAULT, plain.getType())
                        .asConvertedDataType(
                                new WrappedBinding<>(
                                        usual.getBinding(), exact, exact, new StoredForms()))
                : usual;
    }

    @SuppressWarnings("NullAway") // jOOQ's converters may give null.
    private static <S, V, T> DataType<T> guarded(
            DataType<S> base, DataType<T> usual, Converter<V, T> exact) {
        var written = new StoredForms();
        var guard =
                Converter.ofNullable(
                        base.getType(),
                        exact.toType(),
                        number ->
                                isBuiltIn(exact.toType())
                                        ? written.add(unchanged(number, exact))
                                        : unchanged(number, exact),
                        value -> DSL.val(exact.to(value), base).getValue());
        return base.asConvertedDataType(
                new WrappedBinding<>(usual.getBinding(), guard, exact, written));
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
                "jOOQ would turn %s into a %s, which changes it: calculate with the stored value, as in round(COLUMN.coerce(BigDecimal.class).mul(new BigDecimal(\"0.9\"))).coerce(COLUMN)"
                        .formatted(number, exact.toType().getSimpleName()));
    }

    /**
     * The binding of a field whose converter jOOQ may skip, because it knows the Java type, or
     * whose value type holds another number than the column; else null.
     */
    static @Nullable WrappedBinding<?, ?> ofRecoded(@Nullable Object part) {
        return part instanceof Field<?> field
                        && field.getBinding() instanceof WrappedBinding<?, ?> own
                        && (isBuiltIn(field.getType()) || own.rescales())
                ? own
                : null;
    }

    /** Whether a converter stores a part's dates or times as numbers or text. */
    static boolean isRecodedTime(@Nullable Object part) {
        return part instanceof Field<?> field
                && field.getBinding() instanceof WrappedBinding
                && StoredOrder.isTime(field.getType());
    }

    /** Whether a converter stores a part's objects as numbers, which need not add up as they do. */
    static boolean isRecodedObject(@Nullable Object part) {
        return part instanceof Field<?> field
                && field.getBinding() instanceof WrappedBinding<?, ?> own
                && Number.class.isAssignableFrom(own.plainType())
                && own.isOpaque();
    }

    private boolean isOpaque() {
        var inner = StoredOrder.innermost(exact.toType());
        return !isBuiltIn(inner) && inner != Duration.class;
    }

    /** Whether the database has another number for a part than the program, such as its cents. */
    static boolean isRescaled(@Nullable Object part) {
        var recoded = ofRecoded(part);
        return recoded != null
                && recoded.stored(1).filter(it -> it.compareTo(BigDecimal.ONE) != 0).isPresent();
    }

    private boolean rescales() {
        var known = rescales;
        if (known == null) {
            var one = exact.toType() == Duration.class ? NANOS_OF_SECOND : BigDecimal.ONE;
            known =
                    PlainValues.wrapsNumbers(exact.toType())
                            && stored(1).filter(it -> it.compareTo(one) != 0).isPresent();
            rescales = known;
        }
        return known;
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
    Optional<BigDecimal> stored(Object number) {
        try {
            return storedForm(number)
                    .map(it -> (BigDecimal) ExactConversions.of(it, BigDecimal.class))
                    .map(BigDecimal::stripTrailingZeros);
        } catch (RuntimeException noNumber) {
            return Optional.empty();
        }
    }

    private Optional<Object> storedForm(Object value) {
        try {
            return Optional.ofNullable(PlainValues.wrapped(value, exact.toType()))
                    .map(it -> exact.to(exact.toType().cast(it)));
        } catch (RuntimeException refused) {
            return Optional.empty();
        }
    }

    /** Whether the database gets the number that the program wrote for this parameter's value. */
    boolean bindsAsWritten(Object number) {
        var given = (BigDecimal) ExactConversions.of(number, BigDecimal.class);
        return written.contains(number)
                || (given != null
                        && stored(number).filter(it -> it.compareTo(given) == 0).isPresent());
    }

    /** Whether the database sorts a part's values in another order than they have in Java. */
    static boolean losesOrder(@Nullable Object part) {
        return part instanceof Field<?> field
                && field.getBinding() instanceof WrappedBinding<?, ?> own
                && !own.keepsOrder();
    }

    /** Whether a pattern finds in the stored form of a text what it finds in the text. */
    boolean keepsParts() {
        var parts = Stream.of("a", "b", "%").flatMap(it -> storedForm(it).stream()).toList();
        return parts.size() < 3
                || storedForm("ab%").stream()
                        .allMatch(it -> it.equals("%s%s%%".formatted(parts.get(0), parts.get(1))));
    }

    private boolean keepsOrder() {
        var known = keepsOrder;
        if (known == null) {
            known = StoredOrder.isKept(exact);
            keepsOrder = known;
        }
        return known;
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
