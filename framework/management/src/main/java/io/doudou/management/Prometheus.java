package io.doudou.management;

import static io.doudou.management.MetricsText.head;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.fault.ServiceException;
import io.doudou.figure.Metric;
import io.doudou.http.Handler;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Surface;
import io.doudou.management.recording.CallTotals;
import io.doudou.management.recording.Recording;
import io.doudou.registry.Roster;
import io.doudou.registry.Service;
import io.doudou.registry.canary.Canary;
import io.doudou.release.StricterRule;
import io.doudou.task.WorkerStatus;
import io.doudou.time.Ticker;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;

/**
 * Serves all metrics in the text format of Prometheus: requests, registry, background work, the
 * application's own, those of libraries, and the JVM.
 *
 * <p>The request metrics are written here and not by the client library, which would append {@code
 * _total} to {@code response_status}; dashboards of go-doudou expect the name without it.
 */
final class Prometheus implements Handler {

    private static final Logger LOG = System.getLogger(Prometheus.class.getName());

    private final Surface.Mounted application;
    private final RequestMetrics requests;
    private final Recording recording;
    private final Roster registryView;
    private final LibraryMetrics libraries;
    private final QueueMetrics queues;
    private final BusyThreads busyThreads;
    private final String statusType;
    private final PrometheusRegistry jvm = new PrometheusRegistry();
    private final AtomicBoolean jvmIsRegistered = new AtomicBoolean();
    private final PrometheusTextFormatWriter writer =
            PrometheusTextFormatWriter.builder().setIncludeCreatedTimestamps(false).build();

    Prometheus(
            Surface.Mounted application,
            RequestMetrics requests,
            Roster registryView,
            Ticker ticker) {
        this.queues = new QueueMetrics(application, ticker);
        this.busyThreads = new BusyThreads(ticker);
        this.application = application;
        this.requests = requests;
        this.statusType =
                StricterRule.METRICS_PAGE.binds(application.settings()) ? "untyped" : "counter";
        this.recording = Recording.of(application);
        this.registryView = registryView;
        this.libraries = new LibraryMetrics(application.libraryMetrics());
    }

    @Override
    public Response handle(Request request) throws InterruptedException {
        return page(text(true));
    }

    /**
     * The page of a process with several programs.
     *
     * @param programs the {@link #programText} of each, by its name
     */
    Response page(Map<String, Callable<String>> programs) throws Exception {
        return page(ProcessMetrics.of(programs, nodeText() + jvmText()));
    }

    private Response page(String text) {
        return Response.of(200, writer.getContentType(), text.getBytes(UTF_8));
    }

    /** The metrics without those that a process has once. */
    String programText() throws InterruptedException {
        return text(false);
    }

    private String text(boolean hasProcess) throws InterruptedException {
        var isOfPool =
                application.figures().stream()
                        .collect(
                                Collectors.partitioningBy(it -> it.name().startsWith("hikaricp_")));
        var own =
                requestText()
                        + callText()
                        + registryText()
                        + MetricsText.of(WorkerStatus.figures(application.workers()))
                        + MetricsText.of(isOfPool.getOrDefault(false, List.of()))
                        + MetricsText.of(queues.all())
                        + (hasProcess ? nodeText() : "");
        var shared = statusText() + MetricsText.of(isOfPool.getOrDefault(true, List.of()));
        return libraries.between(own, shared, hasProcess ? jvmText() : "");
    }

    private String nodeText() {
        return MetricsText.of(List.of(busyThreads.metric(), nodeInfo()));
    }

