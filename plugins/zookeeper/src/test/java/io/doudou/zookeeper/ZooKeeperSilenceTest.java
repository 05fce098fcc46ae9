package io.doudou.zookeeper;

import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.silence.Silence;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.apache.curator.test.TestingServer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.Random;

/** Connections fall silent without being closed. */
@Tag("long")
@Timeout(300)
class ZooKeeperSilenceTest {

    @Test
    void aRegistryGetsOverSilentConnections() throws Exception {
        try (var server = new TestingServer(FreePort.find());
                var relay = new SilentRelay(server.getPort())) {
            var settings = Settings.none().with(ZooKeeperOptions.ADDRESS, relay.address());
            Silence.checkRegistry(
                    relay, () -> new ZooKeeperRegistry(settings, Ticker.system(), new Random()));
        }
    }
}
