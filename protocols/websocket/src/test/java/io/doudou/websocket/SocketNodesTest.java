package io.doudou.websocket;

import static io.doudou.http.Codecs.TEXT;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.app.Local;
import io.doudou.app.StartedPrograms;
import io.doudou.app.Streams;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.NodeKeys;
import io.doudou.http.Opened;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.selector.Selection;
import io.doudou.stream.Source;
import io.doudou.testkit.FreePort;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** Nodes whose streams are called over WebSocket: how they are chosen, trusted and lost. */
@Timeout(60)
@Tag("thorough")
class SocketNodesTest {

    @AutoClose private final Opened opened = new Opened();
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    @TempDir private Path folder;

    /** A program with these methods, for a process of its own. */
    static final class Node {

        private Node() {}

        public static void main(String[] arguments) {
            Application.from(arguments).serve(routes()).run();
        }
    }

    private static Routes routes() {
        return Routes.of("words", SocketNodesTest.class)
                .route(
                        Route.of("Greeting", "GET", "/greeting", SocketNodesTest::greeting)
                                .producing(MediaType.JSON))
                .route(
                        Route.of("Echo", "POST", "/echo", SocketNodesTest::echo)
                                .consuming(MediaType.ITEMS)
                                .producing(MediaType.ITEMS));
    }

    private static Response greeting(Request request) {
        return Response.json(TEXT, "hi");
    }

    private static Response echo(Request request) {
        var texts = Input.of(request).items("texts", TEXT);
        return Response.items(request, TEXT, texts.map(SocketNodesTest::withPid));
    }

    /** Appends the process id, which identifies the responding node. */
    private static String withPid(String text) {
        return text + " " + ProcessHandle.current().pid();
    }

    private static String greeting(ServiceClient words) {
        return words.json(Call.of("Greeting", "GET", "/greeting"), TEXT);
    }

    private static Source<String> echo(ServiceClient words, Source<String> texts) {
        return words.items(Call.of("Echo", "POST", "/echo").items("texts", TEXT, texts), TEXT);
    }

    private static String echo(ServiceClient words) {
        return first(words, Source.of(List.of("one")));
    }

    private static String first(ServiceClient words, Source<String> texts) {
        try (var responses = echo(words, texts)) {
            return responses.next();
        }
    }

    private Application service(Map<String, String> settings) {
        return opened.add(Local.application(settings))
                .filter((request, next) -> {
                    var headers = request.headers();
                    requests.add(
                            headers.first("Upgrade").orElse("http")
                                    + " "
                                    + headers.first("Authorization").orElse("nobody"));
                    return next.handle(request);
                })
                .serve(routes())
                .start();
    }

    @Test
    void theWebSocketTransportStreamsBelowTheRootPath() {
        var settings = Map.of("GDD_TRANSPORT", "websocket", "GDD_ROUTE_ROOT_PATH", "/api");
        var words = service(settings).client("words", Selection.ANY);

        assertThat(echo(words)).isEqualTo(withPid("one"));
        assertThat(greeting(words)).isEqualTo("hi");
        assertThat(requests).containsExactly("websocket nobody", "http nobody");
    }

    @Test
    void trustAndCredentialsWorkAsOverHttp() throws Exception {
        var keys = NodeKeys.local();
        var certificate = keys.certificate().toString();
        var service = service(keys.serverEnvironment());
        var address = service.address().replaceFirst("https", "wss");

        var untrusting = caller(Map.of("WORDS", address));
        assertThatThrownBy(() -> echo(untrusting))
                .isInstanceOf(Unreachable.class)
                .hasMessageContaining("certif");

        var trusting = caller(Map.of("WORDS", address, "GDD_CLIENT_TRUST", certificate));
        assertThat(echo(trusting)).isEqualTo(withPid("one"));
        assertThat(requests).containsExactly("websocket Bearer of-words");
    }

