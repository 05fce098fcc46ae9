package io.doudou.http.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.http.Body;
import io.doudou.http.ErrorForm;
import io.doudou.http.Front;
import io.doudou.http.Handler;
import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Opened;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.dispatch.ErrorForms;
import io.doudou.http.dispatch.FilterSettings;
import io.doudou.http.dispatch.RequestProtocols;
import io.doudou.http.loop.Engine;
import io.doudou.http.loop.HandlerThreads;
import io.doudou.http.overload.LoadShedding;
import io.doudou.http.protocol.EnabledProtocols;
import io.doudou.option.Settings;
import io.doudou.protocol.Protocol;
import io.doudou.service.Download;
import io.doudou.time.Ticker;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** A server for tests: on a free port of its own, with the engine it runs on. */
public final class RunningServer implements AutoCloseable {

    final Engine engine = Engine.start();
    final ServerParts parts;
    final HttpServer server;
    final LoadShedding shedding;
    private final String address;
    private final Opened clients = new Opened();

    private RunningServer(
            Settings settings,
            List<Route> routes,
            ErrorForms errors,
            UnaryOperator<ServerParts> change,
            Ticker clock)
            throws IOException {
        var local = settings.with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0);
        var plain = FilterSettings.of(List.of(), List.of());
        shedding = LoadShedding.of(local, clock, routes);
        var around =
                new FilterSettings(
                        plain.outer(),
                        plain.inner(),
                        plain.tracing(),
                        plain.admission(),
                        errors,
                        shedding);
        parts = change.apply(ServerParts.of(local, Ticker.system(), routes, around));
        server = new HttpServer(engine, local, clock, parts);
        server.start();
        address = Front.of(server.address(), local, clock);
    }

    /** With all limits at their defaults but for {@code settings}. */
    static RunningServer of(Settings settings, Route... routes) throws IOException {
        return of(Ticker.system(), settings, routes);
    }

    /** A server whose connections measure their timeouts with {@code clock}. */
    static RunningServer of(Ticker clock, Settings settings, Route... routes) throws IOException {
        return new RunningServer(settings, List.of(routes), ErrorForms.NONE, parts -> parts, clock);
    }

    /** A server whose handlers run on {@code threads}. */
    static RunningServer on(HandlerThreads threads, Route... routes) throws IOException {
        UnaryOperator<ServerParts> withThreads =
                parts ->
                        new ServerParts(
                                parts.dispatcher(),
                                threads,
                                parts.limits(),
                                parts.deadline(),
                                parts.ids(),
                                parts.faults(),
                                parts.budget(),
                                parts.bodies());
        return new RunningServer(
                Settings.none(), List.of(routes), ErrorForms.NONE, withThreads, Ticker.system());
    }

    static RunningServer of(Route... routes) throws IOException {
        return of(Settings.none(), routes);
    }

    /** A server whose error responses have the given format. */
    static RunningServer of(Ticker clock, ErrorForm<?> form, Route... routes) throws IOException {
        var errors = new ErrorForms(Map.of(), form);
        return new RunningServer(Settings.none(), List.of(routes), errors, parts -> parts, clock);
    }

    /** Opens a connection, which is closed with this server at the latest. */
    RawClient connect() throws IOException {
        return clients.add(new RawClient(port()));
    }

    /** Like {@link #connect}, for HTTP/2. */
    RawHttp2 connectHttp2() throws IOException {
        return clients.add(new RawHttp2(port()));
    }

    /** Begins a graceful shutdown; the result says whether all requests ended in time. */
    Future<Boolean> drain(Duration grace) {
        var drained = new FutureTask<>(() -> server.drain(grace));
        Thread.ofPlatform().daemon().start(drained);
        return drained;
    }

    /** A server that has no routes, but speaks protocols. */
    static RunningServer withProtocols(Settings settings, Protocol.Server protocol)
            throws IOException {
        var running = of(settings);
        var protocols = new EnabledProtocols(running.parts.threads()::watch);
        protocols.add("one", protocol);
        running.parts.dispatcher().setProtocols(protocols);
        return running;
    }

    /** A server without routes, with custom protocol detection. */
    public static RunningServer withProtocols(Function<HandlerThreads, RequestProtocols> protocols)
            throws IOException {
        var running = of();
        running.parts.dispatcher().setProtocols(protocols.apply(running.parts.threads()));
        return running;
    }

    int port() {
        return URI.create(address).getPort();
    }

    public String address() {
        return address;
    }

    @Override
    public void close() {
        clients.close();
        server.close();
        engine.close();
    }

    static Route onGet(String path, Handler handler) {
        return Route.of(path, "GET", path, handler).producing(MediaType.ANY);
    }

    static Route onPost(String path, Handler handler) {
        return Route.of(path, "POST", path, handler).producing(MediaType.ANY);
    }

    public static Response text(String text) {
        return Response.of(200, "text/plain", text.getBytes(UTF_8));
    }

    /** Responds with the JSON body of the request. */
    static Response echo(Request request) {
        return Response.of(200, "application/json", ((Body.Bytes) request.body()).content());
    }

    /** Reads a streamed body as it arrives, and responds with its length: {@code all 1024}. */
    static Response count(Request request) throws IOException {
        try (var in = ((Body.Stream) request.body()).content()) {
            return text("all " + in.transferTo(OutputStream.nullOutputStream()));
        }
    }

    /** A download; without a size it is sent in chunks. */
    static Response download(OptionalLong size, InputStream content) {
        return Response.download(new Download("x", "application/octet-stream", size, content));
    }
}
