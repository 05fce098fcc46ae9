package io.doudou.security;

import static io.doudou.security.BrowserResponses.redirect;
import static io.doudou.security.BrowserResponses.withCookies;

import io.doudou.call.Caller;
import io.doudou.call.login.Logout;
import io.doudou.fault.Fault;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.option.Settings;
import io.doudou.security.LoginAttempts.Attempt;
import io.doudou.time.Ticker;
import io.doudou.warning.WarnOnce;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** Leads browsers through login and logout, and identifies users by their cookies. Thread-safe. */
final class BrowserSessions {

    /** The path to which the issuer sends browsers back, below the root path. */
    static final String CALLBACK_PATH = "/login/callback";

    private static final Logger LOG = System.getLogger(BrowserSessions.class.getName());

    /** The suffix of the cookie that tells the page after a logout not to log in again. */
    private static final String LOGGED_OUT = ".out";

    private static final Duration LOGOUT_TIMEOUT = Duration.ofMinutes(10);

    private final CodeFlow flow;
    private final LoginCookies cookies;
    private final LoginAttempts attempts;
    private final SessionCookies sessions;
    private final SessionRefresher refresher;
    private final SameSite sites;
    private final String afterLogout;
    private final WarnOnce warningOfLogout = new WarnOnce();

    BrowserSessions(Settings settings, Issuer issuer, Ticker ticker) {
        var random = new SecureRandom();
        this.flow = new CodeFlow(settings, issuer, ticker);
        this.cookies = new LoginCookies(settings);
        this.attempts = new LoginAttempts(cookies, random, ticker);
        this.sessions = new SessionCookies(settings, cookies, random, ticker);
        this.refresher = new SessionRefresher(flow, issuer.connection().timeout(), random, ticker);
        this.sites = SameSite.of(settings);
        this.afterLogout = settings.get(LoginOptions.BROWSER_AFTER_LOGOUT);
    }

    /**
     * The user of a request, with valid tokens; empty when a login is needed.
     *
     * @throws Fault 403 for a cross-site request; 503 when the tokens cannot be refreshed now
     */
    Optional<Caller> caller(Request request) {
        var sent = sessions.read(request);
        if (sent.isPresent() && !sites.mayUseCookies(request)) {
            throw SameSite.forged();
        }
        return sent.flatMap(it -> refresher.fresh(it, canSetCookies(request))).map(Session::caller);
    }

    /**
     * Handles a request so that its streams end with a logout of its session, and adds the cookie
     * of that session if this node has refreshed it.
     */
    Response around(Request request, Handler next) throws Exception {
        var sent = sessions.read(request).filter(it -> !refresher.hasEnded(it));
        var logout = sent.<BooleanSupplier>map(it -> () -> refresher.hasEnded(it));
        var response = Logout.watch(logout, () -> next.handle(request));
        return withCookie(request, response, sent.flatMap(refresher::newer));
    }

    private Response withCookie(Request request, Response response, Optional<Session> newer) {
        // The callback may have set the cookie of a new session.
        if (newer.isEmpty() || !canSetCookies(request) || request.path().equals(CALLBACK_PATH)) {
            return response;
        }
        try {
            return withCookies(response, sessions.replace(request, newer.get()));
        } catch (Fault tooLarge) {
            // The next login makes a dictionary of the new roles, or reports the size.
            return withCookies(response, sessions.delete(request));
        }
    }

    /** Sends a browser that opens a page to the issuer's login page. */
    Optional<Response> invite(Request request) {
        if (!BrowserResponses.isPage(request)) {
            return Optional.empty();
        }
        if (request.path().equals(afterLogout) && cookies.of(request).containsKey(LOGGED_OUT)) {
            return Optional.of(loggedOut(request));
        }
        try {
            var attempt = attempts.begin(request);
            var location = flow.loginUrl(attempt, url(request, CALLBACK_PATH));
            return Optional.of(redirect(request, location, attempts.store(request, attempt)));
        } catch (IOException failure) {
            LOG.log(Level.WARNING, "cannot redirect to the login page: " + failure.getMessage());
            return Optional.empty();
        }
    }

    /** Handles a browser that returns from the login page. */
    Response handleCallback(Request request, Map<String, String> parameters) {
        var attempt = attempts.find(request, parameters.getOrDefault("state", ""));
        if (attempt.isEmpty() && sessions.read(request).isPresent()) {
            // The user has gone back to a completed login, or another tab has logged in meanwhile.
            return redirect(request, request.link("/"), List.of());
        }
        try {
            return complete(request, attempt.orElseThrow(BrowserSessions::foreign), parameters);
        } catch (Fault refusal) {
            if (!BrowserResponses.isPage(request)) {
                throw refusal;
            }
            var text = refusal.getMessage() + " (" + refusal.code() + ")";
            var again = attempt.map(Attempt::returnTo).orElse(request.link("/"));
            return withCookies(BrowserResponses.message(text, again), List.of())
                    .withStatus(refusal.status());
        }
    }

