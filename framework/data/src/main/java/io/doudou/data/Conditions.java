package io.doudou.data;

import io.doudou.api.Api;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Param;
import org.jooq.SQLDialect;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/**
 * Conditions for filters that a caller may leave out. An absent filter is ignored by {@code and}
 * and {@code or}; alone it matches every row of a query. An update or a delete refuses that, from
 * the defaults of 0.6.0 on.
 *
 * <pre>{@code
 * books.select(ifPresent(author, BOOK.AUTHOR::eq).and(ifNotNull(maxPrice, BOOK.PRICE::le)));
 * }</pre>
 */
@Api
public final class Conditions {

    private Conditions() {}

    /** The condition for the value; none if it is empty. */
    public static <T> Condition ifPresent(Optional<T> value, Function<T, Condition> condition) {
        return value.isPresent() ? condition.apply(value.get()) : DSL.noCondition();
    }

    /** The condition for the value; none if it is null. */
    public static <T> Condition ifNotNull(@Nullable T value, Function<T, Condition> condition) {
        return value == null ? DSL.noCondition() : condition.apply(value);
    }

    /**
     * Says that an update or a delete is meant for every row. jOOQ's {@code trueCondition()} does
     * not, because an empty list of filters gives that too.
     */
    public static Condition allRows() {
        return DSL.inline(1).eq(DSL.inline(1));
    }

    /** Whether a condition has no filter, and does not ask for all rows either. */
    static boolean isAbsent(@Nullable Condition where) {
        return switch (where) {
            case null -> true;
            case QOM.And both -> isAbsent(both.$arg2()) && isAbsent(both.$arg1());
            case QOM.Or either -> isAbsent(either.$arg2()) || isAbsent(either.$arg1());
            case QOM.NotInList<?> none -> none.$arg2().isEmpty();
            case QOM.Not not -> not.$arg1() instanceof QOM.InList<?> in && in.$arg2().isEmpty();
            case QOM.Contains<?> search -> isEmpty(search.$arg2());
            case QOM.ContainsIgnoreCase<?> search -> isEmpty(search.$arg2());
            case QOM.StartsWith<?> search -> isEmpty(search.$arg2());
            case QOM.StartsWithIgnoreCase<?> search -> isEmpty(search.$arg2());
            case QOM.EndsWith<?> search -> isEmpty(search.$arg2());
            case QOM.EndsWithIgnoreCase<?> search -> isEmpty(search.$arg2());
            case QOM.Like search -> isWildcard(search.$arg2());
            case QOM.LikeIgnoreCase search -> isWildcard(search.$arg2());
            default ->
                    where instanceof org.jooq.True
                            || DSL.noCondition().getClass().isInstance(where)
                            || isPlainTruth(where)
                            || isEmptyExample(where)
                            || excludesNoRows(where);
        };
    }

    /** Whether it searches a list for an empty one, which found few rows before 0.6.0, not all. */
    static boolean searchesEmptyList(@Nullable Condition where) {
        return switch (where) {
            case QOM.And both -> searchesEmptyList(both.$arg1()) || searchesEmptyList(both.$arg2());
            case QOM.Or any -> searchesEmptyList(any.$arg1()) || searchesEmptyList(any.$arg2());
            case QOM.Contains<?> search ->
                    search.$arg2() instanceof Param<?> given
                            && given.getValue() instanceof Collection<?> all
                            && all.isEmpty();
            case null, default -> false;
        };
    }

    /** Code that collects optional filters often begins with {@code 1 = 1}. */
    private static boolean isPlainTruth(Condition where) {
        return where.getClass().getSimpleName().equals("SQLCondition")
                && where.toString().replaceAll("[\\s()]", "").matches("(?i)1=1|true");
    }

    /** Each text contains the empty one, and so does each list. */
    private static boolean isEmpty(Field<?> searched) {
        return searched instanceof Param<?> given
                && ("".equals(given.getValue())
                        || (given.getValue() instanceof Collection<?> all && all.isEmpty()));
    }

    private static boolean isWildcard(Field<?> pattern) {
        return pattern instanceof Param<?> given
                && given.getValue() instanceof String text
                && text.matches("%+");
    }

    /** jOOQ's model does not show the {@code notIn} of several columns. */
    private static boolean excludesNoRows(Condition where) {
        return where.getClass().getSimpleName().equals("RowInCondition")
                && where.toString().equals(DSL.trueCondition().toString());
    }

    /** jOOQ's model does not show the conditions that it makes of a map or a record. */
    private static boolean isEmptyExample(Condition where) {
        return where.getClass().getSimpleName().matches("(Map|Record)Condition")
                && where.toString().equals(DSL.noCondition().toString());
    }

    /**
     * Whether a condition has a column of this name. Judged by the text, because a condition may be
     * plain SQL.
     */
    static boolean mentions(Condition where, String column) {
        var text = DSL.using(SQLDialect.DEFAULT).render(where).toLowerCase(Locale.ROOT);
        return List.of(text.split("[^\\p{L}\\d_$]+")).contains(column.toLowerCase(Locale.ROOT));
    }
}
