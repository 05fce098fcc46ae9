package io.doudou.generator;

import io.doudou.generator.read.Annotations;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

import javax.annotation.processing.Messager;
import javax.lang.model.AnnotatedConstruct;
import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.AnnotationValue;
import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.ArrayType;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.type.TypeMirror;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Warns about constraints on return values: they appear in OpenAPI documents but are never
 * validated. This is only a warning because existing programs have such constraints.
 */
final class UncheckedResults {

    private static final String CONSTRAINT = "jakarta.validation.Constraint";

    /** A result is never null, unless its type says so. */
    private static final String NOT_NULL = "jakarta.validation.constraints.NotNull";

    /** The {@code @SuppressWarnings} value for constraints that are meant only as documentation. */
    private static final String SUPPRESSED = "\"doudou\"";

    private UncheckedResults() {}

    static void warn(TypeElement service, Elements elements, Messager messager) {
        for (var method : ElementFilter.methodsIn(elements.getAllMembers(service))) {
            if (method.getModifiers().contains(Modifier.ABSTRACT)
                    && !isSuppressed(method)
                    && !isSuppressed(service)) {
                for (var name : constraints(method)) {
                    messager.printWarning(
                            ("@%s on the result of %s is only documented, never checked:"
                                            + " check it in the method, and write"
                                            + " @SuppressWarnings(%s) here")
                                    .formatted(name, method.getSimpleName(), SUPPRESSED),
                            method);
                }
            }
        }
    }

    static boolean isSuppressed(Element element) {
        return Annotations.find(element, "java.lang.SuppressWarnings").stream()
                .flatMap(each -> each.getElementValues().values().stream())
                .anyMatch(value -> value.toString().contains(SUPPRESSED));
    }

    private static Set<String> constraints(ExecutableElement method) {
        var names = new LinkedHashSet<String>();
        add(method, names);
        addAll(method.getReturnType(), names);
        return names;
    }

    /** Collects the constraint names of a type and of all types that it contains. */
    private static void addAll(TypeMirror type, Set<String> names) {
        add(type, names);
        if (type instanceof DeclaredType declared) {
            declared.getTypeArguments().forEach(each -> addAll(each, names));
        } else if (type instanceof ArrayType array) {
            addAll(array.getComponentType(), names);
        }
    }

    private static void add(AnnotatedConstruct annotated, Set<String> names) {
        annotated.getAnnotationMirrors().forEach(annotation -> add(annotation, names));
    }

    private static void add(AnnotationMirror annotation, Set<String> names) {
        var type = Annotations.type(annotation);
        if (!Annotations.has(type, CONSTRAINT)) {
            annotation.getElementValues().values().forEach(value -> addRepeated(value, names));
        } else if (!Annotations.name(annotation).equals(NOT_NULL)) {
            names.add(type.getSimpleName().toString());
        }
    }

    /** A constraint that is used twice stands in a container annotation. */
    private static void addRepeated(AnnotationValue value, Set<String> names) {
        if (value.getValue() instanceof List<?> values) {
            Annotations.nested(values).forEach(each -> add(each, names));
        }
    }
}
