package io.doudou.app;

import static io.doudou.http.Codecs.TEXT;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Streams.CloseReporting;
import io.doudou.fault.Fault;
import io.doudou.gomicro.MicroCaller;
import io.doudou.http.Call;
import io.doudou.http.Handler;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.NodeKeys;
import io.doudou.http.Opened;
import io.doudou.http.Passing;
import io.doudou.http.PausedTicker;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.StuckHandler;
import io.doudou.stream.Source;
import io.doudou.testkit.LogLines;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/** Tests how timeouts and shutdown end a stream, and what each side sees. Most tests wait. */
@Execution(ExecutionMode.CONCURRENT)
@Timeout(60)
@SuppressWarnings("deprecation") // Backbone
@Tag("thorough")
class StreamEndsTest {

    private static final Duration LIMIT = Duration.ofMillis(200);
    private static final int QUIET_POLLS = 10;
    private static final String LARGE = "x".repeat(1 << 10);

    /** A bound for all kernel and framework buffers; an unbounded stream produces far more. */
    private static final long BUFFERED_MAX = 64 << 20;

    @AutoClose private final Opened opened = new Opened();
    private final AtomicLong produced = new AtomicLong();
    private final CountDownLatch closed = new CountDownLatch(1);
    private final LinkedBlockingQueue<String> words = new LinkedBlockingQueue<>();
    private final StuckHandler stuck = new StuckHandler();
    private Application service;

    /** The clock of the service: its timeouts begin when a test resumes it. */
    private final PausedTicker clock = new PausedTicker();

    /** How the service is called. */
    enum CallMode {
        ROUTES("http"),
        PROCEDURES("mucp"),
        SECURE_ROUTES("https"),
        SECURE_PROCEDURES("mucps"),
        SOCKETS("ws"),
        SECURE_SOCKETS("wss");

        private final String scheme;

        CallMode(String scheme) {
            this.scheme = scheme;
        }
    }

    private Application service(Map<String, String> limits) {
        return opened.add(Local.application(limits, clock)).serve(routes()).start();
    }

    private ServiceClient client(CallMode mode, Map<String, String> limits) {
        var settings = new HashMap<>(limits);
        var trust = "";
        if (mode.name().startsWith("SECURE_")) {
            settings.putAll(NodeKeys.local().serverEnvironment());
            trust = NodeKeys.local().certificate().toString();
        }
        service = service(settings);
        var address = mode.scheme + "://" + URI.create(service.address()).getAuthority();
        var calling = Map.of("WORDS", address, "GDD_CLIENT_TRUST", trust);
        var caller = Local.application(calling, new PausedTicker());
        return opened.add(caller).client("words");
    }

    private Routes routes() {
        return Routes.of("words", StreamEndsTest.class)
                .route(Procedures.bidirectional("Words.Chat", Streams::chat))
                .route(Procedures.clientStream("Words.Gather", StreamEndsTest::gather))
                .route(withoutArguments("Said", this::streamWords))
                .route(withoutArguments("Flood", this::flood))
                .route(withoutArguments("Think", this::think));
    }

    private static Route withoutArguments(String name, Handler handler) {
        return Route.of(name, "GET", "/" + name.toLowerCase(Locale.ROOT), handler)
                .producing(MediaType.ITEMS)
                .procedure("Words." + name, Passing.NAMED);
    }

    private static Response gather(Request request) {
        var count = 0;
        for (var text : Input.of(request).items("texts", TEXT)) {
            count += text.length();
        }
        return Response.json(TEXT, "" + count);
    }

    private Response streamWords(Request request) {
        return Response.items(request, TEXT, Streams.from(words));
    }

    private Response think(Request request) throws InterruptedException {
        clock.resume();
        return stuck.handle(request);
    }

    private Response flood(Request request) {
        Source<String> endless =
                Source.from(sink -> {
                    while (true) {
                        sink.put(LARGE);
                        produced.addAndGet(LARGE.length());
                    }
                });
        return Response.items(request, TEXT, new CloseReporting<>(endless, closed::countDown));
    }

    private static Map<String, String> limit(String name) {
        return Map.of(name, LIMIT.toMillis() + "ms");
    }

    private static Call listenCall() {
        return Call.of("Said", "GET", "/said").procedure("Words.Said", Passing.NAMED);
    }

    private static void assertFault(ThrowingCallable call, int status, String code) {
        var fault = assertThatExceptionOfType(Fault.class).isThrownBy(call).actual();
        assertThat(fault.status()).isEqualTo(status);
        assertThat(fault.code()).isEqualTo(code);
    }

    // Silence.

