package io.doudou.app;

import static io.doudou.testkit.Eventually.despiteOutages;
import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.http.Call;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.outgoing.TlsContexts;
import io.doudou.testkit.Certificate;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;

/** Nodes are called at their IP addresses, and have certificates for DNS names. */
@Tag("thorough")
class CompanyCertificatesTest {

    private static final Call PING = Call.of("Ping", "GET", "/ping");

    @TempDir private static Path folder;
    private static Certificate orders;
    @AutoClose private static Application node;

    @BeforeAll
    static void start() throws Exception {
        orders = Certificate.make(folder, "dns:orders.shop.example");
        var settings =
                Map.of(
                        "GDD_HTTP_TLS_CERTIFICATE",
                        orders.certificate().toString(),
                        "GDD_HTTP_TLS_KEY",
                        orders.key().toString());
        var route = Route.of("Ping", "GET", "/ping", _ -> Response.content("text/plain", "pong"));
        node =
                Local.application(settings)
                        .serve(Routes.of("orders", Local.class).route(route))
                        .start();
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders.shop.example", "mail.example,*.shop.example"})
    void aNameOfTheSystemIsAccepted(String names) {
        try (var caller = caller(names, orders.certificate())) {
            assertThat(caller.client("orders").text(PING)).isEqualTo("pong");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "mail.shop.example", "*.example"})
    void anotherNameIsRefused(String names) {
        try (var caller = caller(names, orders.certificate())) {
            assertThatThrownBy(() -> caller.client("orders").text(PING))
                    .hasStackTraceContaining("subject alternative name");
        }
    }

    @Test
    void anotherAuthorityIsRefusedUntilTheFileHasIt() throws Exception {
        var trust = Certificate.make(folder, "dns:orders.shop.example").certificate();
        try (var caller = caller("orders.shop.example", trust)) {
            var client = caller.client("orders");
            assertThatThrownBy(() -> client.text(PING))
                    .hasStackTraceContaining("SSLHandshakeException");

            Files.copy(orders.certificate(), trust, StandardCopyOption.REPLACE_EXISTING);

            eventually(despiteOutages(() -> client.text(PING).equals("pong")));
        }
    }

    @ParameterizedTest
    @CsvSource({"0.4.0, false", "0.5.0, true"})
    void publicAuthoritiesStayTrusted(String defaults, boolean hasThem) {
        var variables =
                Map.of(
                        "GDD_CLIENT_TRUST",
                        orders.certificate().toString(),
                        "GDD_DEFAULTS",
                        defaults);
        var trust =
                new TlsContexts(Settings.load(new String[0], variables, folder)).trustInServices();

        assertThat(trust.getAcceptedIssuers().length > 1).isEqualTo(hasThem);
    }

    private static Application caller(String names, Path trust) {
        return Local.application(
                Map.of(
                        "ORDERS",
                        node.address(),
                        "GDD_SYSTEM_TLS_NAMES",
                        names,
                        "GDD_CLIENT_TRUST",
                        trust.toString(),
                        "GDD_CLIENT_RETRIES",
                        "0"));
    }
}
