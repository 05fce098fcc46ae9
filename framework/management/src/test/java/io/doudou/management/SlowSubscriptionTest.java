package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.option.Settings;
import io.doudou.plugin.BrokerPlugin;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/** A node whose broker takes a while to create a queue. */
@Timeout(120)
class SlowSubscriptionTest {

    private static final CompletableFuture<Boolean> ASKED = new CompletableFuture<>();
    private static final CompletableFuture<Boolean> CREATED = new CompletableFuture<>();

    @Test
    void aNodeIsReadyOnlyWhenItsQueuesExist() throws Exception {
        var settings =
                Settings.load(
                        new String[0],
                        Map.of("GDD_MANAGE_ENABLE", "true", "GDD_BROKER", "slow"),
                        Path.of("target"));
        try (var application = Application.onFreePort(settings);
                var client = HttpClient.newHttpClient()) {
            application.subscribe("orders", _ -> {}, SubscriptionOptions.queue("billing"));
            var starting = Thread.ofVirtual().start(application::start);
            ASKED.join();
            var probe =
                    HttpRequest.newBuilder(URI.create(application.address() + "/health/ready"))
                            .build();
            var before = client.send(probe, BodyHandlers.discarding()).statusCode();
            CREATED.complete(true);
            starting.join();

            assertThat(before).isEqualTo(503);
            assertThat(client.send(probe, BodyHandlers.discarding()).statusCode()).isEqualTo(200);
        }
    }

    /** The broker {@code slow}. */
    public static final class Slow implements BrokerPlugin {

        @Override
        public String name() {
            return "slow";
        }

        @Override
        public Broker open(Settings settings) {
            return new SlowBroker(Broker.inMemory(Ticker.system(), new Random(1)));
        }
    }

    private record SlowBroker(Broker memory) implements Broker {

        @Override
        public void publish(String topic, Message message) {
            memory.publish(topic, message);
        }

        @Override
        public Subscription subscribe(String topic, Receiver receiver, Terms options) {
            ASKED.complete(true);
            CREATED.join();
            return memory.subscribe(topic, receiver, options);
        }

        @Override
        public void close() {
            memory.close();
        }
    }
}
