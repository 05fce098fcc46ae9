package io.doudou.generator.read;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;

/**
 * Decides whether a method is public: it has {@code @Public}, or an interface has it that declares
 * or inherits the method. A method that is declared again does not inherit the annotation.
 */
final class PublicMethods {

    private static final String PUBLIC = "io.doudou.service.Public";

    private PublicMethods() {}

    static boolean isPublic(
            Annotations annotations, ExecutableElement method, TypeElement service) {
        return annotations.has(method, PUBLIC)
                || (method.getEnclosingElement() instanceof TypeElement declaring
                        && isMarkedOnTheWay(annotations, service, declaring, false));
    }

    /** Whether a chain of interfaces from {@code type} to {@code declaring} has the annotation. */
    private static boolean isMarkedOnTheWay(
            Annotations annotations, TypeElement type, Element declaring, boolean isMarkedBelow) {
        boolean isMarked = isMarkedBelow || annotations.has(type, PUBLIC);
        if (type.equals(declaring)) {
            return isMarked;
        }
        for (var parent : type.getInterfaces()) {
            if (parent instanceof DeclaredType declared
                    && declared.asElement() instanceof TypeElement element
                    && isMarkedOnTheWay(annotations, element, declaring, isMarked)) {
                return true;
            }
        }
        return false;
    }
}
