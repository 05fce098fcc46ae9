package io.doudou.mqtt;

import static io.doudou.testkit.Eventually.eventually;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.testkit.BrokerContract;
import io.doudou.testkit.BrokerOperator;
import io.doudou.testkit.silence.SilentRelay;
import io.doudou.time.Ticker;

import org.eclipse.paho.mqttv5.client.MqttClient;
import org.eclipse.paho.mqttv5.client.persist.MemoryPersistence;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.eclipse.paho.mqttv5.common.MqttMessage;
import org.eclipse.paho.mqttv5.common.packet.MqttProperties;
import org.eclipse.paho.mqttv5.common.packet.UserProperty;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

/** A broker on a real server. */
@Tag("system")
class MqttBrokerContractTest extends BrokerContract implements BrokerOperator.Outages {

    @AutoClose private static MosquittoServer server;
    @AutoClose private SilentRelay relay;

    @BeforeAll
    static void startServer() throws Exception {
        server = MosquittoServer.start("allow_anonymous true");
    }

    @Override
    protected Broker open() {
        var settings = server.settings().with(MqttOptions.TIMEOUT, Duration.ofSeconds(30));
        return new MqttBroker(settings, Ticker.system(), new Random());
    }

    @Override
    protected Broker publisher(Broker opened) {
        return open();
    }

    /** The server buffers for slow subscribers, and stores nothing for absent ones. */
    @Override
    protected boolean keeps(Promise promise) {
        return false;
    }

    @Override
    protected String cloudEventsPrefix() {
        return "";
    }

    @Override
    protected void publishAsOtherProgram(String topic, Message message) throws MqttException {
        var properties = new MqttProperties();
        message.header(Message.CONTENT_TYPE).ifPresent(properties::setContentType);
        properties.setUserProperties(
                message.without(Message.CONTENT_TYPE).header().entrySet().stream()
                        .map(each -> new UserProperty(each.getKey(), each.getValue()))
                        .toList());
        var device =
                new MqttClient(
                        "tcp://127.0.0.1:" + server.port(), "device", new MemoryPersistence());
        device.connect();
        device.publish(topic, new MqttMessage(message.body(), 1, false, properties));
        device.disconnect(0);
        device.close();
    }

    @Override
    public Broker openCutOff() throws IOException {
        relay = new SilentRelay(server.port());
        relay.refuse(true);
        return MosquittoServer.open(MosquittoServer.through(relay));
    }

    @Override
    public void reconnect() {
        relay.refuse(false);
    }

    @Test
    void aReceiverThatClosesItsSubscriptionLeavesNoThreadBehind() {
        var ticker = new TimeLimitThreads(ConcurrentHashMap.newKeySet());
        try (var broker = new MqttBroker(server.settings(), ticker, new Random())) {
            var own = new CompletableFuture<Subscription>();
            var isCalled = new AtomicBoolean();
            Receiver closing =
                    _ -> {
                        eventually(() -> !ticker.threads().isEmpty());
                        own.orTimeout(1, TimeUnit.MINUTES).join().close();
                        isCalled.set(true);
                    };
            own.complete(broker.subscribe("returns", closing, SubscriptionOptions.defaults()));
            broker.publish("returns", Message.of("1"));
            eventually(isCalled::get);
            eventually(() -> ticker.threads().stream().noneMatch(Thread::isAlive));
        }
    }

    /** The machine's clock, which collects the virtual threads that watch time limits. */
    private record TimeLimitThreads(Set<Thread> threads) implements Ticker {

        @Override
        public long nanos() {
            return Ticker.system().nanos();
        }

        @Override
        public Instant now() {
            return Ticker.system().now();
        }

        @Override
        public void sleep(Duration duration) throws InterruptedException {
            if (Thread.currentThread().getName().startsWith("doudou-time-limits-")) {
                threads.add(Thread.currentThread());
            }
            Ticker.system().sleep(duration);
        }
    }
}
