package io.doudou.http.server;

import io.doudou.http.Filter;
import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Route;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.FaultResponses;
import io.doudou.http.dispatch.FilterSettings;
import io.doudou.http.dispatch.Filters;
import io.doudou.http.dispatch.MethodCompletion;
import io.doudou.http.dispatch.UpstreamRefusals;
import io.doudou.http.filter.AccessLog;
import io.doudou.http.filter.Compression;
import io.doudou.http.filter.Cors;
import io.doudou.http.filter.Deadline;
import io.doudou.http.filter.Decompression;
import io.doudou.http.filter.ProxyHeaders;
import io.doudou.http.filter.Ranges;
import io.doudou.http.filter.RequestIds;
import io.doudou.http.filter.Scope;
import io.doudou.http.filter.UploadFilter;
import io.doudou.http.inbound.HttpLimits;
import io.doudou.http.language.FaultTexts;
import io.doudou.http.loop.HandlerThreads;
import io.doudou.http.memory.MemoryBudget;
import io.doudou.option.Settings;
import io.doudou.release.StricterRule;
import io.doudou.time.Breakpoints;
import io.doudou.time.Ticker;
import io.netty.util.internal.PlatformDependent;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * The objects that all exchanges of one server share. Calls within the process use them without a
 * server.
 *
 * @param dispatcher finds the handler of a request
 * @param threads runs handlers
 * @param limits time limits and sizes
 * @param deadline how long callers wait
 * @param ids creates request ids
 * @param faults creates the responses to requests that failed
 * @param budget memory for everything that clients can make the server keep
 * @param bodies the part of {@code budget} that request bodies may use
 */
