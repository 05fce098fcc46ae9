package io.doudou.app;

import static io.doudou.http.Codecs.TEXT;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.http.Call;
import io.doudou.http.client.RawNode;
import io.doudou.testkit.ManualTicker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** Nodes that are added behind an address, as Kubernetes and balancers do. */
@Timeout(60)
class NewNodesTest {

    private final ManualTicker clock = new ManualTicker();

    @Test
    void aNewNodeBehindTheSameAddressGetsCallsWhileTheOldOneStillAnswers() throws Exception {
        var nodes = new AtomicInteger();
        try (var balancer =
                        new RawNode(connection -> {
                            var node = RawNode.ok("\"node " + nodes.incrementAndGet() + '"');
                            while (connection.request() != null) {
                                connection.send(node);
                            }
                        });
                var caller = caller(balancer)) {
            var client = caller.client("podsvc");
            assertThat(client.json(name(), TEXT)).isEqualTo("node 1");
            assertThat(client.json(name(), TEXT)).isEqualTo("node 1");
            clock.advance(Duration.ofSeconds(1));
            assertThat(client.json(name(), TEXT)).isEqualTo("node 2");
        }
    }

    private static Call name() {
        return Call.of("GetName", "GET", "/name");
    }

    private Application caller(RawNode balancer) {
        return Local.application(
                Map.of("PODSVC", balancer.address(), "GDD_CLIENT_CONNECTION_AGE", "1s"), clock);
    }
}
