package io.doudou.data;

import io.doudou.data.Column.Trait;

import org.jooq.Condition;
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

import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Applies a table's version, audit columns and constraints to the program's jOOQ writes. */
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
                Assignment.of(update.$set())
                        .forEach(it -> it.table(update.$table()).ifPresent(this::requireUnowned));
                requireBounds(update);
                completed(update.$table(), update.$set(), visit)
                        .ifPresent(set -> visit.queryPart(update.$set(set)));
            }
            case QOM.Insert<?> insert -> {
                requireUnowned(insert.$into());
                var stamped = stamped(insert, visit);
                stamped.ifPresent(visit::queryPart);
                completed(insert.$into(), withoutResetVersion(insert), visit)
                        .ifPresent(set -> visit.queryPart(stamped.orElse(insert).$updateSet(set)));
            }
            case QOM.Delete<?> delete when !Visits.isEmulation(visit) -> {
                requireFilter(delete.$from(), delete.$where());
                requireUnowned(delete.$from());
            }
            case QOM.Merge<?> merge -> requireUnowned(merge.$into());
            default -> {}
        }
    }

    @Override
    public void visitEnd(VisitContext visit) {
        if (visit.queryPart() instanceof QOM.Merge<?> merge
                && !Visits.isEmulation(visit)
                && merge.$into() instanceof RecordTable<?> table
                && (automatic(table).findAny().isPresent()
                        || stamps(table).findAny().isPresent())) {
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
                .onExecuteStart(context -> {
                    if (context.data(UpdateRules.class) == null && getsStamps(context.query())) {
                        statements.reportRule(
                                "a kept statement cannot fill audit columns: drop"
                                        + " keepStatement");
                    }
                });
    }

    private static boolean getsStamps(@Nullable Query query) {
        return switch (query) {
            case QOM.Update<?> update -> getsStamps(update.$table(), update.$set());
            case QOM.Insert<?> insert ->
                    !missingStamps(insert).isEmpty()
                            || getsStamps(insert.$into(), insert.$updateSet());
            case null, default -> false;
        };
    }

    private static boolean getsStamps(
            @Nullable Table<?> table, Map<? extends FieldOrRow, ? extends FieldOrRowOrSelect> set) {
        return missing(table, Assignment.of(set)).stream()
                .anyMatch(it -> it.column().isChangeStamp());
    }

    /** Later defaults have {@link ComputedValues} instead. */
    private void requireBounds(QOM.Update<?> update) {
        if (statements.checksComputedValues()) {
            return;
        }
        for (var each : Assignment.of(update.$set())) {
            if (Decrements.isUnguarded(each, update.$table(), update.$where())
                    && !statements.connections().tenants().isUnchecked()) {
                statements.reportRule(
                        "an update could take %1$s below the bound of its constraint: add %2$s.ge(amount) to the filter and count the rows, or use database.unchecked(() -> ...) if a lock or a check protects it"
                                .formatted(
                                        each.target().getName(),
                                        each.target().getName().toUpperCase(Locale.ROOT)));
            }
        }
    }

    /** The owner's next update would undo a write that has not raised its version. */
    private void requireUnowned(@Nullable Table<?> changed) {
        if (changed instanceof RecordTable<?> table) {
            var name = String.join(".", table.unaliased().getQualifiedName().getName());
            var owner = statements.owners().get(name);
            if (owner != null && !statements.connections().tenants().isUnchecked()) {
                statements.reportRule(
                        "a write to %s would skip the version of %s: pass the owner to its DAO, or raise the version in the same transaction, in database.unchecked(() -> ...)"
                                .formatted(name, owner));
            }
        }
    }

    /** The insert with the version and audit columns that it leaves out; empty if it has all. */
    private Optional<QOM.Insert<?>> stamped(QOM.Insert<?> insert, VisitContext visit) {
        if (Visits.batched(visit) == null) {
            for (var each : Assignment.of(insert)) {
                each.parameters().forEach(value -> check(insert.$into(), each, value));
            }
        }
        var missing = new ArrayList<>(missingStamps(insert));
        boolean hasValues = insert.$select() == null && !insert.$defaultValues();
        if (!statements.appliesTableRules()) {
            if (!missing.isEmpty()) {
                statements
                        .warnings()
                        .warn(
                                "an insert through jOOQ leaves out %s: use the DAO (any insert sets it from doudou.defaults 0.6.0 on)"
                                        .formatted(missing.getFirst().field()));
            }
            return Optional.empty();
        }
        if (hasValues) {
            missing.addAll(
                    leftOut(insert, it -> it.is(Trait.VERSION) && !it.is(Trait.NOT_INSERTED)));
        } else if (!missing.isEmpty()) {
            throw new StatementRefused(
                    "an insert without a list of values cannot fill the audit column %s: give it a value"
                            .formatted(missing.getFirst().field()),
                    null);
        }
        return missing.isEmpty() ? Optional.empty() : Optional.of(with(insert, missing));
    }

    private QOM.Insert<?> with(QOM.Insert<?> insert, List<Automatic> missing) {
        var columns = new ArrayList<Field<?>>(insert.$columns());
        missing.forEach(each -> columns.add(each.field()));
        var now = statements.now();
        var added =
                missing.stream()
                        .<Field<?>>map(each ->
                                isMerged(insert)
                                        ? DSL.cast(each.first(now), each.field())
                                        : each.first(now))
                        .toList();
        var rows =
                insert.$values().stream()
                        .map(row ->
                                DSL.row(Stream.concat(row.fieldStream(), added.stream()).toList()))
                        .toList();
        return insert.$columns(columns).$values(rows);
    }

    /** PostgreSQL would take the literals of such a merge for text. */
    private boolean isMerged(QOM.Insert<?> insert) {
        return statements.dialect() == Dialect.POSTGRES
                && !insert.$updateSet().isEmpty()
                && insert.$onConflict().isEmpty()
                && insert.$into() instanceof RecordTable<?> table
                && table.getKeys().size() > 1;
    }

    /** {@code setAllToExcluded()} would give an existing row the version of a new one. */
    private static Map<FieldOrRow, FieldOrRowOrSelect> withoutResetVersion(QOM.Insert<?> insert) {
        var set = new LinkedHashMap<FieldOrRow, FieldOrRowOrSelect>(insert.$updateSet());
        if (!set.isEmpty() && insert.$into() instanceof RecordTable<?> table) {
            columns(table, it -> it.is(Trait.VERSION))
                    .map(Automatic::field)
                    .filter(it -> set.get(it) instanceof QOM.Excluded && insertsZero(insert, it))
                    .forEach(set::remove);
        }
        return set;
    }

    private static boolean insertsZero(QOM.Insert<?> insert, Field<?> column) {
        return Assignment.of(insert).stream()
                .filter(it -> it.target().equals(column))
                .flatMap(Assignment::parameters)
                .anyMatch(it -> it.getValue() instanceof Number number && number.longValue() == 0);
    }

    private static List<Automatic> missingStamps(QOM.Insert<?> insert) {
        return leftOut(insert, Column::isStamp);
    }

    /** An insert that lists no columns has all. */
    private static List<Automatic> leftOut(QOM.Insert<?> insert, Predicate<Column<?>> chosen) {
        if (!(insert.$into() instanceof RecordTable<?> table)
                || (insert.$columns().isEmpty() && !insert.$defaultValues())) {
            return List.of();
        }
        var given = insert.$columns().stream().map(Field::getName).toList();
        return columns(table, chosen)
                .filter(it -> given.stream().noneMatch(it.column().name()::equalsIgnoreCase))
                .toList();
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
        if (Visits.batched(visit) == null) {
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
        var missing = new ArrayList<Automatic>();
        for (var table :
                given.stream().flatMap(it -> it.table(changed).stream()).distinct().toList()) {
            var names =
                    given.stream()
                            .filter(it -> it.table(changed).equals(Optional.of(table)))
                            .map(it -> it.target().getName())
                            .toList();
            automatic(table)
                    .filter(it -> names.stream().noneMatch(it.column().name()::equalsIgnoreCase))
                    .forEach(missing::add);
        }
        return missing;
    }

    /** The columns that each update changes. */
    private static Stream<Automatic> automatic(RecordTable<?> table) {
        return columns(table, it -> it.is(Trait.VERSION) || it.isChangeStamp());
    }

    /** The columns that each insert fills. */
    private static Stream<Automatic> stamps(RecordTable<?> table) {
        return columns(table, Column::isStamp);
    }

    private static Stream<Automatic> columns(RecordTable<?> table, Predicate<Column<?>> chosen) {
        return table.fieldStream()
                .flatMap(field ->
                        table
                                .declaration(field)
                                .filter(chosen)
                                .map(it -> new Automatic(field, it))
                                .stream());
    }

    /** A parameter would shift those that the program binds by index. */
    private Field<?> next(Automatic each) {
        return each.column().isChangeStamp()
                ? each.stamp(statements.now())
                : DSL.field(
                        TableSql.nextVersion(each.column(), "{0}", statements.dialect()),
                        each.field().getDataType(),
                        each.field());
    }

    private void checkBatchValue(VisitContext visit) {
        if (visit.queryPart() instanceof Param<?> value) {
            switch (Visits.batched(visit)) {
                case QOM.Update<?> update ->
                        checkBatchValue(
                                value,
                                update,
                                update.$table(),
                                Assignment.of(update.$set()),
                                visit);
                case QOM.Insert<?> insert ->
                        checkBatchValue(
                                value, insert, insert.$into(), Assignment.of(insert), visit);
                case null, default -> {}
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // Placeholders have equal values.
    private void checkBatchValue(
            Param<?> value,
            Query query,
            @Nullable Table<?> table,
            List<Assignment> assignments,
            VisitContext visit) {
        var placeholders =
                (List<?>)
                        Objects.requireNonNull(visit.context().executeContext())
                                .data()
                                .computeIfAbsent(
                                        Param.class,
                                        _ ->
                                                query.getParams().values().stream()
                                                        .filter(it -> !it.isInline())
                                                        .toList());
        int index = visit.context().peekIndex() - 1;
        for (var each : assignments) {
            if (index < placeholders.size()
                    && each.parameters().anyMatch(it -> it == placeholders.get(index))) {
                check(table, each, value);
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
            statements.reportRule("a write through jOOQ breaks a constraint of " + field);
        }
    }

    /** A column that a statement sets without being told to. */
    private record Automatic(Field<?> field, Column<?> column) {

        /** Its value in a new row. */
        Field<?> first(Instant now) {
            return column.is(Trait.VERSION) ? DSL.inline(0, field) : stamp(now);
        }

        Field<?> stamp(Instant now) {
            return DSL.inline(Fills.stamp(column, now), field);
        }
    }
}
