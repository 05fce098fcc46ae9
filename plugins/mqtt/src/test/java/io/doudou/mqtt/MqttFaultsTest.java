package io.doudou.mqtt;

import static io.doudou.mqtt.MosquittoServer.open;
import static io.doudou.testkit.Eventually.eventually;
import static io.doudou.testkit.Messaging.isPublished;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Broker;
import io.doudou.broker.Incidents;
import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Malformed;
import io.doudou.fault.ServiceException;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.LogLines;
import io.doudou.testkit.RequiredTool;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/** A real server that is down, refuses logins and permissions, or uses TLS. */
@Timeout(120)
@Isolated("counts the lines of a logger that all tests share")
class MqttFaultsTest {

    @TempDir private Path folder;

    @Tag("system")
    @Test
    void aSubscriptionIsMadeAgainWhenAServerReturnsThatHasForgottenIt() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true");
                var broker = open(server.settings())) {
            var got = received(broker, "orders", SubscriptionOptions.queue("a"));
            broker.publish("orders", Message.of("before"));
            assertThat(got.take()).isEqualTo("before");
            server.kill();
            assertThatThrownBy(() -> broker.publish("orders", Message.of("lost")))
                    .isInstanceOf(ServiceException.class);
            server.begin();
            eventually(() -> {
                publishIfPossible(broker);
                return !got.isEmpty();
            });
            assertThat(got.take()).isEqualTo("after");
            assertThat(broker.incidents().orElseThrow().gaps())
                    .containsExactly(new Incidents.Gaps("orders", "a", 1, 0));
        }
    }

    private static void publishIfPossible(Broker broker) {
        try {
            broker.publish("orders", Message.of("after"));
        } catch (ServiceException notYet) {
            assertThat(notYet).hasMessageContaining("127.0.0.1");
        }
    }

    @Tag("system")
    @Test
    void aServerWithoutMemoryFailsPublishersUntilItIsStartedAgain() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true", "memory_limit 4000000");
                var broker =
                        open(server.settings().with(MqttOptions.SESSION, Duration.ofSeconds(1)))) {
            var isFree = new CountDownLatch(1);
            broker.subscribe("orders", _ -> isFree.await(), SubscriptionOptions.defaults());
            assertThatThrownBy(() -> publishForEver(broker))
                    .isInstanceOf(ServiceException.class)
                    .hasMessageContaining("memory");
            isFree.countDown();
            server.kill();
            server.begin();
            eventually(() -> isPublished(broker, "orders", "after"));
        }
    }

    private static void publishForEver(Broker broker) {
        while (true) {
            broker.publish("orders", Message.of(new byte[100_000]));
        }
    }

    @Tag("system")
    @Test
    void aWrongPasswordAndMissingRightsAreNamed() throws Exception {
        var logins = logins("secret");
        var rights = Files.writeString(folder.resolve("rights"), "user shop\ntopic orders\n");
        try (var server =
                MosquittoServer.start(
                        "allow_anonymous false", "password_file " + logins, "acl_file " + rights)) {
            var login = login(server);
            try (var broker = open(login)) {
                broker.publish("orders", Message.of("1"));
                assertThatThrownBy(() -> broker.publish("returns", Message.of("1")))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("returns");
                try (var log = new LogLines(SessionSubscription.class)) {
                    broker.subscribe("orders", _ -> {}, SubscriptionOptions.defaults()).close();
                    assertThat(log.with("WARNING")).singleElement().asString().contains("doudou/#");
                }
            }
            try (var broker = open(login.with(MqttOptions.PASSWORD, "guessed wrong"))) {
                assertThatThrownBy(() ->
                                broker.subscribe("orders", _ -> {}, SubscriptionOptions.defaults()))
                        .isInstanceOf(IllegalArgumentException.class)
                        .hasMessageContaining("GDD_MQTT_PASSWORD")
                        .hasMessageNotContaining("guessed wrong");
            }
        }
    }

    /** The rights are those of the manual. */
    @Tag("system")
    @Test
    void leastRightsAreEnoughAndAMissingOneShowsUntilItIsGranted() throws Exception {
        var least =
                """
                topic readwrite orders
                topic write orders.dead
                topic readwrite doudou/end/+
                topic readwrite doudou/queue/billing/orders
                topic readwrite doudou/lost/billing/orders/#
                topic readwrite doudou/dead/billing/orders/#
                """;
        var rights = Files.writeString(folder.resolve("rights"), least);
        try (var server = MosquittoServer.start("allow_anonymous true", "acl_file " + rights);
                var broker =
                        open(server.settings().with(MqttOptions.TIMEOUT, Duration.ofSeconds(30)))) {
            var incidents = broker.incidents().orElseThrow();
            var billing =
                    broker.subscribe(
                            "orders",
                            _ -> {
                                throw new Malformed("on purpose");
                            },
                            SubscriptionOptions.queue("billing"));
            broker.publish("orders", Message.of("1"));
            eventually(() -> billing.deadLetters().orElseThrow().count() == 1);
            assertThat(incidents.statuses()).isEmpty();

            assertThatThrownBy(() -> broker.publish("returns", Message.of("1")))
                    .hasMessageContaining("lacks the right");
            eventually(() -> isPublished(broker, "orders", "2"));
            assertThat(incidents.statuses())
                    .singleElement()
                    .asString()
                    .contains("lacks the right to publish to returns");

            Files.writeString(rights, least + "topic write returns\n");
            server.kill();
            server.begin();
            eventually(() -> isPublished(broker, "returns", "2"));
            assertThat(incidents.statuses().toString()).doesNotContain("lacks the right");
        }
    }

    @Tag("system")
    @Test
    void aNewConnectionReadsThePasswordFromItsFileAgain() throws Exception {
        var file = Files.writeString(folder.resolve("password"), "old");
        var variables = Map.of("GDD_MQTT_USER", "shop", "GDD_MQTT_PASSWORD_FILE", file.toString());
        var login = Settings.load(new String[0], variables, folder);
        try (var server =
                        MosquittoServer.start(
                                "allow_anonymous false", "password_file " + logins("new"));
                var broker = open(login.with(MqttOptions.ADDRESS, "127.0.0.1:" + server.port()))) {
            Files.writeString(file, "new");
            eventually(() -> isPublished(broker, "orders", "1"));
        }
    }

    @Test
    void aWildcardIsRefused() {
        try (var broker =
                open(Settings.none().with(MqttOptions.ADDRESS, "127.0.0.1:" + FreePort.find()))) {
            assertThatThrownBy(() ->
                            broker.subscribe("dev/+/temp", _ -> {}, SubscriptionOptions.defaults()))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("dev/+/temp", "wildcards are not supported");
        }
    }

    /** Writes a password file in which the user shop has this password. */
    private Path logins(String password) throws Exception {
        var logins = folder.resolve("logins");
        var tool = new RequiredTool("mosquitto_passwd", "apt-get install mosquitto").require();
        var command = List.of(tool.toString(), "-b", "-c", logins.toString(), "shop", password);
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
        return logins;
    }

    @Tag("system")
    @Test
    void aSubscriptionWhoseLoginIsRefusedForAWhileGoesOnAfterwards() throws Exception {
        var logins = logins("secret");
        try (var server =
                        MosquittoServer.start("allow_anonymous false", "password_file " + logins);
                var broker = open(login(server))) {
            var got = new CountDownLatch(1);
            broker.subscribe("orders", _ -> got.countDown(), SubscriptionOptions.defaults());
            server.kill();
            logins("another");
            server.begin();
            eventually(() -> broker.workers().toString().contains("GDD_MQTT_PASSWORD"));
            server.kill();
            logins("secret");
            server.begin();
            eventually(() -> isPublished(broker, "orders", "after") && got.getCount() == 0);
        }
    }

    @Test
    void aServerWhoseQuotaIsExceededMayTakeTheMessageLater() throws Exception {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                var broker = open(at(server))) {
            Thread.ofVirtual().start(() -> refuse(server, (byte) 0x97));
            assertThatThrownBy(() -> broker.publish("orders", Message.of("1")))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("quota");
        }
    }

    private static Settings at(ServerSocket server) {
        return Settings.none().with(MqttOptions.ADDRESS, "127.0.0.1:" + server.getLocalPort());
    }

    /** Accepts a connection, and acknowledges its first message with this reason code. */
    private static void refuse(ServerSocket server, byte reason) {
        try (var client = server.accept()) {
            var in = new DataInputStream(client.getInputStream());
            readPacket(in);
            client.getOutputStream().write(new byte[] {0x20, 3, 0, 0, 0});
            var message = readPacket(in);
            var id = 2 + message[1];
            client.getOutputStream()
                    .write(new byte[] {0x40, 4, message[id], message[id + 1], reason, 0});
            readPacket(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A packet of less than 128 bytes, without its header. */
    private static byte[] readPacket(DataInputStream in) throws IOException {
        in.readByte();
        return in.readNBytes(in.readByte());
    }

    @Tag("system")
    @Test
    void onlyAServerWhoseCertificateIsInTheFileIsTrusted() throws Exception {
        var certificate = Certificate.make(folder, "ip:127.0.0.1");
        try (var server =
                MosquittoServer.start(
                        "allow_anonymous true",
                        "certfile " + certificate.certificate(),
                        "keyfile " + certificate.key())) {
            var address = "ssl://" + server.settings().get(MqttOptions.ADDRESS);
            var encrypted = server.settings().with(MqttOptions.ADDRESS, address);
            var trust = certificate.certificate().toString();
            try (var broker = open(encrypted.with(MqttOptions.TRUST, trust))) {
                broker.publish("orders", Message.of("1"));
            }
            try (var broker = open(encrypted)) {
                assertThatThrownBy(() -> broker.publish("orders", Message.of("1")))
                        .isInstanceOf(Unreachable.class)
                        .hasMessageContaining("GDD_MQTT_TRUST");
            }
        }
    }

    @Tag("system")
    @Test
    void aServerThatDemandsAClientCertificateGetsIt() throws Exception {
        var certificate = Certificate.make(folder, "ip:127.0.0.1");
        var client = Certificate.client(folder, "shop");
        try (var server =
                MosquittoServer.start(
                        "require_certificate true",
                        "use_identity_as_username true",
                        "cafile " + client.certificate(),
                        "certfile " + certificate.certificate(),
                        "keyfile " + certificate.key())) {
            var without =
                    Settings.none()
                            .with(MqttOptions.ADDRESS, "ssl://127.0.0.1:" + server.port())
                            .with(MqttOptions.TRUST, certificate.certificate().toString());
            var with =
                    without.with(MqttOptions.TLS_CERTIFICATE, client.certificate().toString())
                            .with(MqttOptions.TLS_KEY, client.key().toString());
            try (var known = open(with);
                    var unknown = open(without)) {
                known.publish("orders", Message.of("1"));
                assertThatThrownBy(() -> unknown.publish("orders", Message.of("1")))
                        .isInstanceOf(Unreachable.class)
                        .hasMessageContaining("GDD_MQTT_TLS_CERTIFICATE");
            }
        }
    }

    @Tag("system")
    @Test
    void aMessageOverThePacketLimitOfTheServerIsRefusedAndTheLargestOneArrives() throws Exception {
        try (var server = MosquittoServer.start("allow_anonymous true", "max_packet_size 20000");
                var broker = open(server.settings())) {
            var got = received(broker, "orders", SubscriptionOptions.defaults());
            // The packet has 4 bytes of header, 8 of topic, 2 of id and 68 of properties.
            assertThatThrownBy(() -> broker.publish("orders", Message.of("x".repeat(19_919))))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContainingAll("20001 bytes", "20000");
            broker.publish("orders", Message.of("x".repeat(19_918)));
            assertThat(got.take()).hasSize(19_918);
            assertThat(server.log()).doesNotContain("oversize");
        }
    }

    private static Settings login(MosquittoServer server) {
        return server.settings()
                .with(MqttOptions.USER, "shop")
                .with(MqttOptions.PASSWORD, "secret");
    }
}
