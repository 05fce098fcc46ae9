package io.doudou.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.app.Local;
import io.doudou.call.Caller;
import io.doudou.http.Codecs;
import io.doudou.http.MediaType;
import io.doudou.http.NodeKeys;
import io.doudou.http.PausedTicker;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.client.RawNode;
import io.doudou.http.client.RawNode.RawConnection;
import io.doudou.http.client.RawNode.ReceivedRequest;
import io.doudou.http.server.RawClient;
import io.doudou.stream.Source;
import io.doudou.testkit.Eventually;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;

/** WebSockets to a server of another make, byte for byte. */
@Timeout(60)
class ForwardedSocketsTest {

    private static final String ACCEPTED =
            "HTTP/1.1 101 X\r\n"
                    + "Upgrade: websocket\r\n"
                    + "Connection: Upgrade\r\n"
                    + "Sec-WebSocket-Accept: a\r\n"
                    + "Sec-WebSocket-Protocol: chat\r\n"
                    + "Sec-WebSocket-Extensions: x-own\r\n\r\n";

    /** A text frame whose length takes two bytes. */
    private static final String FRAME = "\u0081~\0\u0080" + "x".repeat(128);

    @AutoClose private final Stage stage = new Stage();
    private final CompletableFuture<String> handshake = new CompletableFuture<>();

    /** Greets together with its response, and then returns every byte. */
    private void echo(RawConnection connection) throws IOException {
        handshake.complete(String.join("\n", connection.headerLines()));
        connection.send((ACCEPTED + FRAME).getBytes(ISO_8859_1));
        connection.in().transferTo(connection.out());
    }

    private static RawClient.RawResponse open(RawClient client, String... more) throws IOException {
        var lines =
                Stream.concat(
                        Stream.of("Connection: keep-alive, Upgrade", "Upgrade: websocket"),
                        Stream.of(more));
        return client.get("/chat", lines.toArray(String[]::new));
    }

    private static String read(RawClient client, int count) throws IOException {
        return new String(client.in().readNBytes(count), ISO_8859_1);
    }

    @Test
    void subprotocolsExtensionsAndFramesAreThoseOfTheTwoEnds() throws Exception {
        var loops = Map.of("GDD_HTTP_LOOPS", "3");
        var gateway = stage.gateway(loops, new PausedTicker(), stage.node(this::echo)).start();
        // Connections take the loops in turn, so that the two of the next client are on different
        // ones.
        stage.client(gateway).close();
        var client = stage.client(gateway);

        var response = open(client, "Sec-WebSocket-Protocol: chat, other");
        var many = FRAME.repeat(50_000);
        var sending = Thread.ofVirtual().start(new FutureTask<>(() -> client.send(many)));

        assertThat(response.status()).isEqualTo(101);
        assertThat(response.headers())
                .containsEntry("sec-websocket-protocol", "chat")
                .containsEntry("sec-websocket-extensions", "x-own");
        assertThat(handshake.get())
                .contains("Sec-WebSocket-Protocol: chat, other")
                .doesNotContain("Timeout");
        assertThat(read(client, FRAME.length() + many.length()).equals(FRAME + many)).isTrue();
        sending.join();
        client.close();
        Eventually.eventually(() -> gateway.heldBytes() == 0);
    }

    @Test
    void aNodeWithTlsGetsTheHandshakeInHttp1() throws Exception {
        var keys = NodeKeys.local();
        var echo =
                Route.of(
                                "Echo",
                                "GET",
                                "/chat",
                                request ->
                                        Response.items(
                                                request, Codecs.TEXT, Source.of(List.of("hi"))))
                        .producing(MediaType.ITEMS);
        var service =
                stage.add(Local.application(keys.serverEnvironment()))
                        .serve(Routes.of("shop", Stage.class).route(echo))
                        .start();
        var trust = Map.of("GDD_CLIENT_TRUST", keys.certificate().toString());
        var client =
                stage.client(stage.gateway(trust, new PausedTicker(), service.address()).start());

        var response =
                open(
                        client,
                        "Sec-WebSocket-Version: 13",
                        "Sec-WebSocket-Key: " + "A".repeat(22) + "==");

        assertThat(response.status()).isEqualTo(101);
        assertThat(read(client, 6)).endsWith("\"hi\"");
    }

    @Test
    void afterARefusalTheConnectionStillSpeaksHttp() throws Exception {
        var seen = new LinkedBlockingQueue<ReceivedRequest>();
        var client =
                stage.client(stage.add(RawNode.responding(RawNode.ok("no"), seen::add)).address());

        assertThat(open(client).text()).isEqualTo("no");
        client.get("/next", "Micro-Endpoint: Admin.Delete");

        assertThat(List.copyOf(seen).getLast().header("Micro-Endpoint")).isEmpty();
    }

    @Test
    void aSwitchThatWasNotAskedForIsRefused() throws Exception {
        var client = stage.client(stage.node(this::echo));

        assertThat(client.get("/", "Connection: Upgrade", "Upgrade: h2c").status()).isEqualTo(502);
        assertThat(handshake.get()).doesNotContain("Upgrade");
    }

    @Test
    void aPageOfAnotherOriginConnectsOnlyAsTheGatewayAllows() throws Exception {
        var cors = Map.of("GDD_CORS_ORIGINS", "https://shop.example");
        var client =
                stage.client(
                        stage.gateway(cors, new PausedTicker(), stage.node(this::echo)).start());

        assertThat(open(client, "Origin: https://other.example").status()).isEqualTo(403);
        assertThat(open(client, "Origin: https://shop.example", "Cookie: session=1").status())
                .isEqualTo(101);
        assertThat(handshake.get()).doesNotContain("Cookie", "Origin");
    }

    @Test
    void aGatewayThatStopsSaysThatItGoesAway() throws Exception {
        var gateway = stage.gateway(Map.of(), Ticker.system(), stage.node(this::echo)).start();
        var client = stage.client(gateway);
        open(client);
        read(client, FRAME.length());

        gateway.application().close();

        assertThat(read(client, 5)).isEqualTo("\u0088\2\3\u00e9");
    }

    @Test
    void aSocketEndsWithTheLoginOfItsCaller() throws Exception {
        var clock = new ManualTicker();
        var gateway = stage.gateway(Map.of(), clock, stage.node(this::echo));
        var ann = Caller.named("ann").withExpiry(clock.now().plusSeconds(3600));
        gateway.application()
                .authenticate(request ->
                        request.headers()
                                .first("Authorization")
                                .filter("Bearer ann"::equals)
                                .map(_ -> ann));
        var client = stage.client(gateway.start());
        open(client, "Sec-WebSocket-Protocol: bearer, ann");
        read(client, FRAME.length());

        clock.advance(Duration.ofHours(2));

        assertThat(read(client, 5)).isEqualTo("\u0088\2\3\u00f0");
    }
}
