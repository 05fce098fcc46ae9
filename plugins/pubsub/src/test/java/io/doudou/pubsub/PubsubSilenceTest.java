package io.doudou.pubsub;

import io.doudou.option.Settings;
import io.doudou.testkit.silence.Silence;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Random;

/** Connections fall silent without being closed. */
@Tag("long")
@Timeout(300)
class PubsubSilenceTest {

    @Test
    void aBrokerGetsOverSilentConnections() throws Exception {
        try (var server = PubsubServer.start();
                var relay = new SilentRelay(server.port())) {
            var settings =
                    Settings.none()
                            .with(PubsubOptions.EMULATOR, relay.address())
                            .with(PubsubOptions.PROJECT, "doudou");
            Silence.checkBroker(
                    relay, () -> new PubsubBroker(settings, Ticker.system(), new Random()));
        }
    }
}
