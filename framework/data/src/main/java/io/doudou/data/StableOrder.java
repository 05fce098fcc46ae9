package io.doudou.data;

import org.jooq.AggregateFunction;
import org.jooq.DSLContext;
import org.jooq.Field;
import org.jooq.JSON;
import org.jooq.JSONB;
import org.jooq.Select;
import org.jooq.SortField;
import org.jooq.SortOrder;
import org.jooq.Table;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Completes the sort order of a query, because a database may sort equal rows differently for each
 * page. It adds the columns that tell rows apart: those of {@code group by}, or the keys of the
 * tables, or else all that are selected.
 */
final class StableOrder {

    /** jOOQ's model does not show these. A match in a subquery only chooses the longer order. */
    private static final Pattern SET_OPERATION =
            Pattern.compile("(?i)\\b(union|except|intersect)\\b");

    private StableOrder() {}

    /** The parts to add. They have the direction of the last part, as in the pages of a DAO. */
    static List<SortField<?>> additions(Select<?> query, DSLContext jooq) {
        var order = query.$orderBy();
        var sorted = order.stream().<Field<?>>map(SortField::$field).toList();
        boolean isDescending = !order.isEmpty() && order.getLast().$sortOrder() == SortOrder.DESC;
        return distinguishing(query, jooq).stream()
                .filter(field -> !sorted.contains(field))
                // Any order will do, also one that a converter has changed.
                .<Field<?>>map(field ->
                        WrappedBinding.losesOrder(field) ? field.coerce(Object.class) : field)
                .<SortField<?>>map(field -> isDescending ? field.desc() : field.asc())
                .toList();
    }

    private static List<Field<?>> distinguishing(Select<?> query, DSLContext jooq) {
        if (query.$distinct() || SET_OPERATION.matcher(jooq.render(query)).find()) {
            return selected(query);
        }
        if (!query.$groupBy().isEmpty()) {
            return query.$groupBy().stream().allMatch(Field.class::isInstance)
                    ? grouped(query)
                    : selected(query);
        }
        var tables = query.$from().stream().flatMap(StableOrder::tables).toList();
        return tables.stream().allMatch(table -> table instanceof RecordTable)
                        && fields(query).stream().noneMatch(StableOrder::isAggregate)
                ? tables.stream().flatMap(StableOrder::key).toList()
                : selected(query);
    }

    private static List<Field<?>> grouped(Select<?> query) {
        return query.$groupBy().stream().<Field<?>>map(Field.class::cast).toList();
    }

    private static Stream<Table<?>> tables(Table<?> table) {
        return switch (table) {
            case QOM.LeftSemiJoin<?> join -> tables(join.$table1());
            case QOM.LeftAntiJoin<?> join -> tables(join.$table1());
            case QOM.JoinTable<?, ?> join ->
                    Stream.concat(tables(join.$table1()), tables(join.$table2()));
            default -> Stream.of(table);
        };
    }

    private static Stream<Field<?>> key(Table<?> table) {
        return Objects.requireNonNull(table.getPrimaryKey()).getFields().stream()
                .map(field -> Objects.requireNonNull(table.field(field.getName())));
    }

    private static boolean isAggregate(Field<?> field) {
        return (field instanceof QOM.FieldAlias<?> alias ? alias.$aliased() : field)
                instanceof AggregateFunction;
    }

    /** By position, which also works for unions; but jOOQ may spread a nested row over several. */
    private static List<Field<?>> selected(Select<?> query) {
        var fields = fields(query);
        boolean hasRows = fields.stream().anyMatch(field -> field.getDataType().isRecord());
        return IntStream.range(0, fields.size())
                .filter(index -> isSortable(fields.get(index)))
                .<Field<?>>mapToObj(index -> hasRows ? fields.get(index) : DSL.inline(index + 1))
                .toList();
    }

    @SuppressWarnings("deprecation") // Only getSelect() expands an asterisk.
    private static List<Field<?>> fields(Select<?> query) {
        return query.getSelect();
    }

    private static boolean isSortable(Field<?> field) {
        var type = field.getDataType();
        var stored =
                type.getSQLDataType() == null ? type.getType() : type.getSQLDataType().getType();
        return !type.isMultiset() && stored != JSON.class && stored != JSONB.class;
    }
}
