package io.doudou.generator.read;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;

/**
 * Finds the types whose declarations can change the code that is generated for an interface or
 * table. It may find too many, which costs only a needless generation.
 */
final class UsedTypes {

    /** No project compiles these. */
    private static final List<String> LIBRARIES =
            List.of("java.", "javax.", "jakarta.", "org.jspecify.", "io.doudou.service.");

    private final Set<String> seen = new HashSet<>();
    private final Deque<TypeElement> waiting = new ArrayDeque<>();
    private final SortedMap<String, TypeElement> found = new TreeMap<>();

    private UsedTypes() {}

    /** The top-level types by their names, with that of the owner itself. */
    static SortedMap<String, TypeElement> of(TypeElement owner) {
        var search = new UsedTypes();
        search.add(owner);
        // Of a gateway's class, only the record that it names counts.
        Annotations.find(owner, GatewayErrorsReader.ANNOTATION).ifPresent(search::add);
        while (!search.waiting.isEmpty()) {
            search.visit(search.waiting.pop());
        }
        return search.found;
    }

    private void add(TypeElement type) {
        var name = type.getQualifiedName().toString();
        if (LIBRARIES.stream().noneMatch(name::startsWith)
                && Nesting.isDescribed(type)
                && seen.add(name)) {
            var topLevel = Nesting.outermost(type);
            found.put(topLevel.getQualifiedName().toString(), topLevel);
            waiting.add(type);
        }
    }

    private void visit(TypeElement type) {
        Stream.concat(type.getInterfaces().stream(), type.getPermittedSubclasses().stream())
                .forEach(this::add);
        type.getAnnotationMirrors().forEach(this::add);
        for (var member : type.getEnclosedElements()) {
            if (member instanceof ExecutableElement method) {
                visit(method, method.getReturnType());
                method.getParameters().forEach(each -> visit(each, each.asType()));
            } else if (!(member instanceof TypeElement)) {
                visit(member, member.asType());
            }
        }
    }

    private void visit(Element member, TypeMirror type) {
        Annotations.within(member).forEach(this::add);
        add(type);
    }

    private void add(TypeMirror type) {
        if (type.getKind() == TypeKind.DECLARED) {
            add((TypeElement) ((DeclaredType) type).asElement());
            ((DeclaredType) type).getTypeArguments().forEach(this::add);
        } else if (type.getKind() == TypeKind.ARRAY) {
            add(((ArrayType) type).getComponentType());
        }
    }

    private void add(AnnotationMirror annotation) {
        add(Annotations.type(annotation));
        annotation.getElementValues().values().forEach(this::add);
    }

    private void add(AnnotationValue value) {
        switch (value.getValue()) {
            case TypeMirror type -> add(type);
            case AnnotationMirror nested -> add(nested);
            case List<?> values -> values.forEach(each -> add((AnnotationValue) each));
            case null, default -> {}
        }
    }
}
