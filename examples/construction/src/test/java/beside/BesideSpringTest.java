package beside;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;

import construction.GreetingService;
import construction.GreetingServiceClient;
import construction.GreetingServiceRoutes;

import io.doudou.app.Application;
import io.doudou.call.CallScope;
import io.doudou.call.TraceParent;
import io.doudou.call.login.ConsoleToken;
import io.doudou.option.Settings;
import io.doudou.testkit.RequiredTool;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/** Traces and meters of a real Spring Boot program with Tomcat and Micrometer. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class BesideSpringTest {

    private static final Settings MANAGED =
            Settings.ofProperties(Map.of("gdd.manage.enable", "true"));

    private final AtomicReference<CallScope> seen = new AtomicReference<>(CallScope.NONE);

    @AutoClose
    private final Application last =
            Application.onFreePort(MANAGED).serve(GreetingServiceRoutes.of(this::greet)).start();

    @AutoClose
    private final ConfigurableApplicationContext spring =
            SpringApplication.run(
                    SpringFront.class,
                    "--spring.main.web-application-type=servlet",
                    "--server.address=127.0.0.1",
                    "--server.port=0",
                    "--management.tracing.baggage.remote-fields=X-Request-ID",
                    "--greetingsvc=" + last.address());

    @ParameterizedTest
    @CsvSource({"100, 01", "0, 00"})
    void aTracePassesThroughSpringAndComesBack(String percent, String flags) {
        var front = "http://127.0.0.1:" + spring.getEnvironment().getProperty("local.server.port");
        var properties =
                Map.of(
                        "gdd.manage.enable",
                        "true",
                        "gdd.client.trace-percent",
                        percent,
                        "front",
                        front);
        try (var first = Application.onFreePort(Settings.ofProperties(properties))) {
            first.serve(GreetingServiceRoutes.of(GreetingServiceClient.of(first.client("front"))))
                    .start();

            assertThat(get(first, "/greeting?name=Ada")).contains("Hello, Ada!");

            var trace = seen.get().traceParent().flatMap(TraceParent::parse).orElseThrow();
            assertThat(trace.flags()).isEqualTo(flags);
            for (var node : new Application[] {first, last}) {
                eventually(() -> get(node, "/go-doudou/api/traces").contains(trace.traceId()));
                assertThat(get(node, "/go-doudou/api/trace?id=" + seen.get().requestId()))
                        .contains(trace.traceId());
            }
        }
    }

    @Test
    void theClientWorksOutsideOfARequestAndWithoutAServer() {
        assertThat(spring.getBean(GreetingService.class).getGreeting("Alan"))
                .isEqualTo("Hello, Alan!");
        assertThat(seen.get().traceParent()).isEmpty();
        assertThat(spring.getBeansOfType(Application.class)).isEmpty();
    }

    @Test
    void aTimerIsServedWithoutSpring() {
        try (var app = Application.onFreePort(MANAGED)) {
            // region: meters
            var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
            app.metrics(registry::scrape);
            var checkout = registry.timer("shop.checkout");
            // endregion
            checkout.record(Duration.ofMillis(250));

            assertThat(get(app.start(), "/go-doudou/prometheus"))
                    .contains("\nshop_checkout_seconds_sum 0.25\n", "\njvm_memory_used_bytes{");
        }
    }

    @Test
    void springsMetersAreServedAndNoNameIsThereTwice() {
        var page = pageWithClashes();

        assertThat(page)
                .contains(
                        "\nhttp_requests_total{",
                        "\napp_http_requests_total ",
                        "\nhttp_response_time_seconds_bucket{",
                        "\napp_http_response_time_seconds_bucket{",
                        "\njvm_memory_used_bytes{area=\"heap\",id=");
        assertThat(
                        page.lines()
                                .filter(line -> line.startsWith("# TYPE"))
                                .map(line -> line.split(" ", 4)[2]))
                .doesNotHaveDuplicates();
    }

    @Test
    @Tag("system")
    void promtoolReadsThePage(@TempDir Path folder) throws Exception {
        var promtool = new RequiredTool("promtool", "apt-get install prometheus").require();
        var page = Files.writeString(folder.resolve("page"), pageWithClashes());
        var report = folder.resolve("report");

        int status =
                new ProcessBuilder(promtool.toString(), "check", "metrics")
                        .redirectInput(page.toFile())
                        .redirectError(report.toFile())
                        .start()
                        .waitFor();

        // 1 is a page that cannot be parsed, and 3 advice on names, as for Micrometer's own page.
        assertThat(status).as(Files.readString(report)).isIn(0, 3);
    }

    private String pageWithClashes() {
        var registry = spring.getBean(PrometheusMeterRegistry.class);
        registry.counter("http.requests").increment();
        registry.counter("orders", "note", "a \"b\"} \\ \n é").increment();
        Timer.builder("http.response.time")
                .publishPercentileHistogram()
                .register(registry)
                .record(Duration.ofMillis(5));
        Timer.builder("shop.search").publishPercentiles(0.99).register(registry);
        try (var app = Application.onFreePort(MANAGED)) {
            app.metrics(registry::scrape).serve(GreetingServiceRoutes.of(this::greet)).start();
            get(app, "/greeting?name=Ada");
            eventually(() -> get(app, "/go-doudou/prometheus").contains("/greeting\",method"));
            return get(app, "/go-doudou/prometheus");
        }
    }

    private String greet(String name) {
        seen.set(CallScope.current());
        return "Hello, " + name + "!";
    }

    private static String get(Application app, String path) {
        try {
            var connection = URI.create(app.address() + path).toURL().openConnection();
            connection.setRequestProperty(ConsoleToken.HEADER, ConsoleToken.ofUser());
            try (var body = connection.getInputStream()) {
                return new String(body.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
