package io.doudou.generator.read;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeKind;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;

/** Walks up the hierarchy of a type. */
final class Supertypes {

    private Supertypes() {}

    /** The type itself, and then all that it extends or implements. */
    static Set<TypeElement> of(TypeElement type) {
        var all = new LinkedHashSet<TypeElement>();
        add(type, all);
        return all;
    }

    private static void add(TypeElement type, Set<TypeElement> all) {
        if (all.add(type)) {
            direct(type).forEach(each -> add((TypeElement) each.asElement(), all));
        }
    }

    /** As {@link #of}, without the types of the JDK. */
    static List<TypeElement> outsideJdk(TypeElement type) {
        return of(type).stream()
                .filter(each -> !each.getQualifiedName().toString().startsWith("java."))
                .toList();
    }

    static List<DeclaredType> direct(TypeElement type) {
        return Stream.concat(Stream.of(type.getSuperclass()), type.getInterfaces().stream())
                .filter(each -> each.getKind() == TypeKind.DECLARED)
                .map(DeclaredType.class::cast)
                .toList();
    }

    /**
     * The argument that a supertype has for a type, if that is one of its parameters; else the
     * type.
     */
    static TypeMirror argument(DeclaredType parent, TypeMirror type) {
        int index =
                type instanceof TypeVariable variable
                        ? ((TypeElement) parent.asElement())
                                .getTypeParameters()
                                .indexOf(variable.asElement())
                        : -1;
        return index < 0 || parent.getTypeArguments().isEmpty()
                ? type
                : parent.getTypeArguments().get(index);
    }
}
