package io.doudou.generator.read;

import io.doudou.generator.model.AccessRule;
import io.doudou.release.StricterRule;

import java.util.List;

import javax.lang.model.element.Element;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.TypeElement;
import javax.lang.model.type.DeclaredType;
import javax.lang.model.util.ElementFilter;

/**
 * Reads the access rule of a method from its security annotations: on the method, otherwise on the
 * declaring interface, otherwise on the service interface.
 */
final class AccessRuleReader {

    private static final String PACKAGE = "jakarta.annotation.security.";
    private static final String ANYONE = PACKAGE + "PermitAll";
    private static final String IN_ROLE = PACKAGE + "RolesAllowed";
    private static final String NOBODY = PACKAGE + "DenyAll";
    private static final String LOGGED_IN = "io.doudou.service.Authenticated";
    private static final List<String> RULES = List.of(ANYONE, LOGGED_IN, IN_ROLE, NOBODY);

    /** The role that every authenticated caller has (Jakarta Servlet, 13.8). */
    private static final String ALL_ROLES = "**";

    private final ReaderContext context;

    AccessRuleReader(ReaderContext context) {
        this.context = context;
    }

    static boolean hasRule(Element element) {
        return RULES.stream().anyMatch(name -> Annotations.has(element, name));
    }

    /** Records the annotations that decide who may call. */
    static void apply(Element element, AnnotationLedger ledger) {
        for (var each : element.getAnnotationMirrors()) {
            if (RULES.contains(Annotations.name(each))) {
                ledger.apply(element, each);
            }
        }
    }

    AccessRule read(ExecutableElement method, TypeElement service, Site here) {
        apply(method, context.ledger());
        apply(declaring(method, service), context.ledger());
        var rule = effective(method, service, here);
        if (!hasRule(method) && declaring(method, service) instanceof TypeElement owner) {
            checkOverridden(method, owner, rule, here);
        }
        return rule;
    }

    /** A method that is declared again leaves the interface whose rule it had. */
    private void checkOverridden(
            ExecutableElement method, TypeElement type, AccessRule rule, Site here) {
        for (var parent : type.getInterfaces()) {
            var base = (TypeElement) ((DeclaredType) parent).asElement();
            if (!overridesIn(base, method)) {
                checkOverridden(method, base, rule, here);
            } else if (hasRule(base) && isLost(read(base, here), rule)) {
                context.report(
                        StricterRule.CLOSED_BY_DEFAULT,
                        here,
                        "the access rule of %s does not hold for a method that is declared again: write its rule on this method"
                                .formatted(base.getSimpleName()));
            }
        }
    }

    private static boolean isLost(AccessRule lost, AccessRule rule) {
        return lost.kind() != AccessRule.Kind.ANYONE && !lost.equals(rule);
    }

    private boolean overridesIn(TypeElement base, ExecutableElement method) {
        var owner = (TypeElement) method.getEnclosingElement();
        return ElementFilter.methodsIn(base.getEnclosedElements()).stream()
                .anyMatch(it -> context.elements().overrides(method, it, owner));
    }

    private AccessRule effective(ExecutableElement method, TypeElement service, Site here) {
        for (var element : List.<Element>of(method, declaring(method, service), service)) {
            var rule = read(element, here);
            if (rule.kind() != AccessRule.Kind.UNSAID) {
                return rule;
            }
        }
        return AccessRule.UNSAID;
    }

    private static Element declaring(ExecutableElement method, TypeElement service) {
        return method.getEnclosingElement() instanceof TypeElement type ? type : service;
    }

    private AccessRule read(Element element, Site here) {
        var explicit = RULES.stream().filter(name -> Annotations.has(element, name)).toList();
        if (explicit.size() > 1) {
            context.reportError(
                    here,
                    "keep one of @PermitAll, @Authenticated, @RolesAllowed and @DenyAll: they are"
                            + " mutually exclusive");
        }
        if (explicit.isEmpty()) {
            return AccessRule.UNSAID;
        }
        return switch (explicit.getFirst()) {
            case ANYONE -> new AccessRule(AccessRule.Kind.ANYONE, List.of());
            case LOGGED_IN -> new AccessRule(AccessRule.Kind.LOGGED_IN, List.of());
            case NOBODY -> new AccessRule(AccessRule.Kind.NOBODY, List.of());
            default -> inRole(roles(element), here);
        };
    }

    private List<String> roles(Element element) {
        var annotation = Annotations.find(element, IN_ROLE).orElseThrow();
        return Annotations.texts(annotation, "value");
    }

    private AccessRule inRole(List<String> roles, Site here) {
        if (roles.isEmpty()) {
            context.reportError(here, "the list of roles is empty: name a role, or write @DenyAll");
        }
        for (var role : roles) {
            if (role.isBlank() || !role.equals(role.strip())) {
                context.reportError(
                        here, "no caller has the role \"" + role + "\": check the spaces in it");
            }
        }
        return roles.contains(ALL_ROLES)
                ? new AccessRule(AccessRule.Kind.LOGGED_IN, List.of())
                : new AccessRule(AccessRule.Kind.IN_ROLE, roles.stream().distinct().toList());
    }
}
