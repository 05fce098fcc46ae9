package io.doudou.generator;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.broker.Broker;
import io.doudou.broker.Delivery;
import io.doudou.broker.DirectDelivery;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Publisher;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.codec.binary.Encodings;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.LinkedBlockingQueue;

/** A call to a generated publisher reaches the method of a listener. */
class TopicsTest {

    @AutoClose private final Broker broker = Broker.inMemory(Ticker.system(), new Random(1));
    private final LinkedBlockingQueue<List<Object>> received = new LinkedBlockingQueue<>();

    @TempDir private static Path output;
    private static Compiled compiled;

    @BeforeAll
    static void compile() throws IOException {
        compiled = Compiled.good("events", output);
    }

    @Test
    void callingAPublisherMethodCallsTheListeners() throws Exception {
        listen();
        var events = type("OrderEvents");
        var publisher = topics("publisher", Broker.class).invoke(null, broker);
        var placed = placed(7);
        var lost = type("OrderEvents$Lost").getConstructors()[0].newInstance(7L);
        events.getMethod("placed", placed.getClass()).invoke(publisher, placed);
        events.getMethod("ended", type("OrderEvents$End")).invoke(publisher, lost);
        assertThat(List.of(received.take(), received.take()))
                .containsExactlyInAnyOrder(List.of("placed", placed), List.of("ended", lost));
    }

    @Test
    void anEventHasTheKeyThatItsTopicNames() throws Exception {
        var keys = new LinkedBlockingQueue<String>();
        broker.subscribe(
                "orders",
                delivery -> keys.add(delivery.message().header(Message.KEY).orElse("none")),
                SubscriptionOptions.defaults());
        publisherOf("placed").publish(placed(7));
        assertThat(keys.take()).isEqualTo("7");
    }

    @Test
    void eachTopicHasAPublisherOfItsOwn() throws Exception {
        listen();
        var placed = placed(7);
        publisherOf("placed").publish(placed);
        assertThat(received.take()).containsExactly("placed", placed);
    }

    @Test
    void aMessageIsReadInTheEncodingThatItsContentTypeNames() throws Exception {
        listen();
        var json =
                """
                {"id":7,"lines":[{"product":"tea","count":2}],"at":"1970-01-01T00:00:00Z"}\
                """;
        var shape = compiled.shapes("events.OrderEvents").topic("orders").orElseThrow();
        for (var codec : List.of(Encodings.protobuf(), Encodings.messagePack())) {
            var body = codec.fromJson(shape, json.getBytes(StandardCharsets.UTF_8));
            var message = Message.of(body).with(Message.CONTENT_TYPE, codec.contentType());
            broker.publish("orders", message);
            assertThat(received.take()).containsExactly("placed", placed(7));
        }
    }

    @Test
    void aMalformedMessageBecomesADeadLetter() throws Exception {
        var dead = new LinkedBlockingQueue<Delivery>();
        broker.subscribe("orders.dead", dead::add, SubscriptionOptions.defaults());
        listen();
        var cut = Message.of(new byte[] {0x12, 0x7F});
        broker.publish("orders", cut.with(Message.CONTENT_TYPE, "application/protobuf"));
        broker.publish("orders", cut.with(Message.CONTENT_TYPE, "text/yaml"));
        for (var reason : List.of("is cut off", "cannot read a message of type text/yaml")) {
            assertThat(dead.take().message().header("Dead-Reason").orElseThrow()).contains(reason);
        }
        assertThat(received).isEmpty();
    }

    @Test
    void anInvalidEventReachesNoListener() throws Exception {
        var dead = new LinkedBlockingQueue<Delivery>();
        broker.subscribe("orders.dead", dead::add, SubscriptionOptions.defaults());
        listen();
        publisherOf("placed").publish(placed(-1));
        assertThat(dead.take().message().header("Dead-Reason").orElseThrow())
                .contains("event.id must be");
        assertThat(received).isEmpty();
    }

    @Test
    void anEventOfAnUnknownSubtypeIsLeftToNewerMembersButAnInvalidOneIsNot() throws Exception {
        listen();

        assertThat(attempt("orders.ended", "{\"type\":\"Stolen\"}"))
                .matches(it -> it instanceof DirectDelivery.Retry retry && retry.isLeftToOthers());
        assertThat(attempt("orders", "{\"id\":-1}")).isInstanceOf(DirectDelivery.GivenUp.class);
    }

    private DirectDelivery.Verdict attempt(String topic, String json) {
        var direct = broker.direct().orElseThrow();
        var first = new DirectDelivery.Progress("1", 0, Duration.ZERO, false, false);
        return direct.deliver(direct.members(topic).getFirst(), Message.of(json), first);
    }

    private void listen() throws Exception {
        var contract = type("OrderEvents");
        var listener =
                Proxy.newProxyInstance(
                        compiled.loader(),
                        new Class<?>[] {contract},
                        (_, method, values) -> received.add(List.of(method.getName(), values[0])));
        var listeners = (Listeners) topics("of", contract).invoke(null, listener);
        for (var each : listeners.queue("billing").list()) {
            assertThat(each.terms().queue()).contains("billing");
            broker.subscribe(each.topic(), each.receiver(), each.terms());
        }
    }

    @SuppressWarnings("unchecked")
    private Publisher<Object> publisherOf(String method) throws Exception {
        return (Publisher<Object>) topics(method, Broker.class).invoke(null, broker);
    }

    private Method topics(String method, Class<?> parameter) throws Exception {
        return type("OrderEventsTopics").getMethod(method, parameter);
    }

    private Object placed(long id) throws Exception {
        var line = type("OrderEvents$Line").getConstructors()[0].newInstance("tea", 2);
        return type("OrderEvents$Placed")
                .getConstructors()[0]
                .newInstance(id, List.of(line), null, Instant.EPOCH);
    }

    private Class<?> type(String name) throws ClassNotFoundException {
        return compiled.type("events." + name);
    }
}
