package io.doudou.http.overload;

import io.doudou.figure.Metric;
import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Route;
import io.doudou.option.Settings;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;

/** The gates of an application's routes, as the settings ask for them. Thread-safe. */
public final class LoadShedding {

    /** Admits every request. */
    public static final LoadShedding NONE = new LoadShedding();

    private static final String KEY = HttpOptions.CONCURRENCY_ROUTES.key();

    private final IdentityHashMap<Route, Gate> gates = new IdentityHashMap<>();
    private final Map<String, Gate> byLabel = new TreeMap<>();

    private LoadShedding() {}

    /**
     * Creates gates for the routes of services; other routes, such as health checks, have none.
     *
     * @throws IllegalArgumentException naming the option, for a limit that is invalid, or whose
     *     route is unknown or a stream
     */
    public static LoadShedding of(Settings settings, Ticker ticker, List<Route> routes) {
        var limits = limits(settings.get(HttpOptions.CONCURRENCY_ROUTES), routes);
        var isAdaptive = settings.get(HttpOptions.LOAD_SHEDDING) && !Breakpoints.areExpected();
        var shedding = new LoadShedding();
        for (var route : routes) {
            var limit = limits.get(label(route));
            if (limit != null) {
                shedding.add(route, new FixedGate(label(route), limit, ticker));
            } else if (isAdaptive && !isPacedByClient(route)) {
                shedding.add(route, new AdaptiveGate(label(route), ticker));
            }
        }
        return shedding;
    }

    private void add(Route route, Gate gate) {
        gates.put(route, gate);
        byLabel.put(gate.route(), gate);
    }

    /** The duration of a stream or an upload says nothing about the load. */
    private static boolean isPacedByClient(Route route) {
        return route.isStreaming()
                || switch (route.consumes().orElse(MediaType.JSON)) {
                    case MULTIPART, OCTETS, ANY, ITEMS -> true;
                    case JSON, FORM, WHOLE -> false;
                };
    }

    /** Verb and path, or the name of a procedure that has no path. */
    private static String label(Route route) {
        return route.path().isEmpty()
                ? route.procedure().map(procedure -> procedure.name()).orElse(route.name())
                : route.method() + " " + route.path();
    }

    private static Map<String, Integer> limits(String setting, List<Route> routes) {
        var limits = new HashMap<String, Integer>();
        for (var entry : setting.split(",", -1)) {
            if (!entry.isBlank()) {
                var equals = entry.lastIndexOf('=');
                var number = entry.substring(equals + 1).strip();
                if (equals < 1 || !number.matches("[1-9][0-9]{0,8}")) {
                    throw new IllegalArgumentException(
                            "%s has \"%s\", but must be a list of METHOD /path=LIMIT, such as GET /report=4"
                                    .formatted(KEY, entry));
                }
                var label = entry.substring(0, equals).strip().replaceAll("\\s+", " ");
                requireLimitable(label, routes);
                limits.put(label, Integer.valueOf(number));
            }
        }
        return limits;
    }

    private static void requireLimitable(String label, List<Route> routes) {
        var known = new TreeSet<String>();
        for (var route : routes) {
            if (route.isStreaming() && label(route).equals(label)) {
                throw new IllegalArgumentException(
                        "%s has a limit for \"%s\", but streams cannot have one; remove it"
                                .formatted(KEY, label));
            }
            known.add(label(route));
        }
        if (!known.contains(label)) {
            throw new IllegalArgumentException(
                    "%s has a limit for \"%s\", but there are only %s"
                            .formatted(KEY, label, String.join(", ", known)));
        }
    }

    /** Protects the routes without a fixed limit while their code is not compiled yet. */
    public void beginCold() {
        var activeRoutes = new AtomicInteger();
        for (var gate : gates.values()) {
            if (gate instanceof AdaptiveGate) {
                gate.beginCold(activeRoutes);
            }
        }
    }

    /** The gate of a route; null if it admits every request. */
    public @Nullable Gate gate(Route route) {
        return gates.get(route);
    }

    /** The metrics of the routes that have a limit, or have refused or lost a request. */
    public List<Metric> metrics() {
        var metrics = new ArrayList<Metric>();
        for (var gate : byLabel.values()) {
            var limit = gate.limit();
            if (limit.isPresent() || gate.refusedCount() > 0 || gate.abandonedCount() > 0) {
                metrics.add(shed(gate));
                metrics.add(abandoned(gate));
                metrics.add(limit(gate, limit.orElse(0)));
            }
        }
        return metrics;
    }

    private static Metric shed(Gate gate) {
        return Metric.counter(
                        "doudou_http_shed_total",
                        "Requests that were refused because of overload or a fixed limit.",
                        0)
                .labelled(
                        Map.of("route", gate.route(), "reason", gate.reason()),
                        (double) gate.refusedCount());
    }

    private static Metric abandoned(Gate gate) {
        var help = "Requests whose caller left, or whose deadline passed, before the response.";
        return Metric.counter("doudou_http_abandoned_total", help, 0)
                .labelled("route", gate.route(), (double) gate.abandonedCount());
    }

    private static Metric limit(Gate gate, int limit) {
        var help = "How many requests may run at a time; 0 while there is no limit.";
        return Metric.gauge("doudou_http_concurrency_limit", help, 0)
                .labelled("route", gate.route(), limit);
    }
}
