package io.doudou.gateway.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.client.RawNode;
import io.doudou.http.client.RefusingPort;
import io.doudou.http.server.RawHttp2;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/** The gateway's own failures, as a gRPC client sees them. */
@Timeout(60)
class ForwardedGrpcTest {

    private static final byte STATUS_200 = (byte) 0x88;

    @AutoClose private final Stage stage = new Stage();
    private final CountDownLatch called = new CountDownLatch(1);
    private volatile int stream;

    /** A node that waits for a call, runs the rest of its script, and closes the connection. */
    private String node(RawNode.NodeScript rest) throws IOException {
        return stage.node(connection -> {
            connection.in().readNBytes(RawHttp2.PREFACE.length());
            connection.sendFrame(RawHttp2.SETTINGS, 0, 0, new byte[0]);
            var frame = RawHttp2.Frame.read(connection.in());
            while (frame.type() != RawHttp2.HEADERS) {
                frame = RawHttp2.Frame.read(connection.in());
            }
            stream = frame.stream();
            called.countDown();
            rest.run(connection);
        });
    }

    private RawHttp2 call(BareGateway gateway, String timeout) throws IOException {
        var client = stage.add(new RawHttp2(gateway.port()));
        client.post(
                1, 0, "/Greeter/Chat", "content-type", "application/grpc", "grpc-timeout", timeout);
        return client;
    }

    /** The status is a literal, because HPACK has not indexed it yet. */
    private static void expectStatus(RawHttp2 client, String code) throws IOException {
        var headers = client.next(RawHttp2.HEADERS);

        assertThat(headers.text())
                .contains("grpc-status" + (char) code.length() + code)
                .doesNotContain("127.0.0.1");
        assertThat(headers.flags() & RawHttp2.END_STREAM).isNotZero();
    }

    @Test
    void aServiceWithoutANodeIsUnavailable() throws Exception {
        expectStatus(call(stage.gateway(stage.add(new RefusingPort()).address()), "1M"), "14");
    }

    @Test
    void aStreamWhoseNodeDiesEndsAsUnavailable() throws Exception {
        var received = new CountDownLatch(1);
        var client =
                call(
                        stage.gateway(
                                node(connection -> {
                                    connection.sendFrame(
                                            RawHttp2.HEADERS,
                                            RawHttp2.END_HEADERS,
                                            stream,
                                            new byte[] {STATUS_200});
                                    received.await();
                                })),
                        "1M");

        client.next(RawHttp2.HEADERS);
        received.countDown();

        expectStatus(client, "14");
    }

    @Test
    void theDeadlineOfTheClientEndsTheCallOnBothSides() throws Exception {
        var cancelled = new CountDownLatch(1);
        var silent =
                node(connection -> {
                    var frame = RawHttp2.Frame.read(connection.in());
                    while (frame.type() != RawHttp2.RST_STREAM) {
                        frame = RawHttp2.Frame.read(connection.in());
                    }
                    cancelled.countDown();
                });
        var clock = new ManualTicker();
        var client = call(stage.gateway(Map.of(), clock, silent).start(), "100m");

        called.await();
        clock.advance(Duration.ofMillis(101));

        expectStatus(client, "4");
        cancelled.await();
    }
}
