package io.doudou.data;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Param;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Makes {@code contains} on a list or set ask for all given elements. jOOQ would search its text.
 */
record ListSearch(Dialect dialect) implements VisitListener {

    /** An element of a flat JSON array, or a sign between two. */
    private static final String ELEMENT = "(\"(?:[^\"\\\\]++|\\\\.)*+\"|[^,\\[\\]\"]++)|.";

    @Override
    public void visitStart(VisitContext visit) {
        if (visit.queryPart() instanceof QOM.Contains<?> search
                && Collection.class.isAssignableFrom(search.$arg1().getType())
                && search.$arg1().getBinding() instanceof ColumnBinding<?> binding) {
            visit.queryPart(condition(search.$arg1(), search.$arg2(), binding.isArray()));
        }
    }

    private Condition condition(Field<?> list, Field<?> wanted, boolean isArray) {
        return switch (dialect) {
            case POSTGRES ->
                    DSL.condition(
                            isArray ? "{0} @> {1}" : "cast({0} as jsonb) @> cast({1} as jsonb)",
                            list,
                            wanted);
            case MARIADB, MYSQL -> DSL.condition("json_contains({0}, {1})", list, wanted);
            case SQLITE ->
                    DSL.condition(
                            "case when {0} is not null then not exists (select value from"
                                + " json_each({1}) except select value from json_each({0})) end",
                            list, wanted);
            case H2 ->
                    DSL.and(
                                    singles(wanted)
                                            .map(each ->
                                                    DSL.position(
                                                                    lines(list),
                                                                    lines(DSL.val(each, list)))
                                                            .gt(0))
                                            .toList())
                            .and(DSL.length(lines(list)).gt(0));
        };
    }

    private static Stream<Collection<?>> singles(Field<?> wanted) {
        if (wanted instanceof Param<?> given
                && given.getValue() instanceof Collection<?> all
                && all.stream().noneMatch(ListSearch::isNested)) {
            return all.stream()
                    .map(it ->
                            all instanceof Set
                                    ? Collections.singleton(it)
                                    : Collections.singletonList(it));
        }
        throw new StatementRefused("on H2, contains takes only a list of single values", null);
    }

    private static boolean isNested(@Nullable Object element) {
        return element instanceof Collection
                || element instanceof Map
                || (element instanceof Record && !PlainValues.isValueType(element.getClass()));
    }

    /** H2 has no search in JSON, but one spelling for it. This puts each element on a line. */
    private static Field<String> lines(Field<?> list) {
        return DSL.field(
                "regexp_replace(cast({0} as varchar), {1}, '$1' || char(10))",
                String.class, list, DSL.inline(ELEMENT));
    }
}
