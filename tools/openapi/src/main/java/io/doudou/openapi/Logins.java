package io.doudou.openapi;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Converts the security schemes of a document to login settings. A scheme that no setting can
 * express is reported as an omission, and its operations still need a login.
 */
final class Logins {

    private static final String BEARER = "bearer TOKEN";
    private static final String BASIC = "basic NAME:PASSWORD";

    /** HTTP schemes that need a dialogue or a signature, where others send a name and a key. */
    private static final Pattern COMPUTED_SCHEME =
            Pattern.compile(
                    "(?i)digest|negotiate|ntlm|kerberos|mutual|hoba|oauth|vapid|dpop|gnap|concealed|privatetoken|hawk|signature|(scram|aws).*|.*hmac.*");

    /** How descriptions name the word before a key: in an example, in quotes, or in a sentence. */
    private static final List<Pattern> KEY_PREFIXES =
            List.of(
                    Pattern.compile("Authorization: +([A-Za-z][\\w-]*) +[<{$\\[\\w]"),
                    Pattern.compile(
                            "(?i)(?:prefix|prepend|preced)\\w*(?: \\w+){0,4}:?"
                                    + " [\"'`]([a-z][\\w-]*):? ?[\"'`]"),
                    Pattern.compile(
                            "(?:[\"'`]|[Ff]ormat:? |\\b[Ww]ord"
                                    + " )(Bearer|Token|token|Bot|Api-?Key|SSWS|Key)(?:"
                                    + " +[<{$\\[A-Z]|[\"'`]? prefix|,| followed)"),
                    Pattern.compile("\\b(Bearer|Bot)(?:Token| +[<{])"));

    private final Node root;
    private final Side side;
    private final Servers.ServerLocation server;
    private final List<String> settings;

    /** The result of converting a security scheme. */
    private sealed interface Login {}

    private record Supported(String setting) implements Login {}

    private record Unsupported(Node place, String reason) implements Login {}

    Logins(Node root, Side side, Servers.ServerLocation server, Omissions omissions) {
        this.server = server;
        this.root = root;
        this.side = side;
        this.settings = settings(omissions);
    }

    /** The role of the place where a scheme's credential is sent; empty if it is unsupported. */
    Optional<String> role(Node use) {
        return login(use) instanceof Supported login
                ? Optional.of(role(login.setting()))
                : Optional.empty();
    }

    static String role(String setting) {
        var words = setting.split(" ");
        return switch (words[0]) {
            case "basic" -> "basic";
            case "bearer", "oauth2" -> "bearer";
            default -> words[0] + ":" + words[1];
        };
    }

    /**
     * A setting for each scheme, with upper-case placeholders for the credentials. For callers,
     * schemes that are required together share one.
     */
    List<String> settings() {
        return settings;
    }

    private List<String> settings(Omissions omissions) {
        var found = new LinkedHashSet<String>();
        var others = new LinkedHashSet<Unsupported>();
        for (var use : uses().values()) {
            switch (login(use)) {
                case Supported login -> {
                    found.add(login.setting());
                    reportMissingPrefix(use, login, omissions);
                }
                case Unsupported login -> others.add(login);
            }
        }
        if (side == Side.CALLER) {
            found.clear();
            allRequirements()
                    .map(this::setting)
                    .filter(each -> !each.isEmpty())
                    .forEach(found::add);
        }
        if (side == Side.CALLER
                && found.isEmpty()
                && authorizationParameters().findAny().isPresent()) {
            found.add("header Authorization SCHEME KEY");
        }
        var outcome = outcome(found.isEmpty());
        others.forEach(each -> omissions.add(each.place(), outcome + ": " + each.reason()));
        boolean needsFallback =
                side == Side.SERVER
                        && found.isEmpty()
                        && (!others.isEmpty()
                                || authorizationParameters()
                                        .anyMatch(each -> each.isTrue("required")));
        return needsFallback ? List.of(BEARER) : List.copyOf(found);
    }

    /** The supported schemes of a requirement in a row. */
    private String setting(Node requirement) {
        return requirement.members().values().stream()
                .flatMap(use ->
                        login(use) instanceof Supported login
                                ? Stream.of(login.setting())
                                : Stream.<String>empty())
                .distinct()
                .collect(Collectors.joining(" "));
    }

    private void reportMissingPrefix(Node use, Supported login, Omissions omissions) {
        if (side == Side.CALLER && login.setting().equalsIgnoreCase("header Authorization KEY")) {
            omissions.add(
                    root.at("components").at("securitySchemes").at(use.name()),
                    "does not say whether a word comes before the key: if the server wants one, put"
                            + " it in the login setting, as in header Authorization Token KEY");
        }
    }

    /** Such a parameter stands for a login, and no method has it. */
    private Stream<Node> authorizationParameters() {
        return Operations.pathItems(root)
                .flatMap(path -> Stream.concat(Stream.of(path), path.resolvedMembers()))
                .flatMap(Logins::authorizationParameters);
    }

