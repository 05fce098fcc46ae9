package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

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
 * A Spring Boot program with Spring's defaults ({@code verification/interop/spring}) declares its
 * exchange and queues, and publishes orders. We bill them, and Spring reads the invoices.
 */
@Tag("system")
class SpringRabbitmqTest extends WithOtherProgram {

    @Test
    @Timeout(300)
    void eventsGoBothWaysOverTheQueuesOfASpringProgram() throws Exception {
        var program = new RequiredTool("spring-shop", "dev/tools").require().toString();
        var address = "--spring.rabbitmq.addresses=" + server.address();
        try (var shop = new ServerProcess("spring")) {
            shop.begin(List.of(program, "--spring.profiles.active=rabbitmq", address));
            shop.await(() -> shop.log().contains("Published the orders"));

            var broker =
                    broker(settings.with(RabbitmqOptions.ROUTES, "invoices=shop/invoice.sent"));
            var billing =
                    Listeners.none()
                            .json(
                                    "orders",
                                    JsonCodec.tolerant(JsonCodec.TEXTS),
                                    order -> broker.publish("invoices", invoice(order)));
            broker.subscribe(
                    "orders",
                    billing.list().getFirst().receiver(),
                    SubscriptionOptions.exactQueue("billing.orders"));

            shop.await(() ->
                    shop.log().lines().filter(line -> line.startsWith("Received")).count() >= 3);
            assertThat(shop.log())
                    .contains(
                            "Received Invoice[order=order-1, cents=100] with key invoice.sent",
                            "Received Invoice[order=order-2, cents=200] with key invoice.sent",
                            "Received Invoice[order=order-3, cents=300] with key invoice.sent");
            eventually(() -> other.messageCount("billing.orders") == 0);
        }
    }

    private static Message invoice(Map<String, String> order) {
        var json = "{\"order\":\"%s\",\"cents\":%s}".formatted(order.get("id"), order.get("cents"));
        return Message.of(json).with(Message.CONTENT_TYPE, "application/json");
    }
}
