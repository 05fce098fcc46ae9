package io.doudou.cli.events;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

class ManagementClientTest {

    @ParameterizedTest
    @CsvSource({
        "/events, 204, 'runs an older release, which cannot show its queues'",
        "/api/traces, 204, 'runs an older release, which cannot show its traces'",
        "/api/traces, 401, 'runs an older release, which cannot show its traces'",
        "/events, 404, does not show its queues"
    })
    void aNodeThatHasOtherManagementPagesIsOlder(String path, int statusOfOldPage, String message)
            throws IOException {
        var node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext(
                "/go-doudou/problem",
                exchange -> {
                    exchange.sendResponseHeaders(statusOfOldPage, -1);
                    exchange.close();
                });
        node.start();
        try {
            var client =
                    new ManagementClient(
                            "127.0.0.1:" + node.getAddress().getPort(), Optional.empty());
            assertThatThrownBy(() -> client.send("GET", path, List.of()))
                    .hasMessageContaining(message);
        } finally {
            node.stop(0);
        }
    }
}
