package io.doudou.generator;

import javax.annotation.processing.ProcessingEnvironment;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;

/** Recognizes the code that an inbox may run in a transaction, and again after a rollback. */
record RepeatedMethods(ProcessingEnvironment environment) {

    /** Whether it implements a method with {@code @Once} or {@code @Topic}. */
    boolean includes(ExecutableElement method) {
        return method.getEnclosingElement() instanceof TypeElement owner
                && isDeclaredIn(owner.asType(), method);
    }

    private boolean isDeclaredIn(TypeMirror type, ExecutableElement method) {
        return type instanceof DeclaredType declared
                && (ElementFilter.methodsIn(declared.asElement().getEnclosedElements()).stream()
                                .anyMatch(it -> declares(it, method))
                        || environment.getTypeUtils().directSupertypes(type).stream()
                                .anyMatch(it -> isDeclaredIn(it, method)));
    }

    private boolean declares(ExecutableElement declaration, ExecutableElement method) {
        var owner = (TypeElement) method.getEnclosingElement();
        return environment.getElementUtils().overrides(method, declaration, owner)
                && (CallScanner.has(declaration, "io.doudou.service.Once")
                        || CallScanner.has(declaration, "io.doudou.service.Topic"));
    }
}
