package io.doudou.generator.read;

import io.doudou.generator.model.Options;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;
import javax.lang.model.util.Elements;

/**
 * Accounts for the annotations of a class that implements a service or an interface of topics.
 * Doudou applies none of them, but they may repeat those of the interface, and a container applies
 * its own to its beans. A subinterface stands for its lambdas and proxies; only its guards count.
 * An instance is single-use.
 */
public final class ImplementationReader extends ModelReader {

    private static final Set<String> SPRING_BEANS =
            Set.of(
                    "org.springframework.stereotype.Component",
                    "jakarta.inject.Named",
                    "javax.inject.Named");

    private static final Set<String> OTHER_BEANS =
            Set.of(
                    "io.micronaut.context.annotation.Bean",
                    "jakarta.enterprise.context.NormalScope",
                    "jakarta.inject.Scope",
                    "javax.inject.Scope");

    private static final Set<String> CONTROLLERS =
            Set.of(
                    "org.springframework.stereotype.Controller",
                    "io.micronaut.http.annotation.Controller",
                    "jakarta.ws.rs.Path",
                    "javax.ws.rs.Path");

    private final TypeElement implementation;
    private final List<TypeElement> contracts;

    public ImplementationReader(
            Elements elements, Options options, SourceFiles sources, TypeElement type) {
        super(elements, options, sources);
        this.implementation = type;
        // An abstract class is audited with its subclasses, which decide whether it is a bean.
        this.contracts =
                type.getKind().isInterface() || !type.getModifiers().contains(Modifier.ABSTRACT)
                        ? Supertypes.outsideJdk(type).stream().filter(this::isContract).toList()
                        : List.of();
    }

    private boolean isContract(TypeElement type) {
        return type.getKind() == ElementKind.INTERFACE
                && (Annotations.has(type, ServiceReader.SERVICE)
                        || hasRoutes(type)
                        || type.getEnclosedElements().stream()
                                .anyMatch(each -> Annotations.has(each, TopicsReader.TOPIC)));
    }

    /**
     * A class file of 0.4 or earlier lacks {@code @Service}, but has the generated routes beside
     * it.
     */
    private boolean hasRoutes(TypeElement type) {
        var routes = reading.elements().getTypeElement(type.getQualifiedName() + "Routes");
        return routes != null
                && ElementFilter.methodsIn(routes.getEnclosedElements()).stream()
                        .anyMatch(each ->
                                each.getReturnType().toString().equals("io.doudou.http.Routes"));
    }

    @Override
    void audit(AnnotationAudit audit) {
        if (contracts.isEmpty()) {
            if (isPlainClass()) {
                audit.ofPlainClass();
            }
            return;
        }
        var owners = new ArrayList<>(Supertypes.outsideJdk(implementation));
        contracts.forEach(each -> owners.removeAll(Supertypes.of(each)));
        for (var owner : owners) {
            for (var part : AnnotationAudit.parts(owner)) {
                audit.unapplied(part, part, Annotations.within(part))
                        .forEach(each -> report(audit, each, part, owner));
            }
        }
    }

    /** Containers also apply their annotations to controllers and tests, and through supertypes. */
    private boolean isPlainClass() {
        return !implementation.getKind().isInterface()
                && !implementation.getModifiers().contains(Modifier.ABSTRACT)
                && Stream.of(SPRING_BEANS, OTHER_BEANS, CONTROLLERS).noneMatch(this::isMarked)
                && implementation.getEnclosedElements().stream()
                        .flatMap(each -> each.getAnnotationMirrors().stream())
                        .map(Annotations::name)
                        .noneMatch(name ->
                                name.startsWith("org.junit.") || name.startsWith("org.testng."));
    }

