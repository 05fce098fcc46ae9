package shop.shipping.service;

import io.doudou.app.Application;
import io.doudou.app.TestSystem;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

class ScenarioTest {

    @Test
    void theScenarioPlays() {
        var services =
                new ArrayList<Consumer<Application>>(
                        List.of(
                                shop.accounts.Main::open,
                                shop.catalog.service.Main::open,
                                shop.orders.service.Main::open,
                                shop.payments.service.Main::open,
                                Main::open));
        Collections.shuffle(services, new Random(Long.getLong("seed")));
        var scenarios = new ArrayList<Scenario>();
        try (var system = TestSystem.of(browser -> scenarios.add(new Scenario(browser)))) {
            services.forEach(system::start);
            scenarios.getFirst().play(() -> system.advance(Duration.ofDays(4)));
        }
    }
}
