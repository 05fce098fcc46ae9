package io.doudou.redis;

import io.doudou.registry.Registry;
import io.doudou.testkit.RegistryContract;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;

import java.time.Duration;

/** Runs the registry contract with leases, between two registries. */
@Tag("system")
class RedisRegistryContractTest extends RegistryContract {

    @AutoClose private static RedisServer server;

    @BeforeAll
    static void startServer(TestInfo test) {
        server = RedisServer.startFor(test);
    }

    @Override
    protected Registry open() {
        return RegistryPair.open(server.emptied());
    }

    @Override
    protected Duration patience() {
        return Duration.ofSeconds(20);
    }
}
