package io.doudou.installed;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A rolling update and five incidents in the deployed shop. Each incident must raise its alert, and
 * the console must name its cause. With the variable {@code SCREENSHOTS}, pictures of the console
 * are left in {@code target/screenshots}.
 */
final class Incidents {

    private static final Duration PATIENCE = Duration.ofMinutes(3);

    private final DeployedShop shop;
    private final Path monitoring;
    private final Path folder;
    private final String gateway;
    private final PrometheusServer prometheus;

    /**
     * @param monitoring the folder that {@code doudou svc monitoring} has written
     */
    Incidents(DeployedShop shop, Path monitoring, Path folder) throws Exception {
        this.shop = shop;
        this.monitoring = monitoring;
        this.folder = folder;
        this.gateway = shop.pod("gateway").url("https", "http");
        this.prometheus = new PrometheusServer(shop, monitoring.resolve("alerts.yaml"), folder);
    }

    void stage() throws Exception {
        rollingUpdate();
        failingRoute();
        badCanary();
        stuckQueueAndBusyLoop();
        slowDatabase();
        checkEachPanelHasData();
    }

    private void rollingUpdate() throws Exception {
        var traffic = repeat(gateway + "/products");
        var fresh = shop.add("catalog", Map.of());
        prometheus.discover();
        shop.stop(shop.pod("catalog"));
        prometheus.discover();
        var instance = "instance=~\"" + fresh.address() + ":.*\"";
        var longest = 6 * PrometheusServer.SECONDS_PER_MINUTE;
        eventually(
                PATIENCE,
                () ->
                        !prometheus
                                .query(
                                        "doudou_node_info{%s} offset %ss"
                                                .formatted(instance, longest))
                                .isEmpty());
        traffic.kill();

        assertThat(
                        prometheus.query(
                                "http_server_requests_seconds_count{status=\"200\","
                                        + instance
                                        + "}"))
                .isNotEmpty();
        assertThat(prometheus.fired("")).isEmpty();
    }

    /** These are the first errors of the new node, all before one scrape. */
    private void failingRoute() throws Exception {
        sql("alter table t_product rename to lost");
        shop.curl(gateway + "/products/[1-5]");
        sql("alter table lost rename to t_product");

        awaitAlert("DoudouRequestsFail", "application=\"catalog\",uri=\"/products/{id}\"");
        var trace =
                api("GET", "traces?kind=failed&service=catalog").at("/traces/0/traceId").asText();
        assertThat(api("GET", "trace?id=" + trace).at("/cause").toString()).contains("t_product");
        picture("failing-route", "trace/" + trace);
    }

    private void badCanary() throws Exception {
        shop.setLive("shipping", "GDD_CANARY", "2.0 X-Canary:yes");
        var canary = shop.add("shipping", Map.of("GDD_SERVICE_VERSION", "2.0"));
        prometheus.discover();
        eventually(
                PATIENCE,
                () ->
                        shop.curl("-H", "X-Canary: yes", gateway + "/label")
                                .output()
                                .contains("error: 500"));
        assertThat(shop.curl("--fail-early", gateway + "/label?[1-20]").status()).isZero();
        var traffic = repeat("-H", "X-Canary: yes", gateway + "/label");

        awaitAlert("DoudouCanaryFails", "application=\"shipping\"");
        var versions = api("GET", "service?name=shipping").at("/versions");
        assertThat(versions.valueStream().filter(it -> it.at("/errors").asInt() > 0))
                .extracting(it -> it.at("/version").asText())
                .containsExactly("2.0");
        picture("bad-canary", "service/shipping");

        shop.setLive("shipping", "GDD_CANARY", "2.0 0%");
        eventually(
                PATIENCE,
                () ->
                        shop.curl("--fail-early", "-H", "X-Canary: yes", gateway + "/label?[1-20]")
                                        .status()
                                == 0);
        traffic.kill();
        assertThat(api("GET", "settings?service=shipping").toString())
                .contains("\"value\":\"2.0 0%\",\"origin\":\"the live settings\"");
        picture("withdrawn-canary", "settings?service=shipping&only=live");
        shop.stop(canary);
        prometheus.discover();
    }

