package io.doudou.app;

import static io.doudou.http.Codecs.INT;
import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Streams.CloseReporting;
import io.doudou.call.CallScope;
import io.doudou.codec.Scalar;
import io.doudou.fault.Cancelled;
import io.doudou.fault.Fault;
import io.doudou.fault.ServiceException;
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
import io.doudou.stream.Source;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.IntStream;

/** Streams in both directions must be the same within a process and through a socket. */
@Timeout(60)
@SuppressWarnings("deprecation") // Backbone
class StreamedCallsTest {

    private static final LinkedBlockingQueue<String> CLOSED = new LinkedBlockingQueue<>();

    @AutoClose private static final Opened OPENED = new Opened();
    private static final Map<Place, Application> CALLERS = new EnumMap<>(Place.class);
    private static Application plainServer;

    @BeforeAll
    static void start() {
        plainServer = application(Map.of()).serve(routes()).start();
        var tlsServer = application(NodeKeys.local().serverEnvironment()).serve(routes()).start();

        CALLERS.put(Place.HERE, plainServer);
        CALLERS.put(Place.ELSEWHERE, caller(plainServer, "http"));
        CALLERS.put(Place.CALLED, caller(plainServer, "mucp"));
        CALLERS.put(Place.SOCKET, caller(plainServer, "ws"));
        CALLERS.put(Place.SECURE, caller(tlsServer, "https"));
        CALLERS.put(Place.SECURE_CALLED, caller(tlsServer, "mucps"));
        var backbone = OPENED.add(Backbone.inMemory());
        OPENED.add(Local.application(backbone)).serve(routes()).start();
        CALLERS.put(Place.CARRIED, OPENED.add(Local.application(backbone)));
    }

    private static Application application(Map<String, String> environment) {
        return OPENED.add(Local.application(environment));
    }

    private static Application caller(Application service, String scheme) {
        var address = service.address().replaceFirst("https?", scheme);
        var trust = NodeKeys.local().certificate().toString();
        return application(Map.of("STREAMSVC", address, "GDD_CLIENT_TRUST", trust));
    }

    /** Where the called service lives. */
    enum Place {
        HERE,
        ELSEWHERE,
        /** By remote procedure calls. */
        CALLED,
        /** Over WebSocket. */
        SOCKET,
        /** Over HTTP/2 and TLS. */
        SECURE,
        /** By remote procedure calls over TLS. */
        SECURE_CALLED,
        /** By remote procedure calls over a transport. */
        CARRIED
    }

    private static ServiceClient client(Place place) {
        return CALLERS.get(place).client("streamsvc");
    }

    private static Routes routes() {
        return Routes.of("streamsvc", StreamedCallsTest.class)
                .route(
                        route("Count", "GET", "/count", StreamedCallsTest::count)
                                .producing(MediaType.ITEMS))
                .route(
                        route("Endless", "GET", "/endless", StreamedCallsTest::endless)
                                .producing(MediaType.ITEMS))
                .route(
                        route("Sum", "POST", "/sum", StreamedCallsTest::sum)
                                .consuming(MediaType.ITEMS))
                .route(
                        route("Chat", "POST", "/chat", Streams::chat)
                                .consuming(MediaType.ITEMS)
                                .producing(MediaType.ITEMS));
    }

    private static Route route(String name, String verb, String path, Handler handler) {
        return Route.of(name, verb, path, handler).procedure("Stream." + name, passing(verb));
    }

    private static Call call(String name, String verb, String path) {
        return Call.of(name, verb, path).procedure("Stream." + name, passing(verb));
    }

    private static Passing passing(String verb) {
        return verb.equals("GET") ? Passing.NAMED : Passing.BODY;
    }

    private static Response count(Request request) {
        var input = Input.of(request);
        var to = input.query("to").required(Scalar.INT);
        var failing = input.query("failing").optional(Scalar.STRING);
        input.throwIfInvalid();
        if (to < 0) {
            throw new Fault(404, "nothing.below", "There is nothing below zero.");
        }
        Source<Integer> numbers =
                Source.from(sink -> {
                    for (int i = 1; i <= to; i++) {
                        sink.put(i);
                    }
                    if (failing != null) {
                        throw failing.equals("fault")
                                ? new Fault(409, "too.many", "No more.").with("last", "" + to)
                                : new IllegalStateException("an internal secret");
                    }
                });
        return Response.items(request, INT, numbers);
    }

    /** Streams the name and the tenant once, and then nothing; reports when it is closed. */
    private static Response endless(Request request) {
        var name = Input.of(request).query("name").required(Scalar.STRING);
        var one = Streams.silentAfter(name + " " + CallScope.current().metadata().get("tenant"));
        return Response.items(request, TEXT, new CloseReporting<>(one, () -> CLOSED.add(name)));
    }

