package io.doudou.data;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.OrderField;
import org.jooq.Param;
import org.jooq.SortField;
import org.jooq.SortOrder;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/**
 * Parses a simple query: a condition that compares columns of one table with values, as most do,
 * and a sort order. The result is a structure, from which {@link PlainSql} builds SQL, and the
 * values, which are always bound as parameters. Not thread-safe.
 *
 * <p>The structure is a text in prefix notation. Each operator, each column and the length of each
 * list is one character, so two queries have the same structure exactly when their SQL is the same.
 * {@code stock < 5 and price in (1, 2)} is {@code AND LESS stock IN price 2}.
 */
final class PlainQuery {

    static final char ASCENDING = 'a';
    static final char DESCENDING = 'd';

    /** Longer conditions are left to jOOQ, which knows how many parameters a database takes. */
    private static final int VALUES_MAX = 500;

    private static final int DEPTH_MAX = 100;

    private final IdentityHashMap<Field<?>, Integer> columns;
    private final StringBuilder structure = new StringBuilder();
    private final List<Object> values = new ArrayList<>(4);
    private int tenantColumn;
    private @Nullable Object tenant;

    /**
     * An empty query.
     *
     * @param columns the index of each column, keyed by the identity of its jOOQ field
     */
    PlainQuery(IdentityHashMap<Field<?>, Integer> columns) {
        this.columns = columns;
    }

    /** Lets the query's condition also compare this column with a tenant. */
    void limitTo(int column, Object value) {
        tenantColumn = column;
        tenant = value;
    }

    /** Parses a query; returns false if jOOQ has to render it. */
    boolean read(Condition where, OrderField<?>... order) {
        if (Operator.of(where) != Operator.NONE) {
            if (tenant != null) {
                structure.append(Operator.AND.code());
            }
            if (!add(where, 0)) {
                return false;
            }
        } else if (tenant == null) {
            structure.append(Operator.NONE.code());
        }
        if (tenant != null) {
            structure.append(Operator.EQUAL.code()).append((char) tenantColumn);
            values.add(tenant);
        }
        for (var part : order) {
            if (!addOrder(part)) {
                return false;
            }
        }
        return true;
    }

    /** Everything that the SQL depends on. */
    String structure() {
        return structure.toString();
    }

    /** The values in the order of their parameters. */
    List<Object> values() {
        return values;
    }

    private boolean addOrder(OrderField<?> part) {
        if (part instanceof SortField<?> sorted) {
            var order = sorted.$sortOrder() == SortOrder.DESC ? DESCENDING : ASCENDING;
            return sorted.$nullOrdering() == null
                    && !WrappedBinding.losesOrder(sorted.$field())
                    && addColumn(order, sorted.$field());
        }
        return part instanceof Field<?> field
                && !WrappedBinding.losesOrder(field)
                && addColumn(ASCENDING, field);
    }

    private boolean add(Condition condition, int depth) {
        var operator = Operator.of(condition);
        return depth < DEPTH_MAX
                && switch (operator) {
                    case EQUAL, NOT_EQUAL, LESS, LESS_OR_EQUAL, GREATER, GREATER_OR_EQUAL ->
                            addComparison(operator, (QOM.CompareCondition<?, ?>) condition);
                    case AND -> {
                        var both = (QOM.And) condition;
                        yield addBoth(operator, both.$arg1(), both.$arg2(), depth);
                    }
                    case OR -> {
                        var either = (QOM.Or) condition;
                        yield addBoth(operator, either.$arg1(), either.$arg2(), depth);
                    }
                    case NOT -> {
                        structure.append(operator.code());
                        yield add(((QOM.Not) condition).$arg1(), depth + 1);
                    }
                    case IS_NULL -> addColumn(operator.code(), ((QOM.IsNull) condition).$arg1());
                    case IS_NOT_NULL ->
                            addColumn(operator.code(), ((QOM.IsNotNull) condition).$arg1());
                    case BETWEEN -> addBetween(operator, (QOM.Between<?>) condition);
                    case IN -> {
                        var in = (QOM.InList<?>) condition;
                        yield addList(operator, in.$arg1(), in.$arg2());
                    }
                    case NOT_IN -> {
                        var notIn = (QOM.NotInList<?>) condition;
                        yield addList(operator, notIn.$arg1(), notIn.$arg2());
                    }
                    case NONE, OTHER -> false;
                };
    }

    private boolean addBoth(Operator operator, Condition first, Condition second, int depth) {
        structure.append(operator.code());
        return add(first, depth + 1) && add(second, depth + 1);
    }

    private boolean addComparison(Operator operator, QOM.CompareCondition<?, ?> condition) {
        var field = condition.$arg1();
        boolean isEquality = operator == Operator.EQUAL || operator == Operator.NOT_EQUAL;
        return (isEquality || !WrappedBinding.losesOrder(field))
                && addColumn(operator.code(), field)
                && addValue(field, condition.$arg2());
    }

    private boolean addBetween(Operator operator, QOM.Between<?> condition) {
        var field = condition.$arg1();
        return !condition.$symmetric()
                && !WrappedBinding.losesOrder(field)
                && addColumn(operator.code(), field)
                && addValue(field, condition.$arg2())
                && addValue(field, condition.$arg3());
    }

    private boolean addList(Operator operator, Field<?> field, List<? extends Field<?>> list) {
        if (list.isEmpty() || list.size() > VALUES_MAX || !addColumn(operator.code(), field)) {
            return false;
        }
        structure.append((char) list.size());
        for (var value : list) {
            if (!addValue(field, value)) {
                return false;
            }
        }
        return true;
    }

    private boolean addColumn(char code, Field<?> field) {
        var column = columns.get(field);
        if (column == null) {
            return false;
        }
        structure.append(code).append((char) column.intValue());
        return true;
    }

    private boolean addValue(Field<?> field, Field<?> value) {
        if (!(value instanceof Param<?> param)
                || param.isInline()
                || param.getValue() == null
                || param.getType() != field.getType()
                || values.size() >= VALUES_MAX) {
            return false;
        }
        values.add(param.getValue());
        return true;
    }
}
