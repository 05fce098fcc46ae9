package io.doudou.app;

import static io.doudou.http.Codecs.TEXT;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.doudou.call.CallScope;
import io.doudou.codec.Scalar;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unknown;
import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.ClientOptions;
import io.doudou.http.Handler;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Opened;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.StuckHandler;
import io.doudou.http.client.RawNode;
import io.doudou.http.client.RefusingPort;
import io.doudou.selector.NodeFilter;
import io.doudou.selector.Selection;
import io.doudou.service.Download;
import io.doudou.service.Upload;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/** A call must behave the same whether the service is in the same process or in another. */
@SuppressWarnings("deprecation") // Backbone
class ApplicationTest {

    @AutoClose private static final Opened OPENED = new Opened();
    private static final Map<Place, Application> CALLERS = new EnumMap<>(Place.class);
    private static Application server;

    @BeforeAll
    static void start() {
        server = OPENED.add(Local.application(Map.of())).serve(routes()).start();
        CALLERS.put(Place.HERE, server);
        CALLERS.put(Place.ELSEWHERE, OPENED.add(caller(server.address())));
        CALLERS.put(Place.CALLED, OPENED.add(caller(server.address().replace("http:", "mucp:"))));
        var backbone = OPENED.add(Backbone.inMemory());
        OPENED.add(Local.application(backbone)).serve(routes()).start();
        CALLERS.put(Place.CARRIED, OPENED.add(Local.application(backbone)));
    }

    private static Application caller(String nodes) {
        return Local.application(Map.of("ECHOSVC", nodes));
    }

    /** Where the called service lives, and how it is called there. */
    enum Place {
        HERE,
        ELSEWHERE,
        /** By remote procedure calls. */
        CALLED,
        /** By remote procedure calls over an in-memory transport. */
        CARRIED
    }

    private static ServiceClient client(Place place) {
        return CALLERS.get(place).client("echosvc");
    }

    private static Routes routes() {
        return Routes.of("echosvc", ApplicationTest.class)
                .route(route("GetEcho", "/echo", ApplicationTest::echo))
                .route(route("GetScope", "/scope", ApplicationTest::scope))
                .route(route("GetFault", "/fault", ApplicationTest::fault))
                .route(route("GetBroken", "/broken", ApplicationTest::broken))
                .route(route("GetBlocked", "/blocked", new StuckHandler()))
                .route(
                        Route.of("Send", "POST", "/send", ApplicationTest::send)
                                .consuming(MediaType.MULTIPART))
                .route(
                        Route.of("GetFile", "GET", "/file", ApplicationTest::file)
                                .producing(MediaType.OCTETS));
    }

    private static Route route(String name, String path, Handler handler) {
        return Route.of(name, "GET", path, handler).procedure("Echo." + name, Passing.NAMED);
    }

    private static Call call(String name, String path) {
        return Call.of(name, "GET", path).procedure("Echo." + name, Passing.NAMED);
    }

    private static Response echo(Request request) {
        var input = Input.of(request);
        var text = input.query("text").required(Scalar.STRING);
        input.throwIfInvalid();
        return Response.json(TEXT, text + " from " + request.remoteAddress().split(":")[0]);
    }

    private static Response scope(Request request) {
        var scope = CallScope.current();
        return Response.json(
                TEXT,
                scope.requestId()
                        + " "
                        + scope.traceParent().orElse("")
                        + " "
                        + scope.metadata().get("tenant"));
    }

    private static Response fault(Request request) {
        throw new Fault(409, "user.taken", "The name is taken.").with("name", "ann");
    }

    private static Response broken(Request request) {
        throw new IllegalStateException("an internal secret");
    }

    private static Response send(Request request) throws IOException {
        var input = Input.of(request);
        var remark = input.form("remark").required(Scalar.STRING);
        var file = input.file("file");
        input.throwIfInvalid();
        try (var content = file.open()) {
            var text = new String(content.readAllBytes(), StandardCharsets.UTF_8);
            return Response.json(TEXT, remark + " " + file.fileName() + " " + text);
        }
    }

