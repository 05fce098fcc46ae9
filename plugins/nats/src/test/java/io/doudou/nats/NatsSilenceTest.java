package io.doudou.nats;

import io.doudou.option.Settings;
import io.doudou.testkit.silence.Silence;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.URI;

/** Connections fall silent without being closed. */
@Tag("long")
@Timeout(300)
class NatsSilenceTest {

    @Test
    void aBrokerGetsOverSilentConnections() throws Exception {
        try (var server = NatsServer.start();
                var relay = new SilentRelay(URI.create(server.url()).getPort())) {
            var settings = Settings.none().with(NatsOptions.SERVERS, "nats://" + relay.address());
            Silence.checkBroker(relay, () -> NatsServer.broker(settings));
        }
    }

    @Test
    void aRegistryGetsOverSilentConnections() throws Exception {
        try (var server = NatsServer.start();
                var relay = new SilentRelay(URI.create(server.url()).getPort())) {
            var settings = Settings.none().with(NatsOptions.SERVERS, "nats://" + relay.address());
            Silence.checkRegistry(relay, () -> new NatsRegistry(settings, Ticker.system()));
        }
    }
}
