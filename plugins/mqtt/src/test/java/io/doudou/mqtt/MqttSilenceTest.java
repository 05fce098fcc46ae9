package io.doudou.mqtt;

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
class MqttSilenceTest {

    @Test
    void aBrokerGetsOverSilentConnections() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true");
                var relay = new SilentRelay(server.port())) {
            var settings = Settings.none().with(MqttOptions.ADDRESS, relay.address());
            Silence.checkBroker(
                    relay, () -> new MqttBroker(settings, Ticker.system(), new Random()));
        }
    }
}
