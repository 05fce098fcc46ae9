package io.doudou.management;

import static org.assertj.core.api.Assertions.assertThat;

import io.doudou.app.Application;
import io.doudou.broker.DeadLetter;
import io.doudou.broker.Listeners;
import io.doudou.broker.Message;
import io.doudou.broker.Publisher;
import io.doudou.codec.JsonCodec;
import io.doudou.codec.JsonReader;
import io.doudou.codec.JsonWriter;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.option.Settings;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;

/** A running program names what its system has not wired it for, and keeps serving. */
class WiringCheckTest {

    private static final String WIRED =
            "calls=stock,public,publishes=packed,receives=sold,receives=sold=mail,serves=depot";

    @Test
    void eachMissingLineIsInTheLogAndInHealth() throws Exception {
        try (var log = new LogLines(Application.class);
                var app = depot("none")) {
            app.client("late");
            app.client("late");

            assertThat(log.with("doudou.contract: also calls late")).hasSize(1);
            assertThat(get(app, "/health").body())
                    .contains(
                            "also calls late; also calls stock; also public depot",
                            "also publishes packed",
                            "GET /item/{}",
                            "also receives sold mail; also serves depot java.lang.Runnable")
                    .doesNotContain("also calls partner", "GET /internal");
            assertThat(get(app, "/health/ready").statusCode()).isEqualTo(200);
            assertThat(get(app, "/item/1").statusCode()).isEqualTo(204);
        }
    }

    @Test
    void anEventThatALibrarySendsWithoutAPublisherIsNamed() throws Exception {
        try (var app = depot(WIRED)) {
            app.broker().publish("packed", Message.of("7"));
            app.broker().publish(DeadLetter.topic("sold"), Message.of("7"));
            assertThat(get(app, "/health").body()).doesNotContain("wiring");

            app.broker().publish("audited", Message.of("7"));

            assertThat(get(app, "/health").body()).contains("contract: also publishes audited");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", WIRED, "calls=*,public,publishes=*,receives=*,serves=*"})
    void aProgramThatIsWiredForAllOrIsInNoSystemReportsNothing(String wiring) throws Exception {
        try (var app = depot(wiring)) {
            assertThat(get(app, "/health").body())
                    .containsIgnoringCase("\"up\"")
                    .doesNotContain("wiring");
        }
    }

    private static Application depot(String wiring) {
        var app =
                Application.onFreePort(
                        Settings.load(
                                new String[0],
                                Map.of(
                                        "GDD_SYSTEM_WIRING", wiring,
                                        "GDD_MANAGE_ENABLE", "true",
                                        "PARTNER", "http://127.0.0.1:1"),
                                Path.of("no-such-folder")));
        app.client("stock");
        app.client("partner");
        var _ =
                Publisher.json(
                        app.broker(),
                        "packed",
                        JsonCodec.of(JsonReader::string, JsonWriter::value));
        app.subscribe(Listeners.none().on("sold", _ -> {}).queue("mail"));
        var item = Route.of("Item", "GET", "/item/{id}", _ -> Response.noContent()).asPublic();
        var internal = Route.of("Internal", "GET", "/internal", _ -> Response.noContent());
        return app.serve(Routes.of("depot", Runnable.class).route(item).route(internal)).start();
    }

    private static HttpResponse<String> get(Application app, String path) throws Exception {
        try (var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create(app.address() + path)).build();
            return client.send(request, BodyHandlers.ofString());
        }
    }
}
