package io.doudou.consul;

import io.doudou.option.Settings;
import io.doudou.testkit.silence.Silence;
import io.doudou.testkit.silence.SilentRelay;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.URI;

/** Connections fall silent without being closed. */
@Tag("long")
@Timeout(300)
class ConsulSilenceTest {

    @Test
    void aRegistryGetsOverSilentConnections() throws Exception {
        try (var server = ConsulServer.start();
                var relay = new SilentRelay(URI.create("//" + server.address()).getPort())) {
            var settings = Settings.none().with(ConsulOptions.ADDRESS, relay.address());
            Silence.checkRegistry(relay, () -> ConsulServer.open(settings));
        }
    }
}
