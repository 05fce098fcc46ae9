package io.doudou.data;

import org.jooq.Field;
import org.jooq.Param;
import org.jooq.SQL;
import org.jooq.Select;
import org.jooq.Table;
import org.jooq.TableField;
import org.jooq.VisitListener;
import org.jooq.impl.DSL;
import org.jooq.impl.DefaultConfiguration;
import org.jooq.impl.QOM;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Knows the expressions that keep a rule of a column without a check, because they only choose
 * among valid values.
 *
 * @param checked the parameters that {@link UpdateRules} checks
 * @param isBatch whether parameters are placeholders for later values
 */
record ValidValues(SqlRules target, List<Param<?>> checked, boolean isBatch) {

    private static final String NOT_BLANK = "must not be blank";

    boolean keeps(@Nullable Field<?> value, String rule) {
        return switch (value) {
            case GuardedValue<?> _, QOM.Default<?> _ -> true;
            case Param<?> given -> isValid(given);
            case QOM.FieldAlias<?> alias -> keeps(alias.$aliased(), rule);
            case QOM.Excluded<?> inserted -> keeps(target.table().field(inserted.$field()), rule);
            case TableField<?, ?> other when other.getTable() instanceof RecordTable<?> table ->
                    table.declaration(other).filter(it -> has(it, other, rule)).isPresent();
            case QOM.Coalesce<?> first -> allKeep(first.$arg1().stream(), rule);
            case QOM.Nvl<?> first -> allKeep(Stream.of(first.$arg1(), first.$arg2()), rule);
            case QOM.CaseSearched<?> choice ->
                    allKeep(choice.$when().stream().map(it -> it.$2()), rule)
                            && (choice.$else() == null || keeps(choice.$else(), rule));
            case QOM.CaseSimple<?, ?> choice ->
                    allKeep(choice.$when().stream().map(it -> it.$2()), rule)
                            && (choice.$else() == null || keeps(choice.$else(), rule));
            case QOM.ScalarSubquery<?> query ->
                    allKeep(
                            partsOfUnion(query.$arg1()).stream()
                                    .flatMap(it -> Assignment.fields(it).stream()),
                            rule);
            case QOM.Concat text when rule.equals(NOT_BLANK) ->
                    text.$arg1().stream().anyMatch(it -> keeps(it, rule));
            case QOM.Lower text when rule.equals(NOT_BLANK) -> keeps(text.$arg1(), rule);
            case QOM.Upper text when rule.equals(NOT_BLANK) -> keeps(text.$arg1(), rule);
            case null, default -> false;
        };
    }

    private boolean allKeep(Stream<? extends Field<?>> values, String rule) {
        return values.allMatch(it -> keeps(it, rule));
    }

    @SuppressWarnings({"unchecked", "ReferenceEquality"}) // Placeholders have equal values.
    private boolean isValid(Param<?> given) {
        var value = given.getValue();
        if (value != null && !target.field().getType().isInstance(value)) {
            return false;
        }
        if (checked.stream().anyMatch(it -> it == given)) {
            return true;
        }
        try {
            if (value != null) {
                ((Column<Object>) target.column()).check(value);
            }
            return !isBatch || given.isInline();
        } catch (ValueRefused refused) {
            return false;
        }
    }

    /** A column of another type or scale may change the value: 0.001 is no longer positive. */
    @SuppressWarnings("ReferenceEquality") // Each column has one declaration.
    private boolean has(Column<?> source, Field<?> field, String rule) {
        return source == target.column()
                || (source.rules().contains(rule)
                        && !rule.endsWith(Column.OWN_RULE)
                        && field.getType() == target.field().getType()
                        && source.scale().orElse(Integer.MAX_VALUE)
                                <= target.column().scale().orElse(Integer.MAX_VALUE));
    }

    /** The query, and those that a union adds to it, which jOOQ shows only while it renders. */
    static List<Select<?>> partsOfUnion(Select<?> query) {
        var parts = new ArrayList<Select<?>>();
        var listener =
                VisitListener.onVisitStart(visit -> {
                    if (visit.queryPart() instanceof Select<?> part
                            && Stream.of(visit.queryParts())
                                    .noneMatch(ValidValues::hasSubqueries)) {
                        parts.add(part);
                    }
                });
        var _ = DSL.using(new DefaultConfiguration().set(listener)).render(query);
        return parts;
    }

    private static boolean hasSubqueries(Object part) {
        return part instanceof Field || part instanceof Table || part instanceof SQL;
    }
}
