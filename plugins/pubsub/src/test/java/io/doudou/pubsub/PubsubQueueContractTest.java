package io.doudou.pubsub;

import io.doudou.broker.Broker;
import io.doudou.testkit.QueueContract;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

/** The guarantee of queues on Google's in-memory server. */
@Tag("system")
@Execution(ExecutionMode.CONCURRENT)
class PubsubQueueContractTest extends QueueContract {

    private final Map<Broker, SilentRelay> relays = new HashMap<>();
    @AutoClose private final AutoCloseable allCables = this::closeAll;
    @AutoClose private PubsubServer server;

    @Override
    protected void reset() throws IOException {
        server = PubsubServer.start();
    }

    private void closeAll() throws IOException {
        for (var each : relays.values()) {
            each.close();
        }
    }

    @Override
    protected Broker connect() throws IOException {
        var relay = new SilentRelay(server.port());
        var settings =
                server.settings()
                        .with(PubsubOptions.EMULATOR, relay.address())
                        .with(PubsubOptions.LEASE, Duration.ofSeconds(10));
        var broker = new PubsubBroker(settings, Ticker.system(), new Random());
        relays.put(broker, relay);
        return broker;
    }

    /** The service keeps a key with one stream; this server hands messages to any. */
    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.KEY_ORDER_AMONG_MEMBERS;
    }

    @Override
    protected void restartServer() throws IOException {
        server.toggleOutage();
        server.toggleOutage();
    }

    @Override
    protected void crash(Broker member) throws IOException {
        relays.get(member).close();
    }
}
