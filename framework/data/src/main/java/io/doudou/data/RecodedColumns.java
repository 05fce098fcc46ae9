package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.Param;
import org.jooq.Query;
import org.jooq.QueryPart;
import org.jooq.Select;
import org.jooq.SortField;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.WindowSpecification;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reports the expressions that mix up a converted column's two forms. A {@code BigDecimal} that is
 * stored in cents fits wherever jOOQ takes a number, but the database calculates with the cents.
 *
 * <p>Those that no program can mean are refused with all defaults.
 */
record RecodedColumns(Consumer<String> report) implements VisitListener {

    private static final String CALCULATION =
            "the database would calculate with the stored form of a number that has a converter:"
                + " ask for that form, as in sum(COLUMN.coerce(Long.class)).coerce(COLUMN), or use"
                + " a @ValueType without one";

    @Override
    public void visitStart(VisitContext visit) {
        if (visit.renderContext() == null) {
            return;
        }
        if (visit.queryPart() instanceof Field<?> field && choosesByOrder(field)) {
            checkOrder(field);
        }
        if (visit.queryPart() instanceof QOM.Div<?> quotient) {
            checkDivision(quotient);
        }
        searched(visit.queryPart()).ifPresent(this::checkSearch);
        switch (visit.queryPart()) {
            case QOM.Update<?> update -> Assignment.of(update.$set()).forEach(this::check);
            case QOM.Insert<?> insert -> Assignment.of(insert).forEach(this::check);
            case Select<?> query -> {
                query.$orderBy().forEach(order -> checkSorted(order.$field()));
                if (Stream.of(visit.queryParts()).allMatch(it -> it instanceof Select)) {
                    query.$select().forEach(this::checkSelected);
                }
                firstOfUnion(visit.queryParts()).ifPresent(first -> combine(first, query));
            }
            case SortField<?> order when !(order instanceof Field) -> checkSorted(order.$field());
            case QOM.In<?> in -> combine(List.of(in.$arg1()), fields(in.$arg2()));
            case QOM.NotIn<?> in -> combine(List.of(in.$arg1()), fields(in.$arg2()));
            case QOM.CompareCondition<?, ?> comparison -> {
                compare(comparison.$arg1(), comparison.$arg2());
                if (comparison instanceof QOM.Lt
                        || comparison instanceof QOM.Le
                        || comparison instanceof QOM.Gt
                        || comparison instanceof QOM.Ge) {
                    checkOrder(comparison.$arg1());
                }
            }
            case QOM.Between<?> range -> {
                compare(range.$arg1(), range.$arg2());
                compare(range.$arg1(), range.$arg3());
                checkOrder(range.$arg1());
            }
            case QOM.Coerce<?> coerced when dropsConverter(coerced) ->
                    report(
                            WrappedBinding.isRescaled(coerced.$field()),
                            "asking a derived table for %s by name and class skips its converter: pass the column, as in table.field(COLUMN)"
                                    .formatted(coerced.$field().getName()));
            case Field<?> field when field.getDataType().isMultiset() -> checkNested(field);
            case Field<?> field when isNumber(field) -> checkNumber(field, visit);
            case Field<?> field when WrappedBinding.isRecodedTime(field) && shiftsTime(field) ->
                    report.accept(
                            "the database would calculate with the stored form of a time that has a"
                                    + " converter: calculate in Java");
            case Field<?> field when calculates(field) && WrappedBinding.isRecodedObject(field) ->
                    report.accept(
                            "the database would calculate with the stored form of a %s: ask for that form, as in COLUMN.coerce(Long.class).plus(1).coerce(COLUMN)"
                                    .formatted(field.getType().getSimpleName()));
            default -> {}
        }
    }

    private void checkSelected(Object part) {
        if (part instanceof Field<?> field
                && StoredAmounts.staysCoerced(field)
                && !(field instanceof QOM.Coerce<?> coerced && dropsConverter(coerced))) {
            report.accept(
                    "%s would be a decimal with the stored form of a converter, such as cents: end it with coerce(COLUMN), or with coerce(Long.class) for that form"
                            .formatted(field.getName()));
        }
    }