    private ServiceClient caller(Map<String, String> settings) {
        return opened.add(Local.application(settings))
                .callFilter((attempt, next) -> {
                    attempt.header("Authorization", "Bearer of-" + attempt.service());
                    next.run();
                })
                .client("words");
    }

    private static String socket(Application service) {
        return service.address().replaceFirst("http", "ws");
    }

    @Test
    void aClientThatOnlyListensMayBeSilentForLongerThanAnUpload() throws Exception {
        var service = service(Map.of("GDD_HTTP_UPLOAD_TIMEOUT", "300ms"));
        var overHttp = caller(Map.of("WORDS", service.address()));
        var silent = Streams.from(new LinkedBlockingQueue<>());
        try (var ann = JdkSocket.open(service.address() + "/echo")) {
            assertThatThrownBy(() -> first(overHttp, silent)).hasMessageContaining("body.timeout");
            assertThat(ann.send("\"one\"").next()).startsWith("\"one ");
        }
    }

    /** The heartbeat of the client has one second to follow each ping. */
    @Test
    @Tag("timing")
    void aSlowConsumerDoesNotCauseAPingTimeout() throws Exception {
        var service = service(Map.of("GDD_WEBSOCKET_PING", "1s"));
        var settings = Map.of("WORDS", socket(service), "GDD_WEBSOCKET_PING", "100ms");
        var texts = new LinkedBlockingQueue<>(List.of("one"));
        try (var responses = echo(caller(settings), Streams.from(texts))) {
            assertThat(responses.next()).isEqualTo(withPid("one"));
            awaitPingTimeoutOfAnotherClient(service);
            texts.add("two");
            assertThat(responses.next()).isEqualTo(withPid("two"));
        }
    }

    private static void awaitPingTimeoutOfAnotherClient(Application service) throws Exception {
        try (var gone = new RawSocket(service.address() + "/echo")) {
            for (var next = gone.next(); !next.startsWith("close 1011"); next = gone.next()) {
                assertThat(next).isEqualTo("ping");
            }
        }
    }

    @Test
    void aKilledNodeEndsItsStreamsAtOnceGetsNoCallsAndIsFoundAgain() throws Exception {
        var programs = opened.add(new StartedPrograms(folder));
        var ports = List.of(FreePort.find(), FreePort.find());
        var nodes = new ArrayList<Process>();
        for (var port : ports) {
            nodes.add(programs.start(Node.class, Map.of(), "--port", "" + port));
        }
        for (var node : nodes) {
            StartedPrograms.address(node);
        }
        var addresses = ports.stream().map(port -> "ws://127.0.0.1:" + port).toList();
        var words = caller(Map.of("WORDS", String.join(",", addresses)));
        var first = "one " + nodes.getFirst().pid();
        var second = "one " + nodes.getLast().pid();
        // Silent streams, because a flood would occupy the carrier threads of concurrent tests.
        var toOne = new LinkedBlockingQueue<>(List.of("one"));
        var toOther = new LinkedBlockingQueue<>(List.of("one"));

        try (var one = echo(words, Streams.from(toOne));
                var other = echo(words, Streams.from(toOther))) {
            var responses = List.of(one.next(), other.next());
            assertThat(responses).containsExactlyInAnyOrder(first, second);
            var lost = responses.getFirst().equals(first) ? one : other;
            var kept = lost == one ? other : one;

            nodes.getFirst().destroyForcibly().waitFor();
            assertThatThrownBy(() -> lost.forEach(sent -> {}))
                    .isInstanceOf(Unknown.class)
                    .hasMessageContaining("Echo of words at http://127.0.0.1:" + ports.getFirst());
            for (int i = 0; i < 20; i++) {
                assertThat(echo(words)).isEqualTo(second);
            }
            (kept == one ? toOne : toOther).add("one");
            assertThat(kept.next()).isEqualTo(second);
        }
        var again = programs.start(Node.class, Map.of(), "--port", "" + ports.getFirst());
        StartedPrograms.address(again);
        eventually(() -> echo(words).equals("one " + again.pid()));
    }
}