    /** Over WebSocket, pings find out whether the other side is there. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SOCKETS", "SECURE_SOCKETS"})
    void aSilentStreamEndsWithATimeout(CallMode mode) throws Exception {
        var client = client(mode, limit("GDD_HTTP_UPLOAD_TIMEOUT"));
        words.add("one");
        try (var responses = client.items(chatCall(Streams.from(words)), TEXT)) {
            assertThat(responses.next()).isEqualTo("re: one");
            clock.resume();
            assertFault(responses::next, 408, "body.timeout");
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SOCKETS", "SECURE_SOCKETS"})
    void aSilentClientStreamEndsWithATimeout(CallMode mode) throws Exception {
        var client = client(mode, limit("GDD_HTTP_UPLOAD_TIMEOUT"));
        var call = Procedures.call("Words.Gather").items("texts", TEXT, Streams.from(words));
        clock.resume();
        assertFault(() -> client.json(call, TEXT), 408, "body.timeout");
    }

    @Test
    void aGoMicroClientGetsTheTimeoutToo() throws Exception {
        service = service(limit("GDD_HTTP_UPLOAD_TIMEOUT"));
        try (var caller = new MicroCaller(service.address(), "Words.Chat")) {
            caller.send("{}");
            clock.resume();
            assertThat(caller.readResponse()).contains("\"code\":408");
            assertThat(caller.readResponse()).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"SOCKETS", "SECURE_SOCKETS"})
    void aServerStreamMayBeSilent(CallMode mode) throws Exception {
        var client = client(mode, limit("GDD_HTTP_UPLOAD_TIMEOUT"));
        try (var received = client.items(listenCall(), TEXT)) {
            words.add("one");
            assertThat(received.next()).isEqualTo("one");
            // By the time that a silent chat has ended, the limit has passed.
            var silent = Streams.from(new LinkedBlockingQueue<>());
            try (var chat = client.items(chatCall(silent), TEXT)) {
                clock.resume();
                assertThatThrownBy(chat::next).isInstanceOf(Fault.class);
            }
            words.add("two");
            assertThat(received.next()).isEqualTo("two");
            words.add("");
            assertThat(received.next()).isNull();
        }
    }

    private static Call chatCall(Source<String> texts) {
        return Procedures.call("Words.Chat").items("texts", TEXT, texts);
    }

    @ParameterizedTest
    @EnumSource
    void aStreamWithoutAFirstValueTimesOut(CallMode mode) throws Exception {
        var client = client(mode, limit("GDD_HTTP_REQUEST_TIMEOUT"));
        var call = Call.of("Think", "GET", "/think").procedure("Words.Think", Passing.NAMED);
        assertThatThrownBy(
                        () -> {
                            try (var values = client.items(call, TEXT)) {
                                values.next();
                            }
                        })
                .isInstanceOfSatisfying(
                        Fault.class, fault -> assertThat(fault.status()).isEqualTo(504));
        stuck.awaitInterrupt();
    }

    // A peer that does not read.

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /flood HTTP/1.1\r\nHost: a\r\n\r\n",
                "GET /flood HTTP/1.1\r\nHost: a\r\nAccept: text/event-stream\r\n\r\n",
                "POST / HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
                        + "Micro-Endpoint: Words.Flood\r\nMicro-Stream: 1\r\n"
                        + "Content-Length: 2\r\n\r\n{}"
                        + "POST / HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
                        + "Micro-Endpoint: Words.Flood\r\nMicro-Stream: 1\r\n"
                        + "Content-Length: 2\r\n\r\n{}"
            })
    void aPeerThatStopsReadingEndsTheProducerAndCostsNoMemory(String request) throws Exception {
        // Keep-alive lines, sent every 100 ms, must not count as progress of the peer.
        service = service(Map.of("GDD_WRITE_TIMEOUT", "400ms", "GDD_IDLE_TIMEOUT", "400ms"));
        try (var socket = new Socket("127.0.0.1", URI.create(service.address()).getPort())) {
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            eventually(() -> produced.get() > 0);
            clock.resume();
            closed.await();
            assertThat(produced.get()).isPositive().isLessThan(BUFFERED_MAX);
        }
    }

    @ParameterizedTest
    @EnumSource
    void aClientThatReadsSlowlySlowsTheProducerDown(CallMode mode) throws Exception {
        assertSlowReaderSlowsProducer(client(mode, Map.of()), 10_000);
    }

    private void assertSlowReaderSlowsProducer(ServiceClient client, int valuesAfterwards)
            throws InterruptedException {
        var call = Call.of("Flood", "GET", "/flood").procedure("Words.Flood", Passing.NAMED);
        try (var flood = client.items(call, TEXT)) {
            assertThat(flood.next()).isEqualTo(LARGE);
            awaitStalled();
            assertThat(produced.get()).isLessThan(BUFFERED_MAX);
            for (int i = 0; i < valuesAfterwards; i++) {
                assertThat(flood.next()).hasSize(LARGE.length());
            }
        }
        closed.await();
    }

    /** Returns when nothing more was produced between several polls in a row. */
    private void awaitStalled() {
        var before = new AtomicLong(-1);
        var quietPolls = new AtomicInteger();
        eventually(() -> {
            var now = produced.get();
            var isQuiet = before.getAndSet(now) == now;
            return quietPolls.updateAndGet(count -> isQuiet ? count + 1 : 0) == QUIET_POLLS;
        });
    }

    // The server stops.