    private void stuckQueueAndBusyLoop() throws Exception {
        var _ = shop.curl("-XPOST", gateway + "/jam").successfulOutput();
        shop.curl("--max-time", "3", "-XPOST", gateway + "/spin");

        awaitAlert("DoudouQueueStuck", "queue=\"printer\"");
        awaitAlert("DoudouThreadBusy", "job=\"shipping\"");
        var service = api("GET", "service?name=shipping");
        var node =
                service.at("/nodes")
                        .valueStream()
                        .filter(it -> it.has("uptimeSeconds"))
                        .findFirst()
                        .orElseThrow()
                        .at("/node")
                        .asText();
        assertThat(service.at("/queues").valueStream().filter(it -> it.at("/backlog").asInt() > 0))
                .extracting(it -> it.at("/queue").asText())
                .containsExactly("printer");
        assertThat(api("GET", "threads?node=" + node).toString())
                .contains("Troubles.awaitEndOfJam");
        assertThat(api("PUT", "profile?node=" + node).at("/methods/0/method").asText())
                .endsWith("Troubles.spin");
        picture("stuck-queue", "service/shipping");

        shop.setLive("shipping", "SHIPPING_TROUBLE", "false");
        eventually(
                PATIENCE,
                () ->
                        prometheus
                                .query(
                                        "ALERTS{alertname=~\"DoudouQueueStuck|DoudouThreadBusy\",job!~\"catalog\"}")
                                .isEmpty());
    }

    private void slowDatabase() throws Exception {
        var lock =
                shop.network()
                        .start(
                                PodNetwork.MACHINE,
                                shop.psql(
                                        "catalog",
                                        "begin; lock table t_product; select pg_sleep(600)"));
        var traffic =
                repeat(
                        "--parallel",
                        "--parallel-immediate",
                        "--max-time",
                        "5",
                        gateway + "/products?[1-30]");

        awaitAlert("DoudouDatabaseSlow", "job=\"catalog\"");
        sql(
                "select pg_terminate_backend(pid) from pg_stat_activity where query like 'begin;"
                        + " lock%'");
        lock.awaitEnd();
        traffic.kill();
        var trace =
                api("GET", "traces?kind=slow&service=catalog&route=listProducts")
                        .at("/traces/0/traceId")
                        .asText();
        assertThat(api("GET", "trace?id=" + trace).toString())
                .containsAnyOf("select t_product", "waiting for a connection");
        picture("slow-database", "trace/" + trace);
    }

    private void checkEachPanelHasData() throws Exception {
        var dashboard = new ObjectMapper().readTree(monitoring.resolve("dashboard.json").toFile());
        assertThat(dashboard.findValuesAsText("expr"))
                .isNotEmpty()
                .allSatisfy(expression -> {
                    var filled =
                            expression
                                    .replace("$instance", ".*")
                                    .replace("$application", "shipping")
                                    .replace("$__rate_interval", "10m");
                    eventually(() -> !prometheus.query(filled).isEmpty());
                });
    }

    private void awaitAlert(String name, String labels) throws Exception {
        eventually(PATIENCE, () -> prometheus.hasFired("alertname=\"" + name + "\"," + labels));
    }

    /** Sends a request again and again, until the process is killed or ten minutes have passed. */
    private ServerProcess repeat(String... arguments) {
        var loop =
                "for i in $(seq 2000); do curl -sk --noproxy '*' \"$@\" >/dev/null; sleep 0.3;"
                        + " done";
        return shop.network()
                .start(
                        PodNetwork.MACHINE,
                        Stream.concat(Stream.of("sh", "-c", loop, "sh"), Stream.of(arguments))
                                .toList());
    }

    private void sql(String statement) throws Exception {
        var _ = shop.network().run(shop.psql("catalog", statement)).successfulOutput();
    }

    /** The console of a service that has no incident. */
    private String console() {
        var orders = shop.pod("orders");
        var login = "admin:" + URLEncoder.encode(orders.variables().get("GDD_MANAGE_PASS"), UTF_8);
        return orders.url("https", "manage").replace("//", "//" + login + "@") + "/go-doudou/";
    }

    private JsonNode api(String method, String path) throws Exception {
        return new ObjectMapper()
                .readTree(
                        shop.curl("--no-include", "-X", method, console() + "api/" + path)
                                .successfulOutput());
    }

    private void picture(String name, String view) throws Exception {
        if (System.getenv("SCREENSHOTS") == null) {
            return;
        }
        var file =
                Files.createDirectories(Path.of("target/screenshots"))
                        .resolve(name + ".png")
                        .toAbsolutePath();
        Files.deleteIfExists(file);
        shop.network()
                .run(
                        List.of(
                                RequiredTool.BROWSER.require().toString(),
                                "--no-sandbox",
                                "--disable-gpu",
                                "--no-proxy-server",
                                "--ignore-certificate-errors",
                                "--user-data-dir=" + folder.resolve(name),
                                "--window-size=1440,1400",
                                "--virtual-time-budget=1500",
                                "--screenshot=" + file,
                                console() + "#/" + view));
        assertThat(file).isNotEmptyFile();
    }
}
