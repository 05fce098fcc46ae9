package users;

import io.avaje.inject.BeanScope;
import io.avaje.jex.Jex;
import io.avaje.jex.Routing;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.expositionformats.PrometheusTextFormatWriter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

/** Starts the user service on avaje-jex, with a histogram of response times. */
final class Main {

    private Main() {}

    static void main(String[] args) {
        var times =
                Histogram.builder()
                        .name("http_response_time_seconds")
                        .labelNames("path")
                        .classicOnly()
                        .register();
        Jex.create()
                .routing(BeanScope.builder().build().list(Routing.HttpService.class))
                .filter((context, chain) -> {
                    try (var _ = times.labelValues(context.matchedPath()).startTimer()) {
                        chain.proceed();
                    }
                })
                .get(
                        "/metrics",
                        context ->
                                context.text(
                                        PrometheusTextFormatWriter.create()
                                                .toDebugString(
                                                        PrometheusRegistry.defaultRegistry
                                                                .scrape())))
                .config(config -> config.host("127.0.0.1"))
                .port(Integer.parseInt(System.getenv("PORT")))
                .start();
    }
}
