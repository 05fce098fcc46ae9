package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;

import io.doudou.fault.Unreachable;
import io.doudou.http.Call;
import io.doudou.http.NodeKeys;
import io.doudou.service.Download;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

@Tag("thorough")
class SecureNodeTest {

    @TempDir private static Path folder;
    private static NodeKeys keys;
    private static HttpsServer node;

    @BeforeAll
    static void startNode() throws Exception {
        keys = NodeKeys.local();
        node = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        node.setHttpsConfigurator(new HttpsConfigurator(keys.context()));
        node.createContext(
                "/secret",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write("secret".getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                });
        node.start();
    }

    @AfterAll
    static void stopNode() {
        node.stop(0);
    }

    private static Application caller(Map<String, String> more) {
        var address = "https://127.0.0.1:" + node.getAddress().getPort();
        var environment = new HashMap<>(more);
        environment.put("SECRETSVC", address);
        return Local.application(environment);
    }

    private static Download secret(Application caller) {
        return caller.client("secretsvc").download(Call.of("GetSecret", "GET", "/secret"));
    }

    @Test
    void aNodeIsTrustedByTheCertificateInThePemFile() throws IOException {
        var trust = Map.of("GDD_CLIENT_TRUST", keys.certificate().toString());
        try (var caller = caller(trust);
                var secret = secret(caller)) {
            assertThat(secret.stream().readAllBytes()).asString().isEqualTo("secret");
        }
    }

    @Test
    void aNodeWithAnUnknownCertificateIsRefused() {
        try (var caller = caller(Map.of())) {
            assertThatThrownBy(() -> secret(caller))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("no connection to secretsvc at https://127.0.0.1:")
                    .hasMessageContaining("certif");
        }
    }

    @Test
    void aCertificateForAnotherNameIsRefused() throws Exception {
        var others = NodeKeys.make(folder, "dns:other");
        var trust = others.certificate().toString();
        try (var other = Local.application(others.serverEnvironment()).start();
                var caller =
                        Local.application(
                                Map.of("SECRETSVC", other.address(), "GDD_CLIENT_TRUST", trust))) {
            assertThatThrownBy(() -> secret(caller))
                    .isInstanceOf(Unreachable.class)
                    .hasMessageContaining("127.0.0.1");
        }
    }
}
