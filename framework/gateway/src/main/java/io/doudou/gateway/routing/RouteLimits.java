package io.doudou.gateway.routing;

import static io.doudou.gateway.routing.RoutingSettings.invalidEntry;

import io.doudou.http.AccessOptions;
import io.doudou.http.Route;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.time.Breakpoints;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * The settings that name routes: time limits and rate limits. A route may appear at any time, so
 * one that is missing cannot stop the start, and is reported instead.
 */
public final class RouteLimits {

    private static final Logger LOG = System.getLogger(GatewayRoutes.class.getName());
    private static final Pattern ENTRY = Pattern.compile("([A-Z-]+|\\*)\\s+(/.*)=([^=]*)");
    private static final Pattern TIME =
            Pattern.compile(
                    "(?=.)(?:(\\d{1,3})h)?(?:(\\d{1,5})m(?!s))?(?:(\\d{1,6})s)?(?:(\\d{1,9})ms)?");
    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.HOURS, ChronoUnit.MINUTES, ChronoUnit.SECONDS, ChronoUnit.MILLIS);
    private static final int SHOWN_MAX = 20;

    private final Map<String, Duration> timeouts = new HashMap<>();
    private final Set<String> rated;

    // Used by the thread that builds the route table.
    private final Set<String> reported = new HashSet<>();

    /**
     * @param own the routes that the gateway serves itself
     * @throws IllegalArgumentException for an entry that can never match
     */
    public RouteLimits(Settings settings, List<Route> own) {
        entries(settings, RoutingOptions.TIMEOUTS)
                .forEach((route, time) -> timeouts.put(route, duration(route, time)));
        this.rated = new HashSet<>(rated(settings));
        own.forEach(route -> rated.remove(route.method() + " " + route.path()));
    }

    /** With earlier defaults, an entry that can never match is reported like a missing route. */
    private static Collection<String> rated(Settings settings) {
        if (StricterRule.GATEWAY_LIMITS.binds(settings)) {
            return entries(settings, AccessOptions.RATE_ROUTES).keySet();
        }
        return RoutingSettings.entries(settings.get(AccessOptions.RATE_ROUTES)).stream()
                .map(entry -> entry.replaceFirst("\\s*=[^=]*$", "").replaceAll("\\s+", " "))
                .toList();
    }

    private static Map<String, String> entries(Settings settings, Option<String> option) {
        var values = new HashMap<String, String>();
        for (var entry : new LinkedHashSet<>(RoutingSettings.entries(settings.get(option)))) {
            var parts = ENTRY.matcher(entry);
            if (!parts.matches()) {
                throw invalidEntry(
                        option,
                        entry,
                        "name a route by verb and path, such as GET /books/{id} or * /pay/*,"
                                + " followed by = and the limit");
            }
            if (values.put(parts.group(1) + " " + parts.group(2).strip(), parts.group(3).strip())
                    != null) {
                throw invalidEntry(option, entry, "an earlier entry has the same route");
            }
        }
        return values;
    }

    private static Duration duration(String route, String text) {
        var parts = TIME.matcher(text);
        var sum = Duration.ZERO;
        for (int i = 0; parts.matches() && i < UNITS.size(); i++) {
            var amount = parts.group(i + 1);
            sum = amount == null ? sum : sum.plus(Long.parseLong(amount), UNITS.get(i));
        }
        if (sum.isZero()) {
            throw invalidEntry(
                    RoutingOptions.TIMEOUTS,
                    route + "=" + text,
                    "write a time such as 500ms, 30s or 5m");
        }
        return sum;
    }

    /** The time limit of a route, if it has its own. Thread-safe. */
    public Optional<Duration> timeout(String method, String pattern) {
        return Optional.ofNullable(timeouts.get(method + " " + pattern)).map(Breakpoints::outlast);
    }

    /** Warns once of each limit that matches no route, and says when it has begun to apply. */
    void check(List<PublicService> services, List<Prefix> prefixes) {
        var routed = new TreeSet<String>();
        prefixes.forEach(prefix -> routed.add("* " + prefix.path() + "/*"));
        services.stream()
                .flatMap(service -> service.routes().stream())
                .forEach(it ->
                        routed.add(
                                it.method() + " " + (it.path().isEmpty() ? it.grpc() : it.path())));
        timeouts.keySet().forEach(route -> report(RoutingOptions.TIMEOUTS, route, routed));
        rated.forEach(route -> report(AccessOptions.RATE_ROUTES, route, routed));
    }

    private void report(Option<String> option, String route, Set<String> routed) {
        var limit = "the limit for \"%s\" in %s".formatted(route, option.key());
        if (routed.contains(route)) {
            if (reported.remove(limit)) {
                LOG.log(Level.INFO, "{0} applies now", limit);
            }
        } else if (reported.add(limit)) {
            var similar =
                    routed.stream()
                            .sorted(
                                    Comparator.comparingInt(it ->
                                            -Arrays.mismatch(
                                                    it.toCharArray(), route.toCharArray())))
                            .limit(SHOWN_MAX)
                            .toList();
            LOG.log(
                    Level.WARNING,
                    "{0} limits nothing, because no service has that route; start the service, or"
                            + " choose a route such as {1}",
                    limit,
                    similar);
        }
    }
}
