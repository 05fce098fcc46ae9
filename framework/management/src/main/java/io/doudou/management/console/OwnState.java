package io.doudou.management.console;

import io.doudou.codec.tree.Json;
import io.doudou.figure.Metric;
import io.doudou.http.Surface;
import io.doudou.management.recording.Edge;
import io.doudou.management.recording.JobState;
import io.doudou.management.recording.Recording;
import io.doudou.management.recording.ServedService;
import io.doudou.management.recording.Traffic;
import io.doudou.time.Ticker;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Describes the services, health, traffic and work of this node. Thread-safe. */
final class OwnState {

    private final Surface.Mounted application;
    private final Recording recording;
    private final Refreshed<Json> health;
    private final Refreshed<Json> queues;
    private final Refreshed<List<Metric>> metrics;

    /** How long checks and brokers may delay an answer. */
    private final Duration waitMax;

    OwnState(
            Surface.Mounted application,
            ConsoleSettings settings,
            Recording recording,
            OwnPages pages,
            Ticker ticker) {
        this.application = application;
        this.recording = recording;
        this.health = new Refreshed<>(pages::health, ticker);
        this.queues = new Refreshed<>(pages::queues, ticker);
        this.metrics = new Refreshed<>(() -> List.copyOf(application.figures()), ticker);
        this.waitMax = settings.peerTimeout().dividedBy(5);
    }

    /** This node's part of the map. */
    Json map() throws InterruptedException {
        var services = new ArrayList<Json>();
        for (var service : recording.services()) {
            var served = Json.object().put("name", service.name());
            services.add(served.put("traffic", Figures.forPeer(traffic(service))));
        }
        return Json.object()
                .put("health", healthWord(health.get(waitMax)))
                .put("served", services)
                .put("edges", recording.edges().stream().map(OwnState::edge).toList());
    }

    /** The edges of a service, and everything else about it if it runs here. */
    Json.Members service(String name, boolean isTrusted) throws InterruptedException {
        var edges =
                recording.edges().stream()
                        .filter(edge -> edge.from().equals(name) || edge.to().equals(name))
                        .map(edge -> edge(edge).put("methods", byMethod(edge)));
        var json = Json.object().put("edges", edges.toList());
        var served = recording.services().stream().filter(it -> it.name().equals(name)).toList();
        if (served.isEmpty()) {
            return json;
        }
        var _ = queues.refresh();
        var report = health.get(waitMax);
        json.put("health", healthWord(report));
        if (!application.ready()) {
            json.put("message", application.state().name().toLowerCase(Locale.ROOT));
        }
        json.put("checks", rows(report, "checks", isTrusted));
        json.put("workers", rows(report, "workers", isTrusted));
        json.put("queues", rows(queues.get(waitMax), "queues", isTrusted));
        var methods = served.stream().flatMap(each -> each.methods().stream());
        json.put("methods", methods.map(OwnState::method).toList());
        var jobs = recording.jobs().stream().filter(job -> isOf(job, name)).toList();
        if (!jobs.isEmpty()) {
            var _ = metrics.get(waitMax);
        }
        json.put("jobs", jobs.stream().map(job -> job(job, isTrusted)).toList());
        if (isTrusted) {
            json.put("warnings", recording.warnings().stream().map(SpanJson::log).toList());
        }
        return json.putAll(load());
    }

    /** A job belongs to the process, unless it names another of its services. */
    private boolean isOf(JobState job, String service) {
        return job.service().equals(service)
                || recording.services().stream().noneMatch(it -> it.name().equals(job.service()));
    }

    private static Traffic traffic(ServedService service) {
        return service.methods().stream()
                .map(ServedService.Method::traffic)
                .reduce(Traffic.NONE, Traffic::plus);
    }

    private String healthWord(Optional<Json> report) {
        if (!application.ready()) {
            return "down";
        }
        if (report.isEmpty()) {
            return "unknown";
        }
        var parts =
                Stream.of("checks", "workers")
                        .flatMap(it -> report.get().at(it).elements().stream());
        if (isDown(report.get())) {
            return "down";
        }
        return parts.anyMatch(OwnState::isDown) ? "degraded" : "up";
    }

    private static boolean isDown(Json part) {
        return part.at("status").text().equals("down");
    }

    private static List<Json> rows(Optional<Json> page, String name, boolean isTrusted) {
        return page.orElse(Json.Literal.NULL).at(name).elements().stream()
                .map(row -> isTrusted ? row : ErrorTexts.hidden(row))
                .toList();
    }

    private static Json.Members edge(Edge edge) {
        return Json.object()
                .put("kind", edge.kind().name())
                .put("from", edge.from())
                .put("to", edge.to())
                .put("traffic", Figures.forPeer(edge.traffic()));
    }

    private static List<Json> byMethod(Edge edge) {
        var methods = new ArrayList<Json>();
        for (var each : edge.methods().entrySet()) {
            var method = Json.object().put("name", each.getKey());
            methods.add(method.put("traffic", Figures.forPeer(each.getValue())));
        }
        return methods;
    }

    private static Json method(ServedService.Method method) {
        return Json.object()
                .put("name", method.name())
                .put("route", method.route())
                .put("traffic", Figures.forPeer(method.traffic()));
    }

    private Json job(JobState job, boolean isTrusted) {
        var json = Json.object().put("name", job.name()).put("schedule", job.schedule());
        json.put("running", job.isRunning());
        json.put("runs", jobMetric("doudou_job_runs_total", job));
        json.put("failures", jobMetric("doudou_job_failures_total", job));
        long success = jobMetric("doudou_job_last_success_seconds", job);
        json.putIfNotEmpty("lastSuccessAt", Figures.time(TimeUnit.SECONDS.toMicros(success)));
        json.putIfNotEmpty("nextAt", Figures.time(job.nextMicros()));
        if (job.lastStartMicros() > 0) {
            json.put("lastStartAt", Figures.time(job.lastStartMicros()));
            json.put("lastDuration", TimeUnit.MICROSECONDS.toMillis(job.lastDurationMicros()));
            json.put("lastFailed", job.lastFailed());
        }
        return json.putIfNotEmpty("lastTraceId", isTrusted ? job.lastTraceId() : "");
    }

    private long jobMetric(String name, JobState job) {
        return metrics.recent().orElse(List.of()).stream()
                .filter(each -> each.name().equals(name))
                .filter(each -> job.name().equals(each.labels().get("job")))
                .mapToLong(each -> (long) each.value())
                .sum();
    }

    private Json load() {
        var load = recording.load();
        return Json.object()
                .put("cpuPerMille", Math.round(load.cpu() * 1000))
                .put("processors", load.processors())
                .put("heapBytes", load.heapBytes())
                .put("heapMaxBytes", load.heapBytesMax())
                .put("inFlight", load.inFlight())
                .put("uptimeSeconds", load.uptimeSeconds());
    }
}
