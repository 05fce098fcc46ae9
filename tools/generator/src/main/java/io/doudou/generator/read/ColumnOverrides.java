package io.doudou.generator.read;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/**
 * The {@code @AttributeOverride}s that apply to the components of one embedded record.
 *
 * @param path the components that lead to the record, each followed by an underscore
 * @param columns each {@code @Column} by the name of its component, with dots for nested ones
 */
record ColumnOverrides(String path, Map<String, AnnotationMirror> columns) {

    static final ColumnOverrides NONE = new ColumnOverrides("", Map.of());

    private static final String EMBEDDED = TableReader.PERSISTENCE + "Embedded";

    /** The overrides within an embedded component. Outer ones win. */
    ColumnOverrides within(Element field) {
        var inner = new HashMap<String, AnnotationMirror>();
        for (var each : on(field)) {
            inner.put(name(each), (AnnotationMirror) Annotations.value(each, "column"));
        }
        var prefix = field.getSimpleName() + ".";
        columns.forEach((name, column) -> {
            if (name.startsWith(prefix)) {
                inner.put(name.substring(prefix.length()), column);
            }
        });
        return new ColumnOverrides(path + snake(field) + "_", inner);
    }

    /** The {@code @Column} of a component; an override replaces all of the component's own. */
    Optional<AnnotationMirror> column(Element field) {
        return Optional.ofNullable(columns.get(field.getSimpleName().toString()))
                .or(() -> Annotations.find(field, TableReader.PERSISTENCE + "Column"));
    }

    /** The name for generated code: {@code billing_city} if overridden, otherwise {@code city}. */
    String label(Element field) {
        return (columns.containsKey(field.getSimpleName().toString()) ? path : "") + snake(field);
    }

    /** One error message for each override on a component that would have no effect. */
    static List<String> errors(Element field) {
        var errors = new ArrayList<String>();
        var names = on(field).stream().map(ColumnOverrides::name).toList();
        for (var name : names) {
            if (!Annotations.has(field, EMBEDDED)) {
                errors.add(
                        "@AttributeOverride belongs on a component with @Embedded: for another,"
                                + " write @Column");
            } else if (!isColumn(field, List.of(name.split("\\.", -1)))) {
                errors.add(
                        "@AttributeOverride names %s, which is no column of %s: name a component of the embedded record"
                                .formatted(name, field.getSimpleName()));
            } else if (names.indexOf(name) != names.lastIndexOf(name)) {
                errors.add("@AttributeOverride names %s twice: drop one".formatted(name));
            }
        }
        return errors;
    }

    private static boolean isColumn(Element field, List<String> rest) {
        if (!Annotations.has(field, EMBEDDED)) {
            return rest.isEmpty();
        }
        return !rest.isEmpty()
                && field.asType() instanceof DeclaredType type
                && ElementFilter.fieldsIn(type.asElement().getEnclosedElements()).stream()
                        .filter(each -> each.getSimpleName().contentEquals(rest.getFirst()))
                        .anyMatch(each -> isColumn(each, rest.subList(1, rest.size())));
    }

    private static List<AnnotationMirror> on(Element field) {
        var all = new ArrayList<AnnotationMirror>();
        Annotations.find(field, TableReader.PERSISTENCE + "AttributeOverride").ifPresent(all::add);
        Annotations.find(field, TableReader.PERSISTENCE + "AttributeOverrides")
                .ifPresent(
                        each -> all.addAll(Annotations.nested(Annotations.value(each, "value"))));
        return all;
    }

    private static String name(AnnotationMirror override) {
        return (String) Annotations.value(override, "name");
    }

    private static String snake(Element field) {
        return Cases.toSnake(field.getSimpleName().toString());
    }
}
