package io.doudou.app;

import static io.doudou.http.Codecs.INT;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.codec.Scalar;
import io.doudou.http.Call;
import io.doudou.http.Input;
import io.doudou.http.Request;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.ServiceClient;
import io.doudou.http.dispatch.FaultResponses;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

/** A service that calls itself without end fails with one clear error. */
class EndlessCallsTest {

    @AutoClose private final HttpClient http = HttpClient.newHttpClient();
    @AutoClose private Application application;
    private ServiceClient client;

    @BeforeEach
    void start() {
        application =
                Local.application(
                        Map.of("GDD_CLIENT_TIMEOUT", "5m", "GDD_HTTP_REQUEST_TIMEOUT", "5m"));
        client = application.client("echosvc");
        var count = Route.of("Countdown", "GET", "/countdown", this::countDown);
        application.serve(Routes.of("echosvc", EndlessCallsTest.class).route(count)).start();
    }

    private Response countDown(Request request) {
        var input = Input.of(request);
        int from = input.query("from").required(Scalar.INT);
        var next = Call.of("Countdown", "GET", "/countdown").query("from", Scalar.INT, from - 1);
        return Response.json(INT, from == 0 ? 0 : 1 + client.json(next, INT));
    }

    @Test
    void recursionThatEndsWorks() throws Exception {
        assertThat(get(30).body()).isEqualTo("30");
    }

    @Test
    void recursionWithoutEndIsReportedOnce() throws Exception {
        get(1);
        try (var log = new LogLines(FaultResponses.class)) {
            var response = get(-1);

            assertThat(response.statusCode()).isEqualTo(508);
            assertThat(response.body())
                    .contains("call.endless", "Countdown of echosvc calls itself", "Routes.named");
            assertThat(log.with("/countdown")).hasSize(1);
        }
        assertThat(get(3).body()).isEqualTo("3");
    }

    private HttpResponse<String> get(int from) throws Exception {
        var uri = URI.create(application.address() + "/countdown?from=" + from);
        return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
}
