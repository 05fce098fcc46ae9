package io.doudou.data;

import org.jspecify.annotations.Nullable;

import java.lang.reflect.InaccessibleObjectException;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Optional;
import java.util.function.Function;

/** The column types of enums that are not stored by the names of their constants. */
final class EnumValues {

    private EnumValues() {}

    @SuppressWarnings("EnumOrdinal") // The table has asked for it.
    static <E extends Enum<E>> ColumnType<E> ofOrdinals(Class<E> type) {
        return of(type, ColumnTypes.SHORT, constant -> (short) constant.ordinal());
    }

    /** The field is usually private, so generated code cannot read it. */
    @SuppressWarnings("unchecked") // The generator has chosen the column type for the field.
    static <V, E extends Enum<E>> ColumnType<E> ofField(
            Class<E> type, ColumnType<V> values, String name) {
        try {
            var field = type.getDeclaredField(name);
            field.setAccessible(true);
            var byConstant = new EnumMap<E, V>(type);
            for (var constant : type.getEnumConstants()) {
                byConstant.put(constant, (V) field.get(constant));
            }
            return of(type, values, byConstant::get);
        } catch (ReflectiveOperationException | InaccessibleObjectException hidden) {
            throw new IllegalStateException(
                    "cannot read the @EnumeratedValue %s.%s: compile the table's record again, and in a module open the enum's package to io.doudou.data"
                            .formatted(type.getName(), name),
                    hidden);
        }
    }

    private static <V, E extends Enum<E>> ColumnType<E> of(
            Class<E> type, ColumnType<V> values, Function<E, @Nullable V> valueOf) {
        var byValue = new HashMap<V, E>();
        for (var constant : type.getEnumConstants()) {
            var value = valueOf.apply(constant);
            if (value == null || byValue.put(value, constant) != null) {
                throw new IllegalStateException(
                        "%s.%s has the @EnumeratedValue %s: give each constant a value of its own"
                                .formatted(type.getName(), constant.name(), value));
            }
        }
        Function<V, E> constantOf =
                value ->
                        Optional.ofNullable(byValue.get(value))
                                .orElseThrow(() ->
                                        new IllegalArgumentException(
                                                "no constant has the value " + value));
        return new WrappedType<>(type, values, constantOf, valueOf);
    }
}