public record ServerParts(
        Dispatcher dispatcher,
        HandlerThreads threads,
        HttpLimits limits,
        Deadline deadline,
        RequestIds ids,
        FaultResponses faults,
        MemoryBudget budget,
        MemoryBudget bodies) {

    /**
     * Creates the parts from the settings.
     *
     * @param around filters of the program and of management extensions
     */
    public static ServerParts of(
            Settings settings, Ticker ticker, List<Route> routes, FilterSettings around) {
        return of(settings, ticker, routes, around, budget(settings, ticker));
    }

    /**
     * @param budget may be shared with other servers of the process
     */
    public static ServerParts of(
            Settings settings,
            Ticker ticker,
            List<Route> routes,
            FilterSettings around,
            MemoryBudget budget) {
        var limits = limits(settings);
        var deadline = new Deadline(limits.requestNanos());
        var ids = new RequestIds(new Random().nextLong());
        var faults =
                new FaultResponses(
                                settings.get(HttpOptions.CANCELLED_STATUS),
                                around.admission(),
                                new UpstreamRefusals(
                                        StricterRule.UPSTREAM_REFUSALS.binds(settings),
                                        StricterRule.THIRD_PARTIES.binds(settings)),
                                FaultTexts.ofProgram(
                                        StricterRule.TRANSLATED_FAULTS.binds(settings)))
                        .withErrorForm(around.errors().fallback());
        var threads = new HandlerThreads();
        var log = new AccessLog(ticker, around.admission().keysIn("query"));
        var scope = new Scope(ticker, deadline, ids, around.admission().keysIn("header"));
        var builtIn = builtIn(settings, log, scope, budget);
        var bodies =
                budget.part(
                        HttpOptions.BODIES_BYTES_MAX.key(),
                        settings.get(HttpOptions.BODIES_BYTES_MAX));
        var uploads = UploadFilter.of(settings, bodies);
        if (routes.stream().anyMatch(ServerParts::takesFiles)) {
            uploads.checkFolder();
        }
        var itemBytesMax = Math.toIntExact(limits.bodyBytesMax());
        var root = settings.get(HttpOptions.ROUTE_ROOT_PATH);
        var decompression =
                new Decompression(limits.bodyBytesMax(), limits.uploadBytesMax(), bodies);
        var filters =
                new Filters(
                        around,
                        builtIn,
                        root,
                        uploads,
                        decompression,
                        faults,
                        itemBytesMax,
                        StricterRule.FILTERS_KEEP_ROUTE.binds(settings),
                        new MethodCompletion(
                                StricterRule.HANDLERS_RUN_TO_END.binds(settings),
                                limits.requestNanos(),
                                ticker));
        var scheme = settings.get(HttpOptions.TLS_CERTIFICATE).isEmpty() ? "http" : "https";
        return new ServerParts(
                new Dispatcher(
                        routes,
                        filters,
                        threads,
                        root,
                        scheme,
                        StricterRule.MEANT_ROUTES.binds(settings)),
                threads,
                limits,
                deadline,
                ids,
                faults,
                budget,
                bodies);
    }

    private static HttpLimits limits(Settings settings) {
        return new HttpLimits(
                nanos(settings.get(HttpOptions.FIRST_BYTE_TIMEOUT)),
                nanos(settings.get(HttpOptions.HEADER_TIMEOUT)),
                nanos(settings.get(HttpOptions.READ_TIMEOUT)),
                nanos(settings.get(HttpOptions.UPLOAD_TIMEOUT)),
                nanos(settings.get(HttpOptions.REQUEST_TIMEOUT)),
                nanosOrNone(settings.get(HttpOptions.WRITE_TIMEOUT)),
                nanos(settings.get(HttpOptions.IDLE_TIMEOUT)),
                age(settings.get(HttpOptions.CONNECTION_AGE)),
                settings.get(HttpOptions.URI_BYTES_MAX).intValue(),
                settings.get(HttpOptions.HEADER_BYTES_MAX).intValue(),
                settings.get(HttpOptions.HEADER_COUNT_MAX),
                settings.get(HttpOptions.BODY_BYTES_MAX),
                settings.get(HttpOptions.UPLOAD_BYTES_MAX),
                settings.get(HttpOptions.STREAMS_MAX));
    }

    private static long nanos(Duration timeout) {
        return Breakpoints.outlast(timeout).toNanos();
    }

    private static long nanosOrNone(Duration timeout) {
        return timeout.isZero() ? Long.MAX_VALUE : nanos(timeout);
    }

    private static long age(Duration configured) {
        return configured.isZero() ? Long.MAX_VALUE : configured.toNanos();
    }

    /**
     * The memory for clients is on the heap or outside of it. Unless the operator has chosen a
     * size, it is half of the smaller of the two.
     */
    public static MemoryBudget budget(Settings settings, Ticker ticker) {
        var configured = settings.get(HttpOptions.MEMORY_BYTES_MAX);
        var available =
                Math.min(
                        Runtime.getRuntime().maxMemory(),
                        PlatformDependent.estimateMaxDirectMemory());
        return new MemoryBudget(
                HttpOptions.MEMORY_BYTES_MAX.key(),
                configured > 0 ? configured : available / 2,
                ticker);
    }

    private static boolean takesFiles(Route route) {
        return route.consumes().filter(MediaType.MULTIPART::equals).isPresent();
    }

    /** As in go-doudou, but with the client's address first, so that the log has it. */
    private static List<Filter> builtIn(
            Settings settings, AccessLog log, Scope scope, MemoryBudget budget) {
        var filters = new ArrayList<Filter>();
        var proxies = ProxyHeaders.of(settings);
        if (!proxies.isOff()) {
            filters.add(proxies);
        }
        if (settings.get(HttpOptions.ACCESS_LOG)) {
            filters.add(log);
        }
        filters.add(scope);
        filters.add(new Ranges());
        if (settings.get(HttpOptions.COMPRESSION)) {
            filters.add(new Compression(settings.get(HttpOptions.COMPRESSION_BYTES_MIN), budget));
        }
        var cors = new Cors(settings);
        if (!cors.isOff()) {
            filters.add(cors);
        }
        return filters;
    }

    /** A copy with another dispatcher. */
    public ServerParts with(Dispatcher other) {
        return new ServerParts(other, threads, limits, deadline, ids, faults, budget, bodies);
    }
}
