package io.doudou.data;

import org.jooq.Context;
import org.jooq.Field;
import org.jooq.QueryPart;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.CustomField;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Corrects jOOQ's expressions for SQLite, which stores the decimal 7.00 as an integer, and compares
 * times as texts. A computed time must therefore be spelled like a stored one.
 */
final class SqliteExpressions implements VisitListener {

    private static final String INSTANT = "strftime('%Y-%m-%dT%H:%M:%f000Z', {0})";

    /** As {@link LocalDateTime#toString}, which omits zero seconds and a zero fraction. */
    private static final String LOCAL =
            "rtrim(replace(replace(strftime('%Y-%m-%dT%H:%M:%f$', {0}), ':00.000$', ''),"
                    + " '.000$', ''), '$')";

    /** The operator {@code %} drops fractions, and {@code mod(0.3, 0.1)} is nearly 0.1. */
    private static final String DECIMAL_MOD =
            "round({0} - nullif({1}, 0) * cast(cast(printf('%.15g', cast({0} as real) / {1}) as"
                    + " real) as integer), 15 - length(cast(abs({0}) as integer)))";

    private static final Map<Class<?>, String> SPELLINGS =
            Map.of(
                    Instant.class, INSTANT,
                    OffsetDateTime.class, INSTANT,
                    ZonedDateTime.class, INSTANT,
                    LocalDateTime.class, LOCAL,
                    LocalDate.class, "date({0})");

    @Override
    @SuppressWarnings("ReferenceEquality") // The part that a replacement is rendering.
    public void visitStart(VisitContext visit) {
        if (visit.queryPart() instanceof Field<?> field && visit.context().data(this) != field) {
            var replacement = replacement(field);
            if (replacement != null) {
                visit.queryPart(replacement);
            }
        }
    }

    private @Nullable QueryPart replacement(Field<?> field) {
        if (field instanceof QOM.Div<?> division && isDecimal(field)) {
            return DSL.field(
                    "(cast({0} as real) / {1})",
                    field.getDataType(), division.$arg1(), division.$arg2());
        }
        if (field instanceof QOM.Mod<?> mod) {
            return remainder(mod);
        }
        var spelling = SPELLINGS.get(field.getType());
        if (spelling == null) {
            return null;
        }
        if (isNow(field)) {
            return DSL.field("(" + spelling + ")", field.getDataType(), DSL.inline("now"));
        }
        if (!isSum(field)) {
            return null;
        }
        Consumer<Context<?>> spelled =
                context -> context.data(this, field, _ -> context.visit(DSL.sql(spelling, field)));
        return CustomField.of(field.getName(), field.getDataType(), spelled);
    }

    private static @Nullable QueryPart remainder(QOM.Mod<?> mod) {
        if (isDecimal(mod.$arg1()) || isDecimal(mod.$arg2())) {
            return DSL.field(DECIMAL_MOD, mod.getDataType(), mod.$arg1(), mod.$arg2());
        }
        return isFloat(mod.$arg1()) || isFloat(mod.$arg2())
                ? DSL.field("mod({0}, {1})", mod.getDataType(), mod.$arg1(), mod.$arg2())
                : null;
    }

    private static boolean isFloat(Field<?> field) {
        return PlainValues.type(field) == Double.class || PlainValues.type(field) == Float.class;
    }

    private static boolean isDecimal(Field<?> field) {
        return field instanceof QOM.Div<?> division
                ? isDecimal(division.$arg1()) || isDecimal(division.$arg2())
                : PlainValues.type(field) == BigDecimal.class;
    }

    private static boolean isNow(Field<?> field) {
        return (field instanceof QOM.Cast<?> cast ? cast.$field() : field)
                instanceof QOM.CurrentTimestamp<?>;
    }

    /** jOOQ has no public type for a time plus days or an interval. */
    private static boolean isSum(Field<?> field) {
        return field instanceof QOM.DateAdd<?>
                || field.getClass().getName().equals("org.jooq.impl.Expression");
    }
}