    /** jOOQ's {@code table.field(name, type)} coerces, even to the class that the field has. */
    private static boolean dropsConverter(QOM.Coerce<?> coerced) {
        return coerced.$field() instanceof TableField<?, ?> column
                && !(column.getTable() instanceof RecordTable)
                && column.getType() == coerced.getType()
                && WrappedBinding.ofRecoded(column) != null
                && WrappedBinding.ofRecoded(coerced) == null;
    }

    private void checkDivision(QOM.Div<?> quotient) {
        if (!Number.class.isAssignableFrom(quotient.getType())
                && quotient.getBinding() instanceof WrappedBinding<?, ?> own
                && own.isWhole()) {
            report.accept(
                    "jOOQ turns 2.0 into 2 beside a %s, so a division may lose its fraction: divide the stored value, as in COLUMN.coerce(Long.class).div(2).coerce(COLUMN)"
                            .formatted(quotient.getType().getSimpleName()));
        } else if (InexactColumns.dividesWholeAsDecimal(quotient)) {
            report.accept(
                    "coerce does not make a whole number a decimal, so the division would lose its"
                        + " fraction: divide by a decimal, as in div(new BigDecimal(\"100.0\"))");
        }
    }

    private static Optional<Field<?>> searched(@Nullable QueryPart part) {
        return Optional.ofNullable(
                switch (part) {
                    case QOM.Like it -> it.$arg1();
                    case QOM.NotLike it -> it.$arg1();
                    case QOM.LikeIgnoreCase it -> it.$arg1();
                    case QOM.NotLikeIgnoreCase it -> it.$arg1();
                    case QOM.Contains<?> it -> it.$arg1();
                    case QOM.ContainsIgnoreCase<?> it -> it.$arg1();
                    case QOM.StartsWith<?> it -> it.$arg1();
                    case QOM.StartsWithIgnoreCase<?> it -> it.$arg1();
                    case QOM.EndsWith<?> it -> it.$arg1();
                    case QOM.EndsWithIgnoreCase<?> it -> it.$arg1();
                    case null, default -> null;
                });
    }

    private void checkSearch(Field<?> field) {
        var recoded = WrappedBinding.ofRecoded(field);
        if (recoded != null && field.getType() == String.class && !recoded.keepsParts()) {
            report.accept(
                    "the converter of %s hides the parts of its text from the database: compare whole values, or search in Java"
                            .formatted(field.getName()));
        }
    }

    /** jOOQ's model does not show the class that adds to a time. */
    private static boolean shiftsTime(Field<?> field) {
        return calculates(field)
                || field.getClass().getSimpleName().matches("Expression|(Date|Timestamp)(Add|Sub)");
    }

    private void check(Assignment assignment) {
        var value = assignment.value();
        if (value != null && !isNull(value) && !haveOneForm(assignment.target(), value)) {
            report(
                    StoredAmounts.differInUnit(assignment.target(), value),
                    "the column %1$s would get a value that its converter, or that of the value's column, does not see: give each value the column's type, as in val(value, COLUMN)"
                            .formatted(assignment.target().getName()));
        }
    }

    private void compare(Field<?> one, Field<?> other) {
        if (isNumber(one) && isNumber(other) && !haveOneForm(one, other) && !isNull(other)) {
            // An amount may be multiplied or divided by any number.
            boolean isFactor = one instanceof QOM.Mul || one instanceof QOM.Div;
            report(!isFactor && StoredAmounts.differInUnit(one, other), CALCULATION);
        }
    }

    /** Pages add the key to each order, for which any will do. */
    void checkSorted(@Nullable Object part) {
        if (part instanceof Field<?> field && WrappedBinding.losesOrder(field) && !isKey(field)) {
            checkOrder(field);
        }
    }

    private static boolean isKey(Field<?> field) {
        return field instanceof TableField<?, ?> column
                && column.getTable() instanceof RecordTable<?> table
                && table.declaration(field).filter(it -> it.is(Trait.KEY)).isPresent();
    }

    private void checkOrder(Field<?> field) {
        if (WrappedBinding.losesOrder(field)) {
            report.accept(
                    "the converter of %s changes the order of its values, or may: sort and compare them in Java, or ask for the stored form with coerce"
                            .formatted(field.getName()));
        }
    }

    /** jOOQ's model shows no union, but renders its further parts directly within the first. */
    private static Optional<Select<?>> firstOfUnion(QueryPart[] path) {
        for (int i = path.length - 2; i >= 0; i--) {
            if (path[i] instanceof Select<?> first) {
                return Optional.of(first);
            }
            if (path[i] instanceof Field
                    || path[i] instanceof Table
                    || path[i] instanceof Query
                    || path[i] instanceof org.jooq.SQL) {
                break;
            }
        }
        return Optional.empty();
    }