    private static Response file(Request request) {
        var content = "content".getBytes(StandardCharsets.UTF_8);
        return Response.download(Download.of("a b.txt", "text/plain", content));
    }

    private static Call getEcho(String text) {
        return call("GetEcho", "/echo").query("text", Scalar.STRING, text);
    }

    @Test
    void aServiceOfTheSameApplicationIsCalledWithoutASocketAndAnotherThroughOne() {
        assertThat(client(Place.HERE).json(getEcho("x"), TEXT)).isEqualTo("x from memory");
        assertThat(client(Place.ELSEWHERE).json(getEcho("x"), TEXT)).isEqualTo("x from 127.0.0.1");
        assertThat(client(Place.CALLED).json(getEcho("x"), TEXT)).isEqualTo("x from 127.0.0.1");
        assertThat(client(Place.CARRIED).json(getEcho("x"), TEXT)).isEqualTo("x from memory");
    }

    @Test
    void anAddressThatIsSetWinsOverTheServiceInTheSameProcess() {
        try (var both = caller(server.address()).serve(routes()).start()) {
            assertThat(both.client("echosvc").json(getEcho("x"), TEXT))
                    .isEqualTo("x from 127.0.0.1");
        }
    }

    @ParameterizedTest
    @EnumSource
    void theCallerGetsTheFaultThatTheHandlerThrew(Place place) {
        var call = call("GetFault", "/fault");
        assertThatThrownBy(() -> client(place).json(call, TEXT))
                .isEqualTo(new Fault(409, "user.taken", "The name is taken.").with("name", "ann"));
    }

    @ParameterizedTest
    @EnumSource
    void aFailingHandlerRevealsNoInternals(Place place) {
        var call = call("GetBroken", "/broken");
        assertThatThrownBy(() -> client(place).json(call, TEXT))
                .isInstanceOfSatisfying(
                        Fault.class, fault -> assertThat(fault.status()).isEqualTo(500))
                .hasMessageNotContaining("secret");
        assertThat(client(place).json(getEcho("still"), TEXT)).startsWith("still");
    }

    @ParameterizedTest
    @EnumSource
    void aMissingParameterIsNamed(Place place) {
        assertThatThrownBy(() -> client(place).json(getEcho(null), TEXT))
                .isInstanceOfSatisfying(
                        Fault.class, fault -> assertThat(fault.status()).isEqualTo(400))
                .hasMessageContaining("text is required");
    }

    @ParameterizedTest
    @EnumSource
    void requestIdTraceAndMetadataArePropagated(Place place) {
        var trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        var scope =
                new CallScope(
                        "id-1",
                        OptionalLong.empty(),
                        Optional.of(trace),
                        Optional.empty(),
                        Map.of("tenant", "a, b=ü"));
        var call = call("GetScope", "/scope");
        assertThat(scope.call(() -> client(place).json(call, TEXT)))
                .startsWith("id-1 00-4bf92f3577b34da6a3ce929d0e0e4736-")
                .endsWith(" a, b=ü");
    }

    @ParameterizedTest
    @EnumSource
    void theDeadlineOfTheCallerEndsTheCallAndTheHandler(Place place) {
        // Opens a connection: without one at the deadline, the call is Unreachable.
        client(place).json(getEcho("x"), TEXT);
        var scope = CallScope.NONE.within(Duration.ofMillis(100), Ticker.system());
        var call = call("GetBlocked", "/blocked");
        var failure = catchThrowable(() -> scope.call(() -> client(place).json(call, TEXT)));
        // The caller, the interrupted handler and the waiting server report this differently, and
        // any of them may be first.
        if (failure instanceof Fault fault) {
            assertThat(fault.code()).isIn("request.cancelled", "request.timeout");
        } else {
            assertThat(failure).isInstanceOf(Cancelled.class);
        }
        assertThat(Thread.currentThread().isInterrupted()).isFalse();
    }

