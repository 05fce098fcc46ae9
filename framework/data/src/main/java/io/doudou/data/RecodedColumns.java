package io.doudou.data;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Param;
import org.jooq.Query;
import org.jooq.QueryPart;
import org.jooq.SortField;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.WindowSpecification;
import org.jooq.impl.QOM;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reports the expressions that mix up a converted column's two forms. A {@code BigDecimal} that is
 * stored in cents fits wherever jOOQ takes a number, but the database calculates with the cents.
 */
record RecodedColumns(Consumer<String> report) implements VisitListener {

    @Override
    public void visitStart(VisitContext visit) {
        if (visit.renderContext() == null) {
            return;
        }
        switch (visit.queryPart()) {
            case QOM.Update<?> update -> Assignment.of(update.$set()).forEach(this::check);
            case QOM.Insert<?> insert -> Assignment.of(insert).forEach(this::check);
            case QOM.CompareCondition<?, ?> comparison ->
                    compare(comparison.$arg1(), comparison.$arg2());
            case QOM.Between<?> range -> {
                compare(range.$arg1(), range.$arg2());
                compare(range.$arg1(), range.$arg3());
            }
            case Field<?> field when field.getDataType().isMultiset() -> checkNested(field);
            case Field<?> field when isNumber(field) -> checkNumber(field, visit);
            case QOM.Div<?> quotient
                    when quotient.getBinding() instanceof WrappedBinding<?, ?> own
                            && own.isWhole() ->
                    report.accept(
                            "jOOQ turns 2.0 into 2 beside a %s, so a division may lose its fraction: divide the stored value, as in COLUMN.coerce(Long.class).div(2).coerce(COLUMN)"
                                    .formatted(quotient.getType().getSimpleName()));
            default -> {}
        }
    }

    private void check(Assignment assignment) {
        var value = assignment.value();
        if (value != null && !isNull(value) && !haveOneForm(assignment.target(), value)) {
            report.accept(
                    "the column %1$s would get a value that its converter, or that of the value's column, does not see: give each value the column's type, as in val(value, COLUMN)"
                            .formatted(assignment.target().getName()));
        }
    }

    private void compare(Field<?> one, Field<?> other) {
        if (isNumber(one) && isNumber(other) && !haveOneForm(one, other) && !isNull(other)) {
            reportCalculation();
        }
    }

    /** jOOQ takes a parsed value that has the Java type for a converted one. */
    private void checkNested(Field<?> field) {
        var row = field.getDataType().getRow();
        var recoded = WrappedBinding.ofRecoded(field);
        if (row != null) {
            row.fieldStream().forEach(this::checkNested);
        } else if (recoded != null
                && (recoded.plainType() == String.class
                        ? field.getType() == String.class
                        : isNumber(field))) {
            report.accept(
                    "in a multiset, jOOQ would skip the converter of the column %s: collect a join with Groups.by, or use a @ValueType"
                            .formatted(field.getName()));
        }
    }

    private void checkNumber(Field<?> field, VisitContext visit) {
        var recoded = WrappedBinding.ofRecoded(field);
        if (recoded != null) {
            visit.context().data(RecodedColumns.class, true);
            if (calculates(field) || (choosesByOrder(field) && !keepsOrder(recoded))) {
                reportCalculation();
            }
        }
        if (visit.context().data(RecodedColumns.class) != null
                && !isNull(field)
                && !isSortKey(field, visit)) {
            operation(visit.queryParts()).ifPresent(outer -> compare(outer, field));
        }
    }

    /** jOOQ may put a function around it, to emulate {@code nullsLast()}. */
    private static boolean isSortKey(Field<?> field, VisitContext visit) {
        return Stream.of(visit.queryParts())
                .anyMatch(
                        it ->
                                it instanceof SortField<?> order
                                        && !(it instanceof Field)
                                        && order.$field().equals(field));
    }

    /** The expression whose value depends on the last part, unless it asks for the stored form. */
    private static Optional<Field<?>> operation(QueryPart[] path) {
        for (int i = path.length - 2; i >= 0; i--) {
            switch (path[i]) {
                case Condition _, QOM.Coerce<?> _, QOM.Count _ -> {
                    return Optional.empty();
                }
                case Field<?> outer -> {
                    return Optional.of(outer);
                }
                case Query _, SortField<?> _, WindowSpecification _, org.jooq.SQL _ -> {
                    return Optional.empty();
                }
                default -> {}
            }
        }
        return Optional.empty();
    }

    private static boolean calculates(Field<?> field) {
        return switch (field) {
            case QOM.Add<?> _,
                    QOM.Sub<?> _,
                    QOM.Mul<?> _,
                    QOM.Div<?> _,
                    QOM.Mod<?> _,
                    QOM.Neg<?> _,
                    QOM.Abs<?> _,
                    QOM.Square<?> _ ->
                    true;
            case QOM.Round<?> _, QOM.Floor<?> _, QOM.Ceil<?> _, QOM.Trunc<?> _ -> true;
            default -> field.getClass().getSimpleName().matches("Bit.*|Sh[lr]");
        };
    }

    private static boolean choosesByOrder(Field<?> field) {
        return field instanceof QOM.Min
                || field instanceof QOM.Max
                || field instanceof QOM.Least
                || field instanceof QOM.Greatest;
    }

    private static boolean keepsOrder(WrappedBinding<?, ?> binding) {
        return binding.stored(1)
                .flatMap(one -> binding.stored(2).map(two -> one.compareTo(two) < 0))
                .orElse(false);
    }

    private static boolean haveOneForm(Field<?> one, Field<?> other) {
        var first = WrappedBinding.ofRecoded(one);
        var second = WrappedBinding.ofRecoded(other);
        return (first == null || second == null)
                ? (first == null && second == null)
                : first.stored(1).equals(second.stored(1));
    }

    private static boolean isNumber(Field<?> field) {
        return Number.class.isAssignableFrom(field.getType());
    }

    private static boolean isNull(Field<?> field) {
        return (field instanceof Param<?> value && value.getValue() == null)
                || field instanceof QOM.Default;
    }

    private void reportCalculation() {
        report.accept(
                "the database would calculate with the stored form of a number that has a"
                        + " converter: ask for that form, as in"
                        + " sum(COLUMN.coerce(Long.class)).coerce(COLUMN), or use a @ValueType");
    }
}
