package io.doudou.kafka;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Delivery;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.codec.JsonCodec;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.List;
import java.util.Map;

/**
 * A Spring Boot program with Spring's defaults ({@code verification/interop/spring}) creates its
 * topics and publishes orders. A queue that joins later bills them, and Spring reads the invoices.
 * A header and a tombstone make the same round trip.
 */
@Tag("system")
@Timeout(300)
class SpringKafkaTest {

    @Test
    void eventsGoBothWaysOverTheTopicsOfASpringProgram() {
        var program = new RequiredTool("spring-shop", "dev/tools").require().toString();
        var settings = KafkaServer.shared().settings().with(KafkaOptions.PREFIX, "");
        var servers =
                "--spring.kafka.bootstrap-servers=" + settings.get(KafkaOptions.SERVERS_ADDRESS);
        try (var shop = new ServerProcess("spring");
                var broker = KafkaServer.broker(settings)) {
            shop.begin(List.of(program, "--spring.profiles.active=kafka", servers));
            shop.await(() -> shop.log().contains("Published the orders"));

            var billing =
                    Listeners.none()
                            .json(
                                    "shop.orders",
                                    JsonCodec.tolerant(JsonCodec.TEXTS),
                                    order -> broker.publish("shop.invoices", invoice(order)))
                            .onTombstone(
                                    key -> broker.publish("shop.invoices", Message.tombstone(key)));
            var subscription =
                    broker.subscribe(
                            "shop.orders",
                            billing.list().getFirst().receiver(),
                            SubscriptionOptions.exactQueue("billing").fromBeginning());

            shop.await(() ->
                    shop.log().lines().filter(line -> line.startsWith("Received")).count() >= 4);
            assertThat(shop.log())
                    .contains(
                            "Received Invoice[order=order-1, cents=100] with key order-1 of acme",
                            "Received Invoice[order=order-2, cents=200] with key order-2 of acme",
                            "Received Invoice[order=order-3, cents=300] with key order-3 of acme",
                            "Received a tombstone with key order-1");
            eventually(() -> subscription.backlog().orElseThrow() == 0);
        }
    }

    private static Message invoice(Map<String, String> order) {
        var received = Delivery.current().orElseThrow().message();
        var json = "{\"order\":\"%s\",\"cents\":%s}".formatted(order.get("id"), order.get("cents"));
        return Message.of(json)
                .with(Message.CONTENT_TYPE, "application/json")
                .with(Message.KEY, received.key().orElseThrow())
                .with("tenant", received.header("tenant").orElseThrow());
    }
}
