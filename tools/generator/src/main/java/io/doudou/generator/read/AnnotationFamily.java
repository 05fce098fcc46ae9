package io.doudou.generator.read;

import java.util.List;
import java.util.Optional;

import javax.lang.model.element.AnnotationMirror;

/**
 * The annotations that the compiler accounts for, by package. The first family that has a prefix of
 * an annotation's name is its family.
 */
enum AnnotationFamily {
    /** Doudou's own annotations that admit more callers. */
    OPENING(
            "put it on the service's interface or on its abstract method",
            "jakarta.annotation.security.PermitAll",
            "io.doudou.service.Public"),
    /** Doudou's own annotations that admit fewer callers. */
    ACCESS_RULE(
            "put it on the service's interface or on its abstract method",
            "jakarta.annotation.security.RolesAllowed",
            "jakarta.annotation.security.DenyAll",
            "io.doudou.service.Authenticated"),
    /** Doudou's own annotations of HTTP, which only an interface applies. */
    ROUTE(
            "put it on the service's interface or on its abstract method",
            "io.doudou.service.Body",
            "io.doudou.service.Cookie",
            "io.doudou.service.Delete",
            "io.doudou.service.Get",
            "io.doudou.service.Head",
            "io.doudou.service.Header",
            "io.doudou.service.Patch",
            "io.doudou.service.Path",
            "io.doudou.service.Post",
            "io.doudou.service.Put",
            "io.doudou.service.Query",
            "io.doudou.service.Status"),
    GUARD(
            "write Jakarta's @RolesAllowed or @DenyAll, or @Authenticated, on the interface",
            "javax.annotation.security.RolesAllowed",
            "javax.annotation.security.DenyAll",
            "org.springframework.security.access.",
            "org.springframework.security.authorization.",
            "org.springframework.security.core.annotation.",
            "io.micronaut.security.annotation.",
            "io.quarkus.security.",
            "org.apache.shiro.authz.annotation."),
    CONSTRAINT(
            "put constraints on the parameters of a service's abstract methods, or on records and"
                    + " their components",
            "jakarta.validation.",
            "org.hibernate.validator.",
            "io.doudou.service.MultipleOf",
            "io.doudou.service.Distinct"),
    JAVAX(
            "import it from jakarta instead of javax",
            "javax.validation.",
            "javax.annotation.security."),
    JSON(
            "remove it, and give the record the components that its JSON has",
            "com.fasterxml.jackson.",
            "tools.jackson.",
            "org.codehaus.jackson.",
            "com.google.gson.",
            "jakarta.json.bind.",
            "javax.json.bind.",
            "io.micronaut.serde.",
            "jakarta.xml.bind.annotation.XmlTransient",
            "javax.xml.bind.annotation.XmlTransient",
            "java.beans.Transient"),
    DOCUMENT(
            "write a doc comment; the rest of the document follows from types and constraints",
            "io.swagger.",
            "org.springdoc.",
            "org.eclipse.microprofile.openapi."),
    WEB(
            "remove it; routes follow from the interface and the annotations of io.doudou.service",
            "org.springframework.web.bind.",
            "org.springframework.web.service.",
            "org.springframework.format.",
            "org.springframework.data.web.",
            "jakarta.ws.rs.",
            "javax.ws.rs.",
            "io.micronaut.http."),
    PERSISTENCE(
            "use the annotations of jakarta.persistence, or set the value in Java",
            "javax.persistence.",
            "org.springframework.data.",
            "org.hibernate.annotations.",
            "io.micronaut.data."),
    /** Annotations that a container applies to its beans. */
    CONTAINER(
            "it needs a bean of its container; without one, do the same in plain Java",
            "org.springframework.",
            "io.micronaut.",
            "jakarta.transaction.",
            "javax.transaction.");

    private final String advice;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> prefixes;

    AnnotationFamily(String advice, String... prefixes) {
        this.advice = advice;
        this.prefixes = List.of(prefixes);
    }

    static Optional<AnnotationFamily> of(AnnotationMirror annotation) {
        var name = Annotations.name(annotation);
        for (var family : values()) {
            for (var prefix : family.prefixes) {
                if (name.startsWith(prefix)) {
                    return Optional.of(family);
                }
            }
        }
        return Annotations.isConstraint(annotation) ? Optional.of(CONSTRAINT) : Optional.empty();
    }

    /** What to do about an annotation that has no counterpart of its own. */
    String advice() {
        return advice;
    }

    boolean guards() {
        return this == ACCESS_RULE || this == GUARD;
    }
}
