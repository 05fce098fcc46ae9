package io.doudou.kafka;

import io.doudou.testkit.silence.Silence;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Random;

/** Connections fall silent without being closed. */
@Tag("long")
@Timeout(300)
class KafkaSilenceTest {

    @Test
    void aBrokerGetsOverSilentConnections() throws Exception {
        var server = KafkaServer.shared();
        try (var relay = server.openRelay()) {
            var settings = server.settings().with(KafkaOptions.SERVERS_ADDRESS, relay.address());
            Silence.checkBroker(
                    relay, () -> new KafkaBroker(settings, Ticker.system(), new Random()));
        }
    }
}
