package io.doudou.http.dispatch;

import io.doudou.http.BinaryBodies;
import io.doudou.http.Body;
import io.doudou.http.CheckedFilter;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Surface;
import io.doudou.http.filter.Compression;
import io.doudou.http.filter.Decompression;
import io.doudou.http.filter.Ranges;
import io.doudou.http.filter.Scope;
import io.doudou.http.filter.UploadFilter;
import io.doudou.http.once.ArrivedKey;
import io.doudou.http.overload.Gate;
import io.doudou.http.overload.GateFilter;
import io.doudou.http.text.HeaderNames;
import io.doudou.http.text.Percent;
import io.doudou.http.unrouted.UnroutedFilter;
import io.doudou.memory.Decoding;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * The filters around handlers, from the outside to the inside: those of management extensions, such
 * as metrics, then the built-in ones, tracing and the conversion of exceptions to responses, load
 * shedding, access control, decompression, and then those of the program.
 */
public final class Filters {

    private final FilterSettings around;
    private final List<Filter> builtIn;
    private final String root;
    private final UploadFilter uploads;
    private final Decompression decompression;
    private final FaultResponses faults;
    private final ItemRoute items;
    private final boolean keepsRoutes;
    private final MethodCompletion completion;

    /**
     * @param builtIn around everything, refusals too
     * @param root the path in front of all routes
     * @param itemBytesMax how large one value of a stream may be
     * @param keepsRoutes whether a filter's change to another route fails the request
     */
    public Filters(
            FilterSettings around,
            List<Filter> builtIn,
            String root,
            UploadFilter uploads,
            Decompression decompression,
            FaultResponses faults,
            int itemBytesMax,
            boolean keepsRoutes,
            MethodCompletion completion) {
        this.completion = completion;
        this.around = around;
        this.builtIn = List.copyOf(builtIn);
        this.root = root;
        this.uploads = uploads;
        this.decompression = decompression;
        this.faults = faults;
        this.keepsRoutes = keepsRoutes;
        this.items = new ItemRoute(faults, this::instance, itemBytesMax);
    }

    /** The handler of a route, within all filters. */
    Handler around(Route route) {
        var method = withinOwn(route);
        Handler refusal = request -> faults(route).shed(instance(request), request);
        return completion.aroundChain(
                route, around(route, builtIn, completion.aroundMethod(route, method, refusal)));
    }

    /** The same for a handler that calls other routes, each of which decides about cancellation. */
    Handler aroundEnvelope(Route route) {
        return around(route, builtIn, withinOwn(route));
    }

    MethodCompletion completion() {
        return completion;
    }

    /** The same without ranges and compression, which are up to the server that responds. */
    Handler aroundRelay(Route route, Filter view, OptionalLong timeoutNanos) {
        var inner = new ArrayList<Filter>();
        around.inner().forEach(filter -> inner.add(CheckedFilter.ofRelay(filter, route)));
        if (!inner.isEmpty()) {
            inner.addFirst(view);
        }
        return around(
                route,
                builtIn.stream()
                        .filter(each -> !(each instanceof Ranges || each instanceof Compression))
                        .map(each ->
                                each instanceof Scope scope && timeoutNanos.isPresent()
                                        ? scope.within(timeoutNanos.getAsLong())
                                        : each)
                        .toList(),
                withinOwn(route, inner, innermost(route)));
    }

    private Handler withinOwn(Route route) {
        var inner =
                around.innerOf(route).stream()
                        .map(it ->
                                keepsRoutes
                                        ? CheckedFilter.of(it, route)
                                        : CheckedFilter.lenient(it, route))
                        .toList();
        return withinOwn(route, inner, holdingArguments(route, innermost(route)));
    }

    /** Adds the filters of the program. */
    private Handler withinOwn(Route route, List<Filter> inner, Handler innermost) {

        var inside = decompressed(route, BinaryBodies.around(route, around(inner, innermost)));
        return route.isOnce() ? ArrivedKey.around(inside) : inside;
    }

    private Handler around(Route route, List<Filter> standard, Handler inside) {
        var outer = new ArrayList<Filter>();
        for (var filter : around.outer()) {
            outer.add(filter.apply(route));
        }
        var handler =
                around(
                        List.of(shedding(route), admission(route)),
                        around.admission().grantingTenants(route, inside));
        return around(outer, around(standard, catchingFailures(route, handler, this::instance)));
    }

    boolean hasLogin() {
        return around.admission().hasLogin();
    }

