package io.doudou.cli.scaffold;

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
    public static final String EXAMPLE = "example:example-key";

    private static final String SECRET = EXAMPLE.replaceFirst(".*:", "");

    private static final String SCHEME_ROLES = "GDD_LOGIN_SCHEME_ROLES=true\n";

    private final List<String> keyLocations;
    private final boolean hasPasswords;

    /**
     * @param logins in the format of the client settings: {@code header X-Api-Key KEY}, {@code
     *     bearer TOKEN}
     */
    public ExampleLogins(List<String> logins) {
        var words = logins.stream().map(login -> login.split(" ")).toList();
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

    private static boolean isKeyLocation(String kind) {
        return Set.of("header", "query", "cookie").contains(kind);
    }

    /** The values of the service's options, by their names in {@code LoginOptions}. */
    public Map<String, String> options() {
        var options = new LinkedHashMap<String, String>();
        if (!keyLocations.isEmpty()) {
            options.put("API_KEY_IN", String.join(", ", keyLocations));
            options.put("API_KEYS", EXAMPLE);
        }
        if (hasPasswords) {
            options.put("PASSWORDS", EXAMPLE);
        }
        return options;
    }

    /** Whether there are several schemes, so that methods may require one of them by its role. */
    public boolean hasSchemeRoles() {
        return keyLocations.size() + (hasPasswords ? 1 : 0) > 1;
    }

    /**
     * The login setting of a client that gets a role such as {@code header:api_key} or {@code **}.
     */
    public String clientLogin(String role) {
        return switch (role) {
            case "**" -> clientLogin();
            case "basic" -> "basic " + EXAMPLE;
            default -> role.replaceFirst(":", " ") + " " + SECRET;
        };
    }

    /** The login setting of a client that passes authentication: {@code bearer example-key}. */
    public String clientLogin() {
        return keyLocations.isEmpty() ? "basic " + EXAMPLE : keyLocations.getFirst() + " " + SECRET;
    }

    /** The names of the headers, query parameters and cookies with a key, in lower case. */
    public Set<String> keyNames() {
        return keyLocations.stream()
                .filter(location -> location.contains(" "))
                .map(
                        location ->
                                location.substring(location.indexOf(' ') + 1)
                                        .toLowerCase(Locale.ROOT))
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
                                    EXAMPLE));
        }
        if (hasPasswords) {
            lines.append(
                    """

                    # Callers have a name and a password, as in curl -u %1$s. The example is for this machine.
                    GDD_LOGIN_PASSWORDS=%1$s
                    """
                            .formatted(EXAMPLE));
        }
        if (hasSchemeRoles()) {
            lines.append(
                            "\n"
                                    + "# Each valid credential grants the role of its scheme, which"
                                    + " @RolesAllowed may require.\n")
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
