package io.doudou.http.dispatch;

import io.doudou.call.CallScope;
import io.doudou.call.Caller;
import io.doudou.fault.Fault;
import io.doudou.figure.Metric;
import io.doudou.http.Access;
import io.doudou.http.Authenticator;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.LoginScheme;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Surface;
import io.doudou.http.TenantCheck;
import io.doudou.http.filter.RateLimit;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Authenticates the callers of routes, and refuses those that may not use a route, before the
 * arguments are decoded. Applies to all protocols, because each of them calls routes. Thread-safe.
 */
public final class Admission {

    private static final Logger LOG = System.getLogger(Admission.class.getName());

    private static final String REFUSED = "doudou_login_refused_total";
    private static final String HELP = "Requests rejected by access control.";

    private final List<Authenticator> authenticators;
    private final Ticker ticker;
    private final LiveRateLimits limits;
    private final CallerTenants tenants;
    private final @Nullable ServiceCallers services;
    private final String challenge;
    private final PrivateResponses privateResponses;
    private final LongAdder unauthenticated = new LongAdder();
    private final LongAdder denied = new LongAdder();
    private final LongAdder tooMany = new LongAdder();

    /** Has no logins and no rate limits. Routes that need a login refuse all remote callers. */
    public static Admission open() {
        return new Admission(
                List.of(), LiveRateLimits.none(), CallerTenants.NONE, null, Ticker.system());
    }

    /**
     * Admits callers according to the settings.
     *
     * @param authenticators tried in this order
     * @throws IllegalArgumentException if a setting is invalid
     */
    public static Admission of(
            List<Authenticator> authenticators, Settings settings, Ticker ticker) {
        return new Admission(
                authenticators,
                LiveRateLimits.of(settings, !authenticators.isEmpty(), ticker),
                CallerTenants.of(settings),
                null,
                ticker);
    }

    /** Returns a copy that also admits programs by their identity. */
    public Admission with(ServiceCallers programs) {
        return new Admission(authenticators, limits, tenants, programs, ticker);
    }

    private Admission(
            List<Authenticator> authenticators,
            LiveRateLimits limits,
            CallerTenants tenants,
            @Nullable ServiceCallers services,
            Ticker ticker) {
        this.tenants = tenants;
        this.services = services;
        this.authenticators = List.copyOf(authenticators);
        this.limits = limits;
        this.ticker = ticker;
        this.privateResponses = PrivateResponses.varyingBy(keysIn("header"));
        var challenges =
                authenticators.stream()
                        .flatMap(each -> each.scheme().stream())
                        .map(LoginScheme::challenge)
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .collect(Collectors.joining(", "));
        // A 401 needs a challenge, also for a login that has no scheme of HTTP.
        var unnamed = authenticators.isEmpty() ? "Bearer" : "Custom";
        this.challenge = challenges.isEmpty() ? unnamed : challenges;
    }

    /** The names of the headers or query parameters in which callers send keys. */
    public Set<String> keysIn(String part) {
        return authenticators.stream()
                .flatMap(each -> each.scheme().stream())
                .map(LoginScheme::document)
                .filter(each -> part.equals(each.get("in")))
                .map(each -> String.valueOf(each.get("name")))
                .collect(Collectors.toSet());
    }

    boolean hasLogin() {
        return !authenticators.isEmpty();
    }

    /** Whether callers are checked at all, because there are logins or rate limits. */
    public boolean isEnabled() {
        return !authenticators.isEmpty() || limits.isEnabled();
    }

    /**
     * Checks that the routes in the settings exist.
     *
     * @throws IllegalArgumentException when they do not
     */
    public void check(List<Route> served) {
        limits.check(served);
    }

    /**
     * The filter that authenticates and authorizes the callers of a route, if it needs one.
     *
     * @param refusals creates the response for a refused request
     */
    Filter of(Route route, BiFunction<Fault, Request, Response> refusals) {
        var access = route.access().orElse(Access.ANYONE);
        if (route.access().isEmpty() || (access.equals(Access.ANYONE) && !isEnabled())) {
            return Surface.Mount.NO_FILTER;
        }
        return (request, next) ->
                limits.current().isNone()
                        ? admit(route, access, request, next)
                        : limited(route, access, request, next, refusals);
    }

    /** The handler of admitted requests, whose filters may choose only a granted tenant. */
    Handler grantingTenants(Route route, Handler handler) {
        return route.access().orElse(Access.ANYONE).equals(Access.ANYONE)
                ? TenantCheck.open(handler)
                : request ->
                        TenantCheck.granting(tenants.granted(request, services), handler, request);
    }

