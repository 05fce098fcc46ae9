package io.doudou.websocket;

import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.app.Local;
import io.doudou.app.Streams;
import io.doudou.codec.Scalar;
import io.doudou.fault.Fault;
import io.doudou.http.Front;
import io.doudou.http.Handler;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.stream.Source;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.http.WebSocketHandshakeException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;

/** Calls streaming methods as a browser does, with the JDK's WebSocket client. */
@Timeout(60)
class WebSocketTest {

    private static final String DEFLATE = "Sec-WebSocket-Extensions: permessage-deflate";

    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
    private final AtomicLong produced = new AtomicLong();
    @AutoClose private final Application service = start(Map.of());

    private Application start(Map<String, String> settings) {
        return Local.application(settings).serve(routes()).start();
    }

    private static String address(Application server) {
        return Front.of(server.address(), server.settings(), Ticker.system());
    }

    private Routes routes() {
        return Routes.of("words", WebSocketTest.class)
                .route(bidirectional("Chat", "/channels/{channel}", this::chat))
                .route(bidirectional("Echo", "/echo", Streams::echo))
                .route(bidirectional("Vanish", "/vanish", this::echoAndReportEnd))
                .route(
                        Route.of("Gather", "POST", "/gather", WebSocketTest::gather)
                                .consuming(MediaType.ITEMS))
                .route(
                        Route.of("Repeat", "POST", "/repeat", WebSocketTest::repeat)
                                .consuming(MediaType.JSON)
                                .producing(MediaType.ITEMS))
                .route(
                        Route.of("Endless", "GET", "/endless", this::endless)
                                .producing(MediaType.ITEMS))
                .route(
                        Route.of("Hello", "GET", "/hello", _ -> Response.json(TEXT, "hi"))
                                .producing(MediaType.JSON));
    }

    private static Route bidirectional(String name, String path, Handler handler) {
        return Route.of(name, "POST", path, handler)
                .consuming(MediaType.ITEMS)
                .producing(MediaType.ITEMS);
    }

    private Response chat(Request request) {
        var input = Input.of(request);
        var channel = input.path("channel").required(Scalar.LONG);
        var name = input.query("name").required(Scalar.STRING);
        input.throwIfInvalid();
        if (channel != null && channel == 404) {
            throw new Fault(404, "channel.unknown", "There is no such channel.");
        }
        var texts = input.items("texts", TEXT);
        Source<String> responses =
                Source.from(sink -> {
                    for (var text : texts) {
                        if (text.equals("fail")) {
                            throw new Fault(409, "channel.closed", "The channel is closed.");
                        }
                        events.add(text);
                        sink.put(channel + " " + name + ": " + text);
                    }
                    events.add("left");
                });
        return Response.items(request, TEXT, responses);
    }

    private Response echoAndReportEnd(Request request) {
        var texts = Input.of(request).items("texts", TEXT);
        return Response.items(
                request, TEXT, new Streams.CloseReporting<>(texts, () -> events.add("ended")));
    }

    private static Response gather(Request request) {
        var all = new StringBuilder();
        for (var text : Input.of(request).items("texts", TEXT)) {
            all.append(text);
        }
        return Response.json(TEXT, all.toString());
    }

    private static Response repeat(Request request) {
        var text = Input.of(request).body("text", TEXT);
        return Response.items(request, TEXT, Source.of(List.of(text, text)));
    }

    private Response endless(Request request) {
        Source<String> endless =
                Source.from(sink -> {
                    try {
                        for (long i = 0; ; i++) {
                            produced.addAndGet(1000);
                            sink.put("x".repeat(1000) + i);
                        }
                    } finally {
                        events.add("ended");
                    }
                });
        return Response.items(request, TEXT, endless);
    }

    private String event() throws InterruptedException {
        return events.poll(30, TimeUnit.SECONDS);
    }

    @Test
    void valuesGoBothWaysAndPathAndQueryAreArguments() throws Exception {
        try (var ann = JdkSocket.open(address(service) + "/channels/7?name=ann%20b")) {
            assertThat(ann.send("\"hi\"").next()).isEqualTo("\"7 ann b: hi\"");
            assertThat(ann.send("\"你好\"").next()).isEqualTo("\"7 ann b: 你好\"");
        }
    }

