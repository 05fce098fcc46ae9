package io.doudou.data;

import io.doudou.service.ValueType;

import org.jooq.Field;
import org.jooq.exception.MappingException;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Optional;

/** Looks through value types and converters, for the code that sees only jOOQ's fields and rows. */
final class PlainValues {

    private PlainValues() {}

    /** The class of the values that those of a field stand for. */
    static Class<?> type(Field<?> field) {
        var type = field.getType();
        if (!type.getName().startsWith("java.")
                && field.getBinding() instanceof WrappedBinding<?, ?> own) {
            return own.plainType();
        }
        return type.getName().startsWith("java.")
                ? type
                : declaration(field)
                        .<Class<?>>map(it -> it.type().plain().jooq().getType())
                        .orElseGet(() -> type.isEnum() ? type : field.getConverter().fromType());
    }

    /** The value that one of a field stands for. */
    static @Nullable Object of(Field<?> field, @Nullable Object value) {
        return value == null || value.getClass().getName().startsWith("java.")
                ? value
                : declaration(field).map(it -> it.plain(value)).orElse(value);
    }

    private static Optional<Column<?>> declaration(Field<?> field) {
        return field instanceof QOM.FieldAlias<?> alias
                ? declaration(alias.$aliased())
                : new QueryColumn(0, field, field.getName()).declaration();
    }

    static boolean isValueType(Class<?> type) {
        return type.isRecord() && type.isAnnotationPresent(ValueType.class);
    }

    /** Whether {@link #wrapped} may make its values of numbers. */
    static boolean wrapsNumbers(Class<?> type) {
        return type == Duration.class || isValueType(type);
    }

    /**
     * A plain value as one of a type, which may be a value type, or a duration in seconds; null if
     * that cannot hold it.
     */
    static @Nullable Object wrapped(Object value, Class<?> type) {
        if (type == Duration.class && value instanceof Integer seconds) {
            return Duration.ofSeconds(seconds);
        }
        if (type.isInstance(value) || !isValueType(type)) {
            return ExactConversions.of(value, type);
        }
        var component = type.getRecordComponents()[0].getType();
        var inner = wrapped(value, component);
        try {
            var constructor = type.getDeclaredConstructor(component);
            constructor.trySetAccessible();
            return inner == null ? null : constructor.newInstance(inner);
        } catch (ReflectiveOperationException refused) {
            return null;
        }
    }

    /** The one component of a value type's instance. */
    static @Nullable Object component(Object value) {
        var accessor = value.getClass().getRecordComponents()[0].getAccessor();
        try {
            accessor.trySetAccessible();
            return accessor.invoke(value);
        } catch (ReflectiveOperationException failure) {
            throw new MappingException("cannot read " + value.getClass().getName(), failure);
        }
    }
}
