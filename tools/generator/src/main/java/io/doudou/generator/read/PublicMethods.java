package io.doudou.generator.read;

import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/**
 * Decides whether a method is public: it has {@code @Public}, or an interface has it that declares
 * or inherits the method. A method that is declared again does not inherit the annotation.
 */
final class PublicMethods {

    private static final String PUBLIC = "io.doudou.service.Public";

    private PublicMethods() {}

    static boolean isPublic(ExecutableElement method, TypeElement service) {
        return Annotations.has(method, PUBLIC)
                || Supertypes.of(service).stream()
                        .filter(each -> Annotations.has(each, PUBLIC))
                        .anyMatch(
                                each -> Supertypes.of(each).contains(method.getEnclosingElement()));
    }
}