    @ParameterizedTest
    @EnumSource
    void aStreamingClientIsNotifiedOfShutdown(CallMode mode) throws Exception {
        assertStreamsReportShutdown(client(mode, Map.of("GDD_GRACE_TIMEOUT", "300ms")));
    }

    private void assertStreamsReportShutdown(ServiceClient client) throws Exception {
        try (var received = client.items(listenCall(), TEXT);
                var chat = client.items(chatCall(Streams.silentAfter("hi")), TEXT)) {
            words.add("one");
            assertThat(received.next()).isEqualTo("one");
            assertThat(chat.next()).isEqualTo("re: hi");
            service.close();
            for (var stream : List.of(received, chat)) {
                assertFault(stream::next, 503, "server.stopping");
            }
        }
    }

    @ParameterizedTest
    @EnumSource
    void aStreamThatEndsWithinTheGraceIsWhole(CallMode mode) throws Exception {
        var client = client(mode, Map.of("GDD_GRACE_TIMEOUT", "20s"));

        try (var received = client.items(listenCall(), TEXT)) {
            words.add("one");
            assertThat(received.next()).isEqualTo("one");
            var stopping = Thread.ofVirtual().start(service::close);
            words.add("two");
            words.add("");
            assertThat(received.next()).isEqualTo("two");
            assertThat(received.next()).isNull();
            stopping.join();
        }
    }

    @Test
    void aBrowserThatLeavesIsNotLoggedAsAFailure() throws Exception {
        Source<String> quiet =
                Source.from(sink -> {
                    sink.put("hello");
                    sink.put(words.take());
                });
        Handler live =
                request ->
                        Response.items(
                                request, TEXT, new CloseReporting<>(quiet, closed::countDown));
        var routes = Routes.of("live", StreamEndsTest.class).route(withoutArguments("Live", live));
        var app = opened.add(Local.application(Map.of(), clock)).serve(routes).start();
        var request =
                HttpRequest.newBuilder(URI.create(app.address() + "/live"))
                        .header("Accept", "text/event-stream");
        try (var log = new LogLines("io.doudou.http.dispatch.FaultResponses");
                var browser = HttpClient.newHttpClient()) {
            try (var lines = browser.send(request.build(), BodyHandlers.ofLines()).body()) {
                assertThat(lines.filter(line -> line.contains("hello")).findFirst()).isPresent();
            }
            closed.await();

            assertThat(log.with("/live")).isEmpty();
        }
    }

    @Test
    void aBrowserIsNotifiedOfShutdown() throws Exception {
        service = service(Map.of("GDD_GRACE_TIMEOUT", "200ms"));
        words.add("one");
        try (var browser = HttpClient.newHttpClient()) {
            var request =
                    HttpRequest.newBuilder(URI.create(service.address() + "/said"))
                            .header("Accept", "text/event-stream")
                            .build();
            var lines = browser.send(request, BodyHandlers.ofLines()).body().iterator();
            assertThat(lines.next()).isEqualTo("data: \"one\"");
            service.close();
            assertThat(lines.next()).isEmpty();
            assertThat(lines.next()).isEqualTo("event: error");
            assertThat(lines.next()).contains("server.stopping");
        }
    }

    // Others.

    /** A service and its caller that reach each other over a transport only. */
    private ServiceClient transportClient(Map<String, String> limits) {
        var backbone = opened.add(Backbone.inMemory());
        service = opened.add(Application.with(Local.settings(limits), backbone));
        service.serve(routes()).start();
        return opened.add(Local.application(backbone)).client("words");
    }

    @Test
    void aStreamingClientOverATransportIsNotifiedOfShutdown() throws Exception {
        assertStreamsReportShutdown(transportClient(Map.of("GDD_GRACE_TIMEOUT", "300ms")));
    }

    @Test
    void aClientThatReadsSlowlyOverATransportSlowsTheProducerDown() throws Exception {
        assertSlowReaderSlowsProducer(transportClient(Map.of()), 1_000);
    }

    @Test
    void aMessageThatIsHalfSentEndsWithATimeout() throws IOException {
        service = service(limit("GDD_HTTP_UPLOAD_TIMEOUT"));
        try (var caller = new MicroCaller(service.address(), "Words.Chat")) {
            caller.send("{}");
            caller.write(
                    "POST / HTTP/1.1\r\nHost: a\r\nContent-Type: application/json\r\n"
                            + "Micro-Endpoint: Words.Chat\r\nMicro-Stream: 7\r\n"
                            + "Content-Length: 100\r\n\r\n\"half");
            clock.resume();
            assertThat(caller.readResponse()).contains("\"code\":408");
        }
    }

    @Test
    void hugeHeadersEndTheStream() throws IOException {
        service = service(Map.of());
        try (var caller = new MicroCaller(service.address(), "Words.Chat")) {
            caller.send("{}");
            caller.write("POST / HTTP/1.1\r\nHost: a\r\nX: " + "x".repeat(20_000) + "\r\n\r\n");
            assertThat(caller.readResponse()).contains("\"code\":431");
        }
    }
}
