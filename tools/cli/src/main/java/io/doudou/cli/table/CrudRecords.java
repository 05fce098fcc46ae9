package io.doudou.cli.table;

import static java.util.stream.Collectors.joining;

import io.doudou.cli.table.CrudComponent.Input;
import io.doudou.generator.model.Table;
import io.doudou.generator.model.Table.Trait;
import io.doudou.generator.model.Type;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.type.PrimitiveType;
import javax.lang.model.util.Types;

/**
 * Writes the components of a generated service's input and output records. They keep the
 * annotations of the table's record, except those of persistence; only the input has constraints.
 */
record CrudRecords(List<CrudComponent> components, NewSource source, Types types) {

    private static final String LINE = "\n            ";

    String input() {
        return sent().map(this::input).map(each -> LINE + each).collect(joining(","));
    }

    /** The {@code @param} lines of the input, after an empty one. */
    String inputRules() {
        var lines =
                sent().filter(each -> !each.rule().isEmpty())
                        .map(each -> "\n     * @param " + each.name() + " " + each.rule())
                        .collect(joining());
        return lines.isEmpty() ? "" : "\n     *" + lines;
    }

    String output() {
        return components.stream()
                .filter(each -> !each.isSecret())
                .map(each -> LINE + output(each))
                .collect(joining(","));
    }

    private Stream<CrudComponent> sent() {
        return components.stream().filter(each -> each.input() != Input.NONE);
    }

    private String input(CrudComponent component) {
        var input = component.input();
        var type = component.field().asType();
        if (input == Input.OPTIONAL && type.getKind().isPrimitive()) {
            type = types.boxedClass((PrimitiveType) type).asType();
        }
        var constraints =
                annotations(
                        component,
                        each ->
                                isConstraint(each)
                                        && (input == Input.PLAIN
                                                || !CrudComponent.isNamed(each, "NotNull")));
        var nullable = nullable(input == Input.OPTIONAL || isNullable(component));
        var front = new ArrayList<>(annotations(component, each -> !isConstraint(each)));
        if (input == Input.CHANGE) {
            var inner = Stream.concat(constraints.stream(), nullable.stream()).toList();
            front.add(
                    source.name("io.doudou.service.Change")
                            + "<"
                            + source.type(type, inner, _ -> true)
                            + ">");
        } else {
            front.addAll(constraints);
            front.add(source.type(type, nullable, _ -> true));
        }
        return String.join(" ", front) + " " + component.name();
    }

    private String output(CrudComponent component) {
        var parts = new ArrayList<>(annotations(component, each -> !isConstraint(each)));
        parts.add(
                source.type(
                        component.field().asType(),
                        nullable(isNullable(component)),
                        each -> !isConstraint(each)));
        return String.join(" ", parts) + " " + component.name();
    }

    private List<String> nullable(boolean isNullable) {
        return isNullable
                ? List.of("@" + source.name("org.jspecify.annotations.Nullable"))
                : List.of();
    }

    private static boolean isNullable(CrudComponent component) {
        return component.is(Trait.NULLABLE)
                && component.part() instanceof Table.Column column
                && !(column.use().type() instanceof Type.OptionalOf);
    }

    private List<String> annotations(CrudComponent component, Predicate<AnnotationMirror> chosen) {
        return component.field().getAnnotationMirrors().stream()
                .filter(each -> !name(each).startsWith("jakarta.persistence."))
                .filter(each -> !name(each).startsWith("io.doudou.data."))
                .filter(each ->
                        !CrudComponent.isNamed(each, "Nullable")
                                && !CrudComponent.isNamed(each, "JsonIgnore"))
                .filter(chosen)
                .map(source::annotation)
                .toList();
    }

    private static boolean isConstraint(AnnotationMirror annotation) {
        return name(annotation).startsWith("jakarta.validation.")
                || annotation.getAnnotationType().asElement().getAnnotationMirrors().stream()
                        .anyMatch(each -> name(each).equals("jakarta.validation.Constraint"));
    }

    private static String name(AnnotationMirror annotation) {
        return annotation.getAnnotationType().asElement().toString();
    }
}