    @ParameterizedTest
    @EnumSource(names = {"HERE", "ELSEWHERE"})
    void filesTravelBothWays(Place place) throws IOException {
        var file = Upload.of("../x.txt", "text/plain", "inside".getBytes(StandardCharsets.UTF_8));
        var send =
                Call.of("Send", "POST", "/send")
                        .file("file", file)
                        .form("remark", Scalar.STRING, "mine");
        assertThat(client(place).json(send, TEXT)).isEqualTo("mine x.txt inside");

        try (var got = client(place).download(Call.of("GetFile", "GET", "/file"))) {
            assertThat(got.fileName()).isEqualTo("a b.txt");
            assertThat(got.contentType()).isEqualTo("text/plain");
            assertThat(got.size()).hasValue(7);
            assertThat(got.stream().readAllBytes()).asString().isEqualTo("content");
        }
    }

    @Test
    void anApplicationOnABackboneOpensNoPortAndIsGoneWhenItStops() {
        try (var shared = Backbone.inMemory();
                var caller = Local.application(shared)) {
            try (var service = Local.application(shared).serve(routes()).start()) {
                assertThat(caller.client("echosvc").json(getEcho("x"), TEXT)).startsWith("x");
                assertThat(service.address()).endsWith(":0");
            }
            assertThatThrownBy(() -> caller.client("echosvc").json(getEcho("x"), TEXT))
                    .isInstanceOf(Unreachable.class);
        }
    }

    @Test
    void filesCannotBeCalledForAsProcedures() {
        var call = Call.of("GetFile", "GET", "/file");
        assertThatThrownBy(() -> client(Place.CALLED).download(call))
                .isInstanceOf(Malformed.class)
                .hasMessageContaining("GetFile of echosvc at")
                .hasMessageContaining("files can only be sent over HTTP");
    }

    @Test
    void aCancelledRequestIs400InTheMannerOfGoDoudou() {
        var settings = Local.settings(Map.of("GDD_HTTP_CANCELLED_STATUS", "400"));
        Handler cancelling =
                request -> {
                    throw new Cancelled("no");
                };
        var routes =
                Routes.of("cancelling", ApplicationTest.class)
                        .route(Route.of("GetIt", "GET", "/it", cancelling));
        try (var compatible = Application.with(settings).serve(routes).start()) {
            var client = compatible.client("cancelling");
            assertThatThrownBy(() -> client.none(Call.of("GetIt", "GET", "/it")))
                    .isInstanceOfSatisfying(
                            Fault.class, fault -> assertThat(fault.status()).isEqualTo(400));
        }
    }

    @Test
    void anUnknownServiceSaysHowToFindIt() {
        assertThatThrownBy(() -> server.client("user-svc").json(getEcho("x"), TEXT))
                .isInstanceOf(Unreachable.class)
                .hasMessage(
                        "no node of user-svc is known: start one, or set"
                                + " USER_SVC=http://host:port");
    }

    @Test
    void anUnknownServiceListsTheNodesWithItsInterface() throws Exception {
        var client = CALLERS.get(Place.CARRIED).client("echo");
        var start = "no node of echo is known, but its interface is served as echosvc at [";

        eventually(() ->
                catchThrowable(() -> client.none(getEcho("x"))).getMessage().startsWith(start));
        assertThatThrownBy(() -> client.none(call("GetOther", "/other")))
                .hasMessageContaining("start one");
    }

    @Test
    void aSelectionThatNoNodeMatchesSaysSo() {
        var other = Selection.among(NodeFilter.version("no such version"));
        assertThatThrownBy(() -> server.client("echosvc", other).json(getEcho("x"), TEXT))
                .isInstanceOf(Unreachable.class)
                .hasMessageStartingWith("none of the known nodes of echosvc (1) can be chosen:");
    }

    @Test
    void callsGoToTheLiveNode() throws IOException {
        try (var gone = new RefusingPort();
                var caller = caller(gone.address() + "," + server.address())) {
            for (int i = 0; i < 10; i++) {
                assertThat(caller.client("echosvc").json(getEcho("x"), TEXT)).startsWith("x");
            }
        }
    }

    @Test
    void everyFailedAttemptIsKept() throws IOException {
        try (var gone = new RefusingPort();
                var caller = caller(gone.address())) {
            var failure = catchThrowable(() -> caller.client("echosvc").json(getEcho("x"), TEXT));
            assertThat(failure).isInstanceOf(Unreachable.class);
            assertThat(failure.getSuppressed()).hasSize(2).hasOnlyElementsOfType(Unreachable.class);
        }
    }

