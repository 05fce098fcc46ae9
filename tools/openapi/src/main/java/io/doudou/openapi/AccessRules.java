package io.doudou.openapi;

import io.doudou.codec.tree.Json;
import io.doudou.openapi.Method.Annotation;
import io.doudou.openapi.Operations.Operation;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the security requirements of served operations to access annotations. A requirement
 * becomes roles that a caller needs together: the place of each credential, such as {@code bearer};
 * {@code scope:NAME} for each scope; and {@code scheme:NAME} where a credential of another scheme
 * could be sent in that place. Not thread-safe.
 */
final class AccessRules {

    private static final String ROLES_ALLOWED = "jakarta.annotation.security.RolesAllowed";
    private static final Annotation PERMIT_ALL =
            new Annotation("jakarta.annotation.security.PermitAll", null, false);
    private static final Annotation LOGGED_IN =
            new Annotation("io.doudou.service.Authenticated", null, false);

    /** Characters that would end a role in a rule or a setting. */
    private static final Pattern UNSAFE = Pattern.compile("[^\\w:./@*+=~-]");

    private final Node root;
    private final Logins logins;
    private final Omissions omissions;
    private final Map<String, Node> schemes;
    private final Set<String> granted = new TreeSet<>();
    private boolean hasReportedHeader;

    AccessRules(Node root, Logins logins, Omissions omissions) {
        this.root = root;
        this.logins = logins;
        this.omissions = omissions;
        this.schemes = logins.uses();
    }

    static boolean requiresLogin(Annotation annotation) {
        return annotation.equals(LOGGED_IN) || annotation.canonicalName().equals(ROLES_ALLOWED);
    }

    /** The roles in the rules so far that a credential must have been given. */
    List<String> grantedRoles() {
        return List.copyOf(granted);
    }

    /**
     * The rule of an operation; empty if the document has no logins.
     *
     * @throws DocumentProblem if its requirements cannot be read
     */
    Optional<Annotation> of(Operation operation) {
        var needed = requirements(operation);
        if (needed.isEmpty() || needed.stream().anyMatch(each -> each.members().isEmpty())) {
            return requiresHeader(operation)
                    ? Optional.of(LOGGED_IN)
                    : Optional.of(PERMIT_ALL).filter(_ -> !logins.settings().isEmpty());
        }
        if (acceptsEveryScheme(needed)) {
            return Optional.of(LOGGED_IN);
        }
        var rules = needed.stream().map(this::rule).collect(Collectors.toCollection(TreeSet::new));
        return Optional.of(
                rules.size() == 1
                        ? new Annotation(ROLES_ALLOWED, rules.first(), false)
                        : new Annotation(ROLES_ALLOWED, Media.arrayLiteral(rules), true));
    }

    private List<Node> requirements(Operation operation) {
        var misplaced = operation.item().at("security");
        if (!misplaced.items().isEmpty()) {
            throw new DocumentProblem(
                    misplaced.location() + " protects nothing; move it into each operation");
        }
        var own = operation.node().at("security");
        var security = own.exists() ? own : root.at("security");
        if (!isList(security)
                || !security.items().stream()
                        .allMatch(each ->
                                each.isMap()
                                        && each.members().values().stream()
                                                .allMatch(AccessRules::isList))) {
            throw new DocumentProblem(
                    security.location()
                            + " must be a list of schemes with their scopes, such as [{oauth:"
                            + " [read]}]");
        }
        return security.items();
    }

    private static boolean isList(Node node) {
        return !node.exists() || node.value() instanceof Json.Elements;
    }

    private boolean requiresHeader(Operation operation) {
        var header =
                Stream.of(operation.node(), operation.item())
                        .flatMap(Logins::authorizationParameters)
                        .findFirst();
        if (header.isPresent() && !hasReportedHeader) {
            hasReportedHeader = true;
            omissions.add(
                    header.get(),
                    "is the header Authorization, which no method gets: an operation that requires"
                            + " it needs a login; describe that by a security scheme");
        }
        return header.filter(each -> each.isTrue("required")).isPresent();
    }

    private boolean acceptsEveryScheme(List<Node> needed) {
        return needed.stream()
                .filter(each -> each.members().size() == 1)
                .flatMap(each -> each.members().values().stream())
                .filter(use -> use.items().isEmpty())
                .map(Node::name)
                .collect(Collectors.toSet())
                .containsAll(schemes.keySet());
    }

    private String rule(Node requirement) {
        var roles = new TreeSet<String>();
        boolean hasSeveralPlaces =
                logins.settings().stream().map(Logins::role).distinct().count() > 1;
        for (var use : requirement.members().values()) {
            var place = logins.role(use).filter(_ -> hasSeveralPlaces);
            place.ifPresent(roles::add);
            use.items().forEach(scope -> roles.add(grant("scope:", scope.text())));
            if (use.items().isEmpty() && (place.isEmpty() || hasTwin(use))) {
                roles.add(grant("scheme:", use.name()));
            }
        }
        return String.join(" && ", roles);
    }

    /** Whether another scheme has the same credentials; all API keys are in one setting. */
    private boolean hasTwin(Node use) {
        return schemes.values().stream()
                        .filter(each -> credentials(each).equals(credentials(use)))
                        .count()
                > 1;
    }

    private String credentials(Node use) {
        return logins.role(use).map(role -> role.contains(":") ? "key" : role).orElse("");
    }

    private String grant(String prefix, String name) {
        var role =
                prefix
                        + UNSAFE.matcher(name)
                                .replaceAll(found ->
                                        URLEncoder.encode(found.group(), StandardCharsets.UTF_8)
                                                .replace("+", "%20"));
        granted.add(role);
        return role;
    }
}
