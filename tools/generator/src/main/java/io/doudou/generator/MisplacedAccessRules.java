package io.doudou.generator;

import org.jspecify.annotations.Nullable;

import java.util.Set;

import javax.annotation.processing.Messager;
import javax.annotation.processing.RoundEnvironment;
import javax.lang.model.element.Element;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;

/**
 * Warns about security annotations such as {@code @RolesAllowed} on the implementation of a
 * service. They have no effect there, because routes are generated from the interface.
 */
final class MisplacedAccessRules {

    private static final Set<String> SECURITY_ANNOTATIONS =
            Set.of(
                    "io.doudou.service.Authenticated",
                    "io.doudou.service.Public",
                    "jakarta.annotation.security.DenyAll",
                    "jakarta.annotation.security.PermitAll",
                    "jakarta.annotation.security.RolesAllowed");

    private MisplacedAccessRules() {}

    static void warn(
            Set<? extends TypeElement> annotations, RoundEnvironment round, Messager messager) {
        for (var annotation : annotations) {
            if (SECURITY_ANNOTATIONS.contains(annotation.getQualifiedName().toString())) {
                for (var element : round.getElementsAnnotatedWith(annotation)) {
                    warn(annotation, element, messager);
                }
            }
        }
    }

    private static void warn(TypeElement annotation, Element element, Messager messager) {
        var type = element instanceof TypeElement itself ? itself : element.getEnclosingElement();
        if (type instanceof TypeElement owner && owner.getKind().isClass()) {
            var service = serviceOf(owner);
            if (service != null) {
                messager.printWarning(
                        "this annotation has no effect here: put @%s on the interface %s"
                                .formatted(annotation.getSimpleName(), service.getSimpleName()),
                        element);
            }
        }
    }

    /** The service interface that a type implements, directly or indirectly; null if none. */
    private static @Nullable TypeElement serviceOf(TypeElement type) {
        for (var parent : type.getInterfaces()) {
            var found = serviceAt(parent);
            if (found != null) {
                return found;
            }
        }
        return serviceAt(type.getSuperclass());
    }

    private static @Nullable TypeElement serviceAt(TypeMirror type) {
        if (!(type instanceof DeclaredType declared)
                || !(declared.asElement() instanceof TypeElement element)) {
            return null;
        }
        return DoudouProcessor.isService(element) ? element : serviceOf(element);
    }
}
