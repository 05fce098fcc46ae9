package io.doudou.http.protocol;

import io.doudou.call.HeaderList;
import io.doudou.codec.Codecs;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Cancelled;
import io.doudou.http.Body;
import io.doudou.http.FieldList;
import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.dispatch.Dispatcher;
import io.doudou.http.dispatch.ForwardedMark;
import io.doudou.http.dispatch.Target;
import io.doudou.http.items.ItemFormat;
import io.doudou.http.items.ItemLines;
import io.doudou.http.items.ItemSource;
import io.doudou.http.items.ItemStream;
import io.doudou.http.text.CorsOrigins;
import io.doudou.option.Settings;
import io.doudou.protocol.Procedure;
import io.doudou.protocol.Served;
import io.doudou.stream.Source;
import io.doudou.time.Ticker;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BooleanSupplier;

/** The routes of an application, for one protocol. Thread-safe. */
public final class ServedRoutes implements Served {

    /** The path of the readiness check, if the program serves one. */
    private static final Target READY = Target.of("/go-doudou/health/ready");

    private static final String REFLECTION = "ServerReflection.";

    private final Request.Protocol protocol;
    private final Dispatcher dispatcher;
    private final List<Routes> services;
    private final Codecs codecs;
    private final Settings settings;
    private final int messageBytesMax;
    private final Ticker ticker;
    private final BooleanSupplier isReady;
    private final CorsOrigins origins;
    private final Map<String, Procedure> procedures = new LinkedHashMap<>();

    /**
     * The procedures among these routes.
     *
     * @param protocol its name in settings
     * @param services the services under their names in the registry
     * @param isReady whether the program has started and is not draining
     */
    public ServedRoutes(
            String protocol,
            Dispatcher dispatcher,
            List<Routes> services,
            Codecs codecs,
            Settings settings,
            Ticker ticker,
            BooleanSupplier isReady) {
        this.protocol = protocol(protocol);
        this.dispatcher = dispatcher;
        this.services = List.copyOf(services);
        this.codecs = codecs;
        this.settings = settings;
        this.messageBytesMax = settings.get(HttpOptions.BODY_BYTES_MAX).intValue();
        this.ticker = ticker;
        this.isReady = isReady;
        this.origins =
                CorsOrigins.of(
                        settings.get(HttpOptions.CORS_ORIGINS),
                        settings.get(HttpOptions.CORS_CREDENTIALS));
        for (var service : services) {
            for (var route : service.list()) {
                route.procedure().ifPresent(procedure -> add(procedure.name(), service));
            }
        }
    }

    private static Request.Protocol protocol(String name) {
        return Arrays.stream(Request.Protocol.values())
                .filter(each -> each.name().equals(name.toUpperCase(Locale.ROOT)))
                .findFirst()
                .orElse(Request.Protocol.OTHER);
    }

    private void add(String name, Routes service) {
        var endpoint = dispatcher.procedures().get(name);
        if (endpoint != null) {
            procedures.put(
                    name,
                    new RouteProcedure(
                            name, service.service(), protocol, endpoint, service.shapes(), null));
        }
    }

    /** The services, for a protocol that calls their routes rather than their procedures. */
    public List<Routes> services() {
        return services;
    }

    public Dispatcher dispatcher() {
        return dispatcher;
    }

    @Override
    public Settings settings() {
        return settings;
    }

    @Override
    public Ticker ticker() {
        return ticker;
    }

    @Override
    public Codecs codecs() {
        return codecs;
    }

    @Override
    public int messageBytesMax() {
        return messageBytesMax;
    }

    @Override
    public @Nullable Procedure procedure(String name) {
        return procedures.get(name);
    }

    @Override
    public Collection<Procedure> procedures() {
        return Collections.unmodifiableCollection(procedures.values());
    }

    @Override
    public @Nullable Procedure streamAt(String target) {
        var at = Target.of(target);
        var found = dispatcher.streaming(at.path());
        return found == null
                ? null
                : new RouteProcedure(
                        protocol, new RouteProcedure.RouteMatch(dispatcher, at, found));
    }

    @Override
    public HeaderList fromPage(HeaderList headers) {
        // A gateway has checked the origin, and a page cannot add a header to an upgrade.
        return headers.get(ForwardedMark.HEADER) == null ? origins.admitted(headers) : headers;
    }

    @Override
    public boolean hasRoute(String method, String path) {
        return dispatcher.hasRoute(method, path);
    }

    /** Runs the readiness check of the program, if it has one, without a line in the access log. */
    @Override
    public boolean isReady() throws Exception {
        if (!isReady.getAsBoolean()) {
            return false;
        }
        var found = dispatcher.find("GET", Target.of(dispatcher.root() + READY.path()));
        var route = found.endpoint().route();
        if (route.name().isEmpty()) {
            return true;
        }
        var request =
                dispatcher.request("GET", READY, found, new FieldList(), Response.NO_BODY, "");
        return route.handler().handle(request).status() < 300;
    }

    @Override
    public Procedure own(String name, ServiceShapes shapes, Own handler) {
        var service = shapes.packageName() + "." + name.substring(0, name.indexOf('.'));
        var path = "/" + service + "/" + name.substring(name.indexOf('.') + 1);
        var route =
                Route.of(path.substring(1), "POST", path, request -> respond(handler, request))
                        .consuming(MediaType.ITEMS)
                        .producing(MediaType.ITEMS);
        var isGuarded = name.startsWith(REFLECTION) && dispatcher.hasLogin();
        var endpoint =
                dispatcher.endpointFor(isGuarded ? ReflectionAccess.guard(route, settings) : route);
        return new RouteProcedure(name, service, protocol, endpoint, () -> shapes, null);
    }

    private static Response respond(Own handler, Request request) {
        var values =
                request.body() instanceof Body.Stream stream
                                && stream.content() instanceof ItemLines lines
                        ? new ItemSource<>(
                                "the caller's messages",
                                lines,
                                (value, index) -> value.json(),
                                problem -> new Cancelled("the caller's messages were cut off"))
                        : Source.of(List.<byte[]>of());
        var format = ItemFormat.TELLING_LINES;
        return Response.stream(format.type(), new ItemStream(handler.answer(values), format));
    }
}
