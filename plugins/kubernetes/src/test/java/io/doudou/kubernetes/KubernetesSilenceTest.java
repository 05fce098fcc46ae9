package io.doudou.kubernetes;

import io.doudou.testkit.silence.Silence;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/** Connections fall silent without being closed. */
@Tag("long")
@Timeout(300)
class KubernetesSilenceTest {

    @Test
    void aRegistryGetsOverSilentConnections(@TempDir Path account) throws Exception {
        try (var server = new FakeApiServer(account);
                var relay =
                        new SilentRelay(
                                URI.create(server.settings().get(KubernetesOptions.ADDRESS))
                                        .getPort())) {
            var settings =
                    server.settings()
                            .with(KubernetesOptions.ADDRESS, "http://" + relay.address())
                            .with(KubernetesOptions.TIMEOUT, Duration.ofSeconds(10))
                            .with(KubernetesOptions.WATCH, Duration.ofSeconds(10));
            Silence.checkRegistry(
                    relay,
                    () -> new KubernetesRegistry(settings, Ticker.system()),
                    (_, service) -> server.add(service));
        }
    }
}
