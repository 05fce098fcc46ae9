package io.doudou.mqtt;

import io.doudou.broker.Broker;
import io.doudou.testkit.BrokerContract;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;

import java.util.Random;

/** A broker on a real server. */
class MqttBrokerContractTest extends BrokerContract {

    private static MosquittoServer server;

    @BeforeAll
    static void startServer() throws Exception {
        server = MosquittoServer.start("allow_anonymous true");
    }

    @AfterAll
    static void stopServer() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    protected Broker open() {
        return new MqttBroker(server.settings(), Ticker.system(), new Random());
    }

    @Override
    protected Broker publisher(Broker opened) {
        return open();
    }

    /** The server buffers for slow subscribers, and stores nothing for absent ones. */
    @Override
    protected boolean keeps(Promise promise) {
        return false;
    }
}
