package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.grpc.GrpcGreeter;
import io.doudou.http.server.RawHttp2;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Map;
import java.util.StringJoiner;

/** Methods are reached by the protocols that {@code GDD_PROTOCOLS} names, and by no other one. */
class ChosenProtocolsTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "all       | http grpc mucp",
                "http      | http",
                "grpc      | http grpc",
                "http,mucp | http mucp",
            })
    void onlyConfiguredProtocolsAreServed(String configured, String reachable) throws Exception {
        var settings = Map.of("GDD_PROTOCOLS", configured, "GDD_ROUTE_ROOT_PATH", "/api");

        assertThat(reachableProtocols(settings)).isEqualTo(reachable);
    }

    @Test
    void theAnnouncedProtocolIsAlwaysEnabled() throws Exception {
        var settings = Map.of("GDD_PROTOCOLS", "http", "GDD_TRANSPORT", "grpc");

        assertThat(reachableProtocols(settings)).isEqualTo("http grpc");
    }

    @Test
    void aPackedFolderHasTheProtocolsOfItsProjectUnlessASettingNamesOthers() throws Exception {
        var mark = "DOUDOU_PACKED_PROTOCOLS";

        assertThat(reachableProtocols(Map.of(mark, "http"))).isEqualTo("http");
        assertThat(reachableProtocols(Map.of(mark, "http", "GDD_PROTOCOLS", "all")))
                .isEqualTo("http grpc mucp");
    }

    @Test
    void anUnknownProtocolFailsTheStart() {
        var settings = Local.settings(Map.of("GDD_PROTOCOLS", "grcp"));

        assertThatThrownBy(() -> Application.with(settings))
                .hasMessage(
                        "there is no protocol \"grcp\" (GDD_PROTOCOLS), only http, grpc, mucp,"
                                + " websocket");
    }

    /** The protocols by which one method is reached. */
    private static String reachableProtocols(Map<String, String> settings) throws Exception {
        try (var service = Local.application(settings).serve(GrpcGreeter.routes()).start()) {
            var route = settings.getOrDefault("GDD_ROUTE_ROOT_PATH", "") + "/hello";
            var reachable = new StringJoiner(" ");
            if (post(service.address() + route, "Accept", "*/*") == 200) {
                reachable.add("http");
            }
            if (isGrpc(URI.create(service.address()).getPort())) {
                reachable.add("grpc");
            }
            if (post(service.address() + "/", "Micro-Endpoint", "Greeter.Hello") == 200) {
                reachable.add("mucp");
            }
            return reachable.toString();
        }
    }

    private static int post(String url, String header, String value) throws Exception {
        try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            var request =
                    HttpRequest.newBuilder(URI.create(url))
                            .headers("Content-Type", "application/json", header, value)
                            .POST(BodyPublishers.ofString("{\"name\":\"ann\"}"))
                            .build();
            return client.send(request, BodyHandlers.discarding()).statusCode();
        }
    }

    private static boolean isGrpc(int port) throws IOException {
        try (var client = new RawHttp2(port)) {
            var path = "/greeter.Greeter/Hello";
            client.post(1, RawHttp2.END_STREAM, path, "content-type", "application/grpc");
            return client.next(RawHttp2.HEADERS).text().contains("grpc-status");
        }
    }
}
