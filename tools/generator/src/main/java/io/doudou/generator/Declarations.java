package io.doudou.generator;

import static io.doudou.generator.CallScanner.classOf;
import static io.doudou.generator.CallScanner.has;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Tells what the interfaces of a class declare about its methods. */
record Declarations(ProcessingEnvironment environment) {

    private static final String SERVICE = "io.doudou.service.";

    /** Whether an inbox may run it in a transaction, and again after a rollback. */
    boolean isRepeated(ExecutableElement method) {
        return overriddenBy(method).stream()
                .anyMatch(it -> has(it, SERVICE + "Once") || has(it, SERVICE + "Topic"));
    }

    /** Whether clients and gateways repeat its requests without a key. */
    boolean isRetried(ExecutableElement method) {
        return overriddenBy(method).stream()
                .anyMatch(it -> isOfService(it) && isIdempotent(it) && !isOnce(it));
    }

    /** The method of a service that a call of this one sends, as that of a client does. */
    Optional<ExecutableElement> sentBy(ExecutableElement method) {
        return has(classOf(method), "io.doudou.api.Generated")
                ? overriddenBy(method).stream().filter(Declarations::isOfService).findFirst()
                : Optional.of(method).filter(Declarations::isOfService);
    }

    /** The methods of its supertypes that it implements. */
    List<ExecutableElement> overriddenBy(ExecutableElement method) {
        if (!(classOf(method) instanceof TypeElement owner)) {
            return List.of();
        }
        var supertypes = new LinkedHashSet<TypeElement>();
        addSupertypes(owner.asType(), supertypes);
        return supertypes.stream()
                .flatMap(it -> ElementFilter.methodsIn(it.getEnclosedElements()).stream())
                .filter(it -> environment.getElementUtils().overrides(method, it, owner))
                .toList();
    }

    static boolean isOfService(ExecutableElement method) {
        return has(classOf(method), SERVICE + "Service") || isOnce(method);
    }

    static boolean isOnce(ExecutableElement declaration) {
        return has(declaration, SERVICE + "Once");
    }

    static boolean isRead(ExecutableElement declaration) {
        return verbOf(declaration).equals("Get");
    }

    private static boolean isIdempotent(ExecutableElement declaration) {
        return has(declaration, SERVICE + "Idempotent")
                || Set.of("Get", "Put", "Delete").contains(verbOf(declaration));
    }

    private static String verbOf(ExecutableElement declaration) {
        var verbs = List.of("Get", "Put", "Delete", "Post", "Patch");
        var name = declaration.getSimpleName().toString();
        return Stream.concat(
                        verbs.stream().filter(it -> has(declaration, SERVICE + it)),
                        verbs.stream().filter(it -> name.matches("(?i:" + it + ")([A-Z_].*)?")))
                .findFirst()
                .orElse("Post");
    }

    private void addSupertypes(TypeMirror type, Set<TypeElement> found) {
        for (var each : environment.getTypeUtils().directSupertypes(type)) {
            if (each instanceof DeclaredType declared
                    && declared.asElement() instanceof TypeElement element
                    && !element.getQualifiedName().toString().startsWith("java.")
                    && found.add(element)) {
                addSupertypes(each, found);
            }
        }
    }
}
