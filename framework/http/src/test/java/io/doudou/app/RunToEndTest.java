package io.doudou.app;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.util.concurrent.CompletableFuture.runAsync;
import static java.util.concurrent.TimeUnit.MINUTES;

import io.doudou.call.CallScope;
import io.doudou.call.Parallel;
import io.doudou.call.Uninterruptible;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Fault;
import io.doudou.http.Body;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.selector.Selection;
import io.doudou.service.Download;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;
import io.doudou.work.Cancellation;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;

/** A caller that leaves cancels a read, but not a method that may write, in every protocol. */
@Tag("thorough")
class RunToEndTest {

    private static final ServiceShapes SHAPES =
            ServiceShapes.of("till")
                    .record("Nothing")
                    .procedure("Till.Work", "Nothing", "Nothing")
                    .build();

    private final String path = "/" + UUID.randomUUID();
    private final BlockingQueue<CallScope> begun = new LinkedBlockingQueue<>();
    private final CountDownLatch mayEnd = new CountDownLatch(1);
    private final CompletableFuture<String> outcome = new CompletableFuture<>();
    private Application app;
    private ServiceClient client;
    private String verb = "POST";

    enum Via {
        HTTP("http"),
        GRPC("grpc"),
        TRANSPORT("pigeon"),
        THIS_PROCESS("http");

        final String transport;

        Via(String transport) {
            this.transport = transport;
        }
    }

    @AfterEach
    void stop() {
        mayEnd.countDown();
        app.close();
    }

