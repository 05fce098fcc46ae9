package io.doudou.eureka;

import io.doudou.option.Settings;
import io.doudou.testkit.silence.Silence;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.URI;
import java.util.Random;

/** Connections fall silent without being closed. */
@Tag("long")
@Timeout(300)
class EurekaSilenceTest {

    @Test
    void aRegistryGetsOverSilentConnections() throws Exception {
        try (var server = new EurekaHost();
                var relay = new SilentRelay(URI.create(server.url()).getPort())) {
            var settings =
                    Settings.none()
                            .with(EurekaOptions.ADDRESS, "http://" + relay.address() + "/eureka")
                            .with(EurekaOptions.CHECK, false);
            Silence.checkRegistry(
                    relay, () -> new EurekaRegistry(settings, Ticker.system(), new Random()));
        }
    }
}
