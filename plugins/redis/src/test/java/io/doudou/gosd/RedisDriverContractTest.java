package io.doudou.gosd;

import io.doudou.redis.RedisServer;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInfo;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** The list in a real server. */
@Tag("system")
class RedisDriverContractTest extends DriverContract {

    private final List<RedisDriver> opened = new ArrayList<>();
    @AutoClose private RedisServer server;

    @BeforeEach
    void startServer(TestInfo test) {
        server = RedisServer.startFor(test);
    }

    @AfterEach
    void closeDrivers() {
        opened.forEach(RedisDriver::close);
    }

    @Override
    Driver open() {
        var driver = new RedisDriver(server.settings(), Ticker.system(), new Random());
        opened.add(driver);
        return driver;
    }
}
