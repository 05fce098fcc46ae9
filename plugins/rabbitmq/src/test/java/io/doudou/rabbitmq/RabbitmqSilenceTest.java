package io.doudou.rabbitmq;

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
class RabbitmqSilenceTest {

    @Test
    void aBrokerGetsOverSilentConnections() throws Exception {
        var server = RabbitmqServer.shared();
        try (var relay = new SilentRelay(URI.create("//" + server.address()).getPort())) {
            var settings =
                    Settings.none()
                            .with(RabbitmqOptions.ADDRESS, relay.address())
                            .with(RabbitmqOptions.EXCHANGE, "silence");
            Silence.checkBroker(
                    relay, () -> new RabbitmqBroker(settings, Ticker.system(), new Random()));
        }
    }
}
