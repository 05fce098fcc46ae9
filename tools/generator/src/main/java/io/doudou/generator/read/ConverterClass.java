package io.doudou.generator.read;

import java.util.List;
import java.util.Optional;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/**
 * A class that implements Doudou's {@code ValueConverter} or JPA's {@code AttributeConverter}.
 *
 * @param converted the program's type
 * @param value the type that it stands for
 */
record ConverterClass(TypeElement type, DeclaredType converted, TypeMirror value) {

    static final String OF_DOUDOU = "io.doudou.service.ValueConverter";
    static final String OF_JPA = "jakarta.persistence.AttributeConverter";

    /**
     * Empty unless it implements that interface for a class, directly or through its supertypes.
     */
    static Optional<ConverterClass> of(TypeElement type, String contract) {
        var arguments = arguments(type, contract);
        return arguments.size() == 2 && arguments.getFirst().getKind() == TypeKind.DECLARED
                ? Optional.of(
                        new ConverterClass(
                                type, (DeclaredType) arguments.getFirst(), arguments.getLast()))
                : Optional.empty();
    }

    private static List<TypeMirror> arguments(TypeElement type, String contract) {
        if (type.getQualifiedName().contentEquals(contract)) {
            return type.getTypeParameters().stream().map(Element::asType).toList();
        }
        for (var parent : Supertypes.direct(type)) {
            var found = arguments((TypeElement) parent.asElement(), contract);
            if (!found.isEmpty()) {
                return found.stream().map(each -> Supertypes.argument(parent, each)).toList();
            }
        }
        return List.of();
    }

    /** Why generated code cannot create it; empty if it can. */
    Optional<String> problem() {
        var modifiers = type.getModifiers();
        boolean isInner =
                type.getEnclosingElement() instanceof TypeElement
                        && !modifiers.contains(Modifier.STATIC)
                        && type.getKind() == ElementKind.CLASS;
        boolean hasConstructor =
                ElementFilter.constructorsIn(type.getEnclosedElements()).stream()
                        .anyMatch(it ->
                                it.getParameters().isEmpty()
                                        && !it.getModifiers().contains(Modifier.PRIVATE));
        return hasConstructor
                        && !isInner
                        && !modifiers.contains(Modifier.ABSTRACT)
                        && !modifiers.contains(Modifier.PRIVATE)
                ? Optional.empty()
                : Optional.of(
                        "the converter %s cannot be created: make it a top-level or static class with a constructor without parameters"
                                .formatted(type.getSimpleName()));
    }
}
