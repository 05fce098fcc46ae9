package io.doudou.cli.example;

import java.util.List;
import java.util.Optional;

import javax.lang.model.element.RecordComponentElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.PrimitiveType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Types;

/** Compares types ignoring boxing: a {@code long} matches a {@code Long}. */
public record BoxedTypes(Types types) {

    TypeMirror boxed(TypeMirror type) {
        return type instanceof PrimitiveType primitive
                ? types.boxedClass(primitive).asType()
                : type;
    }

    /** The boxed type without annotations, and so not nullable. */
    TypeMirror plain(TypeMirror type) {
        return element(boxed(type)).map(TypeElement::asType).orElse(type);
    }

    boolean areSame(TypeMirror one, TypeMirror other) {
        return types.isSameType(boxed(one), boxed(other));
    }

    Optional<TypeElement> element(TypeMirror type) {
        return types.asElement(type) instanceof TypeElement element
                ? Optional.of(element)
                : Optional.empty();
    }

    /** The components of a record; empty for other types. */
    List<RecordComponentElement> components(TypeMirror type) {
        return element(type)
                .map(each -> ElementFilter.recordComponentsIn(each.getEnclosedElements()))
                .orElse(List.of());
    }

    /** The qualified name of a class; empty for anything else. */
    public String name(TypeMirror type) {
        return element(boxed(type)).map(each -> each.getQualifiedName().toString()).orElse("");
    }
}
