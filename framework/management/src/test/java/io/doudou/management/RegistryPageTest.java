package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import io.doudou.figure.Metric;
import io.doudou.http.HttpOptions;
import io.doudou.registry.Sighting;
import io.doudou.registry.Sighting.Status;
import io.doudou.testkit.ManualTicker;
import io.doudou.time.Ticker;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Tests the registry's JSON and event endpoints over real connections. */
@Timeout(60)
class RegistryPageTest {

    private static final Path GOLDEN =
            Path.of("src/test/resources/io/doudou/management/registry.json");

    private final FakeRoster view = new FakeRoster();

    @Test
    void aMetricThatJsonCannotExpressIsNull() {
        for (var value : List.of(Double.NaN, Double.POSITIVE_INFINITY)) {
            var metrics = List.of(Metric.gauge("age_seconds", "Age.", value));
            var snapshot = new RegistrySnapshot(Instant.EPOCH, List.of(), metrics);

            assertThat(snapshot.tree().compact()).contains("\"value\":null");
        }
    }

    @Test
    void programsReadAllThatThePageShows() throws Exception {
        view.put(FakeRoster.node("usersvc", "users-2", Status.SUSPECT));
        view.put(FakeRoster.node("usersvc", "users-1", Status.ALIVE));
        view.put(FakeRoster.node("usersvc", "users-3", Status.LEFT));
        view.put(new Sighting("", "<script>alert(1)</script>", "", Status.DEAD, Map.of()));
        view.put(
                new Sighting(
                        "gosvc",
                        "wrong-clock",
                        "javascript:alert(1)",
                        Status.ALIVE,
                        Map.of(Sighting.REGISTERED, "yesterday")));
        view.setMetrics(
                Metric.gauge("doudou_gossip_members", "Members.", 2).labelled("state", "alive", 2),
                Metric.counter("doudou_gossip_probe_seconds_total", "Round trips.", 0.25));
        try (var pages = new ManagementFixture(view, new ManualTicker())) {
            var response = pages.get("registry.json");
            assertThat(response.headers().firstValue("Content-Type")).contains("application/json");
            assertThat(response.headers().firstValue("Cache-Control")).contains("no-store");
            var lines = response.body().replace("{\"service\"", "\n{\"service\"") + "\n";
            if ("1".equals(System.getenv("UPDATE_GOLDEN"))) {
                Files.writeString(GOLDEN, lines);
            }
            assertThat(lines).isEqualTo(Files.readString(GOLDEN));
        }
    }

    @Test
    void theRegistryIsReadAtMostOnceASecond() throws Exception {
        var ticker = new ManualTicker();
        try (var pages = new ManagementFixture(view, ticker)) {
            for (int i = 0; i < 5; i++) {
                pages.get("registry.json");
            }
            assertThat(view.reads).hasValue(1);
            ticker.advance(RegistryEvents.POLL_INTERVAL);
            pages.get("registry.json");
            assertThat(view.reads).hasValue(2);
        }
    }

    @Test
    void registryMetricsAreAmongTheMetrics() throws Exception {
        view.setMetrics(Metric.gauge("doudou_gossip_health_score", "How well it is.", 3));
        try (var pages = new ManagementFixture(view, Ticker.system())) {
            var text = pages.get("prometheus").body();
            assertThat(text.lines())
                    .contains(
                            "# HELP doudou_gossip_health_score How well it is.",
                            "# TYPE doudou_gossip_health_score gauge",
                            "doudou_gossip_health_score 3");
            view.failWith("no connection");
            var without = pages.get("prometheus");
            assertThat(without.statusCode()).isEqualTo(200);
            assertThat(without.body()).contains("jvm_").doesNotContain("doudou_gossip_");
        }
    }

    @Test
    void theNumberOfWatchersIsLimited() throws Exception {
        var watchers = new ArrayList<InputStream>();
        try (var pages = new ManagementFixture(view, Ticker.system());
                var client = HttpClient.newHttpClient()) {
            for (int i = 0; i < RegistryPage.WATCHERS_MAX; i++) {
                watchers.add(watch(client, pages.address()));
            }
            var refused = pages.get("registry/events");
            assertThat(refused.statusCode()).isEqualTo(503);
            assertThat(refused.body()).contains("registry.watchers");
            pages.stop();
            for (var watcher : watchers) {
                watcher.readAllBytes();
            }
        }
    }

    @Test
    void aServiceThatIsWatchedStopsWithoutWaitingForItsGracePeriod() throws Exception {
        var shop = new Shop(Shop.managed().with(HttpOptions.GRACE_TIMEOUT, Duration.ofHours(1)));
        try (var client = HttpClient.newHttpClient()) {
            var watcher = watch(client, shop.address() + "/go-doudou/");
            shop.close();
            assertThatNoException()
                    .as("the stream ends in order")
                    .isThrownBy(watcher::readAllBytes);
        }
    }

    @Test
    @Tag("timing")
    void aServiceThatIsWatchedStopsAtOnce() throws Exception {
        var settings = Shop.managed().with(HttpOptions.GRACE_TIMEOUT, Duration.ofSeconds(30));
        var shop = new Shop(settings);
        try (var client = HttpClient.newHttpClient()) {
            var watcher = watch(client, shop.address() + "/go-doudou/");
            var began = Ticker.system().nanos();
            shop.close();
            assertThat(Duration.ofNanos(Ticker.system().nanos() - began))
                    .isLessThan(Duration.ofSeconds(10));
            watcher.readAllBytes();
        }
    }

    @Test
    void aMonolithShowsWhatItsOwnRegistryKnows() throws Exception {
        try (var shop = new Shop(Shop.managed())) {
            assertThat(shop.get("/go-doudou/registry.json").body())
                    .contains("\"cluster\":false")
                    .contains("\"service\":\"ordersvc\"", "\"service\":\"usersvc\"")
                    .contains("\"address\":\"" + shop.address() + "\"", "\"status\":\"up\"");
        }
    }

    @Test
    void eventsAreNotDelayedByCompression() throws Exception {
        try (var shop = new Shop(Shop.managed().with(HttpOptions.COMPRESSION, true));
                var client = HttpClient.newHttpClient()) {
            var address = URI.create(shop.address() + "/go-doudou/registry/events");
            var request = HttpRequest.newBuilder(address).header("Accept-Encoding", "gzip");
            var response = client.send(request.build(), BodyHandlers.ofInputStream());
            assertThat(response.headers().firstValue("Content-Encoding")).isEmpty();
            try (var events = response.body()) {
                assertThat(firstLine(events)).isEqualTo("retry: 1000");
            }
        }
    }

    /** Returns when the first bytes have arrived. */
    private static InputStream watch(HttpClient client, String base) throws Exception {
        var request = HttpRequest.newBuilder(URI.create(base + "registry/events")).build();
        var response = client.send(request, BodyHandlers.ofInputStream());
        assertThat(response.statusCode()).isEqualTo(200);
        assertThat(response.headers().firstValue("Content-Type")).contains("text/event-stream");
        assertThat(firstLine(response.body())).isEqualTo("retry: 1000");
        return response.body();
    }

    private static String firstLine(InputStream in) throws Exception {
        var line = new StringBuilder();
        for (int c = in.read(); c != '\n' && c >= 0; c = in.read()) {
            line.append((char) c);
        }
        return line.toString();
    }
}
