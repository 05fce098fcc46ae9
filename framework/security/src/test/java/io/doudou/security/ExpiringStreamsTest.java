package io.doudou.security;

import static io.doudou.codec.JsonCodec.TEXTS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import static java.util.concurrent.TimeUnit.MINUTES;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.doudou.app.Application;
import io.doudou.call.Caller;
import io.doudou.codec.Cardinality;
import io.doudou.codec.FieldKind;
import io.doudou.codec.ServiceShapes;
import io.doudou.fault.Fault;
import io.doudou.http.Call;
import io.doudou.http.Input;
import io.doudou.http.MediaType;
import io.doudou.http.Passing;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.stream.Source;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Supplier;

/** A stream ends when the login of its caller does, even while no value is sent. */
class ExpiringStreamsTest {

    private static final Map<String, String> TICK = Map.of("text", "tick");
    private static final Duration SHORT = Duration.ofMillis(200);

    /** A stream that does not end by itself within this time fails its test. */
    private static final Duration IDLE = Duration.ofSeconds(20);

    private static final ServiceShapes SHAPES =
            ServiceShapes.of("feed")
                    .record("Text")
                    .field("text", Cardinality.ONE, FieldKind.STRING)
                    .procedure("Feed.Watch", "Text", "Text")
                    .procedure("Feed.Collect", "Text", "Text")
                    .build();

    @AutoClose private final Services services = new Services();
    private final CountDownLatch closed = new CountDownLatch(1);

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp", "ws", "in-process"})
    void aStreamOfResultsEnds(String protocol) throws Exception {
        var feed = client(protocol, serve(SHORT, this::idle));

        assertExpires(() -> readAll(feed));
        assertThat(closed.await(1, MINUTES)).as("the source is closed").isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"http", "grpc", "mucp", "ws", "in-process"})
    void aStreamOfArgumentsEnds(String protocol) {
        var feed = client(protocol, serve(SHORT, this::idle));
        var call =
                Call.of("Collect", "POST", "/collect")
                        .procedure("Feed.Collect", Passing.BODY, () -> SHAPES)
                        .items("values", TEXTS, idle());

        assertExpires(() -> feed.json(call, TEXTS));
    }

    @Test
    void aStreamThatNeverWaitsEnds() {
        var end = Instant.now().plus(IDLE);
        Source.Producer<Map<String, String>> busy =
                sink -> {
                    while (Instant.now().isBefore(end)) {
                        sink.put(TICK);
                    }
                };
        var feed = client("http", serve(SHORT, () -> Source.from(busy)));

        assertExpires(() -> readAll(feed));
    }

    @Test
    void aStreamIsCompleteWhileTheLoginLasts() {
        var feed = client("http", serve(Duration.ofDays(1), () -> Source.of(List.of(TICK, TICK))));

        assertThat(readAll(feed)).isEqualTo(2);
    }

    @Test
    void eventsThatAHandlerWritesItselfBreakOff() {
        var service = serve(SHORT, this::idle);

        assertThatThrownBy(() -> services.get(service, "/events")).isInstanceOf(IOException.class);
    }

    @Test
    void theLoginOfATokenEndsWithTheTokenAndTheClockSkew() throws Exception {
        var app = services.application(Map.of("GDD_LOGIN_CLOCK_SKEW", "7s"));
        Relay.Work difference =
                (_, _) -> {
                    var caller = Caller.current();
                    var exp = Long.parseLong(String.valueOf(caller.claims().get("exp")));
                    return "skew " + (caller.expiry().orElseThrow().getEpochSecond() - exp);
                };
        app.serve(Relay.routes("relay", difference)).start();
        var token = "Bearer " + services.issuer().token("ada", "library");

        assertThat(services.get(app, "/ask?text=a", "Authorization", token).body())
                .contains("skew 7");
    }

    @Test
    void theLoginOfASessionEndsWithItsTokensOrWithItself() {
        var start = Instant.EPOCH;
        var user = new Session.User("ada", List.of(), Map.of(), "");
        var tokens = new Session.Tokens("", List.of(), "", start, start.plusSeconds(300));

        assertThat(new Session("a", 0, start.plusSeconds(3600), user, tokens).caller().expiry())
                .contains(start.plusSeconds(300));
        assertThat(new Session("a", 0, start.plusSeconds(60), user, tokens).caller().expiry())
                .contains(start.plusSeconds(60));
    }

    private static void assertExpires(ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        Fault.class,
                        fault -> {
                            assertThat(fault.status()).isEqualTo(401);
                            assertThat(fault.code()).isEqualTo("token.expired");
                        });
    }

    private static int readAll(ServiceClient feed) {
        var call =
                Call.of("Watch", "GET", "/watch")
                        .procedure("Feed.Watch", Passing.NAMED, () -> SHAPES);
        var count = 0;
        try (var values = feed.items(call, TEXTS)) {
            while (values.next() != null) {
                count++;
            }
        }
        return count;
    }

    private Source<Map<String, String>> idle() {
        var values =
                Source.<Map<String, String>>from(sink -> {
                    sink.put(TICK);
                    var _ = closed.await(IDLE.toSeconds(), SECONDS);
                });
        return new Source<>() {
            @Override
            public @Nullable Map<String, String> next() {
                return values.next();
            }

            @Override
            public void close() {
                values.close();
                closed.countDown();
            }
        };
    }

    private ServiceClient client(String protocol, Application service) {
        return protocol.equals("in-process")
                ? service.client("feed")
                : services.plain(Map.of("FEED", service.address().replaceFirst("http", protocol)))
                        .client("feed");
    }

    private Application serve(Duration login, Supplier<Source<Map<String, String>>> values) {
        var watch =
                Route.of("Watch", "GET", "/watch", at -> Response.items(at, TEXTS, values.get()))
                        .procedure("Feed.Watch", Passing.NAMED)
                        .producing(MediaType.ITEMS);
        var collect =
                Route.of("Collect", "POST", "/collect", ExpiringStreamsTest::collect)
                        .procedure("Feed.Collect", Passing.BODY)
                        .consuming(MediaType.ITEMS);
        var events = Route.of("Events", "GET", "/events", _ -> events());
        var routes = Routes.of("feed", ExpiringStreamsTest.class).shaped(() -> SHAPES);
        return services.plain(Map.of("GDD_CLIENT_TIMEOUT", "1m"))
                .authenticate(
                        _ -> Optional.of(Caller.named("ada").withExpiry(Instant.now().plus(login))))
                .serve(routes.route(watch).route(collect).route(events))
                .start();
    }

    private static Response collect(Request request) {
        try (var values = Input.of(request).items("values", TEXTS)) {
            values.forEach(_ -> {});
        }
        return Response.json(TEXTS, TICK);
    }

    private Response events() {
        var silent =
                new InputStream() {
                    @Override
                    public int read() throws IOException {
                        return read(new byte[1], 0, 1);
                    }

                    @Override
                    public int read(byte[] into, int from, int length) throws IOException {
                        try {
                            var _ = closed.await(IDLE.toSeconds(), SECONDS);
                            return -1;
                        } catch (InterruptedException stopped) {
                            throw new IOException(stopped);
                        }
                    }
                };
        var first = new ByteArrayInputStream("data: tick\n\n".getBytes(StandardCharsets.UTF_8));
        return Response.stream("text/event-stream", new SequenceInputStream(first, silent));
    }
}
