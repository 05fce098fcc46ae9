package io.doudou.management;

import static io.doudou.testkit.Eventually.eventually;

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

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;

/** A broker that stores messages, but cannot list the queues that no process serves. */
class UnlistedQueuesTest {

    private static final Map<String, String> SETTINGS =
            Map.of(
                    "GDD_MANAGE_ENABLE",
                    "true",
                    "GDD_BROKER",
                    "keeping",
                    "GDD_SERVICE_NAME",
                    "shop");

    @ParameterizedTest
    @ValueSource(strings = {"/go-doudou/queues", "/go-doudou/api/service?name=shop"})
    void theListOfQueuesSaysThatOthersAreUnknown(String page) {
        var settings = Settings.load(new String[0], SETTINGS, Path.of("target"));
        try (var shop = Application.onFreePort(settings);
                var client = HttpClient.newHttpClient()) {
            shop.subscribe("orders", _ -> {}, SubscriptionOptions.queue("sender")).start();
            var request = HttpRequest.newBuilder(URI.create(shop.address() + page)).build();

            eventually(() ->
                    client.sendAsync(request, BodyHandlers.ofString())
                            .join()
                            .body()
                            .replace(" ", "")
                            .contains("\"othersUnknown\":true"));
        }
    }

    /** The broker {@code keeping}. */
    public static final class Keeping implements BrokerPlugin {

        @Override
        public String name() {
            return "keeping";
        }

        @Override
        public Broker open(Settings settings) {
            return new KeepingBroker(Broker.inMemory(Ticker.system(), new Random(1)));
        }
    }

    private record KeepingBroker(Broker memory) implements Broker {

        @Override
        public void publish(String topic, Message message) {
            memory.publish(topic, message);
        }

        @Override
        public Subscription subscribe(String topic, Receiver receiver, Terms options) {
            return memory.subscribe(topic, receiver, options);
        }

        @Override
        public boolean keepsMessages() {
            return true;
        }

        @Override
        public void close() {
            memory.close();
        }
    }
}
