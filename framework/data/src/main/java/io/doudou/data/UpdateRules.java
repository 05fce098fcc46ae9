package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jooq.Condition;
import org.jooq.ExecuteContext.BatchMode;
import org.jooq.ExecuteListener;
import org.jooq.Field;
import org.jooq.FieldOrRow;
import org.jooq.FieldOrRowOrSelect;
import org.jooq.Param;
import org.jooq.Query;
import org.jooq.Table;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Applies a table's version, audit columns and constraints to the program's jOOQ updates. */
record UpdateRules(Statements statements) implements VisitListener {

    @Override
    public void visitStart(VisitContext visit) {
        if (visit.renderContext() == null) {
            checkBatchValue(visit);
            return;
        }
        switch (visit.queryPart()) {
            case QOM.Update<?> update -> {
                requireFilter(update.$table(), update.$where());
                completed(update.$table(), update.$set(), visit)
                        .ifPresent(set -> visit.queryPart(update.$set(set)));
            }
            case QOM.Insert<?> insert ->
                    completed(insert.$into(), insert.$updateSet(), visit)
                            .ifPresent(set -> visit.queryPart(insert.$updateSet(set)));
            case QOM.Delete<?> delete when !isEmulation(visit) ->
                    requireFilter(delete.$from(), delete.$where());
            default -> {}
        }
    }

    @Override
    public void visitEnd(VisitContext visit) {
        if (visit.queryPart() instanceof QOM.Merge<?> merge
                && !isEmulation(visit)
                && merge.$into() instanceof RecordTable<?> table
                && automatic(table).findAny().isPresent()) {
            statements.reportRule(
                    "a merge into %s would skip its version and audit columns: use update, or onDuplicateKeyUpdate()"
                            .formatted(table.getName()));
        }
    }

    /**
     * Reports the reuse of a kept statement, whose text has the time and actor of its first run.
     */
    ExecuteListener keptStatements() {
        return ExecuteListener.onRenderStart(context -> context.data(UpdateRules.class, true))
                .onExecuteStart(
                        context -> {
                            if (context.data(UpdateRules.class) == null
                                    && context.query() instanceof QOM.Update<?> update
                                    && missing(update.$table(), Assignment.of(update.$set()))
                                            .stream()
                                            .anyMatch(it -> it.column().isChangeStamp())) {
                                statements.reportRule(
                                        "a kept update cannot fill audit columns: drop"
                                                + " keepStatement");
                            }
                        });
    }

    private static boolean isEmulation(VisitContext visit) {
        return Stream.of(visit.queryParts())
                .anyMatch(it -> it instanceof QOM.Truncate || it instanceof QOM.Insert);
    }

    /** A join, and a table with a {@code where} of its own, choose their rows themselves. */
    private void requireFilter(@Nullable Table<?> table, @Nullable Condition where) {
        if (table != null
                && !(table instanceof QOM.JoinTable)
                && !table.getClass().getSimpleName().equals("InlineDerivedTable")) {
            statements.requireFilter(table.getName(), where);
        }
    }

    /** The assignments with those that the table adds; empty if it adds none. */
    private Optional<Map<FieldOrRow, FieldOrRowOrSelect>> completed(
            @Nullable Table<?> table,
            Map<? extends FieldOrRow, ? extends FieldOrRowOrSelect> set,
            VisitContext visit) {
        var given = Assignment.of(set);
        if (batched(visit) == null) {
            given.forEach(each -> each.parameters().forEach(value -> check(table, each, value)));
        }
        var missing = missing(table, given);
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        if (!statements.appliesTableRules()) {
            statements
                    .warnings()
                    .warn(
                            "an update through jOOQ leaves %s unchanged: use the DAO's updating() (any update sets it from doudou.defaults 0.6.0 on)"
                                    .formatted(missing.getFirst().field()));
            return Optional.empty();
        }
        var all = new LinkedHashMap<FieldOrRow, FieldOrRowOrSelect>(set);
        missing.forEach(each -> all.put(each.field(), next(each)));
        return Optional.of(all);
    }

    private static List<Automatic> missing(@Nullable Table<?> changed, List<Assignment> given) {
        return given.stream()
                .flatMap(each -> each.table(changed).stream())
                .distinct()
                .flatMap(
                        table ->
                                automatic(table)
                                        .filter(
                                                it ->
                                                        given.stream()
                                                                .noneMatch(
                                                                        each ->
                                                                                each.target()
                                                                                                .getName()
                                                                                                .equalsIgnoreCase(
                                                                                                        it.column()
                                                                                                                .name())
                                                                                        && each.table(
                                                                                                        changed)
                                                                                                .equals(
                                                                                                        Optional
                                                                                                                .of(
                                                                                                                        table)))))
                .toList();
    }

    private static Stream<Automatic> automatic(RecordTable<?> table) {
        return table.fieldStream()
                .flatMap(
                        field ->
                                table
                                        .declaration(field)
                                        .filter(it -> it.is(Trait.VERSION) || it.isChangeStamp())
                                        .map(it -> new Automatic(field, it))
                                        .stream());
    }

    /** A parameter would shift those that the program binds by index. */
    private Field<?> next(Automatic each) {
        return each.column().isChangeStamp()
                ? DSL.inline(Fills.stamp(each.column(), statements.now()), each.field())
                : DSL.field(
                        TableSql.nextVersion(each.column(), "{0}", statements.dialect()),
                        each.field().getDataType(),
                        each.field());
    }

    /** The statement of a batch whose values come later; its own are only placeholders. */
    private static @Nullable Query batched(VisitContext visit) {
        var execution = visit.context().executeContext();
        return execution != null && execution.batchMode() == BatchMode.SINGLE
                ? execution.batchQueries()[0]
                : null;
    }

    @SuppressWarnings("ReferenceEquality") // Placeholders have equal values.
    private void checkBatchValue(VisitContext visit) {
        if (visit.queryPart() instanceof Param<?> value
                && batched(visit) instanceof QOM.Update<?> update) {
            var placeholders =
                    (List<?>)
                            Objects.requireNonNull(visit.context().executeContext())
                                    .data()
                                    .computeIfAbsent(
                                            Param.class,
                                            _ ->
                                                    update.getParams().values().stream()
                                                            .filter(it -> !it.isInline())
                                                            .toList());
            int index = visit.context().peekIndex() - 1;
            for (var each : Assignment.of(update.$set())) {
                if (index < placeholders.size()
                        && each.parameters().anyMatch(it -> it == placeholders.get(index))) {
                    check(update.$table(), each, value);
                }
            }
        }
    }

    /** The database itself refuses a null. */
    @SuppressWarnings("unchecked") // The value has the column's type.
    private void check(@Nullable Table<?> changed, Assignment assignment, Param<?> parameter) {
        var table = assignment.table(changed).orElse(null);
        var field = table == null ? null : table.field(assignment.target().getName());
        if (table == null || field == null || !field.getType().isInstance(parameter.getValue())) {
            return;
        }
        try {
            table.declaration(field)
                    .ifPresent(column -> ((Column<Object>) column).check(parameter.getValue()));
        } catch (ValueRefused refused) {
            if (statements.appliesTableRules()) {
                throw refused;
            }
            statements.reportRule("an update through jOOQ breaks a constraint of " + field);
        }
    }

    /** A column that each update changes. */
    private record Automatic(Field<?> field, Column<?> column) {}
}
