package io.doudou.broker;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.Random;

@SuppressWarnings("deprecation") // Plugins of earlier releases use it.
class CourierTest {

    private final Courier dispatcher =
            new Courier(
                    new Courier.Office((_, _) -> {}, Ticker.system(), new Random(1)),
                    "orders",
                    this::closeAndGoOn,
                    Terms.alone().drain(Duration.ZERO));

    private void closeAndGoOn(Delivery delivery) throws InterruptedException {
        dispatcher.close();
        // Gives a wrong interrupt the time to arrive.
        Ticker.system().sleep(Duration.ofMillis(100));
    }

    @Test
    void aReceiverThatClosesItsOwnSubscriptionIsNotInterrupted() {
        assertThat(dispatcher.deliver(Message.of("7"))).isEqualTo(Courier.Outcome.ACKNOWLEDGED);
    }
}
