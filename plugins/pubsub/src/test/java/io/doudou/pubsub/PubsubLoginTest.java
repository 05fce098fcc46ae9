package io.doudou.pubsub;

import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.received;
import static io.doudou.testkit.Messaging.receivedSet;
import static io.doudou.testkit.WorkerStatuses.isFailing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;

import io.doudou.broker.Broker;
import io.doudou.broker.Message;
import io.doudou.broker.Receiver;
import io.doudou.broker.Reception;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.plugin.PluginOptions;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.LogLines;
import io.doudou.time.Ticker;
import io.grpc.Status;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;

/**
 * Encrypted connections and the login of a <a
 * href="https://developers.google.com/identity/protocols/oauth2/service-account">service
 * account</a>, whose key gets tokens. Both servers run here.
 */
@Tag("system")
@Timeout(120)
class PubsubLoginTest {

    private static final String TOKEN = "right";

    private static Certificate certificate;
    private static String key;

    @TempDir private Path folder;
    @AutoClose private PubsubServer emulator;
    @AutoClose private TokenProxy proxy;
    private HttpServer tokens;
    private Settings settings;

    private volatile boolean isKnown = true;

    @BeforeAll
    static void createKeys(@TempDir Path shared) throws Exception {
        certificate = Certificate.make(shared, "ip:127.0.0.1");
        var keys = KeyPairGenerator.getInstance("RSA");
        keys.initialize(2048);
        key = Base64.getEncoder().encodeToString(keys.generateKeyPair().getPrivate().getEncoded());
    }

    @BeforeEach
    void startServers() throws Exception {
        emulator = PubsubServer.start();
        proxy = new TokenProxy(emulator.settings().get(PubsubOptions.EMULATOR), certificate, TOKEN);
        tokens = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        tokens.createContext("/token", this::giveToken);
        tokens.start();
        settings =
                Settings.none()
                        .with(PubsubOptions.ADDRESS, proxy.address())
                        .with(PubsubOptions.TIMEOUT, PubsubServer.AMPLE)
                        .with(PubsubOptions.TRUST, certificate.certificate().toString())
                        .with(PubsubOptions.CREDENTIALS, account().toString());
    }

    @AfterEach
    void stopTokenServer() {
        if (tokens != null) {
            tokens.stop(0);
        }
    }

    private void giveToken(HttpExchange exchange) throws IOException {
        var response =
                isKnown
                        ? "{\"access_token\":\"%s\",\"expires_in\":3600,\"token_type\":\"Bearer\"}"
                                .formatted(TOKEN)
                        : "{\"error\":\"invalid_grant\",\"error_description\":\"unknown key\"}";
        exchange.getResponseHeaders().add("Content-Type", "application/json");
        exchange.sendResponseHeaders(isKnown ? 200 : 400, response.length());
        exchange.getResponseBody().write(response.getBytes());
        exchange.close();
    }

    /** Writes the JSON key file of a service account. */
    private Path account() throws IOException {
        var json =
                """
                {"type": "service_account", "project_id": "doudou", "private_key_id": "1",
                 "private_key": "-----BEGIN PRIVATE KEY-----\\n%s\\n-----END PRIVATE KEY-----\\n",
                 "client_email": "shop@doudou.test", "client_id": "1",
                 "token_uri": "http://127.0.0.1:%d/token"}
                """;
        return Files.writeString(
                folder.resolve("account.json"), json.formatted(key, tokens.getAddress().getPort()));
    }

    @Test
    void messagesFlowOverTlsWithTheLoginOfAnAccount() throws Exception {
        try (var broker = open(settings)) {
            var got = receivedSet(broker, "orders", SubscriptionOptions.queue("a"));
            broker.publish("orders", Message.of("1"));
            eventually(() -> got.contains("1"));
        }
    }

