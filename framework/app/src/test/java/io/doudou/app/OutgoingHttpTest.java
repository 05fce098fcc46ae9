package io.doudou.app;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.doudou.health.Check;
import io.doudou.health.Surroundings;
import io.doudou.http.ClientOptions;
import io.doudou.http.NodeKeys;
import io.doudou.http.Response;
import io.doudou.http.Route;
import io.doudou.http.Routes;
import io.doudou.http.client.RawNode;
import io.doudou.http.client.RefusingPort;
import io.doudou.option.Option;
import io.doudou.option.Settings;
import io.doudou.outgoing.UrlConnections;
import io.doudou.plugin.FailoverClient;
import io.doudou.registry.Registry;
import io.doudou.release.ProjectDefaults;
import io.doudou.testkit.LogLines;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import javax.net.ssl.SSLException;

/** Health checks and the clients of plugins use the trust and the proxy of typed clients. */
class OutgoingHttpTest {

    private static final Duration LIMIT = Duration.ofMinutes(1);

    @Test
    void aPrivateAuthorityIsTrusted(@TempDir Path folder) throws Exception {
        var keys = NodeKeys.make(folder, "ip:127.0.0.1");
        var routes =
                Routes.of("ratesvc", getClass())
                        .route(Route.of("Up", "GET", "/up", _ -> Response.noContent()));
        var trusting =
                Settings.none()
                        .with(ProjectDefaults.SETTING, "0.3.0")
                        .with(ClientOptions.TRUST, keys.certificate().toString());
        try (var server = Local.application(keys.serverEnvironment()).serve(routes).start();
                var plugin =
                        new FailoverClient(
                                "rates",
                                List.of(server.address()),
                                LIMIT,
                                trusting,
                                Option.text("X_TRUST", ""))) {
            var up = URI.create(server.address() + "/up");
            assertThat(plugin.send(HttpRequest.newBuilder(up), LIMIT).statusCode()).isEqualTo(204);
            look(Check.http("rates", up), trusting);
            assertThatThrownBy(() -> look(Check.http("rates", up), Settings.none()))
                    .hasCauseInstanceOf(SSLException.class);
        }
    }

    @Test
    void aCheckGoesThroughTheProxy() throws Exception {
        var received = new CopyOnWriteArrayList<RawNode.ReceivedRequest>();
        try (var proxy = RawNode.responding(RawNode.ok("up"), received::add);
                var outside = new RefusingPort()) {
            look(Check.http("rates", URI.create(outside.address() + "/up")), through(proxy));
            assertThat(received.getFirst().requestLine())
                    .isEqualTo("GET " + outside.address() + "/up HTTP/1.1");
        }
    }

    @Test
    void aCheckThatWorksOnlyDirectlyPassesWithOneWarning() throws Exception {
        try (var proxy = RawNode.responding(RawNode.response("502 Bad Gateway", "text/plain", ""));
                var inside = RawNode.responding(RawNode.ok("up"));
                var gone = new RefusingPort();
                var log = new LogLines(Check.class)) {
            var check = Check.http("rates", URI.create(inside.address()));
            look(check, through(proxy));
            look(check, through(proxy));
            assertThat(log.with("GDD_CLIENT_PROXY_EXCEPT")).hasSize(1);
            assertThatThrownBy(() ->
                            look(Check.http("gone", URI.create(gone.address())), through(proxy)))
                    .hasMessageContainingAll("GDD_CLIENT_PROXY", "502");
        }
    }

    private static Settings through(RawNode proxy) {
        return Settings.none()
                .with(ClientOptions.PROXY, proxy.address())
                .with(ClientOptions.PROXY_EXCEPT, "*.internal");
    }

    private static void look(Check check, Settings settings) throws Exception {
        var context = new Surroundings(LIMIT, Registry.inMemory(), List.of());
        ScopedValue.where(UrlConnections.SETTINGS, settings)
                .call(() -> {
                    check.inspection().look(context);
                    return check;
                });
    }
}