    private Response limited(
            Route route,
            Access access,
            Request request,
            Handler next,
            BiFunction<Fault, Request, Response> refusals)
            throws Exception {
        var ofAddress = limits.current().ofAddress(request);
        if (ofAddress != null && ofAddress.isExceeded()) {
            return tooMany(ofAddress, request, refusals);
        }
        return admit(
                route,
                access,
                request,
                admitted -> {
                    var ofCaller = limits.current().ofCaller(Caller.current(), route, admitted);
                    if (ofCaller != null && ofCaller.isExceeded()) {
                        return tooMany(ofCaller, admitted, refusals);
                    }
                    var response = next.handle(admitted);
                    var tightest = RateLimits.tighter(ofAddress, ofCaller);
                    return tightest == null ? response : tightest.addHeaders(response);
                });
    }

    private Response tooMany(
            RateLimit.RemainingQuota left,
            Request request,
            BiFunction<Fault, Request, Response> refusals) {
        tooMany.increment();
        var fault = new Fault(429, "rate.exceeded", "Too many requests; try again later.");
        return left.addHeaders(refusals.apply(fault, request));
    }

    /** The value of {@code WWW-Authenticate} in a response with this fault. */
    String challenge(Fault fault) {
        // With this error, clients get a new token; it must not be sent when they sent none (RFC
        // 6750, 3.1).
        return fault.code().startsWith("token.")
                ? challenge.replace("Bearer", "Bearer error=\"invalid_token\"")
                : challenge;
    }

    /** The metrics of rejected requests. */
    public List<Metric> metrics() {
        if (!isEnabled()) {
            return List.of();
        }
        var refused = Metric.counter(REFUSED, HELP, 0);
        return List.of(
                refused.labelled("status", "401", (double) unauthenticated.sum()),
                refused.labelled("status", "403", (double) denied.sum()),
                refused.labelled("status", "429", (double) tooMany.sum()));
    }

    private Response admit(Route route, Access access, Request request, Handler next)
            throws Exception {
        var scope = CallScope.current();
        Caller caller;
        try {
            var inherited =
                    services == null ? scope.caller() : services.inherited(scope.caller(), access);
            var loggedIn = caller(access, request).orElse(inherited);
            caller =
                    access.allows(loggedIn)
                            ? loggedIn
                            : programOrRefusal(loggedIn, access, request);
        } catch (Fault refusal) {
            return redirectToLogin(refusal, request);
        }
        AdmittedCaller.record(caller, request);
        var response =
                tenants.scope(scope, caller, access, request, services)
                        .call(() -> handle(route, request, next, caller.expiry()));
        return caller.isKnown() ? privateResponses.of(response) : response;
    }

    private Caller programOrRefusal(Caller caller, Access access, Request request) {
        return Optional.ofNullable(services)
                .flatMap(it -> it.admitted(access, request))
                .orElseThrow(() -> refused(caller, access, request));
    }

    private Response handle(Route route, Request request, Handler next, Optional<Instant> expiry)
            throws Exception {
        return expiry.isEmpty()
                ? next.handle(request)
                : new ExpiringStreams(route, ticker).handle(request, next, expiry.get());
    }

    /** Redirects a browser to the login page, if an authenticator has one. */
    private Response redirectToLogin(Fault refusal, Request request) {
        if (refusal.status() == 401) {
            for (var authenticator : authenticators) {
                var redirect = authenticator.invite(request);
                if (redirect.isPresent()) {
                    return redirect.get();
                }
            }
        }
        throw refusal;
    }

    /**
     * Authenticates the caller; empty when the request has no credentials. A call within the
     * process then keeps its caller, until the login of that expires.
     */
    private Optional<Caller> caller(Access access, Request request) throws Exception {
        try {
            for (var authenticator : authenticators) {
                var caller = authenticator.authenticate(request);
                if (caller.isPresent()) {
                    return services == null ? caller : caller.map(services::checked);
                }
            }
            var expiry = Caller.current().expiry();
            if (expiry.isPresent() && !ticker.now().isBefore(expiry.get())) {
                throw LoginExpiry.expired();
            }
            return Optional.empty();
        } catch (Fault refusal) {
            if (access.equals(Access.ANYONE)) {
                // A stale token must not keep a browser from reaching the login page.
                return Optional.of(Caller.UNKNOWN);
            }
            if (refusal.status() < 500) {
                switch (refusal.status()) {
                    case 403 -> denied.increment();
                    case 429 -> tooMany.increment();
                    default -> unauthenticated.increment();
                }
                log(request, refusal, "its caller");
            }
            throw refusal;
        }
    }

    private Fault refused(Caller caller, Access access, Request request) {
        if (caller.isKnown()) {
            denied.increment();
            var fault = new Fault(403, "access.denied", "The caller is not allowed to do this.");
            log(request, fault, caller + ", because it is for " + access);
            return fault;
        }
        unauthenticated.increment();
        var fault = new Fault(401, "login.missing", "This operation requires authentication.");
        log(request, fault, "an unknown caller");
        return fault;
    }

    private static void log(Request request, Fault fault, String who) {
        LOG.log(
                Level.INFO,
                () ->
                        "%s %s is refused to %s: %s %s"
                                .formatted(
                                        request.method(),
                                        request.path(),
                                        who,
                                        fault.status(),
                                        fault.code()));
    }
}