    private void report(
            AnnotationAudit audit, UnappliedAnnotation found, Element part, TypeElement owner) {
        var declared = declarations(part);
        boolean isServed = !declared.isEmpty();
        boolean isBean = isBeanFor(Annotations.name(found.cause()));
        if ((isServed && declared.stream().allMatch(each -> repeats(found, each)))
                || (!isServed && !owner.equals(implementation))
                || (isBean && (!isServed || isForContainer(found.family())))) {
            return;
        }
        if (implementation.getKind().isInterface()) {
            if (isServed && found.family().guards()) {
                // Not always an error: a service of another module may extend it.
                audit.report(false, audit.site(part, Site.of(implementation)), found.message());
            }
            return;
        }
        audit.report(
                found.family().guards() && !isBean && isServed && !isRedundant(found, part),
                audit.site(part, Site.of(implementation)),
                message(found, isServed, isBean));
    }

    private boolean isRedundant(UnappliedAnnotation guard, Element part) {
        var redundant = new RedundantGuard(reading);
        return contracts.stream().allMatch(each -> redundant.test(guard, part, each));
    }

    /** The interfaces, their methods or their parameters that a part of the class implements. */
    private List<? extends Element> declarations(Element part) {
        if (part instanceof TypeElement) {
            return contracts;
        }
        if (part.getEnclosingElement() instanceof ExecutableElement method) {
            int index = method.getParameters().indexOf(part);
            return implemented(method).stream()
                    .map(each -> each.getParameters().get(index))
                    .toList();
        }
        return part instanceof ExecutableElement method ? implemented(method) : List.of();
    }

    private List<ExecutableElement> implemented(ExecutableElement method) {
        return contracts.stream()
                .flatMap(each -> Supertypes.outsideJdk(each).stream())
                .flatMap(each -> ElementFilter.methodsIn(each.getEnclosedElements()).stream())
                .filter(each ->
                        each.getSimpleName().equals(method.getSimpleName())
                                && each.getParameters().size() == method.getParameters().size())
                // A method of an unrelated interface overrides nothing, but has the same
                // implementation.
                .filter(each ->
                        method.getModifiers().contains(Modifier.ABSTRACT)
                                || reading.elements().overrides(method, each, implementation))
                .limit(1)
                .toList();
    }

    /** Whether the interface says the same; then the annotation is applied or reported there. */
    private static boolean repeats(UnappliedAnnotation found, Element declaration) {
        var annotations = Annotations.within(declaration);
        if (declaration.getKind() == ElementKind.METHOD
                && !AccessRuleReader.hasRule(declaration)
                && declaration.getEnclosingElement() instanceof TypeElement type) {
            annotations.addAll(type.getAnnotationMirrors());
        }
        return Annotations.contain(annotations, found.written());
    }

    private boolean isForContainer(AnnotationFamily family) {
        return switch (family) {
            case CONTAINER, PERSISTENCE -> true;
            case WEB, DOCUMENT -> isMarked(CONTROLLERS);
            case OPENING, ACCESS_RULE, ROUTE, GUARD, CONSTRAINT, JAVAX, JSON -> false;
        };
    }

    /** Whether the class is a bean of a container that may know this annotation. */
    private boolean isBeanFor(String annotation) {
        return !annotation.startsWith("io.doudou.")
                && (isMarked(SPRING_BEANS)
                        || (!annotation.startsWith("org.springframework.")
                                && isMarked(OTHER_BEANS)));
    }

    private boolean isMarked(Set<String> marks) {
        return implementation.getAnnotationMirrors().stream()
                .flatMap(each -> Annotations.withMetaAnnotations(each).stream())
                .map(Annotations::name)
                .anyMatch(marks::contains);
    }

    private String message(UnappliedAnnotation found, boolean isServed, boolean isBean) {
        if (isBean) {
            return found.family().guards()
                    ? "the bean's container may check this, but does not know Doudou's caller. "
                            + found.message()
                    : found.message();
        }
        boolean isOurs =
                found.family() == AnnotationFamily.ACCESS_RULE
                        || found.family() == AnnotationFamily.OPENING
                        || found.family() == AnnotationFamily.ROUTE
                        || Annotations.isConstraint(found.written());
        return isOurs && isServed && found.isDirect()
                ? "Doudou does not apply the annotations of a class: put @%s on the interface %s"
                        .formatted(
                                Annotations.simpleName(found.written()),
                                contracts.getFirst().getSimpleName())
                : found.message();
    }
}