    /** Ends the session here, and sends the browser on to end it at the issuer. */
    Response logOut(Request request) {
        if (!sites.isOwn(request)) {
            throw new Fault(403, "request.forged", "Logout requests must come from this site.");
        }
        var session = sessions.read(request).map(sent -> refresher.end(sent, this::revoke));
        session.ifPresent(this::revoke);
        var headers = new ArrayList<String>();
        headers.add(cookies.set(request, LOGGED_OUT, "1", LOGOUT_TIMEOUT));
        headers.addAll(sessions.delete(request));
        return redirect(request, logoutUrl(request, session), headers);
    }

    /** The page that confirms a logout. */
    Response loggedOut(Request request) {
        var home = request.link(request.path().equals(LoginPages.DONE_PATH) ? "/" : afterLogout);
        var page = BrowserResponses.message("You have logged out.", home);
        return withCookies(page, List.of(cookies.delete(request, LOGGED_OUT)));
    }

    private Response complete(Request request, Attempt attempt, Map<String, String> parameters) {
        var rest = parameters.getOrDefault("rest", "");
        var part = parameters.getOrDefault("part", "");
        if (rest.matches("[\\w-]+") && part.matches("\\d{1,3}")) {
            return storeDictionary(request, attempt, Integer.parseInt(part), rest, List.of());
        }
        var code = parameters.get("code");
        if (code == null) {
            throw new Fault(401, "login.refused", "The issuer denied the login.");
        }
        var created = sessions.create(request, logIn(request, attempt, code));
        return storeDictionary(request, attempt, 0, created.dictionary(), created.headers());
    }

    private Session logIn(Request request, Attempt attempt, String code) {
        try {
            return flow.logIn(attempt, code, url(request, CALLBACK_PATH));
        } catch (IOException failure) {
            LOG.log(Level.WARNING, "a login cannot be completed: {0}", failure.getMessage());
            throw failure instanceof IssuerConnection.Refused
                    ? new Fault(401, "login.refused", "The issuer refused to complete the login.")
                    : Issuer.unreachable();
        }
    }

    /**
     * Stores the rest of a session's dictionary, and then opens the page. Proxies limit the headers
     * of a response, so a browser gets one large cookie at a time, and brings the rest back in the
     * URL, to any node. A dictionary is encrypted, and is no credential.
     */
    private Response storeDictionary(
            Request request, Attempt attempt, int index, String rest, List<String> earlier) {
        var headers = new ArrayList<>(earlier);
        if (rest.isEmpty()) {
            headers.add(attempts.delete(request, attempt));
            return redirect(request, attempt.returnTo(), headers);
        }
        if (!headers.isEmpty() && BrowserResponses.followsPages(request)) {
            var query = Map.of("state", attempt.state(), "part", "" + index, "rest", rest);
            var next = IssuerConnection.withQuery(request.link(CALLBACK_PATH), query);
            return redirect(request, next, headers);
        }
        var end = Math.min(rest.length(), SessionCookies.CHARS_MAX);
        headers.add(sessions.setDictionaryPart(request, index, rest.substring(0, end)));
        return storeDictionary(request, attempt, index + 1, rest.substring(end), headers);
    }

    private void revoke(Session session) {
        try {
            if (!flow.revoke(session) && warningOfLogout.isDue()) {
                LOG.log(
                        Level.WARNING,
                        "a logout holds only on this node, because the issuer gave no refresh token"
                            + " or cannot revoke it: other nodes accept a copy of the cookie for up"
                            + " to {0}; shorten that if there are several nodes",
                        LoginOptions.BROWSER_SESSION.key());
            }
        } catch (IOException failure) {
            LOG.log(Level.WARNING, "a refresh token is not revoked: {0}", failure.getMessage());
        }
    }

    private String logoutUrl(Request request, Optional<Session> session) {
        try {
            return flow.logoutUrl(session, url(request, afterLogout))
                    .orElse(request.link(afterLogout));
        } catch (IOException unknown) {
            LOG.log(
                    Level.WARNING,
                    "cannot end the session at the issuer: {0}",
                    unknown.getMessage());
            return request.link(afterLogout);
        }
    }

    private static boolean canSetCookies(Request request) {
        return request.protocol() == Request.Protocol.HTTP;
    }

    private static String url(Request request, String path) {
        return request.origin().orElse("") + request.link(path);
    }

    private static Fault foreign() {
        return new Fault(
                401, "login.foreign", "This browser did not start this login; log in again.");
    }
}
