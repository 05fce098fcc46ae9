package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jooq.Condition;
import org.jooq.Field;
import org.jooq.FieldOrRow;
import org.jooq.FieldOrRowOrSelect;
import org.jooq.Key;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.QOM;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Refuses the statements of jOOQ that mean something else on MySQL, MariaDB or H2 than on
 * PostgreSQL, and give no error there.
 */
record DialectTraps(Statements statements) implements VisitListener {

    @Override
    public void visitStart(VisitContext visit) {
        if (visit.renderContext() == null) {
            return;
        }
        switch (visit.queryPart()) {
            case QOM.Insert<?> insert when statements.dialect().isMySql() -> check(insert);
            case QOM.Update<?> update when statements.dialect().isMySql() -> check(update.$set());
            case QOM.Cast<?> cast when dropsFraction(cast, visit) ->
                    report(
                            "a cast to a decimal without digits, or to a double, rounds to a whole"
                                    + " number: name the digits, as in cast(DECIMAL(19, 4))");
            case Field<?> field
                    when InexactColumns.hidesWholeQuotient(field) && !isFloored(field, visit) ->
                    statements.reportComputed(
                            "a division of whole numbers may lose its fraction before it is used as"
                                + " a decimal: cast the first operand, as in TOTAL.cast(DECIMAL(19,"
                                + " 4)).div(VOTES), or use floor(...)");
            case QOM.Div<?> quotient
                    when statements.dialect().isMySql() && isComparedWhole(quotient, visit) ->
                    report(
                            "a division of whole numbers keeps its fraction in a comparison: use"
                                    + " floor(...), or cast the first operand to a decimal");
            default -> {}
        }
    }

    private void check(QOM.Insert<?> insert) {
        if (insert.$onDuplicateKeyIgnore()) {
            report(
                    "an insert that ignores duplicates also drops a row with a wrong reference, and"
                            + " stores 0 for a missing value: use the DAO's insertIfAbsent");
        }
        if (!insert.$updateSet().isEmpty() && insert.$updateWhere() != null) {
            report(
                    "an upsert with a condition counts a row that it leaves unchanged: run an"
                        + " update with that condition, and insertIfAbsent if it changes no row");
        }
        if (!insert.$updateSet().isEmpty() && mayMeetOtherKey(insert)) {
            report(
                    "onConflict(...) would also update a row that has the value of another unique"
                        + " key: run an update by that column, and insertIfAbsent if it changes no"
                        + " row");
        }
        check(insert.$updateSet());
    }

    private static boolean mayMeetOtherKey(QOM.Insert<?> insert) {
        var meant = names(insert.$onConflict());
        if (meant.isEmpty() || !(insert.$into() instanceof RecordTable<?> table)) {
            return false;
        }
        var given =
                names(insert.$columns().isEmpty() ? List.of(table.fields()) : insert.$columns());
        return table.getKeys().stream()
                .map(Key::getFields)
                .filter(key -> !names(key).containsAll(meant))
                .anyMatch(key -> key.stream().allMatch(it -> mayRepeat(it, table, given)));
    }

    /** A UUID, a null and a generated key meet no other row; a computed column may. */
    private static boolean mayRepeat(Field<?> field, RecordTable<?> table, List<String> given) {
        boolean isNew =
                table.declaration(field)
                        .filter(it ->
                                it.is(Trait.GENERATED)
                                        || (it.is(Trait.NULLABLE) && !it.is(Trait.NOT_INSERTED)))
                        .isPresent();
        return PlainValues.type(field) != UUID.class
                && (given.containsAll(names(List.of(field))) || !isNew);
    }

    private static List<String> names(List<? extends Field<?>> columns) {
        return columns.stream().map(it -> it.getName().toLowerCase(Locale.ROOT)).toList();
    }

    private static boolean isComparedWhole(QOM.Div<?> quotient, VisitContext visit) {
        return InexactColumns.isStoredWhole(quotient)
                && !isFloored(quotient, visit)
                && Stream.of(visit.queryParts()).anyMatch(Condition.class::isInstance);
    }

    private static boolean isFloored(Field<?> field, VisitContext visit) {
        return field instanceof QOM.Div
                && Stream.of(visit.queryParts())
                        .anyMatch(it ->
                                it instanceof QOM.Floor<?> floor && floor.$value().equals(field));
    }

    private void check(Map<? extends FieldOrRow, ? extends FieldOrRowOrSelect> set) {
        for (var each : Assignment.of(set)) {
            var value = each.value();
            if (value != null && InexactColumns.getsQuotient(each.target(), value)) {
                report(
                        "a division is rounded when the column %s stores it, and not cut off: use floor(...), or round(...) of a decimal"
                                .formatted(each.target().getName()));
            }
        }
    }

    /** jOOQ writes a cast to a double as one to a decimal, where it knows no other. */
    private boolean dropsFraction(QOM.Cast<?> cast, VisitContext visit) {
        return (statements.dialect().isMySql() || statements.dialect() == Dialect.H2)
                && (cast.getType() == BigDecimal.class
                        ? cast.getDataType().precision() == 0
                        : isFloating(cast)
                                && cast.getDataType()
                                        .getCastTypeName(visit.configuration())
                                        .equals("decimal"))
                && InexactColumns.storesFraction(cast.$field());
    }

    private static boolean isFloating(Field<?> field) {
        return field.getType() == Double.class || field.getType() == Float.class;
    }

    private void report(String problem) {
        statements.reportComputed(
                "on this database, "
                        + problem
                        + "; if it is meant, use database.unchecked(() -> ...)");
    }
}
