package io.doudou.http.dispatch;

import io.doudou.call.Caller;
import io.doudou.call.Tenant;
import io.doudou.http.AccessOptions;
import io.doudou.http.Request;
import io.doudou.http.Route;
import io.doudou.http.filter.RateLimit;
import io.doudou.http.text.Rate;
import io.doudou.option.Settings;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.net.InetAddress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The configured rate limits.
 *
 * @param address the limit for each client address, with or without a login
 * @param caller the limit for each caller
 * @param routes the limit for each caller by verb and path
 */
record RateLimits(
        Optional<RateLimit> address, Optional<RateLimit> caller, Map<String, RateLimit> routes) {

    static final RateLimits NONE = new RateLimits(Optional.empty(), Optional.empty(), Map.of());

    /** The bytes of an IPv6 address that all addresses of one client share: a /64. */
    private static final int IPV6_NETWORK = 8;

    /** The address of callers in this process. */
    private static final String MEMORY = "memory";

    /**
     * @throws IllegalArgumentException naming the option, for an invalid rate
     */
    static RateLimits of(Settings settings, Ticker ticker) {
        var routes = new HashMap<String, RateLimit>();
        var entries = new HashSet<String>();
        for (var entry : settings.get(AccessOptions.RATE_ROUTES).split(",")) {
            if (!entry.isBlank() && entries.add(entry.strip())) {
                var equals = Math.max(0, entry.lastIndexOf('='));
                var route = entry.substring(0, equals).strip().replaceAll("\\s+", " ");
                if (routes.put(route, new RateLimit("route", rate(entry, equals), ticker))
                        != null) {
                    throw new IllegalArgumentException(
                            "%s has two limits for \"%s\", of which only one can apply; remove the other"
                                    .formatted(AccessOptions.RATE_ROUTES.key(), route));
                }
            }
        }
        return new RateLimits(
                limit("address", settings.get(AccessOptions.RATE_ADDRESS), ticker),
                limit("caller", settings.get(AccessOptions.RATE_CALLER), ticker),
                Map.copyOf(routes));
    }

    private static Rate rate(String entry, int equals) {
        try {
            return Rate.parse(entry.substring(equals + 1));
        } catch (IllegalArgumentException noRate) {
            throw new IllegalArgumentException(
                    "%s has \"%s\", but must be a list of METHOD /path=RATE, such as POST /loan=10/m"
                            .formatted(AccessOptions.RATE_ROUTES.key(), entry),
                    noRate);
        }
    }

    private static Optional<RateLimit> limit(String name, String rate, Ticker ticker) {
        return rate.isEmpty()
                ? Optional.empty()
                : Optional.of(new RateLimit(name, Rate.parse(rate), ticker));
    }

    /** Returns a copy in which each limit that has not changed goes on counting. */
    RateLimits withCountsOf(RateLimits before) {
        var kept = new HashMap<>(routes);
        kept.replaceAll((route, limit) -> limit.orEqual(before.routes.get(route)));
        return new RateLimits(
                address.map(it -> it.orEqual(before.address.orElse(null))),
                caller.map(it -> it.orEqual(before.caller.orElse(null))),
                Map.copyOf(kept));
    }

    boolean isNone() {
        return address.isEmpty() && caller.isEmpty() && routes.isEmpty();
    }

    /**
     * Refuses limits for routes that do not exist.
     *
     * @throws IllegalArgumentException naming the option, for such a limit
     */
    void check(List<Route> served) {
        var known =
                served.stream().map(route -> route.method() + " " + route.path()).sorted().toList();
        for (var route : routes.keySet()) {
            if (!known.contains(route)) {
                throw new IllegalArgumentException(
                        "%s has a limit for \"%s\", but there are only %s"
                                .formatted(
                                        AccessOptions.RATE_ROUTES.key(),
                                        route,
                                        String.join(", ", known)));
            }
        }
    }

    /** Counts a request by its address, before the login; null without such a limit. */
    RateLimit.@Nullable RemainingQuota ofAddress(Request request) {
        return address.isEmpty() || !isAddress(request.remoteAddress())
                ? null
                : address.get().take(clientKey(request.remoteAddress()));
    }

    /** Counts a request of a caller; returns the tighter limit, or null without any. */
    RateLimit.@Nullable RemainingQuota ofCaller(Caller principal, Route route, Request request) {
        var isInProcess = request.remoteAddress().equals(MEMORY);
        if (isInProcess || !(principal.isKnown() || isAddress(request.remoteAddress()))) {
            return null;
        }
        var clientKey =
                principal.isKnown()
                        ? principal.tenant().map(Tenant::id).orElse("") + " @" + principal.name()
                        : clientKey(request.remoteAddress());
        var ofAll = caller.map(limit -> limit.take(clientKey)).orElse(null);
        var ofRoute = routes.get(route.method() + " " + route.path());
        return tighter(ofAll, ofRoute == null ? null : ofRoute.take(clientKey));
    }

    /** The limit that allows fewer further requests. */
    static RateLimit.@Nullable RemainingQuota tighter(
            RateLimit.@Nullable RemainingQuota one, RateLimit.@Nullable RemainingQuota other) {
        if (one == null || other == null) {
            return one == null ? other : one;
        }
        return one.remaining() <= other.remaining() ? one : other;
    }

    /** False for calls over a transport, which all have its name in place of an address. */
    private static boolean isAddress(String text) {
        return text.indexOf(':') >= 0 || (!text.isEmpty() && Character.isDigit(text.charAt(0)));
    }

    private static String clientKey(String address) {
        if (address.indexOf(':') < 0) {
            return address;
        }
        try {
            var bytes = InetAddress.ofLiteral(address).getAddress();
            return HexFormat.of().formatHex(bytes, 0, Math.min(IPV6_NETWORK, bytes.length));
        } catch (IllegalArgumentException noAddress) {
            return address;
        }
    }
}