    private String jvmText() {
        registerJvm();
        var text = new ByteArrayOutputStream();
        try {
            writer.write(text, jvm.scrape());
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        return text.toString(UTF_8) + MetricsText.of(JvmMeters.now());
    }

    /**
     * Registers the JVM metrics at the first scrape, because that takes half as long as the start
     * of a service.
     */
    private void registerJvm() {
        if (!jvmIsRegistered.getAndSet(true)) {
            JvmMetrics.builder().register(jvm);
        }
    }

    /**
     * The metrics of the registry; empty when it does not respond, because the other metrics are
     * needed then, too.
     */
    private String registryText() {
        try {
            return MetricsText.of(registryView.figures());
        } catch (ServiceException | IllegalStateException failure) {
            LOG.log(Level.DEBUG, "cannot read the metrics of the registry", failure);
            return "";
        }
    }

    private String requestText() {
        var text = new StringBuilder();
        var timings = requests.timings();
        head(text, "http_requests_total", "counter", "Requests by route.");
        for (var timing : timings) {
            line(text, "http_requests_total", labels(timing), timing.count());
        }
        statuses(text, "http_responses_total", "counter");
        // The name of a counter must end in _total; queries work on a metric of any type.
        statuses(text, "response_status", statusType);
        head(text, "http_response_time_seconds", "histogram", "Response time by route.");
        for (var timing : timings) {
            histogram(
                    text,
                    "http_response_time_seconds",
                    labels(timing),
                    timing.buckets(),
                    timing.seconds());
        }
        return text.toString();
    }

    /** Queries join it to other metrics for its labels. */
    private Metric nodeInfo() {
        var first = application.announced().stream().findFirst();
        var name =
                first.map(Service::name)
                        .or(() -> application.settings().text("GDD_SERVICE_NAME"))
                        .orElse("");
        var isCanary = first.flatMap(it -> Canary.of(it.nodes().getFirst())).isPresent();
        return Metric.gauge(
                        "doudou_node_info", "The first service of this node, with its version.", 0)
                .labelled(
                        Map.of(
                                "application",
                                name,
                                "version",
                                first.map(Service::version).orElse(""),
                                "canary",
                                String.valueOf(isCanary)),
                        1);
    }

    /** Requests by route and status, as Micrometer names them. */
    private String statusText() {
        var text = new StringBuilder();
        var timings = requests.timingsByStatus();
        var name = "http_server_requests_seconds";
        head(text, name, "histogram", "Response time by route and status.");
        timings.forEach(it ->
                histogram(
                        text,
                        name,
                        statusLabels(it),
                        it.timing().buckets(),
                        it.timing().seconds()));
        head(text, name + "_max", "gauge", "The longest response time of the last two minutes.");
        timings.forEach(it ->
                text.append("%s_max{%s} %s\n".formatted(name, statusLabels(it), it.secondsMax())));
        return text.toString();
    }

    private void statuses(StringBuilder text, String name, String type) {
        head(text, name, type, "Responses by status.");
        requests.statuses()
                .forEach((status, count) -> line(text, name, "status=\"" + status + "\"", count));
    }

    private String callText() {
        var text = new StringBuilder();
        var all = recording.calls();
        if (all.isEmpty()) {
            return "";
        }
        head(text, "doudou_calls_total", "counter", "Attempts of calls to other services.");
        for (var call : all) {
            for (var status : call.statuses().entrySet()) {
                var labels = labels(call) + ",status=\"" + status.getKey() + "\"";
                line(text, "doudou_calls_total", labels, status.getValue());
            }
        }
        var name = "doudou_call_duration_seconds";
        head(text, name, "histogram", "Time until the response to an attempt of a call begins.");
        all.forEach(call -> histogram(text, name, labels(call), call.buckets(), call.seconds()));
        return text.toString();
    }

    private static String statusLabels(RequestMetrics.StatusTiming each) {
        var outcome =
                switch (each.status() / 100) {
                    case 1 -> "INFORMATIONAL";
                    case 2 -> "SUCCESS";
                    case 3 -> "REDIRECTION";
                    case 4 -> "CLIENT_ERROR";
                    default -> "SERVER_ERROR";
                };
        return "method=\"%s\",outcome=\"%s\",status=\"%s\",uri=%s"
                .formatted(
                        each.timing().method(),
                        outcome,
                        each.status(),
                        MetricsText.quoted(each.timing().path()));
    }

    private static String labels(CallTotals call) {
        return "service=%s,target=%s,method=%s"
                .formatted(
                        MetricsText.quoted(call.service()),
                        MetricsText.quoted(call.target()),
                        MetricsText.quoted(call.method()));
    }

    private static void histogram(
            StringBuilder text, String name, String labels, List<Long> buckets, double seconds) {
        for (int i = 0; i < buckets.size(); i++) {
            var bound = i < RequestMetrics.BUCKET_SECONDS.length ? bound(i) : "+Inf";
            line(text, name + "_bucket", labels + ",le=\"" + bound + "\"", buckets.get(i));
        }
        text.append(name).append("_sum{").append(labels).append("} ").append(seconds).append('\n');
        line(text, name + "_count", labels, buckets.getLast());
    }

    /** A bucket bound as Go writes it: {@code 1} and not {@code 1.0}. */
    private static String bound(int bucket) {
        return MetricsText.number(RequestMetrics.BUCKET_SECONDS[bucket]).toString();
    }

    private static String labels(RequestMetrics.Timing timing) {
        return "path=" + MetricsText.quoted(timing.path()) + ",method=\"" + timing.method() + "\"";
    }

    private static void line(StringBuilder text, String name, String labels, long value) {
        text.append(name).append('{').append(labels).append("} ").append(value).append('\n');
    }
}
