package io.doudou.data;

import org.jooq.Field;
import org.jooq.FieldOrRow;
import org.jooq.FieldOrRowOrSelect;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.QOM;

import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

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
            case QOM.Cast<?> cast when dropsFraction(cast) ->
                    report(
                            "a cast to a decimal without digits rounds to a whole number: name"
                                    + " them, as in cast(DECIMAL(19, 4))");
            case QOM.Cast<?> cast -> checkQuotient(cast, cast.$field());
            case QOM.Coerce<?> coerced -> checkQuotient(coerced, coerced.$field());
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

    /** A key whose value the database generates, or that has a UUID, meets no other row. */
    private static boolean mayMeetOtherKey(QOM.Insert<?> insert) {
        var meant = names(insert.$onConflict());
        if (meant.isEmpty() || !(insert.$into() instanceof RecordTable<?> table)) {
            return false;
        }
        var given =
                names(insert.$columns().isEmpty() ? List.of(table.fields()) : insert.$columns());
        return table.getKeys().stream()
                .filter(
                        key ->
                                key.getFields().stream()
                                        .noneMatch(it -> PlainValues.type(it) == UUID.class))
                .map(key -> names(key.getFields()))
                .anyMatch(key -> given.containsAll(key) && !key.containsAll(meant));
    }

    private static List<String> names(List<? extends Field<?>> columns) {
        return columns.stream().map(it -> it.getName().toLowerCase(Locale.ROOT)).toList();
    }

    /** MySQL and MariaDB keep the fraction, which the others have cut off by then. */
    private void checkQuotient(Field<?> converted, Field<?> operand) {
        if (InexactColumns.hidesWholeQuotient(converted, operand)) {
            statements.reportComputed(
                    "a division of whole numbers loses its fraction before it becomes a decimal,"
                            + " except on MySQL and MariaDB: cast the first operand, as in"
                            + " TOTAL.cast(DECIMAL(19, 4)).div(VOTES), or use floor(...)");
        }
    }

    private void check(Map<? extends FieldOrRow, ? extends FieldOrRowOrSelect> set) {
        for (var each : Assignment.of(set)) {
            var value = each.value();
            if (value != null && InexactColumns.getsQuotient(each.target(), value)) {
                report(
                        "a division is rounded when the column %s stores it, and not cut off: use floor(...), or round(...)"
                                .formatted(each.target().getName()));
            }
        }
    }

    private boolean dropsFraction(QOM.Cast<?> cast) {
        return (statements.dialect().isMySql() || statements.dialect() == Dialect.H2)
                && cast.getType() == BigDecimal.class
                && cast.getDataType().precision() == 0
                && InexactColumns.hasFraction(cast.$field());
    }

    private void report(String problem) {
        statements.reportComputed(
                "on this database, "
                        + problem
                        + "; if it is meant, use database.unchecked(() -> ...)");
    }
}