    @Test
    void aFaultBeforeTheFirstReadIsAnHttpResponse() throws Exception {
        assertThat(refusal("/channels/404?name=ann")).isEqualTo(404);
        assertThat(refusal("/channels/7")).isEqualTo(400);
        assertThat(refusal("/nothing")).isEqualTo(404);
        try (var raw = new RawSocket(address(service) + "/channels/404")) {
            assertThat(raw.response).startsWith("HTTP/1.1 400 ").contains("problem+json");
        }
    }

    private int refusal(String path) throws Exception {
        try (var opened = JdkSocket.open(address(service) + path)) {
            throw new AssertionError("opened: " + opened.next());
        } catch (ExecutionException refused) {
            return ((WebSocketHandshakeException) refused.getCause()).getResponse().statusCode();
        }
    }

    @Test
    void aFaultAfterTheHandshakeClosesWithItsStatus() throws Exception {
        try (var ann = channel()) {
            assertThat(ann.send("\"fail\"").next())
                    .isEqualTo("closed 4409 channel.closed: The channel is closed.");
        }
        try (var ann = channel()) {
            assertThat(ann.send("{").next()).startsWith("closed 4400 ");
        }
    }

    private JdkSocket channel() throws Exception {
        return JdkSocket.open(address(service) + "/channels/1?name=ann");
    }

    @Test
    void everythingThatWasSentBeforeTheClientClosedIsRead() throws Exception {

        try (var ann = channel()) {
            for (int i = 0; i < 100; i++) {
                ann.send("\"" + i + "\"");
            }
            ann.sendClose(1000);
            for (int i = 0; i < 100; i++) {
                assertThat(event()).isEqualTo("" + i);
            }
            assertThat(event()).isEqualTo("left");
        }
    }

    @Test
    void anEmptyMessageEndsWhatTheClientSends() throws Exception {
        try (var client = JdkSocket.open(address(service) + "/gather")) {
            client.send("\"a\"").send("\"b\"").send("");
            assertThat(client.next()).isEqualTo("\"ab\"");
            assertThat(client.next()).isEqualTo("closed 1000");
        }
    }

    @Test
    void theFirstMessageIsTheArgumentOfAMethodWithABody() throws Exception {
        try (var client = JdkSocket.open(address(service) + "/repeat")) {
            client.send("\"a\"");
            assertThat(client.next()).isEqualTo("\"a\"");
            assertThat(client.next()).isEqualTo("\"a\"");
            assertThat(client.next()).isEqualTo("closed 1000");
        }
    }

    @Test
    void aClientThatVanishesIsNoFailureOfTheServer() throws Exception {
        var logger = Logger.getLogger("io.doudou.http.dispatch.FaultResponses");
        var failures = new LinkedBlockingQueue<String>();
        var listener =
                new StreamHandler() {
                    @Override
                    public void publish(LogRecord line) {
                        // Other tests log at the same time.
                        if (line.getMessage().contains("/vanish")) {
                            failures.add(line.getLevel() + " " + line.getMessage());
                        }
                    }
                };
        logger.addHandler(listener);
        try (var ann = JdkSocket.open(address(service) + "/vanish")) {
            assertThat(ann.send("\"hi\"").next()).isEqualTo("\"hi\"");
            ann.socket().abort();
            assertThat(event()).isEqualTo("ended");
            // Waits for the thread of the request, which could log, too.
            service.close();
            assertThat(failures).isEmpty();
        } finally {
            logger.removeHandler(listener);
        }
    }

    /** The method sends much at once, which is not for a {@link JdkSocket}. */
    @Test
    void aMethodThatOnlySendsEndsWithTheConnection() throws Exception {
        try (var raw = new RawSocket(address(service) + "/endless")) {
            assertThat(raw.next()).endsWith("x0\"");
            raw.send(RawSocket.LAST | RawSocket.CLOSE, new byte[] {1000 >> 8, (byte) 1000});
            assertThat(event()).isEqualTo("ended");
        }
        try (var raw = new RawSocket(address(service) + "/endless")) {
            assertThat(raw.next()).startsWith("text ");
        }
        assertThat(event()).isEqualTo("ended");
        try (var raw = new RawSocket(address(service) + "/endless")) {
            raw.send(RawSocket.LAST | RawSocket.TEXT, "\"a\"");
            var last = raw.next();
            while (last.startsWith("text \"")) {
                last = raw.next();
            }
            assertThat(last).isEqualTo("close 1003 this method takes no messages");
        }
    }

