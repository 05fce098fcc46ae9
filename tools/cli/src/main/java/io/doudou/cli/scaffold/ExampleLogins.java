package io.doudou.cli.scaffold;

import io.doudou.openapi.DocumentSources;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The authentication settings for a service generated from an OpenAPI document, following its
 * security schemes. On a developer's machine clients can use example credentials.
 */
public final class ExampleLogins {

    /** The example user and secret, which are meant only for the developer's machine. */
    private static final String EXAMPLE = "example:example-key";

    private static final String SECRET = EXAMPLE.replaceFirst(".*:", "");

    private static final String SCHEME_ROLES = "GDD_LOGIN_SCHEME_ROLES=true\n";

    private final List<String> keyLocations;
    private final boolean hasPasswords;
    private final List<String> roles;

    /** The settings for the logins and roles of a document. */
    public ExampleLogins(DocumentSources sources) {
        this.roles = sources.roles();
        var words = sources.logins().stream().map(login -> login.split(" ")).toList();
        var kinds = words.stream().map(each -> each[0]).collect(Collectors.toSet());
        boolean hasTokens = kinds.contains("bearer") || kinds.contains("oauth2");
        // Bearer comes first, because without a token it leaves the header to the others.
        this.keyLocations =
                Stream.concat(
                                Stream.of("bearer").filter(_ -> hasTokens),
                                words.stream()
                                        .filter(each -> isKeyLocation(each[0]))
                                        .map(each -> each[0] + " " + each[1]))
                        .toList();
        this.hasPasswords = kinds.contains("basic");
    }

    /** Whether a setting has only the example user, with any roles. */
    public static boolean isExample(String value) {
        return value.matches(EXAMPLE + "(:[^,]*)?");
    }

    private String user() {
        return roles.isEmpty() ? EXAMPLE : EXAMPLE + ":" + String.join(" ", roles);
    }

    /** In quotes if it has spaces, for shells that read the file. */
    private String userInFile() {
        return roles.size() > 1 ? '"' + user() + '"' : user();
    }

    private static boolean isKeyLocation(String kind) {
        return Set.of("header", "query", "cookie").contains(kind);
    }

    /** The values of the service's options, by their names in {@code LoginOptions}. */
    public Map<String, String> options() {
        var options = new LinkedHashMap<String, String>();
        if (!keyLocations.isEmpty()) {
            options.put("API_KEY_IN", String.join(", ", keyLocations));
            options.put("API_KEYS", user());
        }
        if (hasPasswords) {
            options.put("PASSWORDS", user());
        }
        return options;
    }

    /** Whether methods may require a scheme or a scope by its role. */
    public boolean hasSchemeRoles() {
        return keyLocations.size() + (hasPasswords ? 1 : 0) > 1 || !roles.isEmpty();
    }

    /**
     * The login setting of a client that passes a rule such as {@code header:api_key} or {@code
     * **}.
     */
    public String clientLogin(String rule) {
        var logins =
                Stream.of(rule.split(" && "))
                        .filter(role -> !role.equals("**") && !roles.contains(role))
                        .map(role ->
                                role.equals("basic")
                                        ? "basic " + EXAMPLE
                                        : role.replaceFirst(":", " ") + " " + SECRET)
                        .toList();
        return logins.isEmpty() ? clientLogin() : String.join(" ", logins);
    }

    /** The login setting of a client that passes authentication: {@code bearer example-key}. */
    public String clientLogin() {
        return keyLocations.isEmpty() ? "basic " + EXAMPLE : keyLocations.getFirst() + " " + SECRET;
    }

    /** The names of the headers, query parameters and cookies with a key, in lower case. */
    public Set<String> keyNames() {
        return keyLocations.stream()
                .filter(location -> location.contains(" "))
                .map(location ->
                        location.substring(location.indexOf(' ') + 1).toLowerCase(Locale.ROOT))
                .collect(Collectors.toSet());
    }

    /** The lines to add to {@code .env}. */
    String settings() {
        var lines = new StringBuilder();
        if (!keyLocations.isEmpty()) {
            lines.append(
                    """

                    # Callers log in as the document says: %s.
                    # The example works on this machine only. Set keys of your own for all others: without any, every call is refused.
                    GDD_LOGIN_API_KEY_IN=%s
                    GDD_LOGIN_API_KEYS=%s
                    """
                            .formatted(
                                    keyLocations.stream()
                                            .map(ExampleLogins::exampleCredential)
                                            .collect(Collectors.joining(" or ")),
                                    String.join(", ", keyLocations),
                                    userInFile()));
        }
        if (hasPasswords) {
            lines.append(
                    """

                    # Callers have a name and a password, as in curl -u %1$s. The example is for this machine.
                    GDD_LOGIN_PASSWORDS=%2$s
                    """
                            .formatted(EXAMPLE, userInFile()));
        }
        if (hasSchemeRoles()) {
            lines.append(
                            "\n"
                                    + "# Each valid credential grants the role of its scheme, which"
                                    + " @RolesAllowed may require.\n")
                    .append(
                            roles.isEmpty()
                                    ? ""
                                    : "# A token has scope:NAME for its scopes. Give a key only the"
                                            + " scope: and scheme: roles that it needs.\n")
                    .append(SCHEME_ROLES);
        }
        return lines.toString();
    }

    /** The example credentials that a client sends. */
    private static String exampleCredential(String location) {
        var name = location.substring(location.indexOf(' ') + 1);
        return switch (location.split(" ")[0]) {
            case "bearer" -> "Authorization: Bearer " + SECRET;
            case "query" -> "?" + name + "=" + SECRET;
            case "cookie" -> "Cookie: " + name + "=" + SECRET;
            default -> name + ": " + SECRET;
        };
    }

    /** The lines of a Dockerfile with the login settings that are not secret; may be empty. */
    String environment() {
        var keys =
                keyLocations.isEmpty()
                        ? ""
                        : "ENV GDD_LOGIN_API_KEY_IN=\"" + String.join(", ", keyLocations) + "\"\n";
        return hasSchemeRoles() ? keys + "ENV " + SCHEME_ROLES : keys;
    }
}
