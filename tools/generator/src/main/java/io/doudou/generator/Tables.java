package io.doudou.generator;

import com.sun.source.util.TreePath;

import java.util.Optional;
import java.util.Set;

import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/** Recognizes the DAO and the jOOQ table of a record in the body of a method. */
final class Tables {

    private static final Set<String> KINDS =
            Set.of("io.doudou.data.Dao", "io.doudou.data.RecordTable");

    private Tables() {}

    /** The record of an expression that is a DAO or a table. */
    static Optional<TypeElement> recordOf(TreePath value, BodyScanner scanner) {
        TypeMirror type = scanner.trees.getTypeMirror(value);
        while (type instanceof DeclaredType declared
                && declared.asElement() instanceof TypeElement element) {
            if (KINDS.contains(element.getQualifiedName().toString())) {
                return declared.getTypeArguments().stream()
                        .findFirst()
                        .map(scanner.environment.getTypeUtils()::asElement)
                        .filter(TypeElement.class::isInstance)
                        .map(TypeElement.class::cast);
            }
            type = element.getSuperclass();
        }
        return Optional.empty();
    }
}