    @Test
    void otherRoutesAnswerOverHttp() throws Exception {
        try (var raw = new RawSocket(address(service) + "/hello")) {
            assertThat(raw.response).startsWith("HTTP/1.1 200 OK");
        }
    }

    @Test
    void aClientOfAnotherVersionIsToldTheRightOne() throws Exception {
        try (var raw = new RawSocket(address(service) + "/endless", "Sec-WebSocket-Version: 8")) {
            assertThat(raw.response)
                    .startsWith("HTTP/1.1 426 ")
                    .contains("Sec-WebSocket-Version: 13");
        }
    }

    // Frames.

    private RawSocket raw(String... headers) throws Exception {
        return new RawSocket(address(service) + "/gather", headers);
    }

    @Test
    void aPingBetweenTwoFragmentsIsAnswered() throws Exception {
        try (var raw = raw()) {
            assertThat(raw.response).contains("Sec-WebSocket-Accept: s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
            raw.send(RawSocket.TEXT, "\"a");
            raw.send(RawSocket.LAST | RawSocket.PING, "x");
            assertThat(raw.next()).isEqualTo("pong x");
            raw.send(RawSocket.CONTINUATION, "b");
            raw.send(RawSocket.LAST | RawSocket.CONTINUATION, "c\"");
            raw.send(RawSocket.LAST | RawSocket.TEXT, "");
            assertThat(raw.next()).isEqualTo("text \"abc\"");
            assertThat(raw.next()).isEqualTo("close 1000");
            assertThat(raw.isEnded()).isTrue();
        }
    }

    @Test
    void aProtocolViolationClosesTheConnectionWithTheRightCode() throws Exception {
        var last = RawSocket.LAST;
        assertThat(closeCodeFor(last | RawSocket.BINARY, "a")).isEqualTo(1003);
        assertThat(closeCodeFor(last | RawSocket.TEXT, new byte[] {'"', (byte) 0xff, '"'}))
                .isEqualTo(1007);
        assertThat(closeCodeFor(last | RawSocket.COMPRESSED | RawSocket.TEXT, "a")).isEqualTo(1002);
        assertThat(closeCodeFor(last | RawSocket.CONTINUATION, "a")).isEqualTo(1002);
        assertThat(closeCodeFor(RawSocket.PING, "a")).isEqualTo(1002);
        assertThat(closeCodeFor(last | RawSocket.CLOSE, new byte[] {0})).isEqualTo(1002);
        try (var raw = raw()) {
            raw.send(new byte[] {(byte) (last | RawSocket.TEXT), 1, 'a'});
            assertThat(raw.next()).startsWith("close 1002");
        }
    }

    private int closeCodeFor(int start, String content) throws Exception {
        return closeCodeFor(start, content.getBytes(StandardCharsets.UTF_8));
    }

    private int closeCodeFor(int start, byte[] content) throws Exception {
        try (var raw = raw()) {
            raw.send(start, content);
            var last = raw.next();
            assertThat(last).startsWith("close ");
            assertThat(raw.isEnded()).isTrue();
            return Integer.parseInt(last.split(" ", 3)[1]);
        }
    }

    @Test
    void aMessageThatIsTooLargeClosesWith1009() throws Exception {
        try (var small = start(Map.of("GDD_HTTP_BODY_BYTES_MAX", "10000"))) {
            var path = address(small) + "/gather";
            try (var raw = new RawSocket(path)) {
                raw.send(RawSocket.LAST | RawSocket.TEXT, "a".repeat(10_001));
                assertThat(raw.next()).startsWith("close 1009 ");
            }
            try (var raw = new RawSocket(path)) {
                raw.send(RawSocket.TEXT, "a".repeat(6_000));
                raw.send(RawSocket.LAST | RawSocket.CONTINUATION, "a".repeat(6_000));
                assertThat(raw.next()).startsWith("close 1009 ");
            }
            try (var raw = new RawSocket(path, DEFLATE)) {
                raw.sendCompressed(new byte[1 << 20]);
                assertThat(raw.next()).startsWith("close 1009 ");
            }
        }
    }

    @Test
    void largeMessagesAreCompressedForClientsThatAskForIt() throws Exception {
        try (var raw = raw(DEFLATE)) {
            assertThat(raw.response).contains("Sec-WebSocket-Extensions: permessage-deflate");
            var text = "\"" + "ab".repeat(1000) + "\"";
            raw.sendCompressed(text.getBytes(StandardCharsets.UTF_8));
            raw.send(RawSocket.LAST | RawSocket.TEXT, "");
            assertThat(raw.next()).isEqualTo("compressed text " + text);
        }
    }

    // Pages of other origins.

    @Test
    void onlyPagesOfAllowedOriginsMayConnect() throws Exception {
        var own = "Origin: " + address(service);
        try (var raw = raw(own)) {
            assertThat(raw.response).startsWith("HTTP/1.1 101 ");
        }
        try (var raw = raw("Origin: https://evil.example", "Cookie: session=1")) {
            assertThat(raw.response).startsWith("HTTP/1.1 403 ");
        }
        try (var open = start(Map.of("GDD_CORS_ORIGINS", "https://shop.example"));
                var raw =
                        new RawSocket(address(open) + "/gather", "Origin: https://shop.example")) {
            assertThat(raw.response).startsWith("HTTP/1.1 101 ");
        }
    }

    // Time.

    @Test
    void aSilentClientIsPinged() throws Exception {
        try (var pinging = start(Map.of("GDD_WEBSOCKET_PING", "100ms"));
                var raw = new RawSocket(address(pinging) + "/gather")) {
            assertThat(raw.next()).isEqualTo("ping");
            var last = raw.next();
            while (last.equals("ping")) {
                last = raw.next();
            }
            assertThat(last).isEqualTo("close 1011 no response to a ping");
        }
    }

    @Test
    void aSlowReaderGetsTimeToReachThePingBehindItsMessages() throws Exception {
        var clock = new ManualTicker();
        var settings = Map.of("GDD_WEBSOCKET_PING", "10ms");
        try (var pinging = Local.application(settings, clock).serve(routes()).start();
                var raw = new RawSocket(address(pinging) + "/echo")) {
            for (int i = 0; i < 60; i++) {
                raw.send(RawSocket.LAST | RawSocket.TEXT, "\"a\"");
                assertThat(nextAfterPings(raw)).contains("\"a\"");
            }
            clock.advance(Duration.ofMillis(30));
            for (int i = 0; i < 20; i++) {
                assertThat(raw.next()).isEqualTo("ping");
            }
            clock.advance(Duration.ofMillis(30));
            assertThat(nextAfterPings(raw)).isEqualTo("close 1011 no response to a ping");
        }
    }

    private static String nextAfterPings(RawSocket raw) throws Exception {
        var next = raw.next();
        while (next.equals("ping")) {
            next = raw.next();
        }
        return next;
    }

    /** The client has one second for each response to a ping. */
    @Test
    @Tag("timing")
    void aSilentConnectionStaysOpen() throws Exception {
        var settings = Map.of("GDD_WEBSOCKET_PING", "1s", "GDD_HTTP_UPLOAD_TIMEOUT", "500ms");
        try (var pinging = start(settings);
                var ann = JdkSocket.open(address(pinging) + "/channels/1?name=ann")) {
            ann.awaitPings(3);
            assertThat(ann.send("\"a\"").next()).isEqualTo("\"1 ann: a\"");
        }
    }

    @Test
    void aClientThatDoesNotReadStopsTheMethodAndIsDisconnected() throws Exception {

        try (var strict = start(Map.of("GDD_WRITE_TIMEOUT", "500ms"));
                var raw = new RawSocket(address(strict) + "/endless")) {
            assertThat(raw.response).startsWith("HTTP/1.1 101 ");
            assertThat(event()).isEqualTo("ended");
            // Both kernels take some megabytes.
            assertThat(produced.get()).isLessThan(64 << 20);
        }
    }

    @Test
    void aServerThatStopsSaysSo() throws Exception {
        var stopping = start(Map.of("GDD_GRACE_TIMEOUT", "100ms"));
        try (var ann = JdkSocket.open(address(stopping) + "/channels/1?name=ann")) {
            ann.send("\"a\"").next();
            stopping.close();
            assertThat(ann.next()).startsWith("closed 1001 ");
        }
    }
}
