package io.doudou.pubsub;

import io.doudou.broker.Broker;
import io.doudou.option.Settings;
import io.doudou.testkit.BrokerContract;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

@Tag("system")
class PubsubBrokerContractTest extends BrokerContract {

    private static final AtomicInteger TESTS = new AtomicInteger();

    @AutoClose private static PubsubServer server;

    private Settings settings = Settings.none();

    @BeforeAll
    @Timeout(value = 5, unit = TimeUnit.MINUTES)
    static void start() throws IOException {
        server = PubsubServer.start();
    }

    // region: contract
    @Override
    protected Broker open() {
        var project = "test-" + TESTS.incrementAndGet();
        settings = server.settings().with(PubsubOptions.PROJECT, project);
        return new PubsubBroker(settings, Ticker.system(), new Random());
    }

    @Override
    protected Broker publisher(Broker opened) {
        return new PubsubBroker(settings, Ticker.system(), new Random());
    }

    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.BACK_PRESSURE;
    }
    // endregion
}
