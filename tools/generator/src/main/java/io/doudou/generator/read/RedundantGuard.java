package io.doudou.generator.read;

import io.doudou.generator.model.AccessRule;

import java.util.List;
import java.util.regex.Pattern;

import javax.lang.model.element.AnnotationMirror;
import javax.lang.model.element.Element;
import javax.lang.model.element.ElementKind;
import javax.lang.model.element.ExecutableElement;
import javax.lang.model.element.Modifier;
import javax.lang.model.element.TypeElement;
import javax.lang.model.util.ElementFilter;

/**
 * Recognizes a guard that Doudou does not apply, but whose methods have an access rule that is at
 * least as strict. A guard that is not understood is never redundant.
 */
final class RedundantGuard {

    private static final Pattern ROLE_TEST =
            Pattern.compile("has(?:Any)?(?:Role|Authority)\\('([^()]+)'\\)");

    private final ReaderContext context;
    private final AccessRuleReader rules;

    RedundantGuard(ReaderContext context) {
        this.context = context;
        // In a context of its own, reading neither applies a rule nor reports it again.
        this.rules =
                new AccessRuleReader(
                        ReaderContext.of(context.elements(), context.options(), context.sources()));
    }

    /** Whether the guard of a type or method admits all callers that the service admits. */
    boolean test(UnappliedAnnotation guard, Element part, TypeElement service) {
        var methods =
                ElementFilter.methodsIn(context.elements().getAllMembers(service)).stream()
                        .filter(each -> each.getModifiers().contains(Modifier.ABSTRACT))
                        .filter(each ->
                                part.getKind() != ElementKind.METHOD
                                        || each.getSimpleName().equals(part.getSimpleName()))
                        .toList();
        return guard.isDirect()
                && !methods.isEmpty()
                && methods.stream().allMatch(each -> admits(guard.cause(), rule(each, service)));
    }

    private AccessRule rule(ExecutableElement method, TypeElement service) {
        return Annotations.has(method, TopicsReader.TOPIC)
                ? AccessRule.UNSAID
                : rules.read(method, service, Site.of(service));
    }

    private static boolean admits(AnnotationMirror guard, AccessRule rule) {
        var value = Annotations.given(guard).getOrDefault("value", "");
        return rule.kind() == AccessRule.Kind.NOBODY
                || switch (Annotations.simpleName(guard)) {
                    case "RolesAllowed", "Secured" -> hasOnly(rule, List.of(value.split(", ", -1)));
                    case "Authenticated" -> needsLogin(rule);
                    case "PreAuthorize" -> expressionAdmits(value, rule);
                    default -> false;
                };
    }

    private static boolean expressionAdmits(String expression, AccessRule rule) {
        var roles = ROLE_TEST.matcher(expression);
        return switch (expression) {
            case "permitAll", "permitAll()" -> true;
            case "isAuthenticated()" -> needsLogin(rule);
            default -> roles.matches() && hasOnly(rule, List.of(roles.group(1).split("', *'", -1)));
        };
    }

    private static boolean needsLogin(AccessRule rule) {
        return rule.kind() == AccessRule.Kind.LOGGED_IN || rule.kind() == AccessRule.Kind.IN_ROLE;
    }

    private static boolean hasOnly(AccessRule rule, List<String> roles) {
        return rule.kind() == AccessRule.Kind.IN_ROLE
                && rule.roles().stream()
                        .allMatch(each -> roles.contains(each) || roles.contains("ROLE_" + each));
    }
}