    private static Response sum(Request request) {
        var input = Input.of(request);
        var numbers = input.items("numbers", INT);
        input.throwIfInvalid();
        var sum = 0;
        for (var number : numbers) {
            if (number < 0) {
                throw new Fault(409, "number.negative", "A number is negative.");
            }
            sum += number;
        }
        return Response.json(INT, sum);
    }

    private static Call count(int to) {
        return call("Count", "GET", "/count").query("to", Scalar.INT, to);
    }

    private static Call sum(Source<Integer> numbers) {
        return call("Sum", "POST", "/sum").items("numbers", INT, numbers);
    }

    /** Waits until the source of that name is closed. */
    private static void awaitClosed(String name) throws InterruptedException {
        while (!CLOSED.take().equals(name)) {
            // That source belongs to another test.
        }
    }

    private static <T> List<T> all(Source<T> source) {
        var all = new ArrayList<T>();
        try (source) {
            source.forEach(all::add);
        }
        return all;
    }

    @ParameterizedTest
    @EnumSource
    void serverStreamingWorks(Place place) {
        assertThat(all(client(place).items(count(10), INT)))
                .containsExactly(1, 2, 3, 4, 5, 6, 7, 8, 9, 10);
        assertThat(all(client(place).items(count(0), INT))).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void eachValueIsAnsweredBeforeTheNextIsSent(Place place) {
        var toSend = new LinkedBlockingQueue<String>();
        var call = call("Chat", "POST", "/chat").items("texts", TEXT, Streams.from(toSend));
        try (var responses = client(place).items(call, TEXT)) {
            for (int i = 0; i < 10; i++) {
                toSend.add("ping " + i);
                assertThat(responses.next()).isEqualTo("re: ping " + i);
            }
            toSend.add("");
            assertThat(responses.next()).isNull();
            assertThat(responses.next()).isNull();
        }
    }

    @ParameterizedTest
    @EnumSource
    void clientStreamingWorks(Place place) {
        var numbers = Source.of(IntStream.rangeClosed(1, 1000).boxed().toList());
        assertThat(client(place).json(sum(numbers), INT)).isEqualTo(500_500);
        assertThat(client(place).json(sum(Source.of(List.of())), INT)).isZero();
    }

    @ParameterizedTest
    @EnumSource
    void aFaultAfterTheFirstValueReachesTheCallerWhole(Place place) {
        var call = count(2).query("failing", Scalar.STRING, "fault");
        try (var numbers = client(place).items(call, INT)) {
            assertThat(numbers.next()).isEqualTo(1);
            assertThat(numbers.next()).isEqualTo(2);
            var fault = new Fault(409, "too.many", "No more.").with("last", "2");
            assertThatThrownBy(numbers::next).isEqualTo(fault);
            assertThatThrownBy(numbers::next).isEqualTo(fault);
        }
    }

    @ParameterizedTest
    @EnumSource
    void anInternalFailureRevealsNoDetails(Place place) {
        var call = count(1).query("failing", Scalar.STRING, "bug");
        try (var numbers = client(place).items(call, INT)) {
            assertThat(numbers.next()).isEqualTo(1);
            assertThatThrownBy(numbers::next)
                    .isInstanceOfSatisfying(
                            Fault.class, fault -> assertThat(fault.status()).isEqualTo(500))
                    .hasMessageNotContaining("secret");
        }
    }

    @ParameterizedTest
    @EnumSource
    void aFaultBeforeTheStreamHasItsStatus(Place place) {
        assertThatThrownBy(() -> all(client(place).items(count(-1), INT)))
                .isEqualTo(new Fault(404, "nothing.below", "There is nothing below zero."));
    }

    @ParameterizedTest
    @EnumSource
    void aValueThatDoesNotFitIsNamed(Place place) {
        var call =
                call("Sum", "POST", "/sum").items("numbers", TEXT, Source.of(List.of("no number")));
        assertThatThrownBy(() -> client(place).json(call, INT))
                .isInstanceOfSatisfying(
                        Fault.class, fault -> assertThat(fault.status()).isEqualTo(400))
                .hasMessageContaining("numbers[0]");
    }

    @ParameterizedTest
    @EnumSource
    void aResponseEndsTheSending(Place place) throws InterruptedException {
        var numbers = new CloseReporting<>(Streams.silentAfter(-1), () -> CLOSED.add("sum"));
        assertThatThrownBy(() -> client(place).json(sum(numbers), INT))
                .isEqualTo(new Fault(409, "number.negative", "A number is negative."));
        awaitClosed("sum");
    }

    @ParameterizedTest
    @EnumSource
    void aFailedSenderGetsNoResponse(Place place) {
        Source<Integer> numbers =
                Source.from(sink -> {
                    sink.put(1);
                    throw new Fault(418, "teapot", "No number.");
                });
        assertThatThrownBy(() -> client(place).json(sum(numbers), INT))
                .isInstanceOf(ServiceException.class);
    }

    @ParameterizedTest
    @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "HERE")
    void aFailedSenderIsNotReportedAsANodeFailure(Place place) {
        Source<Integer> numbers =
                Source.from(sink -> {
                    sink.put(1);
                    throw new IllegalStateException("out of numbers");
                });
        assertThatThrownBy(() -> client(place).json(sum(numbers), INT))
                .isInstanceOf(Cancelled.class)
                .hasMessageContaining("the source of the values to send threw an exception")
                .hasStackTraceContaining("out of numbers");
    }

