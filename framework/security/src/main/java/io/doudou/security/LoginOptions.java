package io.doudou.security;

import io.doudou.api.Api;
import io.doudou.option.Option;

import java.time.Duration;
import java.util.List;

/** The settings of logins. */
@Api
public final class LoginOptions {

    /**
     * The URL of the OpenID Connect issuer whose tokens are accepted, exactly as in the claim
     * {@code iss}. Its keys are found by discovery. Empty: tokens are not accepted.
     */
    public static final Option<String> ISSUER =
            Option.text("GDD_LOGIN_ISSUER", "")
                    .where(
                            text -> text.isEmpty() || text.matches("https?://[^?#\\s]+"),
                            "an address such as https://login.example.com/realms/city");

    /**
     * This service's name at the issuer, which tokens must have in the claim {@code aud}. Required
     * with {@link #ISSUER}. Of several names, separated by commas, a token needs one.
     */
    public static final Option<String> AUDIENCE = Option.text("GDD_LOGIN_AUDIENCE", "");

    /**
     * The URL of the issuer's key set (JWKS), for an issuer without discovery. Empty: the URL in
     * its discovery document.
     */
    public static final Option<String> KEY_SET = Option.text("GDD_LOGIN_KEY_SET", "");

    /**
     * The URL under which this program reaches {@link #ISSUER}, if it cannot reach the public one:
     * {@code http://keycloak:8080/realms/city}. It is used for discovery, keys and token requests;
     * browsers still go to the public URL.
     */
    public static final Option<String> INTERNAL_URL =
            Option.text("GDD_LOGIN_INTERNAL_URL", "")
                    .where(
                            text -> text.isEmpty() || text.matches("https?://[^?#\\s]+"),
                            "an address such as http://keycloak:8080/realms/city");

    /**
     * Makes this service the issuer of {@link #ISSUER}: private RSA keys in PKCS #8, as PEM or
     * Base64, separated by commas and the same on all nodes. The first signs tokens; all are
     * published and accepted.
     */
    public static final Option<String> SIGNING_KEYS =
            Option.text("GDD_LOGIN_SIGNING_KEYS", "").secret();

    /**
     * The claims with the roles of a caller, separated by commas; a dot selects a nested claim.
     * Their values are lists, or texts with spaces between the roles. With the defaults of 0.5.0,
     * {@code groups} counts only if this setting is given.
     */
    public static final Option<String> ROLES =
            Option.text("GDD_LOGIN_ROLES", "roles,groups,realm_access.roles");

    /**
     * The claim with the caller's name. Choose one that is never reassigned to another person. Of
     * several, separated by commas, the first that a token has counts.
     */
    public static final Option<String> NAME = Option.text("GDD_LOGIN_NAME", "sub");

    /**
     * The tenant ids whose tokens are accepted, separated by commas, when {@link #ISSUER} is a
     * multi-tenant URL of Microsoft Entra ID. {@code *} accepts every tenant; anyone can create
     * one.
     */
    public static final Option<String> TENANTS = Option.text("GDD_LOGIN_TENANTS", "");

    /**
     * The callers that may send an ID token in place of an access token, as Google's service
     * accounts do: subjects or verified e-mail addresses, separated by commas. {@code *} accepts
     * all; at Google, anyone can get an ID token for any audience.
     */
    public static final Option<String> ID_TOKENS = Option.text("GDD_LOGIN_ID_TOKENS", "");

    /**
     * Issuers that are accepted beside {@link #ISSUER}, separated by commas: a label, the URL and
     * parameters, as in {@code partner=https://login.partner.example audience=books roles=groups}.
     * The names of their callers begin with the label and a colon.
     */
    public static final Option<String> OTHER_ISSUERS = Option.text("GDD_LOGIN_OTHER_ISSUERS", "");

    /**
     * A file with a bearer token for reading the issuer's discovery document and keys, such as that
     * of a Kubernetes service account. Empty: they are public.
     */
    public static final Option<String> TOKEN_FILE = Option.text("GDD_LOGIN_TOKEN_FILE", "");

    /**
     * How long an issuer may take to accept a connection, and then to respond. Callers that need
     * its keys or a refreshed token wait this long while it hangs.
     */
    public static final Option<Duration> TIMEOUT =
            Option.duration("GDD_LOGIN_TIMEOUT", Duration.ofSeconds(10))
                    .within(Duration.ofMillis(100), Duration.ofMinutes(5));

    /**
     * How far the clocks of this machine and of the issuer may differ. Tokens are accepted for this
     * long after they have expired.
     */
    public static final Option<Duration> CLOCK_SKEW =
            Option.duration("GDD_LOGIN_CLOCK_SKEW", Duration.ofSeconds(30))
                    .within(Duration.ZERO, Duration.ofMinutes(1));

    /**
     * A PEM file with the trusted certificates for the issuer. Empty: those of the JDK and of
     * {@code GDD_CLIENT_TRUST}.
     */
    public static final Option<String> TRUST = Option.text("GDD_LOGIN_TRUST", "");

    /**
     * The OAuth client id of this program. With it, the calls of jobs, event receivers and start-up
     * code have the program's own token, for the services that {@code GDD_LOGIN_FORWARD} allows.
     */
    public static final Option<String> CLIENT_ID = Option.text("GDD_LOGIN_CLIENT_ID", "");

