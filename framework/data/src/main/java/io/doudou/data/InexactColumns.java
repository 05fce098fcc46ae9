package io.doudou.data;

import org.jooq.ExecuteContext;
import org.jooq.ExecuteListener;
import org.jooq.Field;
import org.jooq.Select;
import org.jooq.impl.QOM;

import java.io.Serial;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Reports the selected or updated columns whose values would change silently. {@code
 * UNITS.mul(PRICE)} has the type of its first operand, so 4.40 would be 4. MariaDB and MySQL send
 * the instants of a multiset without an offset, so they would be read in the JVM's time zone.
 */
final class InexactColumns implements ExecuteListener {

    @Serial private static final long serialVersionUID = 1;

    private static final Set<Class<?>> WHOLE =
            Set.of(Byte.class, Short.class, Integer.class, Long.class, BigInteger.class);
    private static final Set<Class<?>> FRACTIONAL =
            Set.of(BigDecimal.class, Double.class, Float.class);

    private static final Set<Class<?>> INSTANTS =
            Set.of(Instant.class, OffsetDateTime.class, ZonedDateTime.class);

    private final Dialect dialect;
    private final transient Consumer<String> report;

    InexactColumns(Dialect dialect, Consumer<String> report) {
        this.dialect = dialect;
        this.report = report;
    }

    @Override
    @SuppressWarnings("deprecation") // Only getSelect() has rows and tables as fields.
    public void renderStart(ExecuteContext context) {
        if (context.query() instanceof Select<?> query) {
            query.getSelect().forEach(field -> check(field, false));
        } else if (context.query() instanceof QOM.Update<?> update) {
            update.$set().forEach(this::checkAssignment);
        }
    }

    /** SQLite would store the fraction, which no DAO can read; other databases round it. */
    private void checkAssignment(Object target, Object value) {
        if (target instanceof Field<?> column
                && WHOLE.contains(PlainValues.type(column))
                && value instanceof Field<?> calculation
                && hasFraction(calculation)) {
            report.accept(
                    "the column %s holds whole numbers, and the update may give it a fraction: use round(...), floor(...) or ceil(...)"
                            .formatted(column.getName()));
        }
    }

    private void check(Field<?> field, boolean isInMultiset) {
        var nested = field.getDataType().getRow();
        if (nested != null) {
            for (var each : nested.fields()) {
                check(each, isInMultiset || field.getDataType().isMultiset());
            }
        } else if (isInMultiset && isShifted(field)) {
            report.accept(
                    "in a multiset on MariaDB and MySQL, jOOQ would shift the column %s by the JVM's time zone: run the JVM with -Duser.timezone=UTC, or collect a join with Groups.by"
                            .formatted(field.getName()));
        } else if (WHOLE.contains(PlainValues.type(field)) && hasFraction(field)) {
            report.accept(
                    "the column %s would lose its fraction, because jOOQ gives a calculation the type of its first operand: begin with the decimal, as in PRICE.mul(UNITS), or use cast(...)"
                            .formatted(field.getName()));
        }
    }

    private boolean isShifted(Field<?> field) {
        return dialect.isMySql()
                && INSTANTS.contains(PlainValues.type(field))
                && !ZoneId.systemDefault().normalized().equals(ZoneOffset.UTC);
    }

    /** Whether a division looks decimal only because a wrapped whole number was coerced. */
    static boolean dividesWholeAsDecimal(QOM.Div<?> quotient) {
        return FRACTIONAL.contains(quotient.getType())
                && isStoredWhole(quotient)
                && coercesWrapped(quotient);
    }

    static boolean isStoredWhole(Field<?> field) {
        var operands = storedOperands(field).toList();
        if (!operands.isEmpty()) {
            return operands.stream().allMatch(InexactColumns::isStoredWhole);
        }
        return field.getBinding() instanceof WrappedBinding<?, ?> own
                ? own.isWhole()
                : WHOLE.contains(field.getType());
    }

    private static boolean coercesWrapped(Field<?> field) {
        return (field instanceof QOM.Coerce<?> coerced
                        && coerced.$field().getBinding() instanceof WrappedBinding)
                || (!(field instanceof QOM.Sum)
                        && storedOperands(field).anyMatch(InexactColumns::coercesWrapped));
    }

    private static Stream<Field<?>> storedOperands(Field<?> field) {
        return switch (field) {
            case QOM.Coerce<?> coerced -> Stream.of(coerced.$field());
            case QOM.Sum sum -> Stream.of(sum.$field());
            default -> operands(field);
        };
    }

    /** Whether a column of whole numbers gets a division that nothing rounds. */
    static boolean getsQuotient(Field<?> column, Field<?> value) {
        return WHOLE.contains(PlainValues.type(column)) && divides(value);
    }

    /** Whether this expects a fraction of a division of whole numbers, which may have lost it. */
    static boolean hidesWholeQuotient(Field<?> field) {
        boolean isDecimal =
                FRACTIONAL.contains(field.getType())
                        && !(field.getBinding() instanceof WrappedBinding);
        return switch (field) {
            case QOM.Round<?> rounded -> hasWholeQuotient(rounded.$value());
            case QOM.Ceil<?> rounded -> hasWholeQuotient(rounded.$value());
            case QOM.Cast<?> cast -> isDecimal && hasWholeQuotient(cast.$field());
            case QOM.Coerce<?> coerced -> isDecimal && hasWholeQuotient(coerced.$field());
            case QOM.Avg mean -> hasWholeQuotient(mean.$field());
            case QOM.Sum sum -> hasWholeQuotient(sum.$field());
            default -> hasWholeQuotient(field) && (isDecimal || !isStoredWhole(field));
        };
    }

    private static boolean hasWholeQuotient(Field<?> field) {
        return (field instanceof QOM.Div && isStoredWhole(field))
                || operands(field).anyMatch(InexactColumns::hasWholeQuotient);
    }

    /** Whether a value may have a fraction in the database, whatever its type is in Java. */
    static boolean storesFraction(Field<?> field) {
        return field.getType() == String.class || (hasFraction(field) && !isStoredWhole(field));
    }

    private static boolean divides(Field<?> field) {
        return field instanceof QOM.Div || operands(field).anyMatch(InexactColumns::divides);
    }

    static boolean hasFraction(Field<?> field) {
        return FRACTIONAL.contains(PlainValues.type(field))
                || operands(field).anyMatch(InexactColumns::hasFraction);
    }

    /** The operands of an operation that keeps their fractions. */
    private static Stream<Field<?>> operands(Field<?> field) {
        return switch (field) {
            case QOM.FieldAlias<?> alias -> Stream.of(alias.$aliased());
            case QOM.Add<?> sum -> Stream.of(sum.$arg1(), sum.$arg2());
            case QOM.Sub<?> difference -> Stream.of(difference.$arg1(), difference.$arg2());
            case QOM.Mul<?> product -> Stream.of(product.$arg1(), product.$arg2());
            case QOM.Div<?> quotient -> Stream.of(quotient.$arg1(), quotient.$arg2());
            case QOM.Neg<?> negation -> Stream.of(negation.$arg1());
            case QOM.Abs<?> amount -> Stream.of(amount.$arg1());
            case QOM.Min<?> min -> Stream.of(min.$field());
            case QOM.Max<?> max -> Stream.of(max.$field());
            case QOM.Coalesce<?> first -> first.$arg1().stream().map(each -> each);
            default -> Stream.empty();
        };
    }
}
