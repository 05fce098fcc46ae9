package io.doudou.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.http.client.RawNode;
import io.doudou.testkit.Eventually;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/** Bodies that are long, slow, unwanted or cut off. */
@Timeout(60)
class ForwardedBodiesTest {

    private static final String UPLOAD =
            "PUT / HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n";

    @AutoClose private final Stage stage = new Stage();

    @ParameterizedTest
    @ValueSource(
            strings = {
                Stage.CHUNKED + "Content-Type: text/event-stream\r\n\r\n8\r\ndata: 1\n\r\n",
                Stage.CHUNKED + "Content-Type: application/x-ndjson\r\n\r\n2\r\n1\n\r\n",
                Stage.CHUNKED + "\r\n1\r\n1\r\nbroken\r\n",
                "HTTP/1.1 500 X\r\nContent-Length: 100000\r\n\r\n1"
            })
    void aResponseThatBreaksOffBreaksOffForTheClient(String beginning) throws Exception {
        var client = stage.client(stage.add(RawNode.respondingOnce(beginning)).address());

        assertThatThrownBy(() -> client.get("/"))
                .hasMessageMatching("(?s)(closed after|cut after|Connection reset).*");
    }

    @Test
    void anUploadThatBreaksOffBreaksOffForTheService() throws Exception {
        var begun = new CountDownLatch(1);
        var body = new CompletableFuture<String>();
        var client =
                stage.client(
                        stage.node(connection -> {
                            connection.headerLines();
                            begun.countDown();
                            body.complete(Stage.chunks(connection));
                        }));

        client.send(UPLOAD + "\r\n" + Stage.chunk("half"));
        begun.await();
        client.close();

        assertThat(body.get()).endsWith("...");
    }

    @Test
    void theServiceDecidesWhetherItWantsTheBody() throws Exception {
        var client =
                stage.client(
                        stage.node(connection -> {
                            if (connection.headerLines().contains("Expect: 100-continue")) {
                                connection.send("HTTP/1.1 100 Continue\r\n\r\n");
                                connection.send(RawNode.ok(Stage.chunks(connection)));
                            }
                        }));

        assertThat(client.send(UPLOAD + "Expect: 100-continue\r\n\r\n").readResponse().status())
                .isEqualTo(100);
        assertThat(client.send(Stage.chunk("all") + "0\r\n\r\n").readResponse().text())
                .isEqualTo("all");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Expect: 100-continue\r\n\r\n", "\r\n4\r\nhalf\r\n"})
    void aServiceMayRespondBeforeTheBodyHasEnded(String rest) throws Exception {
        var client =
                stage.client(
                        stage.node(connection -> {
                            connection.headerLines();
                            connection.send(RawNode.response("403 X", "text/plain", "not you"));
                            Stage.awaitEnd(connection.in());
                        }));

        assertThat(client.send(UPLOAD + rest).readResponse().text()).isEqualTo("not you");
        assertThat(client.isClosed()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                Stage.CHUNKED + "\r\n",
                Stage.CHUNKED + "Content-Type: text/event-stream\r\n\r\n"
            })
    void aClientThatLeavesCancelsTheCall(String beginning) throws Exception {
        var begun = new CountDownLatch(1);
        var cancelled = new CompletableFuture<Boolean>();
        var client =
                stage.client(
                        stage.node(connection -> {
                            connection.request();
                            connection.send(beginning);
                            begun.countDown();
                            Stage.awaitEnd(connection.in());
                            cancelled.complete(true);
                        }));

        client.sendGet("/");
        begun.await();
        if (!beginning.isEmpty()) {
            client.readHeaders();
        }
        client.close();

        assertThat(cancelled.get()).isTrue();
    }

    @Test
    void eventsPassAtOnceAndOutliveTheRequestTimeout() throws Exception {
        var next = new CountDownLatch(1);
        var events =
                stage.node(connection -> {
                    connection.request();
                    connection.send(
                            Stage.CHUNKED
                                    + "Content-Type: text/event-stream\r\n\r\n"
                                    + Stage.chunk("data: 1\n"));
                    next.await();
                    connection.send(Stage.chunk("data: 2\n"));
                    Stage.awaitEnd(connection.in());
                });
        var clock = new ManualTicker();
        var gateway = stage.gateway(Map.of("GDD_HTTP_LOOPS", "1"), clock, events).start();
        var idle = stage.client(gateway);
        var client = stage.client(gateway);

        client.sendGet("/events").readHeaders();
        assertThat(List.of(client.line(), client.line(), client.line()))
                .containsExactly("8", "data: 1", "");
        clock.advance(Duration.ofHours(1));
        // The gateway has checked all time limits when it ends the idle connection.
        assertThat(idle.isClosedWith408()).isTrue();
        next.countDown();

        assertThat(List.of(client.line(), client.line())).containsExactly("8", "data: 2");
    }

    @Test
    void aSilentServiceIsATimeoutThatNamesNoAddress() throws Exception {
        var requested = new CountDownLatch(1);
        var clock = new ManualTicker();
        var silent = stage.add(RawNode.silent(requested)).address();
        var client = stage.client(stage.gateway(Map.of(), clock, silent).start());

        client.sendGet("/");
        requested.await();
        clock.advance(Duration.ofMillis(59_950));
        var response = client.readResponse();

        assertThat(response.status()).isEqualTo(504);
        assertThat(response.text()).contains("request.timeout").doesNotContain("127.0.0.1");
    }

    @Test
    void aClientThatDoesNotReadHoldsLittleMemoryAndLosesNothing() throws Exception {
        var megabytes = 64;
        var gateway =
                stage.gateway(
                        stage.node(connection -> {
                            connection.request();
                            connection.send(
                                    "HTTP/1.1 200 OK\r\nContent-Length: "
                                            + (megabytes << 20)
                                            + "\r\n\r\n");
                            var megabyte = new byte[1 << 20];
                            for (int i = 0; i < megabytes; i++) {
                                connection.send(megabyte);
                            }
                        }));
        var client = stage.client(gateway);

        client.sendGet("/").readHeaders();
        for (int i = 0; i < megabytes; i++) {
            assertThat(gateway.heldBytes()).isLessThan(1 << 20);
            assertThat(client.in().readNBytes(1 << 20).length).isEqualTo(1 << 20);
        }
        client.close();

        Eventually.eventually(() -> gateway.heldBytes() == 0);
    }
}
