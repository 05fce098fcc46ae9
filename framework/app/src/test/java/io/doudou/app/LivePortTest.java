package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.http.Body;
import io.doudou.http.Filter;
import io.doudou.http.Handler;
import io.doudou.http.HttpOptions;
import io.doudou.http.MediaType;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.StuckHandler;
import io.doudou.http.dispatch.FilterSettings;
import io.doudou.http.server.Listening;
import io.doudou.http.server.RawHttp2;
import io.doudou.http.server.RunningServer;
import io.doudou.http.server.ServerParts;
import io.doudou.option.Settings;
import io.doudou.stream.Feed;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A port stays open while the code behind it changes. */
class LivePortTest {

    private static final Settings FREE_PORT =
            Settings.none().with(HttpOptions.HOST, "127.0.0.1").with(HttpOptions.PORT, 0);

    private final LivePort live = new LivePort(() -> {});
    private final HttpClient client = HttpClient.newHttpClient();
    private String address = "";

    @BeforeEach
    void deployFirstVersion() throws Exception {
        address = deploy("one").address();
    }

    @AfterEach
    void close() {
        client.close();
        live.close();
        live.close();
    }

    @Test
    void newerCodeAnswersOnTheSamePortAndConnection() throws Exception {
        assertThat(get().body()).isEqualTo("one");
        deploy("two");
        assertThat(get().body()).isEqualTo("two");
    }

    @Test
    void aRequestThatArrivesDuringTheChangeIsAnsweredByTheNewCode() throws Exception {
        live.hold();
        var waiting = send(request().GET().build());
        deploy("two");
        assertThat(waiting.orTimeout(1, TimeUnit.MINUTES).join().body()).isEqualTo("two");
    }

    @Test
    void aHeldRequestOfAGatewayReachesNoPrivateRoute() throws Exception {
        live.hold();
        var waiting = send(request().header("Doudou-Gateway", "public").build());
        deploy("two");
        assertThat(waiting.orTimeout(1, TimeUnit.MINUTES).join().statusCode()).isEqualTo(404);
    }

    @Test
    void aBodyThatArrivesDuringTheChangeIsReadByTheNewCode() throws Exception {
        live.hold();
        var post = request().POST(HttpRequest.BodyPublishers.ofString("{}"));
        var waiting = send(post.header("Content-Type", "application/json").build());
        deploy("two");
        assertThat(waiting.orTimeout(1, TimeUnit.MINUTES).join().body())
                .isEqualTo("two got 2 bytes");
    }

    @Test
    void newerCodeAnswersOnTheSameConnectionOfHttp2() throws Exception {
        try (var connection = new RawHttp2(URI.create(address).getPort())) {
            assertThat(connection.get(1, "/").next(RawHttp2.DATA).text()).isEqualTo("one");
            live.hold();
            connection.get(3, "/");
            deploy("two");
            assertThat(connection.next(RawHttp2.DATA).text()).isEqualTo("two");
            assertThat(connection.get(5, "/").next(RawHttp2.DATA).text()).isEqualTo("two");
        }
    }

    @Test
    void aStreamOfHttp2ThatRunsIsFinishedByTheCodeItBeganWith() throws Exception {
        var handler = new StuckHandler();
        deploy(handler);
        try (var connection = new RawHttp2(URI.create(address).getPort())) {
            connection.get(1, "/");
            handler.awaitEntry();
            deploy("two");
            assertThat(connection.get(3, "/").next(RawHttp2.DATA).text()).isEqualTo("two");
            handler.release(RunningServer.text("slow"));
            assertThat(connection.next(RawHttp2.DATA).text()).isEqualTo("slow");
        }
    }

    @Test
    void aStreamOfValuesEndsWithTheCodeThatFeedsIt() throws Exception {
        var feed = new Feed<String>();
        var route =
                Route.of(
                                "watch",
                                "GET",
                                "/",
                                request ->
                                        Response.items(
                                                request,
                                                JsonCodec.of(JsonReader::string, JsonWriter::value),
                                                feed.watch(_ -> true, () -> List.of("first"))))
                        .producing(MediaType.ITEMS);
        live.hold();
        live.stop();
        live.run(() ->
                Application.with(FREE_PORT)
                        .serve(Routes.of("feed", LivePortTest.class).route(route))
                        .start());
        var events =
                client.send(
                        request().header("Accept", "text/event-stream").build(),
                        HttpResponse.BodyHandlers.ofLines());

        live.stop();

        try (var lines = events.body()) {
            assertThat(CompletableFuture.supplyAsync(lines::toList).get(1, TimeUnit.MINUTES))
                    .contains("event: error")
                    .anyMatch(line -> line.contains("server.stopping"));
        }
    }

    @Test
    void withoutNewerCodeTheOldCodeHandlesHeldRequests() throws Exception {
        live.hold();
        var waiting = send(request().GET().build());
        live.release();
        assertThat(waiting.orTimeout(1, TimeUnit.MINUTES).join().body()).isEqualTo("one");
        assertThat(get().body()).isEqualTo("one");
    }

    @Test
    void aFailedStartIsReportedToRequestsUntilNewerCodeStarts() throws Exception {
        live.hold();
        var waiting = send(request().GET().build());
        live.refuse("Main failed");
        assertThat(waiting.orTimeout(1, TimeUnit.MINUTES).join().statusCode()).isEqualTo(503);
        assertThat(get().body()).contains("Main failed");
        live.hold();
        deploy("two");
        assertThat(get().body()).isEqualTo("two");
    }

    @Test
    void drainSucceedsWhenRequestsAreDone() throws Exception {
        var handler = new StuckHandler();
        var slow = deploy(handler);
        var running = send(request().GET().build());
        handler.awaitEntry();
        live.hold();
        assertThat(slow.drain(Duration.ZERO)).isFalse();
        handler.release(RunningServer.text("slow"));
        assertThat(slow.drain(Duration.ofSeconds(10))).isTrue();
        assertThat(running.orTimeout(1, TimeUnit.MINUTES).join().body()).isEqualTo("slow");
    }

    private HttpRequest.Builder request() {
        return HttpRequest.newBuilder(URI.create(address + "/"));
    }

    private HttpResponse<String> get() throws Exception {
        return client.send(request().GET().build(), BodyHandlers.ofString());
    }

    private CompletableFuture<HttpResponse<String>> send(HttpRequest request) {
        return client.sendAsync(request, BodyHandlers.ofString());
    }

    private Listening deploy(String text) throws Exception {
        return deploy(request -> RunningServer.text(text + received(request.body())));
    }

    private static String received(Body body) {
        return body instanceof Body.Bytes bytes ? " got " + bytes.content().length + " bytes" : "";
    }

    private Listening deploy(Handler handler) throws Exception {
        var running = new InFlight();
        Function<Route, Filter> counting = route -> running;
        var routes =
                List.of(
                        Route.of("get", "GET", "/", handler),
                        Route.of("post", "POST", "/", handler).consuming(MediaType.JSON));
        var filters = FilterSettings.of(List.of(counting), List.of());
        var parts = ServerParts.of(FREE_PORT, Ticker.system(), routes, filters);
        return live.attach(FREE_PORT, HttpOptions.PORT, Ticker.system(), parts, running);
    }
}
