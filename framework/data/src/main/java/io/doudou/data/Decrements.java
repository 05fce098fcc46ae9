package io.doudou.data;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Param;
import org.jooq.Table;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.Map;

/** Finds an update that can take a number below the bound of its constraint, as a stock is. */
final class Decrements {

    private static final Map<Class<?>, Object> MINUS_ONE =
            Map.of(
                    Short.class,
                    (short) -1,
                    Integer.class,
                    -1,
                    Long.class,
                    -1L,
                    BigDecimal.class,
                    BigDecimal.ONE.negate());

    private Decrements() {}

    /** Whether it lowers a column that must not be negative, and the filter ignores that column. */
    static boolean isUnguarded(
            Assignment assignment, @Nullable Table<?> changed, @Nullable Condition where) {
        var target = assignment.target();
        return lowers(target, assignment.value())
                && assignment
                        .table(changed)
                        .flatMap(table -> table.declaration(target))
                        .filter(column -> refusesNegatives(column, target.getType()))
                        .isPresent()
                && (where == null || !Conditions.mentions(where, target.getName()));
    }

    private static boolean lowers(Field<?> target, @Nullable Field<?> value) {
        return switch (value) {
            case QOM.Sub<?> difference ->
                    difference.$arg1().equals(target) && sign(difference.$arg2()) > 0;
            case QOM.Add<?> sum -> sum.$arg1().equals(target) && sign(sum.$arg2()) < 0;
            case null, default -> false;
        };
    }

    /** An expression counts as positive. */
    private static double sign(Field<?> operand) {
        return operand instanceof Param<?> given && given.getValue() instanceof Number number
                ? Math.signum(number.doubleValue())
                : 1;
    }

    @SuppressWarnings("unchecked") // The value has the column's type.
    private static boolean refusesNegatives(Column<?> column, Class<?> type) {
        try {
            if (MINUS_ONE.containsKey(type)) {
                ((Column<Object>) column).check(MINUS_ONE.get(type));
            }
            return false;
        } catch (ValueRefused negative) {
            return true;
        }
    }
}
