package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.broker.Broker;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.Need;
import io.doudou.broker.Receiver;
import io.doudou.broker.Subscription;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.broker.Terms;
import io.doudou.option.Settings;
import io.doudou.plugin.BrokerPlugin;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** What an operator sees of a subscription without a position, of a gap, and of a missing right. */
class BrokerIncidentsTest {

    private static final Map<String, String> SETTINGS =
            Map.of(
                    "GDD_MANAGE_ENABLE", "true",
                    "GDD_BROKER", "late",
                    "GDD_SERVICE_NAME", "shop",
                    "STAGE", "test");

    @AutoClose private final HttpClient client = HttpClient.newHttpClient();

    @AutoClose
    private final Application shop =
            Application.onFreePort(Settings.load(new String[0], SETTINGS, Path.of("target")));

    @BeforeEach
    void start() {
        shop.subscribe("${stage}.orders", _ -> {}, SubscriptionOptions.queue("${stage}.billing"))
                .start();
    }

    @Test
    void aNodeIsReadyWithoutItsBrokerAndNamesSubscriptionsWithoutAPosition() throws Exception {
        assertThat(get("/health/ready").statusCode()).isEqualTo(200);
        assertThat(get("/health").body()).contains("subscription of test.orders has no position");

        connect();

        assertThat(get("/health/ready").statusCode()).isEqualTo(200);
        assertThat(get("/health").body()).doesNotContain("has no position");
    }

    @Test
    void aGapAndAMissingRightShowInHealthAndMetricsOfAReadyNode() throws Exception {
        connect();
        assertThat(metric("doudou_event_gaps_total")).matches(".* 0(\\.0)?");
        var incidents = shop.broker().incidents().orElseThrow();

        incidents.gap("test.orders", Optional.of("test.billing"), OptionalLong.of(70), "trimmed");
        var _ = incidents.unmet(Need.right("Write", "the topic bills"), null);

        assertThat(get("/health").body())
                .contains("has missed 70 messages of test.orders", "lacks the right Write");
        assertThat(get("/health/ready").statusCode()).isEqualTo(200);
        assertThat(metric("doudou_event_gaps_total")).matches(".* 1(\\.0)?");
        assertThat(metric("doudou_event_missed_total"))
                .contains("queue=\"test.billing\"")
                .matches(".* 70(\\.0)?");
    }

    private void connect() {
        shop.broker().publish("any", Message.of(""));
    }

    private String metric(String name) throws Exception {
        var lines = get("/go-doudou/prometheus").body().lines().filter(it -> it.startsWith(name));
        return String.join("\n", lines.toList());
    }

    private HttpResponse<String> get(String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(shop.address() + path)).build();
        return client.send(request, BodyHandlers.ofString());
    }

    /** The broker {@code late}, which reaches its server with the first message. */
    public static final class Late implements BrokerPlugin {

        @Override
        public String name() {
            return "late";
        }

        @Override
        public Broker open(Settings settings) {
            return new LateBroker();
        }
    }

    private static final class LateBroker implements Broker {

        private final Incidents incidents = new Incidents("Late", Ticker.system());
        private volatile boolean isConnected;

        @Override
        public void publish(String topic, Message message) {
            isConnected = true;
        }

        @Override
        public Subscription subscribe(String topic, Receiver receiver, Terms options) {
            return new Subscription() {
                @Override
                public String topic() {
                    return topic;
                }

                @Override
                public boolean hasPosition() {
                    return isConnected;
                }

                @Override
                public void close() {}
            };
        }

        @Override
        public Optional<Incidents> incidents() {
            return Optional.of(incidents);
        }

        @Override
        public void close() {}
    }
}
