package io.doudou.redis;

import static io.doudou.redis.RedisOutageTest.ids;
import static io.doudou.redis.RedisOutageTest.registry;
import static io.doudou.redis.RedisOutageTest.service;
import static io.doudou.testkit.Messaging.received;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.broker.Message;
import io.doudou.broker.SubscriptionOptions;
import io.doudou.fault.Unreachable;
import io.doudou.option.Settings;
import io.doudou.redis.option.RedisOptions;
import io.doudou.testkit.Certificate;
import io.doudou.testkit.FreePort;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;

/** Tests TLS connections and certificate verification. */
@Tag("system")
@Timeout(60)
class TlsTest {

    private static final String LOCAL_IP = "ip:127.0.0.1";

    @TempDir private Path folder;
    @AutoClose private RedisServer server;

    @Test
    void servicesAndMessagesGoToAServerWhoseCertificateIsTrusted() throws Exception {
        var settings = start(LOCAL_IP);
        try (var registry = registry(settings, 1);
                var broker = new RedisBroker(settings, Ticker.system(), new Random(2))) {
            registry.register(service("users", "a"));
            assertThat(ids(registry)).containsExactly("a");
            var got = received(broker, "orders", SubscriptionOptions.defaults());
            broker.publish("orders", Message.of("1"));
            assertThat(got.take()).isEqualTo("1");
        }
    }

    @Test
    void anAddressMaySayThatConnectionsAreEncrypted() throws Exception {
        var secure = start(LOCAL_IP).with(RedisOptions.TLS, false);
        var address = "rediss://" + secure.get(RedisOptions.ADDRESS) + "/";
        try (var registry = registry(secure.with(RedisOptions.ADDRESS, address), 1)) {
            registry.register(service("users", "a"));
            assertThat(ids(registry)).containsExactly("a");
        }
    }

    @Test
    void aServerThatDemandsAClientCertificateGetsIt() throws Exception {
        var settings = start(LOCAL_IP);
        var client = Certificate.client(folder, "shop");
        server.execute("CONFIG", "SET", "tls-ca-cert-file", client.certificate().toString());
        server.execute("CONFIG", "SET", "tls-auth-clients", "yes");
        refuses(settings, "GDD_REDIS_TLS_CERTIFICATE");
        var known =
                settings.with(RedisOptions.TLS_CERTIFICATE, client.certificate().toString())
                        .with(RedisOptions.TLS_KEY, client.key().toString());
        try (var registry = registry(known, 1)) {
            registry.register(service("users", "a"));
            assertThat(server.entries()).isEqualTo(1);
        }
        assertThatThrownBy(() -> registry(known.with(RedisOptions.TLS, false), 1))
                .hasMessageContaining("GDD_REDIS_TLS=true");
    }

    @Test
    void anUntrustedServerIsRefused() throws Exception {
        refuses(start(LOCAL_IP).with(RedisOptions.TRUST, ""), "GDD_REDIS_TRUST");
    }

    @Test
    void aServerWithTheCertificateOfAnotherHostIsRefused() throws Exception {
        refuses(start("dns:elsewhere.example"), "127.0.0.1");
    }

    @Test
    void aPlainConnectionToATlsServerIsReported() throws Exception {
        refuses(start(LOCAL_IP).with(RedisOptions.TLS, false), "GDD_REDIS_TLS");
    }

    @Test
    void aFileWithoutCertificatesFailsAtStartup() throws Exception {
        var file = Files.writeString(folder.resolve("notes.pem"), "nothing");
        var settings =
                Settings.none()
                        .with(RedisOptions.TLS, true)
                        .with(RedisOptions.TRUST, file.toString());
        assertThatThrownBy(() -> registry(settings, 1))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContainingAll("GDD_REDIS_TRUST", file.toString());
    }

    /** Starts a TLS server with a trusted certificate for these names. */
    private Settings start(String names) throws Exception {
        var certificate = Certificate.make(folder, names);
        var port = FreePort.find();
        server =
                RedisServer.start(
                        "--tls-port",
                        "" + port,
                        "--tls-cert-file",
                        certificate.certificate().toString(),
                        "--tls-key-file",
                        certificate.key().toString(),
                        "--tls-ca-cert-file",
                        certificate.certificate().toString(),
                        "--tls-auth-clients",
                        "no");
        return Settings.none()
                .with(RedisOptions.ADDRESS, "127.0.0.1:" + port)
                .with(RedisOptions.TLS, true)
                .with(RedisOptions.TRUST, certificate.certificate().toString());
    }

    private static void refuses(Settings settings, String reason) {
        try (var registry = registry(settings, 1)) {
            assertThatThrownBy(() -> registry.lookup("users"))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining(reason);
        }
    }
}
