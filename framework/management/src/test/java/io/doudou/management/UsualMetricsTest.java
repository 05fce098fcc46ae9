package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.app.Application;
import io.doudou.http.Body;
import io.doudou.http.Route;
import io.doudou.http.Routes;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.OptionalLong;

/** Requests and the JVM have the names that dashboards for Micrometer ask for. */
class UsualMetricsTest {

    private static final String COUNT = "http_server_requests_seconds_count";

    @AutoClose private final Shop shop = new Shop(Shop.managed());

    private List<String> lines(String start) throws Exception {
        return shop.get("/go-doudou/prometheus")
                .body()
                .lines()
                .filter(it -> it.startsWith(start))
                .toList();
    }

    @Test
    void requestsCountByRouteAndStatusAndProbesDoNot() throws Exception {
        for (var path : List.of("/user", "/user?id=0", "/a", "/b", "/health/ready", "/health")) {
            shop.get(path);
        }

        assertThat(lines("http_responses_total"))
                .containsExactly(
                        "http_responses_total{status=\"200\"} 1",
                        "http_responses_total{status=\"404\"} 1");
        assertThat(lines(COUNT))
                .containsExactly(
                        COUNT
                                + "{method=\"GET\",outcome=\"SUCCESS\",status=\"200\",uri=\"/user\"}"
                                + " 1",
                        COUNT
                                + "{method=\"GET\",outcome=\"CLIENT_ERROR\",status=\"404\",uri=\"/user\"}"
                                + " 1",
                        COUNT
                                + "{method=\"GET\",outcome=\"SERVER_ERROR\",status=\"500\",uri=\"/user\"}"
                                + " 0",
                        COUNT
                                + "{method=\"GET\",outcome=\"CLIENT_ERROR\",status=\"404\",uri=\"NOT_FOUND\"}"
                                + " 2");
    }

    @Test
    void aBodyThatBreaksOffCountsAsAServerError() throws Exception {
        var broken = InputStream.nullInputStream();
        broken.close();
        var body = new Body.Stream(OptionalLong.empty(), broken);
        var export = Route.of("Export", "GET", "/export", _ -> Shop.json("").with(body));

        try (var app =
                Application.onFreePort(Shop.managed())
                        .serve(Routes.of("exports", Shop.class).route(export))
                        .start()) {
            assertThatThrownBy(() -> read(app, "/export")).isInstanceOf(IOException.class);

            assertThat(read(app, "/go-doudou/prometheus"))
                    .contains("status=\"500\",uri=\"/export\"} 1");
        }
    }

    private static String read(Application app, String path) throws Exception {
        try (var http = HttpClient.newHttpClient()) {
            return http.send(
                            HttpRequest.newBuilder(URI.create(app.address() + path)).build(),
                            BodyHandlers.ofString())
                    .body();
        }
    }

    @Test
    void theJvmHasBothSetsOfNames() throws Exception {
        assertThat(lines("jvm_"))
                .anyMatch(it -> it.startsWith("jvm_threads_live_threads "))
                .anyMatch(it -> it.startsWith("jvm_gc_pause_seconds_count{"))
                .anyMatch(it -> it.startsWith("jvm_threads_current "));
    }

    @Test
    void theRequestsOfALibraryKeepTheirNameBesideOurs() {
        var head = "# TYPE http_server_requests_seconds summary\n";
        var theirs = COUNT + "{uri=\"/spring\"} 1\n";
        var ours = COUNT + "{uri=\"/doudou\"} 2\n";

        assertThat(
                        new LibraryMetrics(List.of(() -> head + theirs))
                                .between("", head.replace("summary", "histogram") + ours, ""))
                .isEqualTo(head + theirs + ours);
    }
}