    /** The secret of {@link #CLIENT_ID}. Session cookies are encrypted with it. */
    public static final Option<String> CLIENT_SECRET =
            Option.text("GDD_LOGIN_CLIENT_SECRET", "").secret();

    /**
     * Additional parameters of this program's token request and of browser logins, separated by
     * commas: {@code audience=library}, {@code scope=library.read}.
     */
    public static final Option<String> CLIENT_FIELDS = Option.text("GDD_LOGIN_CLIENT_FIELDS", "");

    /**
     * Programs that log in by a key: names, keys and roles, as in {@code shop:3f9c1e:reader
     * librarian,cron:77aa02}. A key may be given by its hash, {@code sha256=9f86d0...}.
     */
    public static final Option<String> API_KEYS = Option.text("GDD_LOGIN_API_KEYS", "").secret();

    /**
     * Where requests send a key of {@link #API_KEYS}: {@code header X-API-Key}, {@code query
     * api_key}, {@code cookie session}, or {@code bearer} for {@code Authorization: Bearer} and the
     * key, unless there is an issuer. Separate several by commas. URLs end up in logs of proxies
     * and browsers, so prefer a header.
     */
    public static final Option<String> API_KEY_IN =
            Option.text("GDD_LOGIN_API_KEY_IN", "header X-API-Key")
                    .where(
                            text -> parts(text).stream().allMatch(ApiKeyLocation::isValid),
                            "places such as header X-API-Key, query api_key, cookie session or"
                                    + " bearer");

    /** People that log in by name and password, written as {@link #API_KEYS}. */
    public static final Option<String> PASSWORDS = Option.text("GDD_LOGIN_PASSWORDS", "").secret();

    /**
     * Roles of programs that log in by a client certificate, by the name in it: {@code
     * shop.example=reader librarian,cron.example=reader}. Needs {@code GDD_HTTP_TLS_CLIENT_TRUST}.
     */
    public static final Option<String> CERTIFICATES = Option.text("GDD_LOGIN_CERTIFICATES", "");

    /**
     * Gives callers a role for each valid credential in their request: {@code bearer}, {@code
     * basic}, or the location of an API key, such as {@code header:X-API-Key}; and {@code
     * scope:NAME} for each scope of a token. Turn it on when methods require a certain scheme; all
     * credentials of a request are then verified.
     */
    public static final Option<Boolean> SCHEME_ROLES = Option.flag("GDD_LOGIN_SCHEME_ROLES", false);

    /**
     * Redirects browsers to the issuer's login page and keeps a session cookie afterwards. Needs
     * {@link #CLIENT_ID} and {@link #CLIENT_SECRET}; register {@code /login/callback} of this
     * service as a redirect URI at the issuer.
     */
    public static final Option<Boolean> BROWSER = Option.flag("GDD_LOGIN_BROWSER", false);

    /**
     * Also accepts a token in the cookie that {@link TokenCookie} sets. For browsers that log in
     * with your own users; give it to the gateway and all services.
     */
    public static final Option<Boolean> COOKIE = Option.flag("GDD_LOGIN_COOKIE", false);

    /**
     * The lifetime of a browser session, however often its tokens are refreshed. A user who is
     * still logged in at the issuer then notices only a redirect.
     */
    public static final Option<Duration> BROWSER_SESSION =
            Option.duration("GDD_LOGIN_BROWSER_SESSION", Duration.ofHours(1))
                    .within(Duration.ofMinutes(1), Duration.ofHours(24));

    /** The scopes requested for a browser login, separated by spaces. */
    public static final Option<String> BROWSER_SCOPE =
            Option.text("GDD_LOGIN_BROWSER_SCOPE", "openid profile email");

    /**
     * The path of the page that browsers open after a logout; register its URL at the issuer.
     * {@code /logout/done} is a built-in page, for services without a home page.
     */
    public static final Option<String> BROWSER_AFTER_LOGOUT =
            Option.text("GDD_LOGIN_BROWSER_AFTER_LOGOUT", "/")
                    .where(text -> text.matches("/|(/[\\w.~-]+)+/?"), "a path such as /goodbye");

    /** All of these options, for the configuration page and unknown-name warnings. */
    public static final List<Option<?>> ALL =
            List.of(
                    ISSUER,
                    AUDIENCE,
                    KEY_SET,
                    INTERNAL_URL,
                    SIGNING_KEYS,
                    ROLES,
                    NAME,
                    TENANTS,
                    ID_TOKENS,
                    OTHER_ISSUERS,
                    TOKEN_FILE,
                    TIMEOUT,
                    CLOCK_SKEW,
                    TRUST,
                    CLIENT_ID,
                    CLIENT_SECRET,
                    CLIENT_FIELDS,
                    API_KEYS,
                    API_KEY_IN,
                    PASSWORDS,
                    CERTIFICATES,
                    SCHEME_ROLES,
                    BROWSER,
                    COOKIE,
                    BROWSER_SESSION,
                    BROWSER_SCOPE,
                    BROWSER_AFTER_LOGOUT);

    private LoginOptions() {}

    /** Splits a comma-separated value. */
    static List<String> parts(String value) {
        return List.of(value.split(",")).stream()
                .map(String::strip)
                .filter(part -> !part.isEmpty())
                .toList();
    }
}
