package io.doudou.nsq;

import io.doudou.broker.Broker;
import io.doudou.nsq.option.NsqOptions;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.QueueContract;
import io.doudou.testkit.silence.SilentRelay;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Each client has a relay of its own, whose end is its crash. */
@Tag("system")
class NsqQueueContractTest extends QueueContract {

    @AutoClose private static NsqServer server;
    private static final Map<Broker, SilentRelay> RELAYS = new HashMap<>();

    @BeforeAll
    static void startServer() {
        server = new NsqServer();
    }

    @Override
    protected void reset() {
        server.emptied();
    }

    @Override
    protected Broker connect() throws IOException {
        var port = FreePort.find();
        var relay = new SilentRelay(port, server.port());
        var broker =
                NsqServer.open(
                        server.settings()
                                .with(NsqOptions.ADDRESS, server.address(port))
                                .with(NsqOptions.TAKEOVER, Duration.ofSeconds(3)));
        RELAYS.put(broker, relay);
        return broker;
    }

    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.KEY_ORDER_AMONG_MEMBERS;
    }

    @Override
    protected void restartServer() throws Exception {
        server.restart();
    }

    @Override
    protected void crash(Broker member) throws IOException {
        RELAYS.get(member).close();
    }

    @AfterAll
    static void closeRelays() throws IOException {
        for (var relay : RELAYS.values()) {
            relay.close();
        }
    }
}