    @Test
    void onlyIdempotentCallsAreRetriedAfterALostResponse() throws IOException {
        var requests = new AtomicInteger();
        try (var node = respondingOnce("", requests);
                var caller = caller(node.address())) {
            var client = caller.client("echosvc");
            assertThatThrownBy(() -> client.none(Call.of("Pay", "POST", "/pay")))
                    .isInstanceOf(Unknown.class);
            assertThat(requests.getAndSet(0)).isEqualTo(1);
            assertThatThrownBy(() -> client.none(Call.of("GetIt", "GET", "/it")))
                    .isInstanceOf(Unknown.class);
            assertThat(requests.getAndSet(0)).isEqualTo(3);
        }
    }

    @Test
    void aBusyNodeIsRetriedAndAPartialResponseIsNot() throws IOException {
        var requests = new AtomicInteger();
        var busy = RawNode.response("503 Busy", "a/b", "");
        RawNode.NodeScript busyAtFirst =
                connection -> {
                    while (connection.request() != null) {
                        connection.send(
                                requests.incrementAndGet() == 1 ? busy : RawNode.ok("\"done\""));
                    }
                };
        try (var node = new RawNode(busyAtFirst);
                var caller = caller(node.address())) {
            assertThat(caller.client("echosvc").json(getEcho("x"), TEXT)).isEqualTo("done");
            assertThat(requests.get()).isEqualTo(2);
        }
        requests.set(0);
        try (var node =
                        respondingOnce(
                                "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\n\"ha", requests);
                var caller = caller(node.address())) {
            assertThatThrownBy(() -> caller.client("echosvc").json(getEcho("x"), TEXT))
                    .isInstanceOf(Unknown.class)
                    .hasMessageContaining("in the middle of the response, after 3 bytes");
            assertThat(requests.get()).isEqualTo(1);
        }
    }

    /** A node that counts a request, sends these bytes, and closes the connection. */
    private static RawNode respondingOnce(String bytes, AtomicInteger requests) throws IOException {
        return new RawNode(connection -> {
            connection.request();
            requests.incrementAndGet();
            connection.send(bytes);
        });
    }

    @Test
    void closingTwiceIsHarmlessAndStartingTwiceIsNot() {
        var application = Local.application(Map.of()).serve(routes()).start();
        assertThatThrownBy(application::start).isInstanceOf(IllegalStateException.class);
        application.close();
        application.close();
    }

    @Test
    void callFiltersWrapEachAttemptFirstAddedOutermost() throws IOException {
        var gone = OPENED.add(new RefusingPort()).address();
        var events = new ConcurrentLinkedQueue<String>();
        var settings =
                Local.settings(Map.of("ECHOSVC", gone + "," + server.address()))
                        .with(ClientOptions.SELECTOR, ClientOptions.Strategy.ROUND_ROBIN);
        try (var caller = Application.with(settings)) {
            caller.callFilter(
                            (attempt, next) -> {
                                events.add("outer " + attempt.method() + " " + attempt.status());
                                next.run();
                                events.add("outer " + attempt.status());
                            })
                    .callFilter((attempt, next) -> {
                        events.add("inner " + attempt.node().address().equals(gone));
                        attempt.header("X-Request-ID", "from-filter");
                        next.run();
                    });
            var call = call("GetScope", "/scope");
            assertThat(caller.client("echosvc").json(call, TEXT)).startsWith("from-filter ");
        }
        assertThat(events)
                .containsExactly(
                        "outer GetScope 0",
                        "inner true",
                        "outer GetScope 0",
                        "inner false",
                        "outer 200");
    }

    @Test
    void aCallFilterThatSkipsTheAttemptThrows() {
        try (var caller = caller(server.address())) {
            caller.callFilter((attempt, next) -> {});
            assertThatThrownBy(() -> caller.client("echosvc").json(getEcho("x"), TEXT))
                    .isInstanceOf(IllegalStateException.class)
                    .hasMessage("a call filter has not run the attempt");
        }
    }
}
