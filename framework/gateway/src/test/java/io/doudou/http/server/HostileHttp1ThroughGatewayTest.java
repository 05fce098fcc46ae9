package io.doudou.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.gateway.forward.ThroughGateway;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.io.IOException;

/** The same tests with a gateway before the server. */
@ExtendWith(ThroughGateway.class)
class HostileHttp1ThroughGatewayTest extends HostileHttp1Test {

    /** Without a request behind the chunks, which the gateway would refuse as a broken one. */
    @Test
    @Override
    void aChunkedBodyAboveTheLimitIsRefused() throws IOException {
        var chunks = ("100\r\n" + "1".repeat(256) + "\r\n").repeat(4);
        try (var client = server.connect()) {
            client.send(POST + "Transfer-Encoding: chunked\r\n\r\n" + chunks);

            assertThat(client.readResponse().status()).isEqualTo(413);
            assertThat(client.isClosed()).isTrue();
        }
    }
}
