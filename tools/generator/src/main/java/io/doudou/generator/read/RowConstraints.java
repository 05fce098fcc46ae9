package io.doudou.generator.read;

import static io.doudou.release.StricterRule.CONSTRAINTS_OF_ROWS;

import io.doudou.generator.model.Constraint;
import io.doudou.generator.model.Limit;
import io.doudou.generator.model.NestedConstraints;
import io.doudou.generator.model.Service;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.TypeUse;
import io.doudou.release.StricterRule;

import java.util.List;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/** Reads the validation constraints that a DAO checks before it writes, and names the others. */
record RowConstraints(ReaderContext context) {

    /** The longest {@code varchar} that every database has. */
    private static final int LENGTH_MAX = 16_000;

    /** The type with the constraints that the DAO checks: none with earlier defaults. */
    TypeUse checked(TypeUse use, Site here) {
        if (CONSTRAINTS_OF_ROWS.binds(context.options().defaults())) {
            return use;
        }
        if (hasConstraints(use)) {
            context.problems()
                    .tolerate(
                            here,
                            "the DAO stores values that break this constraint (it refuses them from %s %s on)"
                                    .formatted(StricterRule.PROPERTY, CONSTRAINTS_OF_ROWS.since()));
        }
        return Table.Column.UNCHECKED;
    }

    private static boolean hasConstraints(TypeUse use) {
        return !use.constraints().isEmpty()
                || use.contained().filter(RowConstraints::hasConstraints).isPresent();
    }

    /**
     * Widens a column's default size, so that it holds what {@code @Size} or {@code @Digits} allow.
     */
    static Table.Size widened(Table.Size size, TypeUse checked) {
        var limits =
                Stream.of(checked, checked.value())
                        .flatMap(each -> each.constraints().stream())
                        .map(Constraint::limit)
                        .flatMap(each -> each.parts().stream());
        for (var limit : limits.toList()) {
            if (limit instanceof Limit.Length(_, int max)
                    && size.length() > 0
                    && max > size.length()
                    && max != Integer.MAX_VALUE) {
                return max > LENGTH_MAX ? Table.Size.ANY : new Table.Size(max, 0, 0);
            }
            if (limit instanceof Limit.Digits(int integer, int fraction)
                    && size.precision() > 0
                    && fraction > size.scale()) {
                return new Table.Size(0, integer + fraction, fraction);
            }
        }
        return size;
    }

    /** Warns of the constraints within a JSON column, which earlier defaults do not check. */
    void nameUnchecked(TypeUse document, Service declarations, Site here) {
        var rule = StricterRule.RULES_IN_STATEMENTS;
        if (!rule.binds(context.options().defaults())
                && context.problems().list().isEmpty()
                && !context.problems().isUnresolved()
                && NestedConstraints.existIn(document, declarations)) {
            context.problems()
                    .tolerate(
                            here,
                            "the DAO stores JSON that breaks the constraints of its records (it refuses that from %s %s on)"
                                    .formatted(StricterRule.PROPERTY, rule.since()));
        }
    }

    /** Warns of constraints on the record itself and on its own methods. */
    void nameUnchecked(TypeElement record, Site site) {
        var methods =
                ElementFilter.methodsIn(record.getEnclosedElements()).stream()
                        .filter(each -> context.elements().recordComponentFor(each) == null);
        Stream.<Element>concat(Stream.of(record), methods)
                .map(Element::getAnnotationMirrors)
                .map(Annotations::expandRepeated)
                .flatMap(List::stream)
                .filter(Annotations::isConstraint)
                .map(each ->
                        "a DAO checks only constraints of components, not @%s on a record or method: write @Table(check = ...) for the table, and keep this one on the record of a request"
                                .formatted(Annotations.simpleName(each)))
                .forEach(message -> context.problems().tolerate(site, message));
    }
}
