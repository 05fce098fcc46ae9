package io.doudou.generator.read;

import io.doudou.generator.model.Callers;

import java.util.List;
import java.util.stream.Stream;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;

/**
 * Reads the access rule of a method from the Jakarta security annotations: on the method, otherwise
 * on the declaring interface, otherwise on the service interface.
 */
final class CallersReader {

    private static final String PACKAGE = "jakarta.annotation.security.";
    private static final String ANYONE = PACKAGE + "PermitAll";
    private static final String IN_ROLE = PACKAGE + "RolesAllowed";
    private static final String NOBODY = PACKAGE + "DenyAll";

    /** The role that every authenticated caller has (Jakarta Servlet, 13.8). */
    private static final String ALL_ROLES = "**";

    private final Reading reading;

    CallersReader(Reading reading) {
        this.reading = reading;
    }

    Callers read(ExecutableElement method, TypeElement service, Site here) {
        for (var element : List.<Element>of(method, declaring(method, service), service)) {
            var callers = read(element, here);
            if (callers.kind() != Callers.Kind.UNSAID) {
                return callers;
            }
        }
        return Callers.UNSAID;
    }

    private static Element declaring(ExecutableElement method, TypeElement service) {
        return method.getEnclosingElement() instanceof TypeElement type ? type : service;
    }

    private Callers read(Element element, Site here) {
        var explicit =
                Stream.of(ANYONE, IN_ROLE, NOBODY)
                        .filter(name -> reading.annotations().has(element, name))
                        .toList();
        if (explicit.size() > 1) {
            reading.refuse(
                    here,
                    "keep one of @PermitAll, @RolesAllowed and @DenyAll: they are mutually"
                            + " exclusive");
        }
        if (explicit.isEmpty()) {
            return Callers.UNSAID;
        }
        return switch (explicit.getFirst()) {
            case ANYONE -> new Callers(Callers.Kind.ANYONE, List.of());
            case NOBODY -> new Callers(Callers.Kind.NOBODY, List.of());
            default -> inRole(roles(element), here);
        };
    }

    private List<String> roles(Element element) {
        var annotation = reading.annotations().find(element, IN_ROLE).orElseThrow();
        return Annotations.texts(reading.annotations().value(annotation, "value"));
    }

    private Callers inRole(List<String> roles, Site here) {
        if (roles.isEmpty()) {
            reading.refuse(here, "the list of roles is empty: name a role, or write @DenyAll");
        }
        for (var role : roles) {
            if (role.isBlank() || !role.equals(role.strip())) {
                reading.refuse(
                        here, "no caller has the role \"" + role + "\": check the spaces in it");
            }
        }
        return roles.contains(ALL_ROLES)
                ? new Callers(Callers.Kind.LOGGED_IN, List.of())
                : new Callers(Callers.Kind.IN_ROLE, roles.stream().distinct().toList());
    }
}