    @Test
    void subscribingFailsWithoutPermissionToReceive() {
        try (var operator = open(settings)) {
            operator.subscribe("orders", _ -> {}, SubscriptionOptions.queue("a"));
        }
        proxy.refuse(
                Status.PERMISSION_DENIED, "CreateSubscription", "StreamingPull", "Acknowledge");
        try (var broker = open(settings)) {
            assertThatThrownBy(() ->
                            broker.subscribe("orders", _ -> {}, SubscriptionOptions.queue("a")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContainingAll("subscriptions/orders+a", "denies permission");
        }
    }

    @Test
    void aRefusedStreamIsLoggedOnceWithItsReasonAndOpenedAgainAfterPauses() throws Exception {
        proxy.refuse(Status.PERMISSION_DENIED, "StreamingPull");
        try (var log = new LogLines(Reception.class);
                var broker = open(settings)) {
            var got = received(broker, "refunds", SubscriptionOptions.queue("a"));
            var times = proxy.refused("StreamingPull");
            eventually(() -> times.size() >= 5);
            assertThat(Duration.ofNanos(times.get(4) - times.get(0)))
                    .isGreaterThan(Duration.ofMillis(100 + 200 + 400 + 800));
            assertThat(log.with("refunds"))
                    .singleElement()
                    .asString()
                    .contains("WARNING", "denies permission", "refused by the test");
            broker.publish("refunds", Message.of("1"));
            var incidents = broker.incidents().orElseThrow();
            assertThat(incidents.statuses())
                    .singleElement()
                    .asString()
                    .contains("lacks the right pubsub.subscriptions.consume", "refunds+a");
            proxy.allowAll();
            assertThat(got.take()).isEqualTo("1");
            eventually(() -> !isFailing(broker.workers()));
            eventually(() -> incidents.statuses().isEmpty());
        }
    }

    /** The roles of the manual permit all other requests. */
    @Test
    void leastRightsAreEnoughForAGuest() {
        var billing = SubscriptionOptions.queue("billing");
        try (var operator = open(settings)) {
            operator.subscribe("orders", _ -> {}, billing);
        }
        var others = List.of("CreateTopic", "GetTopic", "CreateSubscription", "DeleteSubscription");
        proxy.refuse(Status.PERMISSION_DENIED, others.toArray(String[]::new));
        try (var guest = open(settings.with(PluginOptions.BROKER_CREATE, false))) {
            var orders =
                    guest.subscribe(
                            "orders",
                            _ -> {
                                throw new Malformed("on purpose");
                            },
                            billing);
            guest.publish("orders", Message.of("1"));

            eventually(() -> orders.status().deadLetters() == 1);
            assertThat(others).allMatch(method -> proxy.refused(method).isEmpty());
            assertThat(guest.incidents().orElseThrow().statuses()).isEmpty();
        }
    }

    @Test
    void anExactQueueWhoseTopicCannotBeCheckedGetsAWarning() {
        try (var broker = open(settings);
                var log = new LogLines(PubsubBroker.class)) {
            broker.subscribe("orders", _ -> {}, SubscriptionOptions.exactQueue("hidden")).close();
            proxy.refuse(Status.PERMISSION_DENIED, "GetSubscription");

            broker.subscribe("bills", _ -> {}, SubscriptionOptions.exactQueue("hidden"));

            assertThat(log.with("subscriptions/hidden"))
                    .first()
                    .asString()
                    .contains("topics/bills", "pubsub.viewer");
        }
    }

    @Test
    void anAccountThatMayOnlyReceiveGoesOnAndKeepsAFailedMessageUntilItCanBeStored()
            throws Exception {
        try (var operator = open(settings)) {
            operator.subscribe("orders", _ -> {}, SubscriptionOptions.exactQueue("billing"))
                    .close();
            operator.publish("orders", Message.of("bad"));
            operator.publish("orders", Message.of("good"));
        }
        proxy.refuse(
                Status.PERMISSION_DENIED,
                "Publish",
                "GetSubscription",
                "CreateSubscription",
                "CreateTopic");
        var handled = new CountDownLatch(1);
        Receiver receiver =
                each -> {
                    if (each.message().text().equals("bad")) {
                        throw new Malformed("on purpose");
                    }
                    handled.countDown();
                };
        try (var broker = open(settings)) {
            var billing =
                    broker.subscribe("orders", receiver, SubscriptionOptions.exactQueue("billing"));
            handled.await();
            assertThat(billing.status().failure().orElseThrow()).contains("orders++dead+billing");
            proxy.allowAll();
            eventually(() -> billing.status().deadLetters() == 1);
            assertThat(billing.deadLetters().orElseThrow().count()).isOne();
        }
    }

    @Test
    void aSubscriptionWhoseLoginIsRefusedForAWhileGoesOnAfterwards() throws Exception {
        try (var broker = open(settings)) {
            var got = received(broker, "orders", SubscriptionOptions.queue("a"));
            proxy.refuse(Status.UNAUTHENTICATED, "CreateSubscription", "StreamingPull");
            emulator.toggleOutage();
            emulator.toggleOutage();
            eventually(() -> broker.workers().toString().contains("GDD_PUBSUB_CREDENTIALS"));
            eventually(() -> !proxy.refused("CreateSubscription").isEmpty());
            proxy.allowAll();
            broker.publish("orders", Message.of("1"));
            assertThat(got.take()).isEqualTo("1");
        }
    }

    @Test
    void requestsAndStreamsAreRepeatedWhileAQuotaIsExhausted() throws Exception {
        proxy.refuse(Status.RESOURCE_EXHAUSTED, "Publish", "StreamingPull");
        try (var broker = open(settings)) {
            var got = received(broker, "orders", SubscriptionOptions.queue("a"));
            var published = new FutureTask<>(() -> broker.publish("orders", Message.of("1")), true);
            Thread.ofVirtual().start(published);
            eventually(() -> proxy.refused("Publish").size() > 1);
            eventually(() -> proxy.refused("StreamingPull").size() > 1);
            proxy.allowAll();
            published.get();
            assertThat(got.take()).isEqualTo("1");
        }
    }

    @Test
    void anAccountThatIsUnknownIsNamedAsTheReason() {
        isKnown = false;
        assertRefused(settings, "GDD_PUBSUB_CREDENTIALS", "unknown key");
    }

    @Test
    void aServerWithAnotherCertificateIsNotTrusted() {
        assertRefused(settings.with(PubsubOptions.TRUST, ""), "GDD_PUBSUB_TRUST");
    }

    private static void assertRefused(Settings wrong, String... reason) {
        try (var broker = open(wrong)) {
            assertThatThrownBy(() ->
                            broker.subscribe("orders", _ -> {}, SubscriptionOptions.defaults()))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContainingAll(reason);
            assertThatThrownBy(() -> broker.publish("orders", Message.of("1")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContainingAll(reason);
        }
    }

    @Test
    void aFileWithoutCertificatesIsNamed() {
        var wrong = settings.with(PubsubOptions.TRUST, folder.resolve("account.json").toString());
        assertThatThrownBy(() -> open(wrong))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("GDD_PUBSUB_TRUST");
    }

    private static Broker open(Settings settings) {
        return new PubsubBroker(settings, Ticker.system(), new Random());
    }
}
