package io.doudou.data;

import io.doudou.data.RecordShape.Component;

import org.jooq.Record;
import org.jooq.exception.MappingException;
import org.jspecify.annotations.Nullable;

import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Converts the values of one column of a query for one record component: single values, and the
 * results of jOOQ's {@code row} and {@code multiset}. Thread-safe.
 */
final class ComponentValues {

    private static final Map<Class<?>, Object> EMPTY =
            Map.of(
                    Optional.class, Optional.empty(),
                    OptionalInt.class, OptionalInt.empty(),
                    OptionalLong.class, OptionalLong.empty(),
                    OptionalDouble.class, OptionalDouble.empty());

    private final RecordMatcher matcher;
    private final Component component;
    private final QueryColumn column;
    private final @Nullable Column<?> declaration;

    /** All nested rows of a column have the same fields, so the first is matched for all. */
    private volatile @Nullable RowMapping nested;

    ComponentValues(RecordMatcher matcher, Component component, QueryColumn column) {
        this.matcher = matcher;
        this.component = component;
        this.column = column;
        this.declaration = column.declaration().orElse(null);
    }

    /**
     * The value for the component.
     *
     * @throws MappingException if its type cannot hold it
     */
    @Nullable Object of(@Nullable Object value) {
        return converted(
                value == null || declaration == null ? value : scaled(declaration, value),
                component.type());
    }

    @SuppressWarnings("unchecked") // The value is one of this column.
    private static <T> Object scaled(Column<T> declaration, Object value) {
        return declaration.scaled((T) value);
    }

    private @Nullable Object converted(@Nullable Object value, Type type) {
        var target = RecordShape.raw(type);
        if (value == null) {
            return absent(target);
        }
        if (target == Optional.class && !(value instanceof Optional)) {
            return Optional.ofNullable(converted(value, RecordShape.argument(type)));
        }
        if (value instanceof Record row && !target.isInstance(row)) {
            return ofRow(row, type);
        }
        if (value instanceof Collection<?> elements && isCollection(target)) {
            return ofElements(elements, type);
        }
        if (value instanceof Object[] elements && isCollection(target)) {
            return ofElements(Arrays.asList(elements), type);
        }
        var exact = ExactConversions.of(value, target);
        return exact == null ? throughValueType(value, target) : exact;
    }

    /** A value type and its component stand for each other, but two value types do not. */
    private @Nullable Object throughValueType(Object value, Class<?> target) {
        boolean isWrapped = PlainValues.isValueType(value.getClass());
        if (isWrapped == PlainValues.isValueType(target)) {
            throw unfit(value, target);
        }
        if (isWrapped) {
            return converted(PlainValues.component(value), target);
        }
        var shape = matcher.shape(target);
        return shape.create(
                new @Nullable Object[] {converted(value, shape.components().getFirst().type())});
    }

    private @Nullable Object absent(Class<?> target) {
        if (target.isPrimitive()) {
            throw new MappingException(
                    "the column %s is NULL, which the %s %s cannot hold: use an Optional or a boxed type, or coalesce(...)"
                            .formatted(column, target, component.label()));
        }
        return EMPTY.get(target);
    }

    private @Nullable Object ofRow(Record row, Type type) {
        var target = RecordShape.raw(type);
        if (row.size() == 1
                && (!target.isRecord()
                        || PlainValues.isValueType(target)
                        || target.isInstance(row.get(0)))) {
            return converted(row.get(0), type);
        }
        if (!target.isRecord()) {
            throw unfit(row, target);
        }
        var mapping = nested;
        if (mapping == null) {
            mapping = matcher.byName(target, QueryColumn.of(row.fields()), 0);
            nested = mapping;
        }
        return target == component.valueClass()
                ? mapping.orNull(row)
                : mapping.unlessAbsent().apply(row);
    }

    private static boolean isCollection(Class<?> target) {
        return target == List.class || target == Set.class || target == Collection.class;
    }

    private Collection<?> ofElements(Collection<?> elements, Type type) {
        var element = RecordShape.argument(type);
        var values = new ArrayList<@Nullable Object>(elements.size());
        for (var each : elements) {
            var exact =
                    each instanceof Record row ? NestedValues.exact(row, matcher.dialect()) : each;
            values.add(converted(exact, element));
        }
        return RecordShape.raw(type) == Set.class
                ? Collections.unmodifiableSet(new LinkedHashSet<>(values))
                : Collections.unmodifiableList(values);
    }

    /** Texts are not shown, because they may be secret. */
    private MappingException unfit(Object value, Class<?> target) {
        var shown =
                switch (value) {
                    case Number number -> number.toString();
                    case Record row -> "rows of " + row.size() + " columns";
                    default -> "a " + value.getClass().getSimpleName();
                };
        return new MappingException(
                "the column %s has %s, which the %s of %s cannot hold exactly: change that type, or convert the column in the query"
                        .formatted(column, shown, target.getSimpleName(), component.label()));
    }
}
