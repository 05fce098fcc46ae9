package io.doudou.benchmarks;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;

/**
 * The round trips of an order in {@code examples/shop}, from the gateway to {@code PAID}, cannot
 * grow unseen.
 */
@Tag("system")
@Timeout(600)
class OrderRoundTripsTest {

    private static final Path SHOP = Path.of("../../examples/shop").toAbsolutePath();

    /** The best batch counts, because a busy machine adds retries and polling. */
    @Test
    void anOrderAloneTakesAtMostThirty() throws Exception {
        try (var shop = new RunningShop(Duration.ZERO)) {
            shop.start(
                    new DoudouShop(
                            OrderRoundTripsTest::command,
                            Map.of("GDD_BROKER", "http"),
                            LowPorts.find()));
            var batches = new ArrayList<Double>();
            double idle = shop.idleRoundTrips();
            for (int i = 0; i < 3; i++) {
                batches.add(shop.roundTripsOfOrders(15, Duration.ZERO, idle));
            }

            System.out.println("round trips of an order: " + batches + "; idle: " + idle);
            assertThat(Collections.min(batches))
                    .as("without those of the idle system")
                    .isBetween(18.0, 30.0);
        }
    }

    private static List<String> command(String service) {
        var path =
                SHOP.resolve(service + "/target/classes")
                        + File.pathSeparator
                        + System.getProperty("java.class.path");
        var main = "shop." + service + (service.equals("gateway") ? ".Main" : ".service.Main");
        return ServerProcess.java(
                List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx128m"),
                List.of("-cp", path, main),
                "--mem-profile=wan",
                "--http-load-shedding=false",
                "--login-timeout=1m");
    }
}
