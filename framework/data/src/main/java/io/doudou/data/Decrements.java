package io.doudou.data;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Param;
import org.jooq.Table;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.util.Map;

/**
 * Finds an update that can take a number below the bound of its constraint, as a stock is. Only
 * defaults before 0.7.0 use it.
 */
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

    /** Whether it lowers a column that must not be negative, and the filter does not keep it so. */
    static boolean isUnguarded(
            Assignment assignment, @Nullable Table<?> changed, @Nullable Condition where) {
        var target = assignment.target();
        var amount = amount(target, assignment.value());
        var table = assignment.table(changed).orElse(null);
        if (amount <= 0 || table == null) {
            return false;
        }
        return table.declaration(target)
                        .filter(it -> refusesNegatives(it, target.getType()))
                        .isPresent()
                && (where == null || !new Guard(table, target, amount).isIn(where));
    }

    /** By how much it lowers the column; NaN if the database computes that. */
    private static double amount(Field<?> target, @Nullable Field<?> value) {
        double sum = 0;
        for (var rest = value; !target.equals(rest); ) {
            switch (rest) {
                case QOM.Sub<?> difference -> {
                    sum = plus(sum, number(difference.$arg2()));
                    rest = difference.$arg1();
                }
                case QOM.Add<?> addition -> {
                    double added = number(addition.$arg2());
                    sum = Double.isNaN(added) ? sum : plus(sum, -added);
                    rest = addition.$arg1();
                }
                case null, default -> {
                    return 0;
                }
            }
        }
        return sum;
    }

    /** In decimal digits, in which 12.30 and 0.40 are no more than 12.70. */
    private static double plus(double left, double right) {
        return Double.isFinite(left + right)
                ? BigDecimal.valueOf(left).add(BigDecimal.valueOf(right)).doubleValue()
                : left + right;
    }

    private static double number(Field<?> operand) {
        return operand instanceof Param<?> given && given.getValue() instanceof Number number
                ? number.doubleValue()
                : Double.NaN;
    }

    /** A condition on the column counts unless it is known to let too small a value pass. */
    private record Guard(RecordTable<?> table, Field<?> target, double amount) {

        boolean isIn(Condition where) {
            return switch (where) {
                case QOM.And both -> isIn(both.$arg1()) || isIn(both.$arg2());
                case QOM.Or either -> isIn(either.$arg1()) && isIn(either.$arg2());
                case QOM.Eq<?> equal when isVersion(equal.$arg1()) -> true;
                case QOM.Ge<?> least when least.$arg1().equals(target) ->
                        covers(number(least.$arg2()));
                case QOM.Gt<?> above when above.$arg1().equals(target) ->
                        covers(number(above.$arg2()) + step());
                case QOM.Le<?> most when most.$arg1().equals(target) -> false;
                case QOM.Lt<?> below when below.$arg1().equals(target) -> false;
                case QOM.Ne<?> _, QOM.IsNotNull _ -> false;
                case Condition other -> Conditions.mentions(other, target.getName());
            };
        }

        /** The program has read that version of the row, and could check it. */
        private boolean isVersion(Field<?> field) {
            return table.declaration(field).filter(it -> it.is(Column.Trait.VERSION)).isPresent();
        }

        private boolean covers(double least) {
            return Double.isNaN(least) || least >= amount;
        }

        private int step() {
            return target.getType() == BigDecimal.class ? 0 : 1;
        }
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
