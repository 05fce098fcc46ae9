package io.doudou.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.doudou.http.client.RawNode;
import io.doudou.http.client.RefusingPort;
import io.doudou.http.server.RawClient;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;

/** Which requests go to a second node. */
@Timeout(60)
class ForwardedRetriesTest {

    private static final String SHED =
            "HTTP/1.1 503 X\r\nX-Load-Shed: %s\r\nRetry-After: 1\r\nContent-Length: 4\r\n\r\nbusy";

    @AutoClose private final Stage stage = new Stage();
    private final AtomicInteger attempts = new AtomicInteger();

    /** Two nodes, of which the first to be asked reads the request and sends only this. */
    private RawClient failingOnce(String failure) throws IOException {
        RawNode.NodeScript script =
                connection -> {
                    var request = connection.request();
                    var isChunked = !request.header("Transfer-Encoding").isEmpty();
                    var body =
                            isChunked
                                    ? Stage.chunks(connection)
                                    : new String(request.body(), ISO_8859_1);
                    connection.send(attempts.incrementAndGet() == 1 ? failure : RawNode.ok(body));
                };
        return stage.client(stage.node(script), stage.node(script));
    }

    private static String chunked(String method, String body) {
        return method
                + " / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"
                + Stage.chunk(body)
                + "0\r\n\r\n";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "HTTP/1.1 200 OK\r\nContent-Length: 9\r\n\r\nhalf",
                "HTTP/1.1 503 X\r\nContent-Length: 0\r\n\r\n"
            })
    void anIdempotentRequestOutlivesItsNode(String failure) throws Exception {
        var body = "0123456789".repeat(3000);

        assertThat(failingOnce(failure).send(chunked("PUT", body)).readResponse().text())
                .isEqualTo(body);
    }

    @Test
    void aBodyThatWasTooLargeToKeepIsNotSentAgain() throws Exception {
        var response = failingOnce("").send(chunked("PUT", "x".repeat(100_000))).readResponse();

        assertThat(response.status()).isEqualTo(502);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void aPostThatANodeMayHaveReadIsNotSentAgain() throws Exception {
        var response = failingOnce("").post("/", "text/plain", "pay");

        assertThat(response.status()).isEqualTo(502);
        assertThat(response.text()).contains("upstream.unknown").doesNotContain("127.0.0.1");
        assertThat(attempts).hasValue(1);
    }

    /** Tomcat closes the connection after any 408, also that of a handler which has run. */
    @Test
    void aPostIsNotSentAgainAfterTheServicesOwn408() throws Exception {
        var timeout = "HTTP/1.1 408 \r\nContent-Length: 0\r\nConnection: close\r\n\r\n";

        assertThat(failingOnce(timeout).post("/", "text/plain", "pay").status()).isEqualTo(408);
        assertThat(attempts).hasValue(1);
    }

    @Test
    void aPostThatMeetsTheEndOfAnIdleConnectionIsSentAgain() throws Exception {
        var unread =
                "HTTP/1.1 408 X\r\n"
                        + "Retry-After: 0\r\n"
                        + "Content-Length: 0\r\n"
                        + "Connection: close\r\n\r\n";

        assertThat(failingOnce(unread).post("/", "text/plain", "pay").text()).isEqualTo("pay");
    }

    @Test
    void anErrorWithoutALengthIsRetriedLikeAnyOther() throws Exception {
        var chunked = "HTTP/1.1 503 X\r\nTransfer-Encoding: chunked\r\n\r\n4\r\nbusy\r\n0\r\n\r\n";

        assertThat(failingOnce(chunked).get("/").status()).isEqualTo(200);
        assertThat(attempts).hasValue(2);
    }

    @Test
    void aPostGoesToAnotherNodeIfTheFirstRefusesTheConnection() throws Exception {
        var echo =
                stage.node(connection -> {
                    while (!connection.headerLines().isEmpty()) {
                        connection.send(RawNode.ok(Stage.chunks(connection)));
                    }
                });
        var client = stage.client(stage.add(new RefusingPort()).address(), echo);

        for (int i = 0; i < 2; i++) {
            assertThat(client.send(chunked("POST", "pay")).readResponse().text()).isEqualTo("pay");
        }
    }

    @Test
    void aPostThatWasShedGoesToAnotherNode() throws Exception {
        assertThat(failingOnce(SHED.formatted("here")).post("/", "text/plain", "pay").text())
                .isEqualTo("pay");
    }

    @Test
    void overloadBehindAServiceIsNotRetried() throws Exception {
        assertThat(failingOnce(SHED.formatted("upstream")).get("/").text()).isEqualTo("busy");
        assertThat(attempts).hasValue(1);
    }

    @Test
    void overloadedNodesGetLittleMoreThanTheRequestsOfTheClients() throws Exception {
        var busy = SHED.formatted("here");
        var client =
                stage.client(
                        stage.add(RawNode.responding(busy, _ -> attempts.incrementAndGet()))
                                .address(),
                        stage.add(RawNode.responding(busy, _ -> attempts.incrementAndGet()))
                                .address());

        var first = client.get("/");
        for (int i = 1; i < 200; i++) {
            assertThat(client.get("/").text()).isEqualTo("busy");
        }

        assertThat(first.header("X-Load-Shed")).isEqualTo("upstream");
        assertThat(first.header("Retry-After")).isEqualTo("1");
        // Twenty retries at the beginning, and then one for five requests.
        assertThat(attempts.get()).isBetween(201, 260);
    }
}
