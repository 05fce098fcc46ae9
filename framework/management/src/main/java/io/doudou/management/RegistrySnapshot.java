package io.doudou.management;

import io.doudou.codec.tree.Json;
import io.doudou.figure.Metric;
import io.doudou.registry.Roster;
import io.doudou.registry.Sighting;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The registry view at one moment, as JSON for the page and for programs.
 *
 * @param statuses the status of all nodes, sorted by service and node, so that a row keeps its
 *     place
 * @param metrics the metrics of the registry, in its order
 */
record RegistrySnapshot(Instant at, List<Sighting> statuses, List<Metric> metrics) {

    private static final Pattern HOST = Pattern.compile("^(https?://(?:\\[[^]]*]|[^:/]+))(:\\d+)?");

    /** Checked, because nodes may send any text. */
    private static final Pattern PORT = Pattern.compile("[0-9]{1,5}");

    private static final Comparator<Sighting> ORDER =
            Comparator.comparing(Sighting::service)
                    .thenComparing(Sighting::node)
                    .thenComparing(Sighting::address);

    RegistrySnapshot {
        statuses = statuses.stream().sorted(ORDER).toList();
        metrics = List.copyOf(metrics);
    }

    /** Reads the registry view; blocks and fails as that does. */
    static RegistrySnapshot of(Roster registryView, Instant at) {
        return new RegistrySnapshot(
                at, registryView.sightings(), List.copyOf(registryView.figures()));
    }

    /** The whole document, for programs. */
    Json.Members tree() {
        return nodes().putAll(metricsJson());
    }

    /** The nodes, and whether they are those of a cluster: a registry in memory has no metrics. */
    Json.Members nodes() {
        var tree = Json.object();
        tree.put("at", at.toString());
        tree.put("cluster", !metrics.isEmpty());
        tree.put("nodes", statuses.stream().map(this::node).toList());
        return tree;
    }

    /** The metrics. */
    Json.Members metricsJson() {
        return Json.object()
                .put("figures", metrics.stream().map(RegistrySnapshot::metric).toList());
    }

    private Json.Members node(Sighting state) {
        var details = state.details();
        var tree = Json.object();
        tree.put("service", state.service());
        tree.put("services", Json.texts(state.services()));
        tree.put("node", state.node());
        tree.put("address", state.address());
        var pagesPort = details.getOrDefault(Sighting.PAGES_PORT, "");
        if (PORT.matcher(pagesPort).matches()) {
            tree.put("pages", pages(state.address(), pagesPort));
        }
        tree.put("status", statusName(state.status()));
        uptime(details.get(Sighting.REGISTERED))
                .ifPresent(uptime -> tree.put("uptimeSeconds", uptime.toSeconds()));
        for (var name :
                List.of(
                        Sighting.REGISTERED,
                        Sighting.RUNTIME,
                        Sighting.FRAMEWORK,
                        Sighting.BUILD_USER,
                        Sighting.BUILD_TIME,
                        Sighting.NOTE)) {
            tree.put(name, details.getOrDefault(name, ""));
        }
        return tree;
    }

    /** The base address of a node's management pages. */
    private static String pages(String address, String port) {
        return HOST.matcher(address).replaceFirst("$1:" + port);
    }

    /** The status in the words of go-doudou's page, which says {@code up}. */
    private static String statusName(Sighting.Status status) {
        return status == Sighting.Status.ALIVE ? "up" : status.name().toLowerCase(Locale.ROOT);
    }

    /** How long a node has run; empty when unknown, 0 when its clock is ahead of ours. */
    private Optional<Duration> uptime(@Nullable String registered) {
        if (registered == null) {
            return Optional.empty();
        }
        try {
            var uptime = Duration.between(OffsetDateTime.parse(registered).toInstant(), at);
            return Optional.of(uptime.isNegative() ? Duration.ZERO : uptime);
        } catch (DateTimeParseException noTime) {
            return Optional.empty();
        }
    }

    private static Json.Members metric(Metric metric) {
        var tree = Json.object();
        tree.put("name", metric.name());
        tree.put("help", metric.help());
        tree.put("type", metric.isCounter() ? "counter" : "gauge");
        tree.put("labels", Json.of(new TreeMap<>(metric.labels())));
        tree.put("value", Json.of(MetricsText.number(metric.value())));
        return tree;
    }
}