    @ParameterizedTest
    @EnumSource
    void aWriteOutlastsAHangUp(Via via) throws Exception {
        start(via, Map.of(), _ -> work());
        hangUp();
        mayEnd.countDown();

        assertThat(outcome.get()).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource
    void aCallerGetsItsTimeoutWhileTheWriteAndItsLaterCallsGoOn(Via via) throws Exception {
        start(via, Map.of(), _ -> work());
        // On a busy machine, a call may be dropped before it begins.
        eventually(
                () -> call(client.withTimeout(Duration.ofMillis(300))) != null && !begun.isEmpty());
        eventually(begun.take()::hasCallerLeft);
        assertThat(outcome).isNotDone();
        mayEnd.countDown();

        assertThat(outcome.get()).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource
    void aReadIsCancelled(Via via) throws Exception {
        verb = "GET";
        start(via, Map.of(), _ -> work());
        interruptCaller();

        assertThat(outcome.get()).isEqualTo("interrupted");
    }

    @ParameterizedTest
    @EnumSource
    void earlierDefaultsKeepTheInterrupt(Via via) throws Exception {
        start(via, Map.of("GDD_DEFAULTS", "0.5.0"), _ -> work());
        interruptCaller();

        assertThat(outcome.get()).isEqualTo("interrupted");
    }

    @Test
    void theTasksOfAReadAreCancelledWithIt() throws Exception {
        verb = "GET";
        start(
                Via.HTTP,
                Map.of(),
                _ -> CompletableFuture.supplyAsync(this::work, Parallel.executor()).join());
        hangUp();

        assertThat(outcome.get()).isEqualTo("interrupted");
    }

    @ParameterizedTest
    @EnumSource
    void theTimeLimitStopsAnAbandonedWriteAndNamesIt(Via via) throws Exception {
        start(via, Map.of("GDD_HTTP_REQUEST_TIMEOUT", "2s"), _ -> work());
        try (var log = new LogLines("io.doudou.http.dispatch")) {
            hangUp();

            assertThat(outcome.get()).isEqualTo("interrupted");
            assertThat(log.with(path + ") is interrupted, because GDD_HTTP_REQUEST_TIMEOUT"))
                    .hasSize(1);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theEndOfTheGracePeriodStopsItToo(Via via) throws Exception {
        start(via, Map.of("GDD_GRACE_TIMEOUT", "50ms"), _ -> work());
        try (var log = new LogLines("io.doudou.http.dispatch")) {
            hangUp();
            app.close();

            assertThat(outcome.get()).isEqualTo("interrupted");
            assertThat(log.with(path + ") is interrupted, because the server stops")).hasSize(1);
        }
    }

    @Test
    void aCallThatMeetsTheTimeLimitNamesTheWriteToo() {
        start(
                Via.THIS_PROCESS,
                Map.of("GDD_HTTP_REQUEST_TIMEOUT", "200ms"),
                _ -> {
                    eventually(() ->
                            CallScope.current().remaining(Ticker.system()).orElseThrow().isZero());
                    app.client("till").none(Call.of("Ping", "GET", "/ping"));
                    return Response.noContent();
                });
        try (var log = new LogLines("io.doudou.http.dispatch")) {
            eventually(() ->
                    call(client) != null
                            && !log.with(
                                            path
                                                    + ") is interrupted, because"
                                                    + " GDD_HTTP_REQUEST_TIMEOUT")
                                    .isEmpty());
        }
    }

    @Test
    void aWriteWhoseBodyIsCutIsNamed() throws Exception {
        Handler importing =
                request -> {
                    Cancellation.noteWrite();
                    begun.add(CallScope.current());
                    ((Body.Stream) request.body()).content().readAllBytes();
                    return Response.noContent();
                };
        var route = Route.of("Import", "POST", path, importing).consuming(MediaType.OCTETS);

        try (var log = new LogLines("io.doudou.http.dispatch")) {
            var headers =
                    "Content-Type: application/octet-stream\r\nContent-Length: 9000000\r\n\r\n";
            hangUpOn(route, headers + "a line\n".repeat(20_000));

            log.await(path + ") is interrupted, because its caller left before the whole body");
        }
    }

    @Test
    void aDownloadThatIsCutAfterAWriteIsNamed() throws Exception {
        Download.Writer exporting =
                out -> {
                    Cancellation.noteWrite();
                    begun.add(CallScope.current());
                    for (int i = 0; i < 100_000; i++) {
                        out.write(new byte[8192]);
                    }
                };
        Handler export = _ -> Response.download(Download.of("all.csv", "text/csv", exporting));

        try (var log = new LogLines(Download.class)) {
            hangUpOn(Route.of("Export", "GET", path, export), "\r\n");

            log.await("the writer of a download was cancelled after it had changed data");
        }
    }

    private void hangUpOn(Route route, String rest) throws Exception {
        app = Local.application(Map.of()).serve(Routes.of("till", getClass()).route(route)).start();
        var address = URI.create(app.address());
        try (var socket = new Socket(address.getHost(), address.getPort())) {
            var head = "%s %s HTTP/1.1\r\nHost: till\r\n".formatted(route.method(), path);
            socket.getOutputStream().write((head + rest).getBytes(StandardCharsets.US_ASCII));
            assertThat(begun.poll(1, MINUTES)).isNotNull();
        }
    }

    @Test
    void theFaultOfATaskIsThatOfItsMethod() {
        var refusal = new Fault(409, "till.closed", "The till is closed.");
        Supplier<Response> task =
                () -> {
                    throw refusal;
                };
        start(
                Via.HTTP,
                Map.of(),
                _ -> CompletableFuture.supplyAsync(task, Parallel.executor()).join());

        assertThat(call(client)).isEqualTo(refusal);
    }

    @Test
    void theShutdownWaitsForUninterruptibleWorkOfARead() throws Exception {
        verb = "GET";
        start(Via.HTTP, Map.of(), _ -> Uninterruptible.call(this::work));
        checkThatTheShutdownWaits();
    }

    @Test
    void theShutdownWaitsForAnAbandonedWrite() throws Exception {
        start(Via.HTTP, Map.of(), _ -> work());
        checkThatTheShutdownWaits();
    }

    private void checkThatTheShutdownWaits() throws Exception {
        hangUp();
        var stopping = Thread.startVirtualThread(app::close);

        assertThat(stopping.join(Duration.ofMillis(300))).isFalse();
        mayEnd.countDown();
        assertThat(outcome.get()).isEqualTo("done");
    }

    @ParameterizedTest
    @EnumSource
    void anAbandonedWriteKeepsItsPlaceInTheLimitOfItsRoute(Via via) throws Exception {
        start(via, Map.of("GDD_HTTP_CONCURRENCY_ROUTES", "POST " + path + "=1"), _ -> work());
        hangUp();

        assertThat(call(client)).hasMessageContaining("overloaded");
        mayEnd.countDown();
        eventually(() -> call(client) == null);
    }

    @Test
    void aRouteWithAThousandAbandonedWritesShedsUntilTheyEnd() throws Exception {
        start(Via.THIS_PROCESS, Map.of("GDD_HTTP_LOAD_SHEDDING", "false"), _ -> work());
        for (int i = 0; i < 1000; i++) {
            hangUp();
        }

        assertThat(call(client)).hasMessageContaining("overloaded");
        mayEnd.countDown();
        eventually(() -> call(client) == null);
    }

    @Test
    void aRefusedCallOfAThreadWithoutContextNamesTheExecutor() throws Exception {
        start(
                Via.THIS_PROCESS,
                Map.of(),
                _ -> {
                    throw new Fault(401, "login.missing", "Log in.");
                });
        try (var log = new LogLines(Application.class)) {
            runAsync(() -> call(client)).get();

            assertThat(log.with("Work of till"))
                    .singleElement()
                    .asString()
                    .contains("Parallel.executor()");
        }
    }

    private void start(Via via, Map<String, String> own, Handler handler) {
        var settings = new HashMap<>(own);
        settings.put("GDD_TRANSPORT", via.transport);

        settings.put("MICRO_TRANSPORT_ADDRESS", PluginsUnderTest.ADDRESS);
        var routes =
                Routes.of("till", RunToEndTest.class)
                        .route(
                                Route.of("Work", verb, path, handler)
                                        .procedure("Till.Work", Passing.BODY))
                        .route(Route.of("Ping", "GET", "/ping", _ -> Response.noContent()))
                        .shaped(() -> SHAPES);
        app = Local.application(settings).serve(routes).start();
        client = via == Via.THIS_PROCESS ? app.client("till") : app.client("till", Selection.ANY);
    }

    private Response work() {
        begun.add(CallScope.current());
        try {
            assertThat(mayEnd.await(1, MINUTES)).isTrue();
            app.client("till").none(Call.of("Ping", "GET", "/ping"));
            outcome.complete("done");
        } catch (InterruptedException stopped) {
            outcome.complete("interrupted");
        } catch (RuntimeException failure) {
            outcome.completeExceptionally(failure);
        }
        return Response.noContent();
    }

    private Throwable call(ServiceClient through) {
        return catchThrowable(() ->
                through.none(
                        Call.of("Work", verb, path)
                                .procedure("Till.Work", Passing.BODY, () -> SHAPES)));
    }

    private void hangUp() throws InterruptedException {
        eventually(interruptCaller()::hasCallerLeft);
    }

    private CallScope interruptCaller() throws InterruptedException {
        var caller = Thread.startVirtualThread(() -> call(client));
        var scope = begun.poll(1, MINUTES);
        caller.interrupt();
        assertThat(caller.join(Duration.ofMinutes(1))).isTrue();
        return scope;
    }
}
