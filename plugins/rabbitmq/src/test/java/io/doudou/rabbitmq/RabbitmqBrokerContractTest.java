package io.doudou.rabbitmq;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.rabbitmq.client.AMQP.BasicProperties;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.testkit.BrokerContract;
import io.doudou.testkit.BrokerOperator;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.concurrent.TimeoutException;

/**
 * The broker contract, with a real server. Publishers never wait for subscribers, and fail only
 * when a queue is full.
 */
@Tag("system")
class RabbitmqBrokerContractTest extends BrokerContract
        implements BrokerOperator.Gaps,
                BrokerOperator.Outages,
                BrokerOperator.Resources,
                BrokerOperator.Rights {

    private final RabbitmqServer server = RabbitmqServer.shared();
    private final Settings settings = server.settings();
    private final String exchange = settings.get(RabbitmqOptions.EXCHANGE);
    private final Settings guest = settings.with(PluginOptions.BROKER_CREATE, false);
    private String readable = "";

    @AutoClose private SilentRelay link;
    @AutoClose private Connection operator;

    @Override
    protected Broker open() {
        return new RabbitmqBroker(settings, Ticker.system(), new Random(1));
    }

    @Override
    protected Broker publisher(Broker opened) {
        return open(settings);
    }

    private static Broker open(Settings with) {
        return new RabbitmqBroker(with, Ticker.system(), new Random(2));
    }

    @Override
    protected boolean keeps(Promise promise) {
        return promise != Promise.BACK_PRESSURE;
    }

    @Override
    protected String cloudEventsPrefix() {
        return "cloudEvents_";
    }

    @Override
    protected void publishAsOtherProgram(String topic, Message message) throws Exception {
        var properties =
                new BasicProperties.Builder()
                        .contentType(message.header(Message.CONTENT_TYPE).orElse(null))
                        .headers(new HashMap<>(message.without(Message.CONTENT_TYPE).header()));
        try (var channel = channel()) {
            channel.confirmSelect();
            channel.basicPublish(exchange, topic, properties.build(), message.body());
            channel.waitForConfirmsOrDie();
        }
    }

    private Channel channel() throws IOException, TimeoutException {
        if (operator == null) {
            operator = server.connect();
        }
        return operator.createChannel();
    }

    /** As when a queue without members expires. */
    @Override
    public OptionalLong dropUnread(String topic, String queue) throws Exception {
        channel().queueDelete(Names.queue(exchange, topic, queue));
        return OptionalLong.empty();
    }

    @Override
    public Broker openCutOff() throws IOException {
        link = server.link();
        link.refuse(true);
        return open(settings.with(RabbitmqOptions.ADDRESS, link.address()));
    }

    @Override
    public void reconnect() {
        link.refuse(false);
    }

    @Override
    public Broker openWithoutCreating() {
        return open(guest);
    }

    @Override
    public boolean hasResourcesOf(String topic) throws Exception {
        return server.evaluate(
                        "[N || {resource, _, _, N} <- rabbit_amqqueue:list_names() ++ rabbit_exchange:list_names(), re:run(N, \"^%s(:|$)\") /= nomatch] /= []"
                                .formatted(exchange))
                .contains("true");
    }

    @Override
    public void createResources(String topic, String queue) throws Exception {
        var channel = channel();
        var name = exchange + ":" + topic + ":" + queue;
        channel.exchangeDeclare(exchange, "topic", true);
        channel.queueDeclare(name, true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueDeclare(name + ":dead", true, false, false, Map.of("x-queue-type", "quorum"));
        channel.queueBind(name, exchange, topic);
    }

    @Override
    public Broker openWithLeastRights(String topic, String queue) throws Exception {
        createResources(topic, queue);
        readable = "^%s:%s:%s(:dead)?$".formatted(exchange, topic, queue);
        allowReceiving(true);
        return open(
                guest.with(RabbitmqOptions.USER, "tenant").with(RabbitmqOptions.PASSWORD, "right"));
    }

    /** RabbitMQ checks the permission only when a consumer begins. */
    @Override
    public void allowReceiving(boolean isAllowed) throws Exception {
        server.permitTenant(
                "^$", "^(%s|amq.default)$".formatted(exchange), isAllowed ? readable : "^$");
        if (!isAllowed) {
            server.closeConnections("tenant");
        }
    }

    @Test
    void leastRightsAreEnoughForDeadLetters() throws Exception {
        try (var tenant = openWithLeastRights("orders", "billing")) {
            var billing =
                    tenant.subscribe(
                            "orders",
                            WithOtherProgram::refuseBad,
                            SubscriptionOptions.queue("billing"));
            tenant.publish("orders", Message.of("bad"));

            assertThat(WithOtherProgram.awaitDeadLetters(billing, 1))
                    .map(Message::text)
                    .containsExactly("bad");
        }
    }

    @Test
    void aGuestRefusesASubscriptionWithoutAQueue() {
        try (var broker = openWithoutCreating()) {
            assertThatThrownBy(() ->
                            broker.subscribe("orders", _ -> {}, SubscriptionOptions.defaults()))
                    .hasMessageContainingAll("GDD_BROKER_CREATE", "name a queue");
        }
    }

    @Test
    void aNewQueueThatBeginsAfterAnOutageReportsAGap() throws Exception {
        try (var publisher = open(settings)) {
            publisher.publish("orders", Message.of("missed"));
        }

        assertThat(incidentsOfALateQueue()).singleElement().asString().contains("unreachable");
    }

    @Test
    void aNewQueueHasMissedNothingOnAServerThatNoProgramHasUsed() throws Exception {
        assertThat(incidentsOfALateQueue()).isEmpty();
    }

    private List<?> incidentsOfALateQueue() throws IOException {
        try (var broker = openCutOff()) {
            var billing = broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("billing"));
            reconnect();
            eventually(billing::hasPosition);
            return broker.incidents().orElseThrow().statuses();
        }
    }
}
