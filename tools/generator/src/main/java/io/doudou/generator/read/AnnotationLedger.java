package io.doudou.generator.read;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;

/**
 * Records which types the readers have reached, and which constraints and annotations of other
 * libraries they have applied. {@link AnnotationAudit} reports all others, so an annotation that a
 * reader overlooks is never dropped in silence.
 */
final class AnnotationLedger {

    /** A serialized type, and the place that first used it. */
    record Reached(TypeElement type, Site site) {}

    private record Attribute(Element element, String annotation, String name) {}

    private final Map<String, Reached> types = new LinkedHashMap<>();
    private final Map<Element, List<AnnotationMirror>> applied = new HashMap<>();
    private final Set<Attribute> attributes = new HashSet<>();

    /** Records a type under the name that the model has for it. */
    void reach(String name, TypeElement type, Site site) {
        types.put(name, new Reached(type, site));
    }

    Collection<Reached> reached() {
        return types.values();
    }

    Optional<TypeElement> type(String name) {
        return Optional.ofNullable(types.get(name)).map(Reached::type);
    }

    void apply(Element element, AnnotationMirror annotation) {
        applied.computeIfAbsent(element, _ -> new ArrayList<>()).add(annotation);
    }

    void applyAttribute(Element element, String annotation, String name) {
        attributes.add(new Attribute(element, annotation, name));
    }

    /** Records the constraints among these annotations. */
    void applyConstraints(Element element, List<? extends AnnotationMirror> annotations) {
        for (var each : Annotations.expandRepeated(annotations)) {
            if (Annotations.isConstraint(each)) {
                apply(element, each);
            }
        }
    }

    boolean isApplied(Element element, AnnotationMirror annotation) {
        return Annotations.contain(applied.getOrDefault(element, List.of()), annotation);
    }

    boolean isApplied(Element element, AnnotationMirror annotation, String attribute) {
        return attributes.contains(new Attribute(element, Annotations.name(annotation), attribute));
    }
}
