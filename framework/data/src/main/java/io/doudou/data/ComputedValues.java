package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jooq.Field;
import org.jooq.FieldOrRow;
import org.jooq.FieldOrRowOrSelect;
import org.jooq.Param;
import org.jooq.SQLDialect;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Applies a table's constraints to the values that the database computes in the program's jOOQ
 * writes. Such a value is {@linkplain ValidValues known to be valid}, or becomes a {@link
 * GuardedValue}, or its statement is refused. {@link UpdateRules} checks the bound values.
 */
record ComputedValues(Statements statements) implements VisitListener {

    @Override
    public void visitStart(VisitContext visit) {
        if (visit.renderContext() == null) {
            return;
        }
        switch (visit.queryPart()) {
            case QOM.Update<?> update ->
                    new Write(statements, update.$table(), Visits.batched(visit) != null)
                            .guarded(update.$set())
                            .ifPresent(set -> visit.queryPart(update.$set(set)));
            case QOM.Insert<?> insert when isConstrained(insert.$into()) ->
                    visit.queryPart(
                            new Write(statements, insert.$into(), Visits.batched(visit) != null)
                                    .guarded(insert));
            default -> {}
        }
    }

    /** jOOQ's model does not show the values of a merge. */
    @Override
    public void visitEnd(VisitContext visit) {
        if (visit.queryPart() instanceof QOM.Merge<?> merge
                && isConstrained(merge.$into())
                && !Visits.isEmulation(visit)) {
            statements.reportComputed(
                    "a merge into %s would skip its constraints: use update or onDuplicateKeyUpdate(), or keep them yourself, in database.unchecked(() -> ...)"
                            .formatted(merge.$into().getName()));
        }
    }

    private static boolean isConstrained(@Nullable Table<?> table) {
        return table instanceof RecordTable<?> own
                && own.fieldStream()
                        .flatMap(it -> own.declaration(it).stream())
                        .anyMatch(Column::hasConstraints);
    }

    /**
     * One statement on a table or join.
     *
     * @param isBatch whether its parameters are placeholders, which the program binds by index
     */
    private record Write(Statements statements, @Nullable Table<?> changed, boolean isBatch) {

        QOM.Insert<?> guarded(QOM.Insert<?> insert) {
            List<? extends Field<?>> columns =
                    insert.$columns().isEmpty()
                            ? List.of(insert.$into().fields())
                            : insert.$columns();
            QOM.Insert<?> result = insert;
            if (insert.$select() != null) {
                requireValid(columns, insert.$select());
            } else {
                var rows = insert.$values().stream().map(row -> guarded(columns, row)).toList();
                if (!isSame(rows, insert.$values())) {
                    result = insert.$values(rows);
                }
            }
            var set = guarded(insert.$updateSet());
            return set.isPresent() ? result.$updateSet(set.get()) : result;
        }

        /** Empty if no value needs a guard. */
        Optional<Map<FieldOrRow, FieldOrRowOrSelect>> guarded(
                Map<? extends FieldOrRow, ? extends FieldOrRowOrSelect> set) {
            var all = new LinkedHashMap<FieldOrRow, FieldOrRowOrSelect>();
            set.forEach((target, value) -> all.put(target, guarded(target, value)));
            return isSame(List.copyOf(all.values()), List.copyOf(set.values()))
                    ? Optional.empty()
                    : Optional.of(all);
        }

        private FieldOrRowOrSelect guarded(FieldOrRow target, FieldOrRowOrSelect value) {
            var columns = Assignment.fields(target);
            return switch (value) {
                case Field<?> field -> guarded(new Assignment(columns.getFirst(), field), field);
                case org.jooq.Row row -> guarded(columns, row);
                case Select<?> query -> {
                    requireValid(columns, query);
                    yield query;
                }
                default -> value;
            };
        }

        private org.jooq.Row guarded(List<? extends Field<?>> columns, org.jooq.Row row) {
            var given = Assignment.fields(row);
            var fields = new ArrayList<>(given);
            for (int i = 0; i < Math.min(columns.size(), given.size()); i++) {
                fields.set(i, guarded(new Assignment(columns.get(i), given.get(i)), given.get(i)));
            }
            return isSame(fields, given) ? row : DSL.row(fields);
        }

