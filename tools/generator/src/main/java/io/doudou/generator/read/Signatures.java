package io.doudou.generator.read;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.type.TypeVariable;

/**
 * Names types and members in the same way for every compiler, from a source and from a class file.
 * Their {@code toString} differs, and includes annotations.
 */
public final class Signatures {

    private Signatures() {}

    /** A type's qualified name, or that of a member's type with the member behind it. */
    public static String of(Element element) {
        if (element instanceof TypeElement type) {
            return type.getQualifiedName().toString();
        }
        var owner = element.getEnclosingElement() instanceof TypeElement type ? of(type) : "";
        var name = owner + "#" + element.getSimpleName();
        return element instanceof ExecutableElement method
                ? name + list(method.getParameters().stream().map(Element::asType).toList())
                : name;
    }

    /** A type with its arguments. */
    public static String of(TypeMirror type) {
        return switch (type.getKind()) {
            case DECLARED ->
                    of(((DeclaredType) type).asElement())
                            + list(((DeclaredType) type).getTypeArguments());
            case ARRAY -> of(((ArrayType) type).getComponentType()) + "[]";
            case TYPEVAR -> ((TypeVariable) type).asElement().getSimpleName().toString();
            default -> type.getKind().name().toLowerCase(Locale.ROOT);
        };
    }

    private static String list(List<? extends TypeMirror> types) {
        return types.stream().map(Signatures::of).collect(joining(",", "(", ")"));
    }
}
