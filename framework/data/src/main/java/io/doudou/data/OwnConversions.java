package io.doudou.data;

import org.jooq.Converter;
import org.jooq.ConverterProvider;
import org.jooq.exception.MappingException;
import org.jspecify.annotations.Nullable;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Converts a program's own types for {@code fetchInto(Long.class)} and its like. jOOQ would give
 * null, zero or their {@code toString}. It would also cut a number that does not fit.
 */
record OwnConversions(ConverterProvider others, Consumer<String> report)
        implements ConverterProvider {

    private static final Set<Class<?>> WHOLE =
            Set.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class);

    @Override
    @SuppressWarnings("NullAway") // jOOQ's converters may give null.
    public <T, U> @Nullable Converter<T, U> provide(Class<T> from, Class<U> to) {
        var boxed = MethodType.methodType(to).wrap().returnType();
        if (from != boxed
                && WHOLE.contains(boxed)
                && isKnown(from)
                && Number.class.isAssignableFrom(from)) {
            return exact(from, to);
        }
        if (isKnown(from)
                || to.isAssignableFrom(from)
                || !to.getPackageName().startsWith("java.")) {
            return others.provide(from, to);
        }
        if (PlainValues.isValueType(from)) {
            return Converter.from(
                    from,
                    to,
                    value -> converted(value == null ? null : PlainValues.component(value), to));
        }
        var usual = others.provide(from, to);
        if (usual == null || !Number.class.isAssignableFrom(boxed)) {
            return usual;
        }
        return Converter.from(
                from,
                to,
                value -> {
                    if (value != null
                            && Objects.requireNonNull(others.provide(from, boxed)).from(value)
                                    == null) {
                        throw new MappingException(
                                "a %s is no %s: fetch it as itself, or select the stored value with coerce"
                                        .formatted(from.getName(), to.getName()));
                    }
                    return usual.from(value);
                });
    }

    @SuppressWarnings("NullAway") // jOOQ's converters may give null.
    private <T, U> Converter<T, U> exact(Class<T> from, Class<U> to) {
        var usual = Objects.requireNonNull(others.provide(from, to));
        return Converter.from(
                from,
                to,
                value -> {
                    U whole = usual.from(value);
                    if (value != null && !isSameNumber(value, whole)) {
                        report.accept(
                                "a number of the result does not fit the type %s: fetch it as %s, or round it in the query"
                                        .formatted(to.getSimpleName(), from.getSimpleName()));
                    }
                    return whole;
                });
    }

    private static boolean isSameNumber(Object one, @Nullable Object other) {
        try {
            return new BigDecimal(one.toString()).compareTo(new BigDecimal(String.valueOf(other)))
                    == 0;
        } catch (NumberFormatException notFinite) {
            return false;
        }
    }

    private static boolean isKnown(Class<?> type) {
        return type.getName().startsWith("java.")
                || type.getName().startsWith("org.jooq.")
                || type.isEnum()
                || type.isArray();
    }

    @SuppressWarnings("unchecked") // The converter is one from the value's class.
    private <U> @Nullable U converted(@Nullable Object value, Class<U> to) {
        var converter =
                provide((Class<Object>) (value == null ? String.class : value.getClass()), to);
        if (converter == null) {
            throw new MappingException("the value of this column is no " + to.getName());
        }
        return converter.from(value);
    }
}