    /** Those of one path or operation. */
    static Stream<Node> authorizationParameters(Node owner) {
        return owner.at("parameters").items().stream()
                .flatMap(each -> each.resolved().stream())
                .filter(each ->
                        each.text("in").equals("header")
                                && each.text("name").equalsIgnoreCase("Authorization"));
    }

    private String outcome(boolean hasNoOther) {
        if (side == Side.CALLER) {
            return "is left out of the login settings";
        }
        return "is left out, and callers send %s in its place"
                .formatted(hasNoOther ? "a bearer token" : "another login of the document");
    }

    /** The first use of each scheme, by its name. */
    Map<String, Node> uses() {
        var uses = new LinkedHashMap<String, Node>();
        allRequirements().forEach(each -> each.members().forEach(uses::putIfAbsent));
        return uses;
    }

    private Stream<Node> allRequirements() {
        var operations = Operations.pathItems(root).flatMap(Node::resolvedMembers);
        return Stream.concat(Stream.of(root), operations)
                .flatMap(each -> each.at("security").items().stream());
    }

    private Login login(Node use) {
        var scheme = root.at("components").at("securitySchemes").at(use.name());
        if (!scheme.exists()) {
            return new Unsupported(use, "the document has no security scheme of this name");
        }
        try {
            return ofScheme(scheme.target());
        } catch (DocumentProblem failure) {
            var reason = String.valueOf(failure.getMessage()).replace(scheme.location() + ": ", "");
            return new Unsupported(scheme, reason);
        }
    }

    private Login ofScheme(Node scheme) {
        return switch (scheme.text("type").toLowerCase(Locale.ROOT)) {
            case "basic" -> new Supported(BASIC);
            case "http" -> ofHttp(scheme);
            case "apikey" -> ofKey(scheme);
            case "oauth2" -> new Supported(ofClientCredentials(scheme));
            case "openidconnect" -> new Supported(BEARER);
            case "mutualtls" -> new Unsupported(scheme, certificates());
            default -> unsupported(scheme, "the type '" + scheme.text("type") + "'");
        };
    }

    /** A missing scheme, or a token format in its place, means a bearer token. */
    private Login ofHttp(Node scheme) {
        var name = scheme.text("scheme");
        boolean isPrefix =
                side == Side.CALLER
                        && name.matches("[\\w-]+")
                        && !COMPUTED_SCHEME.matcher(name).matches();
        return switch (scheme.text("scheme").toLowerCase(Locale.ROOT)) {
            case "basic" -> new Supported(BASIC);
            case "bearer", "jwt", "" -> new Supported(BEARER);
            default ->
                    isPrefix
                            ? new Supported("header Authorization " + name + " KEY")
                            : unsupported(scheme, "the HTTP scheme '" + name + "'");
        };
    }

    private Login ofKey(Node scheme) {
        var in = scheme.text("in");
        var name = scheme.text("name");
        var place = in.toLowerCase(Locale.ROOT) + " " + name;
        boolean mayHavePrefix =
                side == Side.CALLER && place.equalsIgnoreCase("header Authorization");
        var prefix = keyPrefix(scheme).filter(_ -> mayHavePrefix).map(" "::concat).orElse("");
        return place.matches("(header|query|cookie) [^\\s,]+")
                ? new Supported(place + prefix + " KEY")
                : unsupported(scheme, "a key '" + name + "' in '" + in + "'");
    }

    /** OpenAPI has no member for the word before a key, so only name and description tell it. */
    private static Optional<String> keyPrefix(Node scheme) {
        var text = scheme.text("description") + "\n" + scheme.name();
        return KEY_PREFIXES.stream()
                .flatMap(each -> each.matcher(text).results())
                .map(each -> each.group(1))
                .findFirst();
    }

    private static Login unsupported(Node scheme, String what) {
        return new Unsupported(scheme, what.replaceAll("\\p{Cntrl}", "?") + " is not supported");
    }

    private String certificates() {
        return side == Side.CALLER
                ? "set GDD_CLIENT_TLS_CERTIFICATE and GDD_CLIENT_TLS_KEY to send a certificate"
                : "client certificates need TLS and GDD_HTTP_TLS_CLIENT_TRUST";
    }

    /** Only the client credentials flow lets a program get tokens by itself. */
    private String ofClientCredentials(Node scheme) {
        var flow =
                scheme.text("flow").equals("application")
                        ? scheme
                        : scheme.at("flows").at("clientCredentials");
        var address = flow.text("tokenUrl");
        return address.isBlank()
                ? BEARER
                : "oauth2 " + absolute(address.strip()) + " CLIENT_ID CLIENT_SECRET";
    }

    /** A relative URL begins at the server; a placeholder stands for one that has no address. */
    private String absolute(String url) {
        if (url.matches("(?s)([a-zA-Z]+://|\\{).*")) {
            return url;
        }
        var base = (server.address().isEmpty() ? "https://HOST" : server.address());
        try {
            return URI.create(base + server.path() + "/").resolve(url).toString();
        } catch (IllegalArgumentException hasVariables) {
            return base + (url.startsWith("/") ? "" : server.path() + "/") + url;
        }
    }
}
