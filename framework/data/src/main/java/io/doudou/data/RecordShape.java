package io.doudou.data;

import org.jooq.exception.MappingException;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The components and the canonical constructor of a record that a query fills. */
record RecordShape(Class<?> type, List<Component> components, Constructor<?> constructor) {

    /**
     * Inspects a record.
     *
     * @throws MappingException if its module hides it
     */
    static RecordShape of(Class<?> type) {
        var components = type.getRecordComponents();
        try {
            var constructor =
                    type.getDeclaredConstructor(
                            Arrays.stream(components)
                                    .map(RecordComponent::getType)
                                    .toArray(Class<?>[]::new));
            if (!constructor.trySetAccessible()) {
                throw new MappingException(
                        "cannot create %s: open its package to io.doudou.data"
                                .formatted(type.getName()));
            }
            return new RecordShape(
                    type, Arrays.stream(components).map(Component::of).toList(), constructor);
        } catch (NoSuchMethodException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    Object create(@Nullable Object[] values) {
        try {
            return constructor.newInstance(values);
        } catch (InvocationTargetException refused) {
            throw new MappingException(
                    "the constructor of %s refused a row: %s"
                            .formatted(type.getSimpleName(), refused.getCause()),
                    refused.getCause());
        } catch (ReflectiveOperationException failure) {
            throw new MappingException("cannot create " + type.getName(), failure);
        }
    }

    /** Whether it is the record of a table. */
    static boolean isRow(Class<?> type) {
        return type.isRecord() && type.isAnnotationPresent(jakarta.persistence.Table.class);
    }

    /** The class of a type, without its arguments. */
    static Class<?> raw(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> raw(generic.getRawType());
            case WildcardType wildcard -> raw(wildcard.getUpperBounds()[0]);
            default -> Object.class;
        };
    }

    /** The {@code Line} of {@code List<Line>} or {@code Optional<Line>}. */
    static Type argument(Type type) {
        return type instanceof ParameterizedType generic
                ? generic.getActualTypeArguments()[0]
                : Object.class;
    }

    /**
     * A component.
     *
     * @param column the name in its {@code @Column}, or else its own
     * @param label its name with that of the record, for messages
     */
    record Component(String name, String column, String label, Type type) {

        static Component of(RecordComponent component) {
            var name = component.getName();
            var column = component.getAccessor().getAnnotation(jakarta.persistence.Column.class);
            return new Component(
                    name,
                    column == null || column.name().isEmpty() ? name : column.name(),
                    component.getDeclaringRecord().getSimpleName() + "." + name,
                    component.getGenericType());
        }

        /** The class of its values, also inside an {@code Optional}. */
        Class<?> valueClass() {
            return raw(raw(type) == Optional.class ? argument(type) : type);
        }

        boolean isRecord() {
            return valueClass().isRecord() && !PlainValues.isValueType(valueClass());
        }

        boolean isRow() {
            return RecordShape.isRow(valueClass());
        }

        /** A text named {@code brand} is not meant for the record {@code brand}. */
        boolean mayHold(QueryColumn candidate) {
            var found = candidate.field().getType();
            return !isRecord()
                    || org.jooq.Record.class.isAssignableFrom(found)
                    || valueClass().isAssignableFrom(found);
        }

        @Nullable Object wrapped(@Nullable Object value) {
            return raw(type) == Optional.class ? Optional.ofNullable(value) : value;
        }
    }
}
