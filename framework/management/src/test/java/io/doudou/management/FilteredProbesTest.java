package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.fault.Fault;
import io.doudou.health.Check;
import io.doudou.http.Filter;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A program's filter that refuses every request decides no probe, and guards everything else. */
class FilteredProbesTest {

    static final Filter TENANT =
            (_, _) -> {
                throw new Fault(400, "tenant.missing", "Send X-Tenant.");
            };

    private static final List<String> PROBES =
            List.of(
                    "/health/live",
                    "/health/ready",
                    "/go-doudou/health/live",
                    "/go-doudou/health/ready");

    private static final List<String> PAGES =
            List.of("/health", "/go-doudou/prometheus", "/go-doudou/openapi.json");

    @AutoClose private final HttpClient client = HttpClient.newHttpClient();

    @Test
    void probesPassAndPagesStayGuarded() throws Exception {
        var settings = Map.of("GDD_MANAGE_ENABLE", "true", "GDD_ROUTE_ROOT_PATH", "/shop");
        try (var shop = filtered(settings).start()) {
            assertThat(statuses(shop.address() + "/shop", PROBES)).containsOnly(200);
            assertThat(statuses(shop.address() + "/shop", PAGES)).containsOnly(400);
        }
    }

    @Test
    void theSameHoldsOnTheManagementPort() throws Exception {
        var port = String.valueOf(freePort());
        var settings = Map.of("GDD_MANAGE_ENABLE", "true", "GDD_MANAGE_PORT", port);
        try (var shop = filtered(settings).start()) {
            assertThat(statuses(shop.address(), PROBES)).containsOnly(200);
            assertThat(statuses("http://127.0.0.1:" + port, PROBES)).containsOnly(200);
            assertThat(statuses("http://127.0.0.1:" + port, PAGES)).containsOnly(400);
        }
    }

    @Test
    void aFailingCheckStillDecidesReadiness() throws Exception {
        var check =
                Check.ping(
                        "db",
                        () -> {
                            throw new IllegalStateException("no table");
                        });
        try (var shop = filtered(Map.of()).check(check).start()) {
            assertThat(statuses(shop.address(), PROBES)).containsExactly(200, 503, 200, 503);
        }
    }

    @Test
    void theProgramsOwnMethodAtThePathOfAProbeStaysGuarded() throws Exception {
        var own = Route.of("GetHealthLive", "GET", "/health/live", _ -> Response.of(204));
        var application = filtered(Map.of("GDD_MANAGE_ENABLE", "true"));
        try (var shop = application.serve(Routes.of("shop", Object.class).route(own)).start()) {
            assertThat(statuses(shop.address(), PROBES)).containsExactly(400, 200, 200, 200);
        }
    }

    private static Application filtered(Map<String, String> environment) {
        var settings = Settings.load(new String[0], environment, Path.of("no-such-folder"));
        return Application.onFreePort(settings).filter(TENANT);
    }

    private static int freePort() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }

    private int[] statuses(String address, List<String> paths) throws Exception {
        var statuses = new int[paths.size()];
        for (int i = 0; i < statuses.length; i++) {
            var request = HttpRequest.newBuilder(URI.create(address + paths.get(i))).build();
            statuses[i] = client.send(request, BodyHandlers.discarding()).statusCode();
        }
        return statuses;
    }
}
