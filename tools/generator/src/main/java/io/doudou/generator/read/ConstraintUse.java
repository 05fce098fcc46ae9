package io.doudou.generator.read;

import io.doudou.generator.model.Limit;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/**
 * A constraint annotation with the attributes that it has at one place. As a part of a composed
 * constraint, it has those that {@code @OverridesAttribute} passes down.
 *
 * @param given the attributes that do not have their defaults
 * @param outer the constraints that it is a part of
 */
record ConstraintUse(
        TypeElement type, Map<String, AnnotationValue> given, List<TypeElement> outer) {

    static final String STANDARD = "jakarta.validation.constraints.";
    static final String HIBERNATE = "org.hibernate.validator.constraints.";
    private static final String OVERRIDES = "jakarta.validation.OverridesAttribute";

    /** The constraints among these annotations. */
    static List<ConstraintUse> among(List<? extends AnnotationMirror> annotations) {
        return Annotations.expandRepeated(annotations).stream()
                .filter(Annotations::isConstraint)
                .map(ConstraintUse::of)
                .toList();
    }

    static ConstraintUse of(AnnotationMirror annotation) {
        return new ConstraintUse(
                Annotations.type(annotation), Annotations.explicit(annotation), List.of());
    }

    String name() {
        return type.getQualifiedName().toString();
    }

    String simpleName() {
        return type.getSimpleName().toString();
    }

    List<ExecutableElement> members() {
        return ElementFilter.methodsIn(type.getEnclosedElements());
    }

    /** An attribute, given or default; empty if the annotation has none of that name. */
    Optional<AnnotationValue> attribute(String name) {
        return Optional.ofNullable(given.get(name)).or(() -> Annotations.defaultValue(type, name));
    }

    Object value(String name) {
        return attribute(name)
                .orElseThrow(() -> new IllegalArgumentException(name() + " has no member " + name))
                .getValue();
    }

    String text(String name) {
        return attribute(name).map(Annotations::plain).orElse("");
    }

    /** An annotation on the constraint's declaration. */
    Optional<ConstraintUse> meta(String name) {
        return Annotations.find(type, name).map(ConstraintUse::of);
    }

    /** Whether it is checked when no group is asked for. Parts have the groups of the whole. */
    boolean isInDefaultGroup() {
        var groups = text("groups");
        return !outer.isEmpty()
                || groups.isEmpty()
                || groups.contains("jakarta.validation.groups.Default");
    }

    Limit.Composed.Kind composition() {
        return switch (meta(HIBERNATE + "ConstraintComposition")
                .map(each -> each.text("value"))
                .orElse("AND")) {
            case "OR" -> Limit.Composed.Kind.ANY;
            case "ALL_FALSE" -> Limit.Composed.Kind.NONE;
            default -> Limit.Composed.Kind.ALL;
        };
    }

    /** Whether it is {@code @NotNull}, or needs a part that is. */
    boolean hasNotNull() {
        return name().equals(STANDARD + "NotNull")
                || (composition() == Limit.Composed.Kind.ALL
                        && parts().stream().anyMatch(ConstraintUse::hasNotNull));
    }

    /** Whether null fails, as far as that can be known without running a validator. */
    boolean refusesNull() {
        if (name().startsWith(STANDARD)) {
            return Set.of("NotNull", "NotEmpty", "NotBlank").contains(simpleName());
        }
        var parts = parts();
        return switch (composition()) {
            case ALL -> parts.stream().anyMatch(ConstraintUse::refusesNull);
            case ANY ->
                    validators().isEmpty() && parts.stream().allMatch(ConstraintUse::refusesNull);
            case NONE -> !parts.stream().allMatch(ConstraintUse::refusesNull);
        };
    }

    List<TypeElement> validators() {
        return meta("jakarta.validation.Constraint").stream()
                .flatMap(each -> ((List<?>) each.value("validatedBy")).stream())
                .map(each -> ((AnnotationValue) each).getValue())
                .filter(DeclaredType.class::isInstance)
                .map(each -> (TypeElement) ((DeclaredType) each).asElement())
                .toList();
    }

    /** The constraints that it is composed of, without those that contain themselves. */
    List<ConstraintUse> parts() {
        if (name().startsWith(STANDARD)) {
            return List.of();
        }
        var path = Stream.concat(outer.stream(), Stream.of(type)).toList();
        var parts = new ArrayList<ConstraintUse>();
        for (var part : among(type.getAnnotationMirrors())) {
            long index = parts.stream().filter(each -> each.type.equals(part.type)).count();
            if (!path.contains(part.type)) {
                parts.add(new ConstraintUse(part.type, overridden(part, index), path));
            }
        }
        return Collections.unmodifiableList(parts);
    }

    private Map<String, AnnotationValue> overridden(ConstraintUse part, long index) {
        var values = new TreeMap<>(part.given);
        for (var member : members()) {
            var own = member.getSimpleName().toString();
            for (var override : overrides(member)) {
                if (override.text("constraint").equals(part.name())
                        && Math.max(0, (int) override.value("constraintIndex")) == index) {
                    var name = override.text("name");
                    attribute(own)
                            .ifPresent(value -> values.put(name.isEmpty() ? own : name, value));
                }
            }
        }
        return values;
    }

    private static List<ConstraintUse> overrides(ExecutableElement member) {
        return member.getAnnotationMirrors().stream()
                .map(ConstraintUse::of)
                .flatMap(each ->
                        each.name().equals(OVERRIDES + ".List")
                                ? Annotations.nested(each.value("value")).stream()
                                        .map(ConstraintUse::of)
                                : Stream.of(each))
                .filter(each -> each.name().equals(OVERRIDES))
                .toList();
    }
}
