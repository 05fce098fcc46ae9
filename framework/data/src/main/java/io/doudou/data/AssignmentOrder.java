package io.doudou.data;

import org.jooq.Condition;
import org.jooq.FieldOrRow;
import org.jooq.FieldOrRowOrSelect;
import org.jooq.Param;
import org.jooq.QueryPart;
import org.jooq.SQLDialect;
import org.jooq.VisitContext;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Lets each assignment of a jOOQ update read the old values of its row, as SQL defines. MySQL and
 * MariaDB assign from left to right, so a column is set after all assignments that read it.
 */
record AssignmentOrder(Statements statements) implements VisitListener {

    /**
     * A literal reads no column, nor does the name of a function or table, or the new row of an
     * upsert.
     */
    private static final Pattern WORD =
            Pattern.compile(
                    "'[^']*+'|(?i:excluded)\"?\\.\"?[\\p{L}\\p{N}_$]++|[\\p{L}\\p{N}_$]++(?:\\(|\"?\\.)|(?<name>[\\p{L}\\p{N}_$]++)");

    private record Step(int index, FieldOrRow target, FieldOrRowOrSelect value, Set<String> reads) {

        boolean changesWhatIsReadBy(Step other) {
            return other.index != index
                    && !other.reads.isEmpty()
                    && Assignment.fields(target).stream()
                            .anyMatch(it ->
                                    other.reads.contains(it.getName().toLowerCase(Locale.ROOT)));
        }
    }

    @Override
    public void visitStart(VisitContext visit) {
        if (visit.renderContext() == null || !statements.dialect().isMySql()) {
            return;
        }
        switch (visit.queryPart()) {
            case QOM.Update<?> update ->
                    ordered(update.$set(), null, visit)
                            .ifPresent(set -> visit.queryPart(update.$set(set)));
            case QOM.Insert<?> insert ->
                    ordered(insert.$updateSet(), insert.$updateWhere(), visit)
                            .ifPresent(set -> visit.queryPart(insert.$updateSet(set)));
            default -> {}
        }
    }

    /**
     * Empty if the order stays.
     *
     * @param repeated the condition of an upsert, which jOOQ writes into each assignment
     */
    private Optional<Map<FieldOrRow, FieldOrRowOrSelect>> ordered(
            Map<? extends FieldOrRow, ? extends FieldOrRowOrSelect> given,
            @Nullable Condition repeated,
            VisitContext visit) {
        var set = withoutRows(given);
        if (set.size() < 2) {
            return Optional.empty();
        }
        var steps = new ArrayList<Step>();
        set.forEach((target, value) ->
                steps.add(new Step(steps.size(), target, value, namesIn(value, repeated))));
        var ordered = readersFirst(steps);
        if (List.copyOf(ordered.keySet()).equals(List.copyOf(set.keySet()))) {
            return Optional.empty();
        }
        if (!statements.checksComputedValues()) {
            statements
                    .connections()
                    .callSiteWarnings()
                    .warn(
                            "on MySQL and MariaDB, an assignment of this update reads the new value"
                                + " of an earlier one: write it first if it needs the old value,"
                                + " and repeat the calculation if it needs the new one (it reads"
                                + " the old value from doudou.defaults 0.7.0 on)");
            return Optional.empty();
        }
        if (ordered.size() < set.size()) {
            throw new StatementRefused(
                    "the assignments of this update read each other's columns, and MySQL and"
                        + " MariaDB would give one of them a new value: lock the row, and compute"
                        + " the values in Java",
                    null);
        }
        if (Visits.batched(visit) != null) {
            throw new StatementRefused(
                    "on MySQL and MariaDB, an assignment of this batch would read the new value of"
                        + " an earlier one: write it first, or pass a list of statements to batch,"
                        + " in a transaction",
                    null);
        }
        return Optional.of(ordered);
    }

    /** jOOQ writes the assignment of a row as one for each column. */
    private static Map<FieldOrRow, FieldOrRowOrSelect> withoutRows(
            Map<? extends FieldOrRow, ? extends FieldOrRowOrSelect> set) {
        var single = new LinkedHashMap<FieldOrRow, FieldOrRowOrSelect>();
        set.forEach((target, value) -> {
            if (target instanceof org.jooq.Row columns && value instanceof org.jooq.Row values) {
                IntStream.range(0, columns.size())
                        .forEach(i -> single.put(columns.fields()[i], values.fields()[i]));
            } else {
                single.put(target, value);
            }
        });
        return single;
    }

    /** Keeps the order where it can, and leaves out the assignments of a cycle. */
    private static Map<FieldOrRow, FieldOrRowOrSelect> readersFirst(List<Step> steps) {
        var ordered = new LinkedHashMap<FieldOrRow, FieldOrRowOrSelect>();
        var waiting = new ArrayList<>(steps);
        for (int i = 0; i < steps.size(); i++) {
            waiting.stream()
                    .filter(step -> waiting.stream().noneMatch(step::changesWhatIsReadBy))
                    .findFirst()
                    .ifPresent(next -> {
                        waiting.removeIf(it -> it.index() == next.index());
                        ordered.put(next.target(), next.value());
                    });
        }
        return ordered;
    }

    /** By their text, which also finds the columns in plain SQL. One name too many costs little. */
    private static Set<String> namesIn(@Nullable QueryPart... parts) {
        var names = new HashSet<String>();
        for (var part : parts) {
            if (part != null && !(part instanceof Param)) {
                for (var words = WORD.matcher(DSL.using(SQLDialect.POSTGRES).render(part));
                        words.find(); ) {
                    Optional.ofNullable(words.group("name"))
                            .ifPresent(it -> names.add(it.toLowerCase(Locale.ROOT)));
                }
            }
        }
        return names;
    }
}