    @ParameterizedTest
    @EnumSource
    void closingEndsTheStreamOnTheOtherSide(Place place) throws InterruptedException {
        var scope = CallScope.named("id-1").with("tenant", "a");
        var call = call("Endless", "GET", "/endless").query("name", Scalar.STRING, "left");
        var values = scope.call(() -> client(place).items(call, TEXT));
        assertThat(values.next()).isEqualTo("left a");
        values.close();
        values.close();
        awaitClosed("left");
        assertThatThrownBy(values::next).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theTimeLimitOfTheClientEndsWhenTheStreamBegins() {
        var call = call("Endless", "GET", "/endless").query("name", Scalar.STRING, "slow");
        var clock = new PausedTicker();
        var settings = Map.of("STREAMSVC", plainServer.address(), "GDD_CLIENT_TIMEOUT", "2s");
        var shortTimeout = OPENED.add(Local.application(settings, clock));
        try (var values = shortTimeout.client("streamsvc").items(call, TEXT)) {
            assertThat(values.next()).startsWith("slow");
            clock.resume();
            var deadline = CallScope.NONE.within(Duration.ofMillis(300), clock);
            // The deadline of the reading thread still applies.
            assertThatThrownBy(() -> deadline.call(values::next))
                    .isInstanceOfAny(Cancelled.class, ServiceException.class);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"HERE", "ELSEWHERE", "CALLED", "CARRIED"})
    void manyValuesStayInOrder(Place place) {
        var expected = 0;

        try (var numbers = client(place).items(count(100_000), INT)) {
            for (var number : numbers) {
                assertThat(number).isEqualTo(++expected);
            }
        }
        assertThat(expected).isEqualTo(100_000);
    }

    // Other processes.

    /** The whole response that a client of another framework gets. */
    private static HttpResponse<String> fetch(String path, String accept) throws Exception {
        try (var foreign = HttpClient.newHttpClient()) {
            return foreign.send(get(plainServer, path, accept), BodyHandlers.ofString());
        }
    }

    private static HttpRequest get(Application service, String path, String accept) {
        return HttpRequest.newBuilder(URI.create(service.address() + path))
                .header("Accept", accept)
                .build();
    }

    @Test
    void aForeignClientGetsLinesOfJson() throws Exception {
        var response = fetch("/count?to=3", "*/*");
        assertThat(response.headers().firstValue("Content-Type")).hasValue("application/x-ndjson");
        assertThat(response.body()).isEqualTo("1\n2\n3\n");
    }

    @Test
    void aForeignClientSeesThatAStreamWasCut() {
        assertThatThrownBy(() -> fetch("/count?to=3&failing=fault", "application/x-ndjson"))
                .isInstanceOf(IOException.class);
    }

    @Test
    void aBrowserGetsEvents() throws Exception {
        var good = fetch("/count?to=2", "text/event-stream");
        assertThat(good.headers().firstValue("Content-Type")).hasValue("text/event-stream");
        assertThat(good.body()).isEqualTo("data: 1\n\ndata: 2\n\nevent: end\ndata: {}\n\n");

        var bad = fetch("/count?to=1&failing=fault", "text/event-stream");
        assertThat(bad.body())
                .startsWith("data: 1\n\nevent: error\ndata: {\"type\":\"about:blank\"")
                .contains("\"code\":\"too.many\"")
                .endsWith("}\n\n");
    }

    @Test
    void anIdleEventStreamGetsHeartbeats() throws Exception {
        var clock = new PausedTicker();
        var shortIdle = OPENED.add(Local.application(Map.of("GDD_IDLE_TIMEOUT", "1s"), clock));
        shortIdle.serve(routes()).start();
        try (var foreign = HttpClient.newHttpClient()) {
            var request = get(shortIdle, "/endless?name=awake", "text/event-stream");
            var lines = foreign.send(request, BodyHandlers.ofLines()).body().iterator();
            assertThat(lines.next()).startsWith("data: ");
            assertThat(lines.next()).isEmpty();
            clock.resume();
            assertThat(lines.next()).isEqualTo(":");
            foreign.shutdownNow();
        }
        awaitClosed("awake");
    }

    @Test
    void aClientThatAcceptsNeitherFormatIsRefused() throws Exception {
        assertThat(fetch("/count?to=2", "application/json").statusCode()).isEqualTo(406);
    }
}
