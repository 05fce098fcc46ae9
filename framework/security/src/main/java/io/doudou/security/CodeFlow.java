package io.doudou.security;

import com.nimbusds.jwt.SignedJWT;

import io.doudou.fault.Fault;
import io.doudou.option.Settings;
import io.doudou.security.LoginAttempts.Attempt;
import io.doudou.security.TokenVerifier.Verified;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * The issuer's side of a browser session: OpenID Connect's authorization code flow with PKCE (RFC
 * 7636), the refresh of tokens, and the logout. Thread-safe.
 */
final class CodeFlow {

    private static final Logger LOG = System.getLogger(BrowserSessions.class.getName());

    /** A longer ID token does not fit into the URL of a logout. */
    private static final int HINT_CHARS_MAX = 6000;

    private final Issuer issuer;
    private final String clientId;
    private final String clientSecret;
    private final String scope;
    private final Map<String, String> extraParameters;
    private final Duration lifetime;
    private final TokenVerifier verifier;
    private final CallerNames names;
    private final Ticker ticker;
    private final AtomicBoolean hasExplained = new AtomicBoolean();

    CodeFlow(Settings settings, Issuer issuer, Ticker ticker) {
        this.issuer = issuer;
        this.clientId = settings.get(LoginOptions.CLIENT_ID);
        this.clientSecret = settings.get(LoginOptions.CLIENT_SECRET);
        this.scope = scope(settings.get(LoginOptions.BROWSER_SCOPE));
        this.extraParameters = ProgramToken.fields(settings);
        this.lifetime = settings.get(LoginOptions.BROWSER_SESSION);
        this.verifier = new TokenVerifier(settings, issuer, ticker);
        this.names = CallerNames.of(settings);
        this.ticker = ticker;
    }

    /**
     * The address of the issuer's login page.
     *
     * @throws IOException when it is unknown
     */
    String loginUrl(Attempt attempt, String redirectUri) throws IOException {
        var query = new LinkedHashMap<String, String>();
        query.put("response_type", "code");
        query.put("client_id", clientId);
        query.put("redirect_uri", redirectUri);
        query.put("scope", scope);
        query.put("state", attempt.state());
        query.put("nonce", attempt.nonce());
        query.put("code_challenge", Sealer.base64(Secrets.hash(attempt.verifier())));
        query.put("code_challenge_method", "S256");
        extraParameters.forEach(query::putIfAbsent);
        return IssuerConnection.withQuery(issuer.endpoint("authorization_endpoint"), query);
    }

    /**
     * Exchanges the code with which the issuer sent the browser back.
     *
     * @throws Fault 401 when the ID token is not valid, or belongs to another login
     * @throws IOException when the issuer gives no tokens
     */
    Session logIn(Attempt attempt, String code, String redirectUri) throws IOException {
        var response =
                requestTokens(
                        Map.of(
                                "grant_type",
                                "authorization_code",
                                "code",
                                code,
                                "redirect_uri",
                                redirectUri,
                                "code_verifier",
                                attempt.verifier()));
        var idToken = text(response, "id_token");
        var identity = identity(idToken);
        if (!attempt.nonce().equals(identity.claims().get("nonce"))) {
            throw new Fault(
                    401, "login.foreign", "The issuer's response belongs to another login.");
        }
        var access = access(response);
        // Where both tokens have a claim, the ID token counts.
        var user = user(identity, idToken, access.map(Verified::claims).orElse(Map.of()));
        var end = ticker.now().plus(lifetime);
        var tokens = tokens(response, access, Optional.of(identity), "", end);
        return new Session(UUID.randomUUID().toString(), 0, end, user, tokens);
    }

    /**
     * The session with new tokens, and the roles in them.
     *
     * @throws IssuerConnection.Refused when the user has to log in again
     * @throws IOException when the issuer does not respond
     */
    Session refresh(Session session) throws IOException {
        var old = session.tokens();
        var response =
                requestTokens(
                        Map.of("grant_type", "refresh_token", "refresh_token", old.refresh()));
        var access = access(response);
        if (access.isEmpty() && !old.access().isEmpty()) {
            throw new IssuerConnection.Refused(
                    "the new access token is not valid for this service");
        }
        var idToken = text(response, "id_token");
        try {
            var identity =
                    idToken.isEmpty() ? Optional.<Verified>empty() : Optional.of(identity(idToken));
            var tokens = tokens(response, access, identity, old.refresh(), session.end());
            var user =
                    identity.isPresent()
                            ? refreshed(session.user(), identity.get(), idToken)
                            : withoutIdRoles(session, tokens);
            return new Session(session.id(), session.refreshes() + 1, session.end(), user, tokens);
        } catch (Fault invalid) {
            throw new IssuerConnection.Refused("the new ID token is refused: " + invalid.code());
        }
    }

    /**
     * Revokes the refresh token (RFC 7009), so that no copy of the session can be refreshed.
     *
     * @return whether that has happened
     */
    boolean revoke(Session session) throws IOException {
        var token = session.tokens().refresh();
        var endpoint = issuer.optionalEndpoint("revocation_endpoint");
        if (!token.isEmpty() && endpoint.isPresent()) {
            var form = Map.of("token", token, "token_type_hint", "refresh_token");
            issuer.connection().send(endpoint.get(), client(), form);
            return true;
        }
        return false;
    }