    private void combine(Select<?> first, Select<?> other) {
        combine(fields(first), fields(other));
    }

    private void combine(List<? extends Field<?>> first, List<Field<?>> other) {
        for (int i = 0; first.size() == other.size() && i < first.size(); i++) {
            if (!haveOneForm(first.get(i), other.get(i)) && !isNull(other.get(i))) {
                report(
                        StoredAmounts.differInUnit(first.get(i), other.get(i)),
                        "%s and %s are stored in different forms, because of a converter: give both one form with coerce"
                                .formatted(first.get(i).getName(), other.get(i).getName()));
            }
        }
    }

    @SuppressWarnings("deprecation") // Only getSelect() expands an asterisk.
    private static List<Field<?>> fields(Select<?> query) {
        return query.getSelect();
    }

    private static void refuseConvertedFactor(Field<?> field) {
        var operands =
                switch (field) {
                    case QOM.Mul<?> product -> List.of(product.$arg1(), product.$arg2());
                    case QOM.Div<?> quotient -> List.of(quotient.$arg1(), quotient.$arg2());
                    default -> List.<Field<?>>of();
                };
        for (var each : operands) {
            var recoded = WrappedBinding.ofRecoded(each);
            if (operands.stream().allMatch(it -> WrappedBinding.ofRecoded(it) != null)
                    && recoded != null
                    && each instanceof Param<?> factor
                    && factor.getValue() instanceof Number number
                    && !recoded.bindsAsWritten(number)) {
                throw new StatementRefused(
                        "jOOQ would pass the factor %s through the column's converter: calculate with the stored form, as in round(COLUMN.coerce(BigDecimal.class).mul(new BigDecimal(\"0.9\"))).coerce(COLUMN)"
                                .formatted(number),
                        null);
            }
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
                        : Number.class.isAssignableFrom(field.getType()))) {
            report.accept(
                    "in a multiset, jOOQ would skip the converter of the column %s: collect a join with Groups.by, or use a @ValueType"
                            .formatted(field.getName()));
        }
    }

    private void checkNumber(Field<?> field, VisitContext visit) {
        var recoded = WrappedBinding.ofRecoded(field);
        if (recoded != null) {
            visit.context().data(RecodedColumns.class, true);
            refuseConvertedFactor(field);
            if (calculates(field)) {
                report(addsUnits(field), CALCULATION);
            }
        }
        if (visit.context().data(RecodedColumns.class) != null
                && !isNull(field)
                && !isSortKey(field, visit)) {
            operation(visit.queryParts()).ifPresent(outer -> compare(outer, field));
        }
    }

    private static boolean addsUnits(Field<?> field) {
        return switch (field) {
            case QOM.Add<?> sum -> StoredAmounts.differInUnit(sum.$arg1(), sum.$arg2());
            case QOM.Sub<?> rest -> StoredAmounts.differInUnit(rest.$arg1(), rest.$arg2());
            default -> false;
        };
    }

    /** jOOQ may put a function around it, to emulate {@code nullsLast()}. */
    private static boolean isSortKey(Field<?> field, VisitContext visit) {
        return Stream.of(visit.queryParts())
                .anyMatch(it ->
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

    private static boolean haveOneForm(Field<?> one, Field<?> other) {
        var first = WrappedBinding.ofRecoded(one);
        var second = WrappedBinding.ofRecoded(other);
        return (first == null || second == null)
                ? (first == null && second == null)
                : first.stored(1).equals(second.stored(1));
    }

    private static boolean isNumber(Field<?> field) {
        var type = field.getType();
        return Number.class.isAssignableFrom(type)
                || (field.getBinding() instanceof WrappedBinding<?, ?> own
                        && PlainValues.wrapsNumbers(type)
                        && Number.class.isAssignableFrom(own.plainType()));
    }

    private static boolean isNull(Field<?> field) {
        return (field instanceof Param<?> value && value.getValue() == null)
                || field instanceof QOM.Default;
    }

    private void report(boolean isSurelyWrong, String message) {
        if (isSurelyWrong) {
            throw new StatementRefused(message, null);
        }
        report.accept(message);
    }
}
