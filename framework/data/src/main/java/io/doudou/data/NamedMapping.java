package io.doudou.data;

import io.doudou.data.RecordShape.Component;

import org.jooq.Record;
import org.jooq.TableField;
import org.jooq.exception.MappingException;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Matches the components of a record with the columns of a query, by name. Single-use.
 *
 * <p>Joined tables share names such as {@code id}, so the surest matches come first, and take their
 * columns away from the later ones: nested records with the name of a table or a prefix, records of
 * tables, single values, other nested records, and last the columns without a name, in their order.
 * The component of a column without a name is a guess, which its position must confirm.
 */
final class NamedMapping {

    /** A record may contain itself. */
    private static final int DEPTH_MAX = 8;

    private final RecordMatcher matcher;
    private final RecordShape shape;
    private final List<QueryColumn> all;
    private final int depth;

    private final List<QueryColumn> free;
    private final List<QueryColumn> nested = new ArrayList<>();
    private final Map<Component, RowMapping> matches = new HashMap<>();
    private final Map<Component, MappingException> failures = new HashMap<>();

    NamedMapping(RecordMatcher matcher, RecordShape shape, List<QueryColumn> columns, int depth) {
        this.matcher = matcher;
        this.shape = shape;
        this.all = columns;
        this.depth = depth;
        this.free = new ArrayList<>(columns);
    }

    /**
     * The mapping of the whole record.
     *
     * @throws MappingException if a component has no column, or several, or a doubtful one
     */
    RowMapping match() {
        open().stream().filter(Component::isRecord).forEach(each -> matchValue(each, free));
        open().forEach(each -> matchNested(each, scope(each)));
        open().stream().filter(Component::isRow).forEach(each -> matchNested(each, free));
        // A name that was ambiguous may have one column left in the second round.
        open().forEach(each -> matchValue(each, free));
        open().forEach(each -> matchValue(each, free));
        open().forEach(each -> matchNested(each, free));
        open().forEach(each -> matchValue(each, nested));
        matchUnnamed();
        if (!open().isEmpty()) {
            throw unmatched(open().getFirst());
        }
        var parts = shape.components().stream().map(this::matchOf).toList();
        ColumnOrder.requireGuessesInPlace(shape.components(), parts);
        return whole(parts);
    }

    /** After matching: the components that another column fills than the one at their position. */
    List<String> displaced() {
        var components = shape.components();
        return components.stream()
                .filter(each -> matchOf(each).columns().size() == 1)
                .filter(each ->
                        matchOf(each).columns().getFirst().index() != components.indexOf(each))
                .map(Component::name)
                .toList();
    }

    private RowMapping matchOf(Component component) {
        return Objects.requireNonNull(matches.get(component));
    }

    private List<Component> open() {
        return shape.components().stream().filter(each -> !matches.containsKey(each)).toList();
    }

    private void matchValue(Component component, List<QueryColumn> among) {
        var found = candidates(component, among);
        if (found.size() == 1) {
            take(component, found.getFirst());
        }
    }

    /**
     * The columns that the component may mean. {@code PRODUCT.BRAND_ID} does not win over {@code
     * BRAND.ID}, because an outer join makes either of them NULL.
     */
    private static List<QueryColumn> candidates(Component component, List<QueryColumn> among) {
        var closest = closest(component, among);
        var rivals =
                among.stream()
                        .filter(column -> column.isNamedWithTable(component.name()))
                        .filter(column -> component.mayHold(column) && !closest.contains(column))
                        .filter(column -> closest.stream().anyMatch(column::isOfAnotherTableThan));
        return Stream.concat(closest.stream(), rivals).toList();
    }

    /** The columns that have the component's name in the most direct way. */
    private static List<QueryColumn> closest(Component component, List<QueryColumn> among) {
        var name = component.name();
        return Stream.<Predicate<QueryColumn>>of(
                        column -> column.isNamed(component.column()),
                        column -> column.isNamedInJava(name) || column.isNamed(name),
                        column -> column.isNamedWithTable(name),
                        column -> column.isAggregateOf(name))
                .map(test -> distinct(among.stream().filter(test.and(component::mayHold)).toList()))
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    /** A table's column that is selected twice is not ambiguous. */
    private static List<QueryColumn> distinct(List<QueryColumn> found) {
        boolean isOne =
                found.size() > 1
                        && found.getFirst().declaration().isPresent()
                        && found.stream()
                                .allMatch(each -> each.field().equals(found.getFirst().field()));
        return isOne ? found.subList(0, 1) : found;
    }

    private void take(Component component, QueryColumn column) {
        var conversion = new ComponentValues(matcher, component, column);
        matches.put(
                component,
                new RowMapping(List.of(column), row -> conversion.of(row.get(column.index()))));
        free.remove(column);
    }

    /** The columns of the table that has the component's name, and those with it as a prefix. */
    private List<QueryColumn> scope(Component component) {
        if (!component.isRecord()) {
            return List.of();
        }
        var name = component.name();
        var own = free.stream().filter(column -> column.belongsTo(name)).toList();
        var prefixed =
                free.stream()
                        .filter(column -> own.isEmpty() || !(column.field() instanceof TableField))
                        .flatMap(column -> column.below(name).stream());
        return Stream.concat(own.stream(), prefixed).toList();
    }

    private void matchNested(Component component, List<QueryColumn> among) {
        if (!component.isRecord() || among.isEmpty() || depth >= DEPTH_MAX) {
            return;
        }
        try {
            var mapping = matcher.byName(component.valueClass(), List.copyOf(among), depth + 1);
            var taken = all.stream().filter(mapping::reads).toList();
            nested.addAll(taken);
            free.removeAll(taken);
            matches.put(
                    component,
                    new RowMapping(taken, row -> component.wrapped(mapping.orNull(row))));
        } catch (MappingException failure) {
            failures.putIfAbsent(component, failure);
        }
    }

    private void matchUnnamed() {
        var open = open();
        if (open.isEmpty()) {
            return;
        }
        var unnamed = free.stream().filter(QueryColumn::isUnnamed).toList();
        var named = free.stream().filter(column -> !unnamed.contains(column)).toList();
        if (unnamed.size() == open.size()
                && open.stream().allMatch(component -> candidates(component, named).isEmpty())) {
            for (int i = 0; i < open.size(); i++) {
                take(open.get(i), unnamed.get(i));
            }
        }
    }

    private MappingException unmatched(Component component) {
        var left = candidates(component, free);
        var several = left.isEmpty() ? candidates(component, nested) : left;
        if (several.size() > 1) {
            return new MappingException(
                    "%s could be each of the columns %s: select one, or rename the others with as(...)"
                            .formatted(component.label(), several));
        }
        var advice =
                Collection.class.isAssignableFrom(component.valueClass())
                        ? "select multiset(...).as(\"%s\"), or collect a join with Groups.by"
                        : "select it, or name one with as(\"%s\")";
        var inner = failures.get(component);
        return new MappingException(
                "the query has no column for %s, only %s: %s%s"
                        .formatted(
                                component.label(),
                                all,
                                advice.formatted(component.name()),
                                inner == null ? "" : "; " + inner.getMessage()));
    }

    private RowMapping whole(List<RowMapping> parts) {
        var record = shape;
        Function<Record, @Nullable Object> create =
                row -> {
                    var values = new @Nullable Object[parts.size()];
                    for (int i = 0; i < values.length; i++) {
                        values[i] = parts.get(i).reader().apply(row);
                    }
                    return record.create(values);
                };
        return new RowMapping(
                parts.stream().flatMap(part -> part.columns().stream()).toList(), create);
    }
}
