package io.doudou.installed;

import com.fasterxml.jackson.databind.ObjectMapper;

import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A real Prometheus beside the deployed shop. It scrapes the pods as their PodMonitors say, and has
 * the shipped rules, in which a minute lasts {@value #SECONDS_PER_MINUTE} seconds.
 */
final class PrometheusServer {

    static final int SECONDS_PER_MINUTE = 4;

    private static final String ADDRESS = "127.0.0.1:9090";

    private final ObjectMapper json = new ObjectMapper();
    private final DeployedShop shop;
    private final Path folder;
    private final ServerProcess process;

    PrometheusServer(DeployedShop shop, Path rules, Path folder) throws IOException {
        this.shop = shop;
        this.folder = folder;
        var quick =
                Pattern.compile("\\b(\\d+)m\\b")
                        .matcher(Files.readString(rules))
                        .replaceAll(it -> Integer.parseInt(it.group(1)) * SECONDS_PER_MINUTE + "s");
        Files.writeString(
                folder.resolve("alerts.yaml"), quick.replace("* 60", "* " + SECONDS_PER_MINUTE));
        this.process =
                shop.network()
                        .start(
                                PodNetwork.MACHINE,
                                List.of(
                                        RequiredTool.debian("prometheus").require().toString(),
                                        "--config.file=" + configure(),
                                        "--storage.tsdb.path=" + folder.resolve("data"),
                                        "--web.listen-address=" + ADDRESS));
        process.await(() -> process.log().contains("Server is ready"));
    }

    /** Scrapes the pods that run now. */
    void discover() throws IOException, InterruptedException {
        configure();
        process.signal("HUP");
    }

    private Path configure() throws IOException {
        var jobs = new ArrayList<Object>();
        for (var pods :
                shop.running().stream()
                        .collect(
                                Collectors.groupingBy(
                                        Pod::service, TreeMap::new, Collectors.toList()))
                        .values()) {
            jobs.add(job(pods.getFirst(), pods));
        }
        var all =
                Map.of(
                        "global",
                        Map.of("scrape_interval", "2s", "evaluation_interval", "1s"),
                        "rule_files",
                        List.of("alerts.yaml"),
                        "scrape_configs",
                        jobs);
        return Files.writeString(folder.resolve("prometheus.yml"), json.writeValueAsString(all));
    }

    private Map<String, Object> job(Pod first, List<Pod> pods) throws IOException {
        var endpoint = first.scrapedEndpoint();
        var targets =
                pods.stream()
                        .map(it ->
                                URI.create(it.url("https", endpoint.at("/port").asText()))
                                        .getAuthority())
                        .toList();
        var label = endpoint.at("/relabelings/0");
        var authority =
                Files.writeString(
                        folder.resolve(first.service() + ".crt"),
                        first.secret(endpoint.at("/tlsConfig/ca/secret")));
        return Map.of(
                "job_name", first.service(),
                "scheme", endpoint.at("/scheme").asText(),
                "metrics_path", endpoint.at("/path").asText(),
                "basic_auth",
                        Map.of(
                                "username",
                                first.secret(endpoint.at("/basicAuth/username")),
                                "password",
                                first.secret(endpoint.at("/basicAuth/password"))),
                "tls_config",
                        Map.of(
                                "ca_file",
                                authority.toString(),
                                "server_name",
                                endpoint.at("/tlsConfig/serverName").asText()),
                "static_configs",
                        List.of(
                                Map.of(
                                        "targets",
                                        targets,
                                        "labels",
                                        Map.of(
                                                label.at("/targetLabel").asText(),
                                                label.at("/replacement").asText()))));
    }

    /** The labels of each series that a query finds now. */
    List<String> query(String expression) throws IOException, InterruptedException {
        var response =
                shop.curl(
                        "--no-include",
                        "--data-urlencode",
                        "query=" + expression,
                        "http://" + ADDRESS + "/api/v1/query");
        return json.readTree(response.successfulOutput())
                .at("/data/result")
                .valueStream()
                .map(it -> it.at("/metric").toString())
                .toList();
    }

    /** Whether an alert with these labels has fired so far. */
    boolean hasFired(String labels) throws IOException, InterruptedException {
        return !fired(labels).isEmpty();
    }

    List<String> fired(String labels) throws IOException, InterruptedException {
        return query("last_over_time(ALERTS{alertstate=\"firing\"," + labels + "}[1h])");
    }
}
