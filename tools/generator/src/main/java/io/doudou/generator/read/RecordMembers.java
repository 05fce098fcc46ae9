package io.doudou.generator.read;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;

/**
 * Relates a record's fields, accessors and constructor parameters to its components. The compiler
 * copies an annotation of a component to each of these that its targets allow.
 */
final class RecordMembers {

    private RecordMembers() {}

    /** The annotations of a component, its field and its accessor. */
    static List<AnnotationMirror> annotations(RecordComponentElement component) {
        var all = Annotations.within(component);
        all.addAll(Annotations.within(field(component)));
        if (component.getAccessor() != null) {
            all.addAll(Annotations.within(component.getAccessor()));
        }
        return all;
    }

    /**
     * The field of a component, which has its line number; any other element is returned as it is.
     */
    static Element field(Element element) {
        return element instanceof RecordComponentElement component
                        && component.getEnclosingElement() instanceof TypeElement record
                ? ComponentReader.field(record, component)
                : element;
    }

    /** The component that a part of the record, or of one of its interfaces, stands for. */
    static Optional<Element> component(TypeElement record, Element part) {
        var name = part.getSimpleName().toString();
        return switch (part.getKind()) {
            case FIELD, RECORD_COMPONENT -> named(record, name);
            case METHOD ->
                    ((ExecutableElement) part).getParameters().isEmpty()
                            ? named(record, name)
                                    .or(() ->
                                            named(
                                                    record,
                                                    InvariantReader.property(
                                                            (ExecutableElement) part)))
                            : Optional.empty();
            case PARAMETER -> ofParameter(record, part);
            default -> Optional.empty();
        };
    }

    private static Optional<Element> ofParameter(TypeElement record, Element parameter) {
        // In the Eclipse compiler, the parameters of a compact constructor have no owner.
        if (parameter.getEnclosingElement() instanceof ExecutableElement owner
                && owner.getKind() == ElementKind.METHOD) {
            return replacedBy(record, owner);
        }
        var name = parameter.getSimpleName().toString();
        return named(record, name).or(() -> numbered(record, name));
    }

    /** Lombok's {@code @With} copies a component's type to a method such as {@code withTags}. */
    private static Optional<Element> replacedBy(TypeElement record, ExecutableElement method) {
        var name = method.getSimpleName().toString();
        return record.getRecordComponents().stream()
                .filter(each -> name.equalsIgnoreCase("with" + each.getSimpleName()))
                .filter(_ -> method.getParameters().size() == 1)
                .map(Element.class::cast)
                .findFirst();
    }

    /** A class file may lack the names of a constructor's parameters. */
    private static Optional<Element> numbered(TypeElement record, String name) {
        var components = record.getRecordComponents();
        return IntStream.range(0, components.size())
                .filter(index -> name.equals("arg" + index))
                .<Element>mapToObj(components::get)
                .findFirst();
    }

    private static Optional<Element> named(TypeElement record, String name) {
        return record.getRecordComponents().stream()
                .filter(each -> each.getSimpleName().contentEquals(name))
                .map(Element.class::cast)
                .findFirst();
    }
}
