package io.doudou.console;

import static io.doudou.testkit.Eventually.eventually;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.doudou.app.Application;
import io.doudou.codec.tree.Json;
import io.doudou.codec.tree.TreeParser;
import io.doudou.option.Settings;
import io.doudou.testkit.FreePort;
import io.doudou.testkit.RequiredTool;
import io.doudou.testkit.ServerProcess;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;

/** The console of nodes that have a login and find each other in a real Consul. */
@Timeout(300)
@Tag("system")
class ConsulTest {

    private static final Duration PATIENCE = Duration.ofMinutes(2);
    private static final String LOGIN =
            "Basic " + Base64.getEncoder().encodeToString("ada:correct horse".getBytes(UTF_8));

    private final int port = FreePort.find();

    @AutoClose private final HttpClient client = HttpClient.newHttpClient();
    @TempDir Path folder;

    @Test
    void oneNodeShowsTheOtherAndItsPartOfATrace() throws Exception {
        try (var _ = consul();
                var ledger = node();
                var billing = node()) {
            ledger.serve(LedgerRoutes.of(ConsulTest::refuse)).start();
            billing.serve(BillingRoutes.of(LedgerClient.of(billing)::postEntry)).start();
            var caller = BillingClient.of(billing);
            eventually(PATIENCE, () -> api(billing, "map").at("answered").text().equals("2"));

            eventually(
                    PATIENCE,
                    () ->
                            catchThrowable(() -> caller.postCharge("5500")) != null
                                    && causeOfLastFailure(billing).contains("ledger: POST /entry"));

            assertThat(api(billing, "map").at("edges").elements())
                    .map(edge -> edge.at("from").text() + " > " + edge.at("to").text())
                    .contains("service:billing > service:ledger");
        }
    }

    private static long refuse(String card) {
        throw new IllegalStateException("account " + card + " is closed");
    }

    /** Nodes register as soon as the agent responds, so this does not wait for it. */
    private ServerProcess consul() {
        var program = RequiredTool.go("consul").require().toString();
        var process = new ServerProcess("consul");
        process.begin(
                List.of(
                        program,
                        "agent",
                        "-dev",
                        "-log-level=warn",
                        "-bind=127.0.0.1",
                        "-http-port=" + port,
                        "-serf-lan-port=" + FreePort.find(),
                        "-serf-wan-port=-1",
                        "-server-port=" + FreePort.find(),
                        "-dns-port=-1",
                        "-hcl=ports { grpc = -1 }",
                        "-hcl=disable_update_check = true"));
        return process;
    }

    private Application node() {
        var settings =
                Map.of(
                        "GDD_REGISTRY", "consul",
                        "GDD_CONSUL_ADDRESS", "127.0.0.1:" + port,
                        "GDD_MANAGE_ENABLE", "true",
                        "GDD_MANAGE_USER", "ada",
                        "GDD_MANAGE_PASS", "correct horse",
                        "GDD_MANAGE_PEER_TIMEOUT", "1m");
        return Application.onFreePort(Settings.load(new String[0], settings, folder));
    }

    private String causeOfLastFailure(Application node) throws Exception {
        var failed = api(node, "traces?kind=failed").at("traces").elements();
        var id = failed.isEmpty() ? "none" : failed.getFirst().at("traceId").text();
        return api(node, "trace?id=" + id).at("cause", "message").text();
    }

    private Json api(Application node, String path) throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create(node.address() + "/go-doudou/api/" + path))
                        .header("Authorization", LOGIN);
        return TreeParser.lenient()
                .parse(client.send(request.build(), BodyHandlers.ofString()).body());
    }
}
