package io.doudou.gateway.forward;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.HttpOptions;
import io.doudou.http.client.RawNode;
import io.doudou.http.server.RawClient;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

/** Uploads that wait, with all buffers full, because nothing reads them. */
class WaitingUploadTest {

    private static final int BYTES = 24 << 20;

    @AutoClose private final Stage stage = new Stage();
    private final ManualTicker clock = new ManualTicker();
    private final CountDownLatch reads = new CountDownLatch(1);
    private final CountDownLatch ended = new CountDownLatch(1);
    private RawClient client;

    /** Returns when the gateway has begun to check on the client. */
    @BeforeEach
    void upload() throws Exception {
        var node =
                stage.node(connection -> {
                    connection.headerLines();
                    connection.in().skipNBytes(BYTES);
                    connection.send(RawNode.ok("all"));
                });
        var gateway =
                stage.gateway(
                        Map.of(
                                "GDD_HTTP_UPLOAD_TIMEOUT",
                                "1h",
                                HttpOptions.READ_TIMEOUT.key(),
                                "1h"),
                        clock,
                        node);
        var begun = new CountDownLatch(1);
        gateway.application()
                .filter((request, next) -> {
                    try {
                        begun.countDown();
                        reads.await();
                        return next.handle(request);
                    } finally {
                        ended.countDown();
                    }
                });
        client = stage.client(gateway.start());
        client.send("POST / HTTP/1.1\r\nHost: x\r\nContent-Length: " + BYTES + "\r\n\r\n");
        Thread.ofVirtual().start(new FutureTask<>(() -> client.send(new byte[BYTES])));
        begun.await();
        eventually(() -> {
            clock.advance(Duration.ofMillis(20));
            return client.in().available() > 0;
        });
    }

    @Test
    void aClientThatHasLeftIsNoticed() throws Exception {
        // With unread bytes, its system would reset the connection at once.
        assertThat(client.in().read()).isEqualTo('H');
        client.close();

        clock.advance(Duration.ofMinutes(10));

        eventually(() -> ended.getCount() == 0);
    }

    @Test
    void aClientThatStaysGetsAnIntactResponse() throws Exception {
        reads.countDown();

        assertThat(client.line()).isEqualTo("HTTP/1.1 200 OK");
    }
}