    /** The address that ends the user's session at the issuer, if that has one. */
    Optional<String> logoutUrl(Optional<Session> session, String returnTo) throws IOException {
        var query = new LinkedHashMap<String, String>();
        query.put("client_id", clientId);
        query.put(issuer.names().isCognito() ? "logout_uri" : "post_logout_redirect_uri", returnTo);
        session.map(it -> it.user().idToken())
                .filter(hint -> !hint.isEmpty() && !issuer.names().isCognito())
                .ifPresent(hint -> query.put("id_token_hint", hint));
        return issuer.optionalEndpoint("end_session_endpoint")
                .map(endpoint -> IssuerConnection.withQuery(endpoint, query));
    }

    private Map<String, Object> requestTokens(Map<String, String> form) throws IOException {
        // Keys first: if they are missing afterwards, the code or the refresh token is spent.
        issuer.keys();
        return issuer.connection().post(issuer.endpoint("token_endpoint"), client(), form);
    }

    private ClientLogin client() throws IOException {
        return new ClientLogin(clientId, clientSecret, issuer.wantsSecretInForm());
    }

    /** Without {@code openid}, an issuer sends no ID token. */
    private static String scope(String configured) {
        var scopes = new LinkedHashSet<>(List.of(("openid " + configured).split("[,\\s]+")));
        return String.join(" ", scopes);
    }

    private Verified identity(String idToken) throws IOException {
        try {
            return verifier.idToken(SignedJWT.parse(idToken));
        } catch (ParseException unsigned) {
            throw new Fault(401, "login.refused", "The issuer sent no signed ID token.");
        }
    }

    /** A new ID token must name the same user. */
    private Session.User refreshed(Session.User user, Verified identity, String idToken)
            throws IOException {
        var next = user(identity, idToken, user.claims());
        if (next.name().equals(user.name())
                && Objects.equals(identity.claims().get("sub"), user.claims().get("sub"))) {
            return next;
        }
        throw new IssuerConnection.Refused("the new ID token names another user");
    }

    /**
     * An issuer need not send a new ID token. The roles of the old one then no longer count. Only a
     * new login can tell whether the user still has a role that access tokens do not show.
     */
    private static Session.User withoutIdRoles(Session old, Session.Tokens next)
            throws IOException {
        var user = old.user();
        var unconfirmed = new HashSet<>(user.roles());
        old.tokens().roles().forEach(unconfirmed::remove);
        next.roles().forEach(unconfirmed::remove);
        if (!unconfirmed.isEmpty()) {
            throw new IssuerConnection.Refused("no new ID token confirms the roles of the old one");
        }
        return new Session.User(user.name(), List.of(), user.claims(), user.idToken());
    }

    private Session.User user(Verified identity, String idToken, Map<String, Object> defaults) {
        var claims = new HashMap<>(defaults);
        if (identity.claims().containsKey("email")) {
            claims.remove("email_verified");
        }
        claims.putAll(identity.claims());
        claims.keySet().retainAll(Session.KEPT_CLAIMS);
        var isKept = idToken.length() <= HINT_CHARS_MAX;
        if (!isKept) {
            claims.putAll(LongTokenClaims.of(identity.claims()));
        }
        return new Session.User(
                names.qualified(issuer, identity.name()),
                identity.roles(),
                claims,
                isKept ? idToken : "");
    }

    /**
     * Ignores opaque access tokens, and those for other services. Its subject is not compared with
     * that of the ID token, because Okta writes the same user differently in the two.
     */
    private Optional<Verified> access(Map<String, Object> response) throws IOException {
        SignedJWT token;
        try {
            token = SignedJWT.parse(text(response, "access_token"));
        } catch (ParseException opaque) {
            explainOnce(Level.INFO, "it is not a signed JWT");
            return Optional.empty();
        }
        try {
            return Optional.of(verifier.accessToken(token));
        } catch (Fault forOthers) {
            explainOnce(Level.WARNING, verifier.explain(token, forOthers));
            return Optional.empty();
        }
    }

    private void explainOnce(Level level, String reason) {
        if (!hasExplained.getAndSet(true)) {
            LOG.log(
                    level,
                    "the access token of a browser login is not passed on, so other services see an"
                            + " anonymous caller: {0}",
                    reason);
        }
    }

    /**
     * @param oldRefresh stays valid unless the issuer rotates it
     */
    private Session.Tokens tokens(
            Map<String, Object> response,
            Optional<Verified> access,
            Optional<Verified> identity,
            String oldRefresh,
            Instant end) {
        var now = ticker.now();
        var rotated = text(response, "refresh_token");
        var refresh = rotated.isEmpty() ? oldRefresh : rotated;
        if (access.isPresent()) {
            var token = text(response, "access_token");
            return new Session.Tokens(
                    token, access.get().roles(), refresh, now, access.get().expiry());
        }
        // Without a token to pass on, a refresh still shows changed roles and a logout.
        var left =
                ProgramToken.lifetime(response)
                        .or(() -> identity.map(it -> Duration.between(now, it.expiry())))
                        .orElse(ProgramToken.DEFAULT_LIFETIME);
        var expiry =
                refresh.isEmpty() ? end : now.plus(left.compareTo(lifetime) < 0 ? left : lifetime);
        return new Session.Tokens("", List.of(), refresh, now, expiry);
    }

    private static String text(Map<String, Object> from, String name) {
        return from.get(name) instanceof String text ? text : "";
    }
}