    boolean hasErrorForm(Route route) {
        return around.errors().of(route) != null;
    }

    private FaultResponses faults(Route route) {
        return faults.withErrorForm(around.errors().of(route))
                .withInvalidStatus(route.invalidStatus());
    }

    /** The gate of a route; null if it admits every request. */
    @Nullable Gate gate(Route route) {
        return around.shedding().gate(route);
    }

    private Filter shedding(Route route) {
        var gate = gate(route);
        var routeFaults = faults(route);
        return gate == null
                ? Surface.Mount.NO_FILTER
                : new GateFilter(gate, request -> routeFaults.shed(instance(request), request));
    }

    private Filter admission(Route route) {
        var routeFaults = faults(route);
        return around.admission()
                .of(
                        route,
                        (fault, request) ->
                                routeFaults.response(fault, instance(request), request));
    }

    /** Decompresses the body of a request, unless its route takes a raw stream or one of values. */
    private Handler decompressed(Route route, Handler handler) {
        return switch (route.consumes().orElse(MediaType.ANY)) {
            case JSON, FORM, MULTIPART, WHOLE -> decompression.around(handler);
            case ITEMS, OCTETS, ANY -> handler;
        };
    }

    /** The objects of a large body count against the decoding budget until the handler returns. */
    private static Handler holdingArguments(Route route, Handler handler) {
        boolean decodesStream =
                switch (route.consumes().orElse(MediaType.ANY)) {
                    case ITEMS, FORM, MULTIPART -> true;
                    case JSON, WHOLE, OCTETS, ANY -> false;
                };
        return request ->
                (request.body() instanceof Body.Bytes bytes ? isLarge(bytes) : decodesStream)
                        ? Decoding.scope(() -> handler.handle(request))
                        : handler.handle(request);
    }

    private static boolean isLarge(Body.Bytes body) {
        var message = body.message();
        return !Decoding.isSmall((message == null ? body.content() : message.bytes()).length);
    }

    private Handler innermost(Route route) {
        if (route.consumes().filter(MediaType.MULTIPART::equals).isPresent()) {
            return uploads.around(route.handler());
        }
        if (route.consumes().filter(MediaType.FORM::equals).isPresent()) {
            return acceptingMultipart(route.handler());
        }
        return route.isStreaming() ? items.around(route.handler()) : route.handler();
    }

    /** Accepts multipart for a form, which browser scripts send even without files. */
    private Handler acceptingMultipart(Handler handler) {
        var multipart = uploads.around(handler);
        return request ->
                Negotiation.isMultipart(
                                request.headers().first(HeaderNames.CONTENT_TYPE).orElse(""))
                        ? multipart.handle(request)
                        : handler.handle(request);
    }

    /**
     * The handler of requests that match no route, within the built-in filters.
     *
     * @param path as the client sent it
     */
    Handler aroundRefusal(Route route, Handler handler, String path) {
        var all = new ArrayList<Filter>();
        for (var each : around.outer()) {
            if (each instanceof UnroutedFilter unrouted) {
                all.add(unrouted.ofUnrouted(route.method()));
            }
        }
        all.addAll(builtIn);
        return around(all, catchingFailures(route, handler, request -> path));
    }

    /**
     * The response for a failure where no route matched.
     *
     * @param path as the client sent it
     */
    Response response(Throwable failure, String path, Request request) {
        return faults.withErrorForm(around.errors().fallback()).response(failure, path, request);
    }

    /** The path that the client requested, as problem documents show it. */
    private String instance(Request request) {
        return root + Percent.encodePath(request.path());
    }

    private Handler catchingFailures(
            Route route, Handler handler, Function<Request, String> instance) {
        var routeFaults = faults(route);
        return around.tracing()
                .apply(route)
                .<Handler>map(recorder ->
                        new TracedHandler(recorder, root, route, handler, routeFaults, instance))
                .orElseGet(() -> catchingFailures(handler, routeFaults, instance));
    }

    private static Handler catchingFailures(
            Handler handler, FaultResponses faults, Function<Request, String> instance) {
        return request -> {
            try {
                return handler.handle(request);
            } catch (Throwable failure) {
                return faults.response(failure, instance.apply(request), request);
            }
        };
    }

    private static Handler around(List<Filter> filters, Handler handler) {
        var chain = handler;
        for (var filter : filters.reversed()) {
            chain = filter == Surface.Mount.NO_FILTER ? chain : filter.around(chain);
        }
        return chain;
    }
}
