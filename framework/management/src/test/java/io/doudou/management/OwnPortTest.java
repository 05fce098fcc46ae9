package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.registry.Node;
import io.doudou.registry.Registry;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/** Tests management pages on a separate port. */
@Timeout(120)
class OwnPortTest {

    private static final List<String> PAGES =
            List.of("/go-doudou/doc", "/go-doudou/openapi.json", "/go-doudou/config", "/health");
    private static final List<String> PROBES = List.of("/health/ready", "/health/live");

    @AutoClose private final HttpClient client = HttpClient.newHttpClient();
    private String address;
    @AutoClose private Shop shop;

    @BeforeEach
    void start() throws InterruptedException {
        try (var log = new LogLines(Application.class)) {
            shop = new Shop(Shop.managed().with(ManagementOptions.PORT, 0));
            var line = log.await("GDD_MANAGE_PORT").getMessage();
            address = line.substring(line.indexOf("http://"));
        }
    }

    private HttpResponse<String> page(String path) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(address + path)).build();
        return client.send(request, BodyHandlers.ofString());
    }

    @Test
    void pagesAreThereAndServicesAreNot() throws Exception {
        for (var path : PAGES) {
            assertThat(page(path).statusCode()).as(path).isEqualTo(200);
            assertThat(shop.get(path).statusCode()).as(path).isEqualTo(404);
        }
        assertThat(page("/user?id=1").statusCode()).isEqualTo(404);
        assertThat(shop.get("/user?id=1").statusCode()).isEqualTo(200);
    }

    @Test
    void probesAreOnBothPorts() throws Exception {
        for (var path : PROBES) {
            assertThat(page(path).statusCode()).as(path).isEqualTo(200);
            assertThat(shop.get(path).statusCode()).as(path).isEqualTo(200);
        }
    }

    @Test
    void metricsAreThoseOfBothPortsWithoutProbes() throws Exception {
        shop.get("/user?id=1");
        shop.get("/health/ready");
        page("/health/ready");
        page("/go-doudou/prometheus");
        assertThat(page("/go-doudou/prometheus").body().lines())
                .anyMatch(line -> line.contains("path=\"/user\""))
                .noneMatch(line -> line.contains("/health/ready"))
                .filteredOn(line -> line.matches(".*_count\\{.*path=\"/go-doudou/prometheus\".*"))
                .singleElement()
                .asString()
                .endsWith(" 1");
    }

    @ParameterizedTest
    @CsvSource({
        "http://10.0.0.5:6060/api, 6061, http://10.0.0.5:6061/api",
        "https://[fd00::5]:6060,   6061, https://[fd00::5]:6061",
        "http://users.internal,    6061, http://users.internal:6061"
    })
    void linksUseEachNodesAdvertisedPort(String address, String port, String pages) {
        var registry = Registry.inMemory();
        var users = new Node("users-1", address, Map.of("pages", port));
        registry.register(Service.of("users", List.of(users)));
        registry.register(Service.of("other", List.of(new Node("other-1", address, Map.of()))));
        var snapshot = RegistrySnapshot.of(Roster.of(registry), Instant.EPOCH).nodes();
        assertThat(snapshot.at("nodes").toString())
                .containsOnlyOnce("pages=")
                .contains("pages=" + pages + ",");
    }

    @Test
    void aNodeAdvertisesItsManagementAddress() throws Exception {
        assertThat(page("/go-doudou/registry.json").body())
                .contains("\"pages\":\"" + address + "\"");
    }
}
