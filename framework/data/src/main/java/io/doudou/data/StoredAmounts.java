package io.doudou.data;

import org.jooq.Field;
import org.jooq.Param;
import org.jooq.TableField;
import org.jooq.impl.QOM;

import java.math.BigDecimal;
import java.util.List;
import java.util.Set;

/** Finds the expressions in which a stored number, such as cents, passes for the amount itself. */
final class StoredAmounts {

    private static final Set<Class<?>> FRACTIONAL =
            Set.of(BigDecimal.class, Double.class, Float.class);

    private StoredAmounts() {}

    /** Whether it is a decimal that has the stored form, because nothing undoes its coerce. */
    static boolean staysCoerced(Field<?> selected) {
        return FRACTIONAL.contains(selected.getType())
                && WrappedBinding.ofRecoded(selected) == null
                && hasCoerced(selected);
    }

    private static boolean hasCoerced(Field<?> field) {
        return field instanceof QOM.Coerce<?> coerced
                ? WrappedBinding.isRescaled(coerced.$field())
                : sameUnit(field).stream().anyMatch(StoredAmounts::hasCoerced);
    }

    /** The operands whose unit an expression has. A given factor or a divisor may convert it. */
    private static List<? extends Field<?>> sameUnit(Field<?> field) {
        return switch (field) {
            case QOM.FieldAlias<?> alias -> List.of(alias.$aliased());
            case QOM.Sum sum -> List.of(sum.$field());
            case QOM.Avg average -> List.of(average.$field());
            case QOM.Min<?> min -> List.of(min.$field());
            case QOM.Max<?> max -> List.of(max.$field());
            case QOM.Coalesce<?> first -> first.$arg1();
            case QOM.Round<?> rounded -> List.of(rounded.$arg1());
            case QOM.Neg<?> negation -> List.of(negation.$arg1());
            case QOM.Abs<?> amount -> List.of(amount.$arg1());
            case QOM.Add<?> sum -> List.of(sum.$arg1(), sum.$arg2());
            case QOM.Sub<?> difference -> List.of(difference.$arg1(), difference.$arg2());
            case QOM.Mul<?> product
                    when !(product.$arg1() instanceof Param || product.$arg2() instanceof Param) ->
                    List.of(product.$arg1(), product.$arg2());
            default -> List.of();
        };
    }

    /** Whether one has stored numbers, and the other is a column of the amounts themselves. */
    static boolean differInUnit(Field<?> one, Field<?> other) {
        return (WrappedBinding.isRescaled(one) && isAmount(other))
                || (WrappedBinding.isRescaled(other) && isAmount(one));
    }

    private static boolean isAmount(Field<?> field) {
        return field instanceof TableField<?, ?> column
                && column.getTable() instanceof RecordTable
                && WrappedBinding.ofRecoded(field) == null
                && FRACTIONAL.contains(PlainValues.type(field));
    }
}
