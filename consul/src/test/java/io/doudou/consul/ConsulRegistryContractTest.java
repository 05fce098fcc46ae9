package io.doudou.consul;

import io.doudou.registry.Registry;
import io.doudou.testkit.RegistryContract;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;

import java.time.Duration;
import java.util.Random;

/** A registry in a real agent. */
class ConsulRegistryContractTest extends RegistryContract {

    @AutoClose private static ConsulServer server;

    @BeforeAll
    static void startServer() {
        server = ConsulServer.start();
    }

    @Override
    protected Registry open() {
        server.deregisterAll();
        return new ConsulRegistry(server.settings(), Ticker.system(), new Random(1));
    }

    /** An agent reports changes to its server with a short delay. */
    @Override
    protected Duration patience() {
        return Duration.ofSeconds(20);
    }
}