        private Field<?> guarded(Assignment assignment, Field<?> value) {
            var column = rules(assignment).orElse(null);
            var open =
                    column == null
                            ? List.<String>of()
                            : open(column, assignment, isChecked(column, assignment));
            if (column == null || open.isEmpty()) {
                return value;
            }
            var checkable = open.stream().filter(it -> column.violation(it).isPresent()).toList();
            if (checkable.size() < open.size()) {
                var first = open.stream().filter(it -> !checkable.contains(it)).findFirst();
                refuse(column, first.orElseThrow(), "that", "compute the value in Java");
            } else if (isBatch && hasPlaceholders(value)) {
                refuse(
                        column,
                        open.getFirst(),
                        "a batch with bind(...)",
                        "pass a list of statements to batch, in a transaction");
            } else if (!statements.checksComputedValues()) {
                statements.reportComputed(
                        "the column %s %s, and nothing checks the value that this statement computes: raise doudou.defaults, so that the database does"
                                .formatted(column.name(), open.getFirst()));
            }
            // A guard repeats the value, which would shift the placeholders.
            return !statements.checksComputedValues()
                            || checkable.isEmpty()
                            || (isBatch && hasPlaceholders(value))
                    ? value
                    : new GuardedValue<>(column.field(), value, column, checkable);
        }

        /** A guard in a query would change its meaning, as with {@code distinct} or an alias. */
        private void requireValid(List<? extends Field<?>> columns, Select<?> query) {
            if (columns.stream().allMatch(it -> rules(new Assignment(it, null)).isEmpty())) {
                return;
            }
            for (var part : ValidValues.partsOfUnion(query)) {
                for (var each : Assignment.paired(columns, Assignment.fields(part))) {
                    rules(each).ifPresent(column -> requireValid(column, each));
                }
            }
        }

        private void requireValid(SqlRules column, Assignment assignment) {
            var open = open(column, assignment, isBatch && isChecked(column, assignment));
            if (!open.isEmpty()) {
                refuse(
                        column,
                        open.getFirst(),
                        "the rows of a select",
                        "select a column with the same constraint, pass the rows to the DAO");
            }
        }

        /** Empty if the target has no constraints, or is a version, which only counts up. */
        private Optional<SqlRules> rules(Assignment assignment) {
            var name = assignment.target().getName();
            var table = assignment.table(changed).orElse(null);
            for (var field : table == null ? new Field<?>[0] : table.columns()) {
                if (table != null && field.getName().equalsIgnoreCase(name)) {
                    return table.declaration(field)
                            .filter(it -> it.hasConstraints() && !it.is(Trait.VERSION))
                            .map(it -> new SqlRules(table, field, it, statements.dialect()));
                }
            }
            return Optional.empty();
        }

        /** {@link UpdateRules} knows a column only in its own spelling. */
        private static boolean isChecked(SqlRules column, Assignment assignment) {
            return column.field().getName().equals(assignment.target().getName());
        }

        /** The rules that the value may break. */
        private List<String> open(SqlRules column, Assignment assignment, boolean isChecked) {
            var checked = isChecked ? assignment.parameters().toList() : List.<Param<?>>of();
            var valid = new ValidValues(column, checked, isBatch);
            return column.column().rules().stream()
                    .filter(it -> !column.isEnforced(it) && !valid.keeps(assignment.value(), it))
                    .toList();
        }

        private void refuse(SqlRules column, String rule, String unchecked, String remedy) {
            statements.reportComputed(
                    "the column %s %s, and the database cannot check %s: %s, or keep the constraint yourself, in database.unchecked(() -> ...)"
                            .formatted(
                                    column.name(),
                                    rule.replace(Column.OWN_RULE, "must satisfy a validator"),
                                    unchecked,
                                    remedy));
        }

        private static boolean hasPlaceholders(Field<?> value) {
            return !DSL.using(SQLDialect.DEFAULT).extractBindValues(value).isEmpty();
        }

        /** jOOQ's {@code equals} would render the parts. */
        @SuppressWarnings("ReferenceEquality")
        private static boolean isSame(List<?> one, List<?> other) {
            return IntStream.range(0, one.size()).allMatch(i -> one.get(i) == other.get(i));
        }
    }
}
